import { secondsPhrase } from './durations';
import { translatorFor } from './language';

/** The line for standard error if the computer's speed decides when a script's clock moves. */
export function realTimeNote(language: string | undefined): string {
  return `kafka-lab: ${translatorFor(language)([
    "Real time has moved the cluster's clock, because a command took too long. Another run may give other results.",
  ])}`;
}

/** The line for standard error if a command has moved the clock past the end of a sleep. */
export function passedSleepNote(language: string | undefined, lateMs: number): string {
  const sentence = 'A sleep has ended {0} late, because another command has moved the clock without waiting for it.';
  return `kafka-lab: ${translatorFor(language)([sentence, secondsPhrase(lateMs)])}`;
}
