import type { Message, Phrase } from '../../base/text/phrase';
import { Dialog } from './dialog';
import { Observable, useObservable } from './observable';
import { translate } from './preferences';

/** An action that waits for the user's consent. */
interface Confirmation {
  readonly title: Phrase;
  readonly texts: readonly Phrase[];
  readonly label: Message;
  readonly run: () => void;
}

const openConfirmation = new Observable<Confirmation | undefined>(undefined);

/** Asks before an action. `texts` says what it costs, so an action without texts runs at once. */
export function confirmFirst(confirmation: Confirmation): void {
  if (confirmation.texts.length === 0) confirmation.run();
  else openConfirmation.set(confirmation);
}

export function ConfirmationDialog() {
  const confirmation = useObservable(openConfirmation);
  if (!confirmation) return null;
  const close = () => openConfirmation.set(undefined);
  const confirm = () => {
    close();
    confirmation.run();
  };
  return (
    <Dialog title={translate(confirmation.title)} onClose={close}>
      {confirmation.texts.map((text) => (
        <p key={String(text)}>{translate(text)}</p>
      ))}
      <div class="site-actions">
        <button type="button" class="site-primary" onClick={confirm}>
          {translate(confirmation.label)}
        </button>
        <button type="button" autofocus onClick={close}>
          {translate(['Cancel'])}
        </button>
      </div>
    </Dialog>
  );
}
