import { useState } from 'preact/hooks';
import { Dialog } from '../page/dialog';
import { restartEngine } from '../page/engineClient';
import { translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { keeper } from './keeper';

/** Erases all that the site has stored, after a confirmation. The page then begins as at the first visit. */
export function EraseButton() {
  const [step, setStep] = useState<'closed' | 'asking' | 'erasing' | 'failed'>('closed');
  const close = () => step !== 'erasing' && setStep('closed');
  const erase = async () => {
    setStep('erasing');
    if (await keeper.erase()) {
      forgetChoices();
      history.replaceState(null, '', location.href.split('#')[0]);
      location.reload();
      return;
    }
    restartEngine();
    setStep('failed');
  };
  return (
    <>
      <button type="button" onClick={() => setStep('asking')}>
        {translate(['Erase everything…'])}
      </button>
      {step !== 'closed' && (
        <Dialog title={translate(['Erase everything?'])} onClose={close}>
          <p>
            {translate([
              'This removes all clusters, files and lab progress from this browser, in all tabs. You cannot undo this.',
            ])}
          </p>
          <Problem
            text={
              step === 'failed'
                ? ['The saved work could not be erased. Remove the data of this site in the settings of the browser.']
                : undefined
            }
          />
          <div class="site-actions">
            <button type="button" class="site-primary" disabled={step === 'erasing'} onClick={erase}>
              {translate(['Erase everything'])}
            </button>
            <button type="button" autofocus disabled={step === 'erasing'} onClick={close}>
              {translate(['Cancel'])}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}

/** Other pages at the same address keep their entries. */
function forgetChoices(): void {
  try {
    for (const storage of [localStorage, sessionStorage]) {
      for (const key of Object.keys(storage)) if (key.startsWith('kafka-lab.')) storage.removeItem(key);
    }
  } catch {
    // A blocked storage has no entries.
  }
}
