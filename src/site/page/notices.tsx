import type { Phrase } from '../../base/text/phrase';
import { CloseButton } from './dialog';
import { Observable, useObservable } from './observable';
import { translate } from './preferences';

/** A message below the page's header. It stays until the user closes it. */
export interface Notice {
  /** A notice replaces the one with the same id. Notices without an id replace each other. */
  readonly id?: string;
  readonly kind: 'info' | 'problem';
  readonly text: Phrase;
  readonly action?: { readonly label: Phrase; readonly run: () => void };
}

const notices = new Observable<readonly Notice[]>([]);

/** Shows a notice. Screen readers read it aloud. */
export function showNotice(notice: Notice): void {
  notices.set([...notices.value.filter(({ id }) => id !== notice.id), notice]);
}

export function removeNotice(id: string | undefined): void {
  notices.set(notices.value.filter((notice) => notice.id !== id));
}

export function Notices() {
  return (
    <div class="site-notices" aria-live="polite">
      {useObservable(notices).map(({ id, kind, text, action }) => (
        <div key={id ?? ''} class={`site-notice site-${kind}`}>
          <p>{translate(text)}</p>
          {action && (
            <button type="button" onClick={action.run}>
              {translate(action.label)}
            </button>
          )}
          <CloseButton onClick={() => removeNotice(id)} />
        </div>
      ))}
    </div>
  );
}
