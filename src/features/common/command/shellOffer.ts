import { currentHost } from '../../../host/host';
import { currentCommand } from '../../../host/process/commandState';

/** Its value is the command that opens the prompt. */
export const shellOffer = 'A prompt that checks your work after each command: {0}';

/** False at the prompt of `kafka-lab shell`, and in the page, whose terminal is that prompt. */
export function canOfferShell(): boolean {
  return currentHost().isInstalled && !currentCommand().environment.KAFKA_LAB_PROMPT;
}
