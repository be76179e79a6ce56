import { type JavaException, wrappedIn } from '../../../base/jvm/exception';
import type { Waiting } from '../../../base/waiting';
import type { GroupDescription } from '../../clients/admin/groups';
import { CallFailed } from '../../clients/callFailures';
import type { Session } from '../adminSession';
import { printError } from '../failures';
import { runtimeException } from '../javaExceptions';
import { Thrown } from '../thrown';

/**
 * An exception that is printed unchanged, because the tool's own code threw it or `withWrappedFailures` has already
 * wrapped it. In the real tool, all other exceptions come from a KafkaFuture of the admin client.
 */
export class ToolError extends Thrown {}

/**
 * How the tool prints an exception from a future:
 * - 'execution': inside an ExecutionException.
 * - 'runtime': inside an ExecutionException, which is inside a RuntimeException.
 * - 'bare': unchanged.
 */
export type ExceptionWrapping = 'execution' | 'runtime' | 'bare';

/** Runs `action`, and wraps its exception as `wrapping` says. A ToolError stays unchanged. @throws Thrown */
export function* withWrappedFailures<T>(wrapping: ExceptionWrapping, action: () => Waiting<T>): Waiting<T> {
  try {
    return yield* action();
  } catch (error) {
    if (error instanceof ToolError || !(error instanceof Thrown || error instanceof CallFailed)) throw error;
    throw new ToolError(wrapped(error.thrown, wrapping));
  }
}

function wrapped(thrown: JavaException, wrapping: ExceptionWrapping): JavaException {
  if (wrapping === 'bare') return thrown;
  const inner = wrappedIn('java.util.concurrent.ExecutionException', thrown);
  return wrapping === 'runtime' ? runtimeException(inner) : inner;
}

/**
 * Prints a notice if the group is not stable. Returns whether the group has rows to print
 * (ConsumerGroupService.shouldPrintMemberState).
 */
export function printStateNoticeAndCheckRows(
  session: Session,
  { group, state }: GroupDescription,
  rowCount: number,
): boolean {
  const { context } = session;
  if (state === 'Dead') printError(context, `Consumer group '${group}' does not exist.`, 'GroupIdNotFoundException');
  else if (state === 'Empty') context.err(`\nConsumer group '${group}' has no active members.`);
  else if (state !== 'Stable') context.err(`\nWarning: Consumer group '${group}' is rebalancing.`);
  return state !== 'Dead' && rowCount > 0;
}

const noExecuteWarning = 'WARN: No action will be performed as the --execute option is missing.';
const shouldAddDryRun =
  'You should add the --dry-run option explicitly if you are scripting this command and want to keep the current ' +
  'default behavior without prompting.';

/** The warning about --reset-offsets without --execute, up to 4.1. `gap` is ' ' or '' after the first sentence. */
export const oldDryRunWarning = (gap: string) =>
  `${noExecuteWarning}${gap}In a future major release, the default behavior of this command will be to ` +
  `prompt the user before executing the reset rather than doing a dry run. ${shouldAddDryRun}`;

/** The warning about --reset-offsets without --execute, since 4.3. */
export const newDryRunWarning =
  `${noExecuteWarning} In version 5.0, this command will require either --dry-run or --execute to be ` +
  `specified. ${shouldAddDryRun}`;
