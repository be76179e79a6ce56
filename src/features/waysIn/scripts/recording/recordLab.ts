import { PhraseError } from '../../../../base/text/phrase';
import { userText } from '../../../../base/text/userText';
import { fileBytes } from '../../../common/command/arguments/fileBytes';
import { type CliContext, CliExit, CliRefusal } from '../../../common/command/context';
import { suggested, suggestedLine } from '../../../common/command/hints/suggestedCommand';
import { requireInstalledTool } from '../../../common/command/installedTool';
import { printCode, printWrapped } from '../../../common/command/printing/output';
import { requireFreeLabName, writeLab } from '../../../course/labs/commands/new';
import type { OwnHelp } from '../../completion/commandLine';
import { runRecordedPrompt } from '../../shell/shell';
import { labTextsOf, type ScriptLabOptions } from '../labFromScript';
import { LessonFile } from './lessonFile';
import { PipedPrompt } from './pipedPrompt';
import { Recorder } from './recorder';

export interface RecordOptions extends ScriptLabOptions {
  /** A script that runs before the first typed line. */
  readonly from?: string | undefined;
}

/** What other features do for a recording. */
export interface RecordingHelpers {
  readonly ownHelp: OwnHelp;
  readonly lint: (files: readonly string[]) => Promise<void>;
}

/** `kafka-lab lab new --record`. @throws CliRefusal if the typed lines give no lab. They are saved anyway */
export async function recordLab(
  context: CliContext,
  id: string,
  options: RecordOptions,
  { ownHelp, lint }: RecordingHelpers,
): Promise<void> {
  requireInstalledTool('scripts');
  requireFreeLabName(id, options.translate);
  const earlierLines = options.from === undefined ? undefined : userText(fileBytes(options.from), options.from);
  const script = LessonFile.create(id);
  printWrapped(context, ['Recording {0} on a cluster of its own. Each line is saved in {1}.', id, script.name]);
  if (context.isInteractive) printInstructions(context);
  const piped = context.isInteractive ? undefined : new PipedPrompt(context);
  await runRecordedPrompt(context, ownHelp, new Recorder(context, script, earlierLines), piped).catch(
    (error: unknown) => {
      if (!(error instanceof CliExit)) throw error;
    },
  );
  // Ctrl-D leaves the prompt without a line end.
  if (context.isInteractive) context.out('');
  if (script.isEmpty) {
    script.remove();
    throw new CliRefusal(['Nothing was recorded, so there is no lab']);
  }
  const files = await writeRecordedLab(context, id, script.name, options);
  await lint(files);
  printWrapped(context, ['Wrote {0}. Send it to your learners, who start it like this:', files.join(', ')]);
  printCode(context, `    ${suggestedLine(['kafka-lab', 'lab', 'start', `./${files[0]}`])}`);
  printCode(context, `    ${suggestedLine(['kafka-lab', 'shell'])}`);
}

function printInstructions(context: CliContext): void {
  printWrapped(context, ['A line that begins with # is your text, and begins a step.']);
  printWrapped(context, [
    'For another cluster, begin with a line such as: {0}',
    suggested`kafka-lab init --profile 2.8-zk`,
  ]);
  printWrapped(context, ['The clock moves only when a command waits. Type exit to write the lab.']);
}

async function writeRecordedLab(context: CliContext, id: string, path: string, options: ScriptLabOptions) {
  try {
    return writeLab(context, id, await labTextsOf(context, id, path, options));
  } catch (error) {
    if (!(error instanceof PhraseError)) throw error;
    throw new CliRefusal([
      '{0}. Your lines are saved in {1}. Correct that file, then run: {2}',
      error.phrase,
      path,
      suggested`kafka-lab lab new ${id} --from ${path}`,
    ]);
  }
}
