import { DeadlineReached } from '../../../base/deadline';
import { cannotRun, undone } from '../../../base/text/commandResult';
import type { Message, Phrase } from '../../../base/text/phrase';
import type { CommandCause } from '../../../sim/model/causes';
import { operatorFolderOf } from '../../../storage/locations/operatorFolder';
import type { CliContext } from '../../common/command/context';
import { printHintLine } from '../../common/command/hints/hint';
import { withLabAdvice } from '../../common/command/hints/labAdvice';
import { noteUncheckedOffer } from '../../common/command/hints/lossWarning';
import { localized } from '../../common/command/language';

/** The environment of one of Kafka's start and stop scripts. */
export interface ScriptContext {
  readonly cli: CliContext;
  readonly cause: CommandCause;
  readonly hasTerminal: boolean;
  /** Flushes the output and sleeps. Returns an exit code if a signal has come. */
  readonly pause: (ms: number) => Promise<number | undefined>;
}

/** Explains a result. Only a terminal gets the text, so that scripts get exactly what Kafka prints. */
export function printHint({ cli }: Pick<ScriptContext, 'cli'>, hint: Message): void {
  // An operator must find the reason in the broker's log.
  if (operatorFolderOf(cli.path) !== undefined) return;
  printHintLine(cli.streams, localized(cli, hint));
  noteUncheckedOffer(cli, [hint]);
}

/** With -daemon, the script itself prints nothing, and exits with 0. */
export function noteFailedStart(script: ScriptContext, file: string, reason: Phrase): void {
  const message: Message = ['the process of {0} has exited: {1}', file, reason];
  script.cli.reportProblem(undone('StartFailed', message));
  printHint(script, message);
}

/** Reports something that Kafka would do, but kafka-lab cannot simulate. Returns the exit code. */
export function refuse({ cli }: ScriptContext, reason: Message): number {
  cli.reportProblem(cannotRun(reason));
  cli.err(`kafka-lab: ${localized(cli, cli.streams.isTerminal(2) ? withLabAdvice(reason) : reason)}`);
  return 1;
}

/** The time between two checks of the cluster by a script in the foreground, ms. */
export const pollMs = 200;

/** The pause between two such checks. In the built-in shell, it also returns the exit code of `kill -9`. */
export function pauseInForeground(script: ScriptContext): Promise<number | undefined> {
  return script.pause(pollMs).catch((error: unknown) => {
    if (error instanceof DeadlineReached) return error.signal;
    throw error;
  });
}
