import { countPhrase } from '../../../base/text/phrase';
import { confirm } from '../../command/ask';
import { type CliContext, CliRefusal } from '../../command/context';
import { localized } from '../../command/language';
import { whyUnsafe } from '../commandSafety';
import { isBundledLab } from '../labCatalog';

/** The user's consent to run the commands of another author's file. */
export interface ConsentOptions {
  /** Run the commands without asking. */
  readonly yes?: boolean;
  /** The commands may run other programs than Kafka Lab's own tools. */
  readonly shell?: boolean;
}

/**
 * Checks that the commands of a file may run. Any program other than Kafka Lab's own tools needs --shell. If the file
 * is not a lab of the package, the user must also agree: with --yes, or at a prompt that shows the commands.
 * @param hasDocker whether the commands will get the simulated `docker`
 * @throws CliRefusal if the file may not run
 */
export async function requireConsent(
  context: CliContext,
  path: string,
  commands: readonly string[],
  { yes, shell }: ConsentOptions,
  hasDocker = true,
): Promise<void> {
  if (!shell)
    for (const command of commands) {
      const objection = whyUnsafe(command, hasDocker);
      if (objection !== undefined)
        throw new CliRefusal([
          "{0} runs more than Kafka Lab's tools: it {1}, in: {2}. If you trust it, add --shell",
          path,
          objection,
          command,
        ]);
    }
  if (yes || commands.length === 0 || isBundledLab(path, context.packageFolder)) return;
  if (!context.isInteractive)
    throw new CliRefusal([
      '{0} would run {1}. Read it, then agree with --yes',
      path,
      countPhrase(commands.length, 'command'),
    ]);
  context.out(localized(context, ['{0} would run these commands in a temporary folder:', path]));
  for (const command of commands) context.out(`  $ ${command}`);
  if (!(await confirm(context, ['Run them?']))) throw new CliRefusal(['Nothing was run.']);
}
