import { currentHost } from '../../../../host/host';
import { ambientVariable } from '../../../../host/process/commandState';

/** Its value is the command that opens the prompt. */
export const shellOffer = 'A prompt that checks your work after each command: {0}';

/** False at the prompt of `kafka-lab shell`, and in the page, whose terminal is that prompt. */
export function canOfferShell(): boolean {
  return currentHost().isInstalled && !ambientVariable('KAFKA_LAB_PROMPT');
}

/** Whether the command was typed at one of our prompts, which judge each line and know the short words. */
export const isAtPrompt = (): boolean => !canOfferShell();

/** The value of KAFKA_LAB_PROMPT at the prompt of `kafka-lab learn`. */
export const coursePrompt = 'learn';

/** That prompt offers the next thing, so the end of a lab, a round or a drill names none. */
export const isAtCoursePrompt = (): boolean => ambientVariable('KAFKA_LAB_PROMPT') === coursePrompt;
