import { LimitReached } from '../../jvm/limit';
import { isShipped } from '../../labs/labCatalog';
import { savedText } from '../../labs/savedText';
import { objectionTo } from '../../labs/vetting';
import { readBytes } from '../../runtime/wholeText';
import { confirm } from '../ask';
import { type CliContext, CliRefusal } from '../context';

/** The user's consent to run the commands of another author's file. */
export interface ConsentOptions {
  readonly yes?: boolean;
  readonly shell?: boolean;
}

/** @throws CliRefusal if the file cannot be read */
export function readLabText(path: string): string {
  try {
    return savedText(readBytes(path));
  } catch (error) {
    if (error instanceof LimitReached) throw error;
    const { code, message } = error as NodeJS.ErrnoException;
    throw new CliRefusal(
      code === 'ENOENT'
        ? `There is no file ${path}. See the labs with: kafka-lab lab list`
        : `${path} cannot be read: ${message}`,
    );
  }
}

/**
 * Shows what a file would run, and asks for consent. Labs of the package need none. The commands of other files need
 * the user's confirmation or --yes. Without --shell, only Kafka Lab's own tools run.
 * @throws CliRefusal if the file may not run
 */
export async function requireConsent(
  context: CliContext,
  path: string,
  commands: readonly string[],
  { yes, shell }: ConsentOptions,
): Promise<void> {
  if (!shell)
    for (const command of commands) {
      const objection = objectionTo(command);
      if (objection !== undefined)
        throw new CliRefusal(
          `${path} runs more than Kafka Lab's tools: it ${objection}, in: ${command}. If you trust it, add --shell`,
        );
    }
  if (yes || commands.length === 0 || isShipped(path, context.installedAt)) return;
  if (!context.canAsk)
    throw new CliRefusal(`${path} would run ${commands.length} commands. Read it, then agree with --yes`);
  context.out(`${path} would run, in a scratch folder:`);
  for (const command of commands) context.out(`  $ ${command}`);
  if (!(await confirm(context, 'Run them?'))) throw new CliRefusal('Nothing was run.');
}
