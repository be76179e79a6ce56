import { printEnvelope } from '../../../../base/text/envelope';
import { loadPaint, type Paint } from '../../../../base/text/paint';
import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { writeUserFile } from '../../../common/command/arguments/outputFile';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { printHintLine } from '../../../common/command/hints/hint';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { localized } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { printCode } from '../../../common/command/printing/output';
import { isBundledLab } from '../catalog/labCatalog';
import { splitFrontMatter } from '../format/frontMatter';
import { commandsOf } from '../format/lab';
import { indentedConsoleBlocks, type MarkdownBlock, markdownBlocksOf, skippedCommandBlocks } from '../format/markdown';
import { problemRefusal } from '../format/problemRefusal';
import { readConsoleGroups, readLab } from '../format/readLab';
import { hasIdOfOriginal, languageOf, originalOf, translationsOf } from '../format/translation';
import { unfinishedCommandProblem } from '../format/unfinishedCommand';
import type { Difference } from '../running/runBlocks';
import { differencesIn, type RunnableFile, runFile } from '../running/runFile';
import { withShell } from '../running/sandbox';
import { strayTextProblem } from '../running/strayText';
import { updatedText, withBlocksOf } from '../running/update';
import { type ConsentOptions, namingLineIn, requireConsent } from './consent';
import { diffAdvice, differenceLine } from './differenceLine';
import { readLabText, updatedLabBytes } from './labText';

export interface RunOptions extends ConsentOptions, FormatOption {
  readonly update?: boolean;
  readonly strict?: boolean;
}

/**
 * `kafka-lab lab run`: runs the console blocks of any Markdown file in a scratch folder. It compares the expected
 * output in the file with the actual output, or updates the file.
 * @throws CliRefusal if the output differs and --update is not given. Teaching text only gives a warning
 */
export async function run(context: CliContext, file: string, options: RunOptions): Promise<void> {
  const { text, groups, commands, skippedLines, results, allDifferences, warnings, differences } = await runBlocksOf(
    context,
    file,
    options,
  );
  if (options.format === 'json')
    printEnvelope(context.print, 'lab-run', {
      file,
      commands: commands.length,
      differences,
      ...(warnings.length > 0 && { warnings }),
      ...(skippedLines.length > 0 && { skippedLines }),
    });
  else {
    const paint = await loadPaint(context.colour);
    for (const difference of allDifferences) showDifference(context, file, difference, paint);
    if (warnings.length > 0 && !options.update) {
      const count = countPhrase(warnings.length, 'command');
      context.out(localized(context, ['warning: the teaching text of {0} differs. {1}', count, diffAdvice(file)]));
    }
    if (allDifferences.length === 0)
      context.out(localized(context, ['{0} {1}: {2}', paint.good('ok'), file, successPhrase(skippedLines)]));
  }
  if (differences.length > 0 && !options.update)
    throw new CliRefusal([
      'The output of {0} differs. {1}',
      countPhrase(differences.length, 'command'),
      diffAdvice(file),
    ]);
  if (options.update) await update(context, file, text, updatedText(text, groups, results), options);
}

/** `run` for `kafka-lab test`, which prints the result itself. A user who names a test has agreed to run it. */
export async function compareFile(context: CliContext, file: string, options: { update: boolean; shell: boolean }) {
  const ran = await runBlocksOf(context, file, { ...options, yes: true, format: 'text' });
  const { text, groups, results, allDifferences } = ran;
  const differences = allDifferences.filter((each) => each.hasFailedAssert || ran.differences.includes(each));
  // A failed assert must not become the expected output.
  const updates = options.update && !differences.some(({ hasFailedAssert }) => hasFailedAssert);
  const newText = updates ? updatedText(text, groups, results) : text;
  if (updates) await update(context, file, text, newText, { format: 'json', shell: options.shell });
  return { differences, isUpdated: newText !== text };
}

async function runBlocksOf(context: CliContext, file: string, options: RunOptions) {
  // A translation that cannot be read must end the command before the original is rewritten.
  if (options.update) for (const path of translationsOf(file).filter(hasIdOfOriginal)) readLabText(path);
  const { text, lab } = readRunnableFile(file);
  // A group has alternative console blocks, for example one for each profile.
  const groups = readConsoleGroups(text);
  const commands = lab
    ? commandsOf(lab)
    : groups.flatMap(({ blocks }) => blocks.flatMap(({ entries }) => entries.map(({ command }) => command)));
  const blocks = markdownBlocksOf(text, splitFrontMatter(text).bodyStart);
  const skippedLines = skippedCommandBlocks(blocks);
  hintAtIndentedBlocks(context, file, blocks);
  if (commands.length === 0) throw new CliRefusal(['{0} has no console block with a command: ```console', file]);
  // Throws unless the commands may run. The user must agree if the file is not one of kafka-lab's own labs.
  await requireConsent(context, file, commands, options);
  const results = await namingLineIn(file, runFile(withShell(context, options.shell), { text, lab }));
  const allDifferences = differencesIn(results);
  if (options.update || options.format !== 'json') refuseUnfinishedCommands(file, allDifferences);
  const isStrict = options.strict || isBundledLab(file, context.packageFolder);
  const warnings = allDifferences.filter(({ isTeachingText }) => isTeachingText && !isStrict);
  const differences = allDifferences.filter((each) => !warnings.includes(each));
  return { text, groups, commands, skippedLines, results, allDifferences, warnings, differences };
}

function successPhrase(skippedLines: readonly number[]): Phrase {
  if (skippedLines.length === 0) return ['every command prints the expected output'];
  return [
    'the console blocks print the expected output. Blocks that did not run: {0} (line {1})',
    skippedLines.length,
    skippedLines.join(', '),
  ];
}

function hintAtIndentedBlocks(context: CliContext, file: string, blocks: readonly MarkdownBlock[]): void {
  for (const line of indentedConsoleBlocks(blocks)) {
    const sentence = '{0}: this console block does not run, because it is indented. Move it to the left margin.';
    printHintLine(context.streams, localized(context, [sentence, `${file}:${line}`]));
  }
}

/** A lab that shows the shell's message about such a command has no difference there, and still passes. */
function refuseUnfinishedCommands(file: string, differences: readonly Difference[]): void {
  for (const difference of differences) {
    const problem = unfinishedCommandProblem(difference);
    if (problem) throw new CliRefusal(['{0}: {1}', `${file}:${difference.line}`, problem]);
  }
}

/**
 * Reads a Markdown file. `lab` is undefined if the file has no YAML front matter.
 * @throws CliRefusal if the file is a translation or has errors
 */
export function readRunnableFile(file: string): RunnableFile {
  if (languageOf(file) !== undefined)
    throw new CliRefusal([
      '{0} is a translation and uses the commands of {1}. Run that file with --update',
      file,
      originalOf(file),
    ]);
  const text = readLabText(file);
  const { lab, problems } =
    splitFrontMatter(text).yaml !== undefined ? readLab(text) : { lab: undefined, problems: [] };
  if (problems.length > 0) throw problemRefusal(file, problems[0]!);
  return { text, lab };
}

/** Writes the file if it has changed. Updates its translations too, with the output in their language. */
async function update(
  context: CliContext,
  file: string,
  before: string,
  after: string,
  { format, shell }: RunOptions,
): Promise<void> {
  const printLine = (line: Phrase) => format === 'json' || context.out(localized(context, line));
  // All files are checked before the first one is written.
  const changes = changesOf(file, before, after);
  const notes: Phrase[] = [];
  for (const path of translationsOf(file)) {
    if (!hasIdOfOriginal(path)) {
      notes.push(['{0} was not updated, because its id differs from that of {1}', path, file]);
      continue;
    }
    const text = readLabText(path);
    const results = await runFile(
      withShell(context, shell),
      { text: after, lab: readLab(after).lab },
      languageOf(path),
    );
    // Copy the console blocks, with the output in this language, into the translation's text.
    const translatedText = withBlocksOf(updatedText(after, readConsoleGroups(after), results), text);
    if (translatedText === undefined)
      notes.push([
        '{0} has other blocks than {1}: write them by hand, then: {2}',
        path,
        file,
        suggested`kafka-lab lab lint ${path}`,
      ]);
    else changes.push(...changesOf(path, text, translatedText));
  }
  for (const { path, oldText, newText } of changes) {
    writeUserFile(context, path, updatedLabBytes(path, oldText, newText), 'user');
    printLine(['Wrote {0}', path]);
  }
  for (const note of notes) printLine(note);
}

/** @throws CliRefusal if the new text lacks a line that seems to be the author's */
function changesOf(path: string, oldText: string, newText: string): Record<'path' | 'oldText' | 'newText', string>[] {
  if (oldText === newText) return [];
  const problem = strayTextProblem(oldText, newText);
  if (problem) throw new CliRefusal(['{0}:{1}: {2}. No file was updated', path, problem.line, problem.message]);
  return [{ path, oldText, newText }];
}

/**
 * Prints the diff (`lines`) of a command's expected and actual output. If `profile` is '', no profile is printed.
 */
export function showDifference(
  context: CliContext,
  file: string,
  { profile, line, command, lines }: Difference & { readonly profile: string },
  paint: Paint,
): void {
  context.out(`${file}:${line}: ${profile === '' ? '' : `${profile}: `}$ ${command}`);
  for (const each of lines) printCode(context, differenceLine(each, paint));
}
