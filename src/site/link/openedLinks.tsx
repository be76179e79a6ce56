import type { Result } from '../../base/result';
import type { Message, Phrase } from '../../base/text/phrase';
import { withFailureNotice } from '../files/transfers';
import { currentLesson } from '../lesson/currentLesson';
import { confirmFirst } from '../page/confirmation';
import { engine, onEngineStart } from '../page/engineClient';
import { removeNotice } from '../page/notices';
import { Observable, useObservable } from '../page/observable';
import { language, translate } from '../page/preferences';
import {
  activePlace,
  costOfFreeingTerminals,
  focusTerminal,
  freeAllTerminals,
  onCommandEnd,
  renewPrompts,
} from '../terminal/page/openTerminals';
import type { OpenedLinks } from './linkService';

/** The opened links in the folder of the active terminal. */
export const openedLinks = new Observable<OpenedLinks>({ names: [], active: undefined });

/** The id of the notice about the link that was opened last. */
export const linkNoticeId = 'link';

/** Tells the engine the site's address, and keeps `openedLinks` up to date. Call it before a terminal opens. */
export function followLinks(): void {
  onEngineStart(({ links }) => {
    if (location.protocol !== 'file:') links.useSite(location.origin + location.pathname);
    refresh();
  });
  onCommandEnd(refresh);
  activePlace.subscribe(refresh);
  // The lesson also changes if another tab opens a link or leaves it.
  currentLesson.subscribe(refresh);
  addEventListener('focus', refresh);
}

async function refresh(): Promise<void> {
  const answer = await engine().links.opened(activePlace.value);
  if (answer.ok && JSON.stringify(answer.value) !== JSON.stringify(openedLinks.value)) openedLinks.set(answer.value);
}

/** Makes a call that lets commands use another cluster, and then updates the page. */
export async function switching<T>(call: () => Promise<Result<T, Phrase>>): Promise<Result<T, Phrase>> {
  // A running tool would go on with a cluster that the user no longer sees.
  await freeAllTerminals();
  const result = await call();
  if (result.ok) removeNotice(linkNoticeId);
  renewPrompts();
  await refresh();
  return result;
}

/** Stays visible while a link is open, so that the user's own work never seems lost. */
export function LinkBar() {
  const { active } = useObservable(openedLinks);
  const goBack = async () => {
    await withFailureNotice(switching(() => engine().links.goBack(activePlace.value, language.value)));
    focusTerminal();
  };
  const label: Message = ['Back to my own work'];
  const ask = () => confirmFirst({ title: label, texts: costOfFreeingTerminals(), label, run: goBack });
  return (
    <div class="site-notices" aria-live="polite">
      {active !== undefined && (
        <div class="site-notice site-info">
          <p>{translate(['You are in an opened link ({0}).', active])}</p>
          <button type="button" onClick={ask}>
            {translate(label)}
          </button>
        </div>
      )}
    </div>
  );
}
