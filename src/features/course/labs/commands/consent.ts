import { countPhrase } from '../../../../base/text/phrase';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { localized } from '../../../common/command/language';
import { confirm } from '../../../common/command/printing/ask';
import { isBundledLab } from '../catalog/labCatalog';
import { namingLine } from '../running/shellRefusal';
import { readLabText } from './labText';

/** The user's consent to run the commands of another author's file. */
export interface ConsentOptions {
  /** Run the commands without asking. */
  readonly yes?: boolean;
  /** The commands run in bash with the user's rights, and not in a box. */
  readonly shell?: boolean;
}

/**
 * Checks that the commands of a file may run. If the file is not a lab of the package, the user must agree: with --yes,
 * or at a prompt that shows the commands.
 * @throws CliRefusal if the file may not run
 */
export async function requireConsent(
  context: CliContext,
  path: string,
  commands: readonly string[],
  { yes }: ConsentOptions,
): Promise<void> {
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

/** Adds the file and the line to the refusal of one of its commands. @throws CliRefusal */
export function namingLineIn<T>(file: string, work: Promise<T>): Promise<T> {
  return namingLine(work, { path: file, readText: () => readLabText(file) }, CliRefusal);
}
