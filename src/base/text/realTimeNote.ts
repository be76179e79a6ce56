import { translatorFor } from './language';

/** The line for standard error if the computer's speed decides when a script's clock moves. */
export function realTimeNote(language: string | undefined): string {
  return `kafka-lab: ${translatorFor(language)([
    "Real time has moved the cluster's clock, because a command took too long. Another run may give other results.",
  ])}`;
}
