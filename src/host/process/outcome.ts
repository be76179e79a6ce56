import { cannotRun } from '../../base/text/commandOutcome';
import type { Phrase } from '../../base/text/phrase';
import { currentCommand } from './commandState';

/** Notes that the current command has left something undone. It does nothing outside a test. */
export function noteError(kind: string, message: Phrase): void {
  currentCommand().outcome?.note({ severity: 'error', kind, message });
}

/** Like `noteError`, for a command that is wrong or that the simulation lacks. */
export function noteCannotRun(message: Phrase, advice?: Phrase): void {
  currentCommand().outcome?.note(cannotRun(message, advice));
}

/** In a real bash, it names the file to which each command appends its outcome as a line of JSON. */
export const outcomeFileVariable = 'KAFKA_LAB_TEST_OUTCOMES';
/** There it has the listener's language. */
export const outcomeLanguageVariable = 'KAFKA_LAB_TEST_OUTCOME_LANGUAGE';
