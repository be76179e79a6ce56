import { confirmFirst } from '../page/confirmation';
import { translate } from '../page/preferences';
import { runInTerminal } from '../terminal/page/openTerminals';

const command = 'kafka-lab lab solution';

/** Opens the solution of a step. It asks first if that costs points. */
export function SolutionButton({ costsPoints }: { readonly costsPoints: boolean }) {
  const open = () => runInTerminal(command);
  const ask = () =>
    confirmFirst({
      title: ['Open the solution?'],
      texts: [['After that, this step gives no more points. A hint costs nothing.']],
      label: ['Open the solution'],
      run: open,
    });
  return (
    <button type="button" class="site-quiet" title={command} onClick={costsPoints ? ask : open}>
      {translate(['Solution'])}
    </button>
  );
}
