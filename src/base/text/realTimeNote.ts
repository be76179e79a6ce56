import { secondsPhrase } from './durations';
import { translatorFor } from './language';

const notes = {
  'moved-clock':
    "Real time has moved the cluster's clock, because a command took too long. Another run may give other results.",
  'busy-job': 'This command no longer waits for a job that keeps working. Another run may give other results.',
  'left-job':
    'The parent of this job has ended, so its sleep may end early or late. Another run may give other results.',
  interval: "Without timeout, this tool's interval is real time. Another run may give other results.",
} as const;

export type RealTimeCause = keyof typeof notes;

/** The line for standard error if the computer's speed can decide a result of a script. */
export function realTimeNote(language: string | undefined, cause: RealTimeCause = 'moved-clock'): string {
  return `kafka-lab: ${translatorFor(language)([notes[cause]])}`;
}

/** The line for standard error if a command has moved the clock past the end of a sleep. */
export function passedSleepNote(language: string | undefined, lateMs: number): string {
  const sentence = 'A sleep has ended {0} late, because another command has moved the clock without waiting for it.';
  return `kafka-lab: ${translatorFor(language)([sentence, secondsPhrase(lateMs)])}`;
}
