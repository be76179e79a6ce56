import { useState } from 'preact/hooks';
import { Dialog } from '../page/dialog';
import { translate } from '../page/preferences';
import { runInTerminal } from '../terminal/page/openTerminals';

const command = 'kafka-lab lab solution';

/** Opens the solution of a step. It asks first if that costs points. */
export function SolutionButton({ costsPoints }: { readonly costsPoints: boolean }) {
  const [isAsking, setAsking] = useState(false);
  const close = () => setAsking(false);
  const open = () => {
    close();
    runInTerminal(command);
  };
  return (
    <>
      <button type="button" class="site-quiet" title={command} onClick={costsPoints ? () => setAsking(true) : open}>
        {translate(['Solution'])}
      </button>
      {isAsking && (
        <Dialog title={translate(['Open the solution?'])} onClose={close}>
          <p>{translate(['After that, this step gives no more points. A hint costs nothing.'])}</p>
          <div class="site-actions">
            <button type="button" class="site-primary" onClick={open}>
              {translate(['Open the solution'])}
            </button>
            <button type="button" autofocus onClick={close}>
              {translate(['Cancel'])}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}
