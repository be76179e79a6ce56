import { currentActivity } from '../activity/current';

/** Adapts a message for a terminal. A new cluster would end a lab, but the lab can restore that of its step. */
export function withLabAdvice(message: string): string {
  return message.replace(/kafka-lab init --force(?: --empty| --(?:profile|compose) [\w.-]+)*/, (command) =>
    currentActivity().canReset ? 'kafka-lab lab reset' : command,
  );
}
