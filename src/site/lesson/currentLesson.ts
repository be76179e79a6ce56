import { ok, type Result } from '../../base/result';
import type { Phrase } from '../../base/text/phrase';
import { engine, onEngineStart } from '../page/engineClient';
import { Observable } from '../page/observable';
import { language } from '../page/preferences';
import { activePlace, isFirstVisit, onCommandEnd } from '../terminal/page/openTerminals';
import type { Lesson } from './lesson';

/** A command that waits for an answer has changed the lesson, but has not ended. Other tabs change it too. */
const pollMs = 400;

/** The story needs no engine, so a first visitor can read it while the engine starts. */
const firstLesson: Lesson = { kind: 'own', hasCluster: true, isFromLink: false, story: { step: 0, commandsDone: 0 } };

/** The lesson in the folder of the active terminal. Undefined until it is known. */
export const currentLesson = new Observable<Result<Lesson, Phrase> | undefined>(
  isFirstVisit ? ok(firstLesson) : undefined,
);

let shownMark: string | undefined;
let isReading = false;

/** Keeps `currentLesson` up to date. */
export function followLessons(): void {
  onEngineStart(() => {
    // A call of the previous engine never returns.
    isReading = false;
    shownMark = undefined;
    refreshLesson();
  });
  onCommandEnd(refreshLesson);
  activePlace.subscribe(refreshLesson);
  language.subscribe((code) => engine().lessons.switchLanguage(activePlace.value, code).then(refreshLesson));
  setInterval(() => document.hidden || refreshLesson(), pollMs);
}

/** Reads the lesson again if it may have changed. */
async function refreshLesson(): Promise<void> {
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
