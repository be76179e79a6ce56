import type { Result } from '../../base/result';
import type { Phrase } from '../../base/text/phrase';
import { engine, onEngineStart } from '../page/engineClient';
import { Observable } from '../page/observable';
import { language } from '../page/preferences';
import { activePlace, onCommandEnd } from '../terminal/page/openTerminals';
import type { Lesson } from './lesson';

/** A command that waits for an answer has changed the lesson, but has not ended. Other tabs change it too. */
const pollMs = 400;

/** The lesson in the folder of the active terminal. Undefined until the engine has answered. */
export const currentLesson = new Observable<Result<Lesson, Phrase> | undefined>(undefined);

let shownMark: string | undefined;
let isReading = false;

/** Keeps `currentLesson` up to date. */
export function followLessons(): void {
  onEngineStart(() => {
    // A call of the previous engine never returns.
    isReading = false;
    shownMark = undefined;
    refresh();
  });
  onCommandEnd(refresh);
  activePlace.subscribe(refresh);
  language.subscribe((code) => engine().lessons.switchLanguage(activePlace.value, code).then(refresh));
  setInterval(() => document.hidden || refresh(), pollMs);
}

async function refresh(): Promise<void> {
  if (isReading) return;
  isReading = true;
  try {
    const { lessons } = engine();
    const place = activePlace.value;
    const mark = JSON.stringify(await lessons.changeMark(place));
    if (mark === shownMark) return;
    currentLesson.set(await lessons.current(place));
    shownMark = mark;
  } finally {
    isReading = false;
  }
}
