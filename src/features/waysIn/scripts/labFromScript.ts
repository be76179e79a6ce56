import { placeholder } from '../../../base/secrets/storedSettings';
import { type Message, PhraseError } from '../../../base/text/phrase';
import { userText } from '../../../base/text/userText';
import { fileSystem } from '../../../host/host';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { NamedFiles } from '../../../storage/files/preparedFiles';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { requireInstalledTool } from '../../common/command/installedTool';
import { userLanguage } from '../../common/command/language';
import { printWrapped } from '../../common/command/printing/output';
import { defaultLimitSeconds } from '../../common/command/scripts/testedScript';
import { createLab, type LabTexts } from '../../course/labs/commands/new';
import type { Finding } from '../../course/labs/format/finding';
import { readFrontMatter, splitFrontMatter } from '../../course/labs/format/frontMatter';
import type { Lab } from '../../course/labs/format/lab';
import { readConsoleGroups, readLab } from '../../course/labs/format/readLab';
import { runFile } from '../../course/labs/running/runFile';
import { Sandbox } from '../../course/labs/running/sandbox';
import { ShellRefusal, UnfinishedRun } from '../../course/labs/running/shellRefusal';
import { updatedText } from '../../course/labs/running/update';
import { verifyLab } from '../../course/labs/running/verifyLab';
import { planOf } from '../../course/share/clusterLink';
import { digestsOf } from '../../course/share/rebuild';
import { exportMark } from './exportScript';
import { addFiles, filesBeside, isInFolder, withoutPasswordsIn } from './labFiles';
import { frontMatterOf, type LabOutline, labBodyOf } from './labMarkdown';
import { labLanguages, playedSteps } from './labSteps';
import { hasIndirectCommands, withPlainCommands } from './plainCommands';
import { namesFile, type ScriptLine, scriptLinesOf } from './scriptLines';
import { outlineOf } from './scriptOutline';
import { withoutPasswords } from './scriptPasswords';
import type { TestScript } from './scriptRun';
import { tryScript } from './scriptTrial';
import { writingCommands } from './shellLines';
import { readScript } from './testOneScript';

export interface ScriptLabOptions {
  /** The language of a translation to write. */
  readonly translate?: string | undefined;
}

/** `kafka-lab lab new --from`. @throws CliRefusal if the lab would not work like the script */
export function createLabFromScript(
  context: CliContext,
  id: string,
  path: string,
  options: ScriptLabOptions,
): Promise<void> {
  requireInstalledTool('scripts');
  return createLab(context, id, options.translate, () => labTextsOf(context, id, path, options));
}

/** @throws CliRefusal with the reason why the script cannot become a lab, and ClusterFileError */
export async function labTextsOf(
  context: CliContext,
  id: string,
  path: string,
  options: ScriptLabOptions,
): Promise<LabTexts> {
  const written = readScript(path, 0);
  // The limit only ends a loop without an end, so it grows with the lesson.
  const limitMs = defaultLimitSeconds * 1000 * written.text.split('\n').length;
  const script = { ...written, text: withoutPasswords(written.text), limitMs };
  context.reportProgress({ task: ['Trying the script on a new cluster'] });
  const texts = await translatedTexts(context, id, script, options).catch((error: unknown) => {
    if (!(error instanceof PhraseError)) throw error;
    const hasLine = error instanceof ShellRefusal || error instanceof UnfinishedRun;
    throw new CliRefusal(['{0} cannot become a lab: {1}', path, hasLine ? error.at(path, script.text) : error.phrase]);
  });
  if (new RegExp(`[=:]"?${placeholder}\\b`).test(texts.text))
    printWrapped(context, ['The lab has "{0}" in place of each value that may be a password.', placeholder]);
  return texts;
}

/** @throws PhraseError with the reason why the script cannot become a lab */
async function translatedTexts(
  context: CliContext,
  id: string,
  script: TestScript,
  { translate }: ScriptLabOptions,
): Promise<LabTexts> {
  const { failure, facts, usedFiles } = await tryScript(context, script, factsOf);
  if (failure) throw new PhraseError(['it fails as a test: {0}', failure]);
  const lines = scriptLinesOf(script.text, (command) => {
    const file = usedFiles.find((each) => namesFile(command, each));
    return file && withoutPasswords(userText(fileSystem().read(file), file));
  }).filter((line) => line.kind !== 'comment' || !line.text.includes(exportMark));
  const noCommand = new PhraseError(['it has no command for a learner']);
  if (!facts || !lines.some(({ kind }) => kind === 'command')) throw noCommand;
  if (facts.plan.compose !== undefined) throw new PhraseError(['it comes from a compose file']);
  const files = withoutPasswordsIn(filesBeside(script.folder!, usedFiles), lines);
  const outline = await labOutlineOf(context, { id, lines, files, ...facts });
  if (!outline) throw new PhraseError(whyDifferent(script, lines, usedFiles));
  if (outline.steps.every(({ commands }) => commands.length === 0)) throw noCommand;
  const frontMatter = frontMatterOf(id, facts.plan, outline.steps);
  const draftIn = (language: string) => frontMatter + labBodyOf(id, facts.plan, outline, language);
  const ownLanguage = labLanguages.find((each) => each === userLanguage(context)) ?? 'en';
  // `lab lint` compares the original with the English output of our own commands.
  const text = await withOutput(context, draftIn(ownLanguage), 'en');
  const [finding] = await verifyLab(context, labOf(text));
  if (finding) throw new PhraseError(withScriptLine(finding, text, script));
  if (translate === undefined || translate === ownLanguage) return { text };
  return { text, translation: { language: translate, text: await withOutput(context, draftIn(translate), translate) } };
}

function whyDifferent(script: TestScript, lines: readonly ScriptLine[], usedFiles: readonly string[]): Message {
  const reason: Message = ['its commands give another cluster in a lab, which has no files from other folders'];
  const outside = usedFiles.filter((file) => !isInFolder(file, script.folder!));
  const command = lines
    .filter((line) => line.kind === 'command')
    .find(({ statements, isOfHelper }) => !isOfHelper && outside.some((file) => namesFile(statements, file)));
  return command ? withLineOf(command.text, reason, script) : reason;
}

function withLineOf(command: string, message: Message, { text, path }: TestScript): Message {
  const index = text.split('\n').findIndex((line) => line.includes(command.split('\n')[0]!));
  return index < 0 ? message : ['{0}: {1}', `${path}:${index + 1}`, message];
}

/** A finding has a line of the lab, which is not written. So this names the line of its command in the script. */
function withScriptLine({ line, message }: Finding, labText: string, script: TestScript): Message {
  const command = labText
    .split('\n')
    .slice(0, line)
    .findLast((each) => each.startsWith('$ '));
  return command ? withLineOf(command.slice('$ '.length), message, script) : message;
}

const factsOf = (view: StoredCluster) => ({ plan: planOf(view.meta('made')!), check: digestsOf(view).check });

function labOf(text: string): Lab {
  const { lab, problems } = readLab(text);
  if (!lab || problems[0]) throw new PhraseError(problems[0]!.message);
  return lab;
}

async function withOutput(context: CliContext, text: string, language: string): Promise<string> {
  return updatedText(text, readConsoleGroups(text), await runFile(context, { text, lab: labOf(text) }, language));
}

/** A script that has passed as a test. */
interface TriedScript extends ReturnType<typeof factsOf> {
  readonly id: string;
  readonly lines: readonly ScriptLine[];
  readonly files: NamedFiles;
}

/** Undefined if the lab's commands give another cluster than the script. */
async function labOutlineOf(context: CliContext, script: TriedScript): Promise<LabOutline | undefined> {
  const { id, plan, lines, files } = script;
  const front = readFrontMatter(splitFrontMatter(frontMatterOf(id, plan, [])).yaml!).front!;
  const prepare = async (sandbox: Sandbox, commands: readonly string[] = []) => {
    sandbox.createCluster(front, front.profiles[0]!);
    for (const command of [...front.variants[0]!, ...commands]) await sandbox.run(command);
  };
  const tryLines = (tried: readonly ScriptLine[]) =>
    Sandbox.use(context, async (sandbox) => {
      const { intro, steps } = outlineOf(tried);
      addFiles(steps, files);
      await prepare(sandbox);
      const played = await playedSteps(sandbox, steps);
      return sandbox.read(digestsOf).check === script.check ? { intro, steps: played } : undefined;
    });
  if (!hasIndirectCommands(lines)) return tryLines(lines);
  const writing = [...files].flatMap(([name, bytes]) => writingCommands(name, bytes));
  const plainLines = await withPlainCommands(context, lines, (sandbox) => prepare(sandbox, writing));
  // The calls of a function that runs as a job have no fixed order. The learner must then type its definition.
  return (await tryLines(plainLines)) ?? tryLines(lines);
}
