import { toBytes } from '../../../base/bytes';
import { PhraseError } from '../../../base/text/phrase';
import { userText } from '../../../base/text/userText';
import { unlessFailed } from '../../../base/unlessFailed';
import { hasName } from '../../../host/box/borrowedFolder';
import { currentHost, fileSystem } from '../../../host/host';
import { basename } from '../../../host/paths';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { NamedFiles } from '../../../storage/files/preparedFiles';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { requireInstalledTool } from '../../common/command/installedTool';
import { userLanguage } from '../../common/command/language';
import { defaultLimitSeconds } from '../../common/command/scripts/testedScript';
import { createLab, type LabTexts } from '../../course/labs/commands/new';
import { readFrontMatter, splitFrontMatter } from '../../course/labs/format/frontMatter';
import type { Lab } from '../../course/labs/format/lab';
import { readConsoleGroups, readLab } from '../../course/labs/format/readLab';
import { runFile } from '../../course/labs/running/runFile';
import { Sandbox } from '../../course/labs/running/sandbox';
import { updatedText } from '../../course/labs/running/update';
import { verifyLab } from '../../course/labs/running/verifyLab';
import { planOf } from '../../course/share/clusterLink';
import { digestsOf } from '../../course/share/rebuild';
import { exportMark } from './exportScript';
import { frontMatterOf, type LabOutline, labBodyOf } from './labMarkdown';
import { labLanguages, playedSteps } from './labSteps';
import { hasIndirectCommands, withPlainCommands } from './plainCommands';
import { type ScriptLine, scriptLinesOf } from './scriptLines';
import { type OutlineStep, outlineOf } from './scriptOutline';
import type { TestScript } from './scriptRun';
import { tryScript } from './scriptTrial';
import { writingCommands } from './shellLines';
import { readScript } from './testOneScript';

/** `kafka-lab lab new --from`. @throws CliRefusal if the lab would not work like the script */
export function createLabFromScript(context: CliContext, id: string, path: string): Promise<void> {
  requireInstalledTool('scripts');
  return createLab(context, id, () =>
    labTextsOf(context, id, path, readScript(path, defaultLimitSeconds * 1000)).catch((error: unknown) => {
      throw error instanceof PhraseError ? new CliRefusal(['{0} cannot become a lab: {1}', path, error.phrase]) : error;
    }),
  );
}

/** @throws PhraseError with the reason why the script cannot become a lab */
async function labTextsOf(context: CliContext, id: string, path: string, script: TestScript): Promise<LabTexts> {
  const { failure, facts, usedFiles } = await tryScript(context, script, factsOf);
  if (failure)
    throw new PhraseError([
      'it fails as a test: {0}. See: {1}',
      failure,
      suggestedCommand(['kafka-lab', 'test', path]),
    ]);
  const lines = scriptLinesOf(script.text, (command) => {
    const file = usedFiles.find((each) => hasName(command, basename(each)));
    return file && userText(fileSystem().read(file), file);
  }).filter((line) => line.kind !== 'comment' || !line.text.includes(exportMark));
  const noCommand = new PhraseError(['it has no command for a learner']);
  if (!facts || !lines.some(({ kind }) => kind === 'command')) throw noCommand;
  if (facts.plan.compose !== undefined) throw new PhraseError(['it comes from a compose file']);
  const outline = await labOutlineOf(context, { id, lines, files: filesBeside(script, usedFiles), ...facts });
  if (!outline)
    throw new PhraseError(['its commands give another cluster in a lab, which has no files from other folders']);
  if (outline.steps.every(({ commands }) => commands.length === 0)) throw noCommand;
  const frontMatter = frontMatterOf(id, facts.plan, outline.steps);
  const draftIn = (language: string) => frontMatter + labBodyOf(id, facts.plan, outline, language);
  const ownLanguage = labLanguages.find((each) => each === userLanguage(context)) ?? 'en';
  // `lab lint` compares the original with the English output of our own commands.
  const text = await withOutput(context, draftIn(ownLanguage), 'en');
  const [finding] = await verifyLab(context, labOf(text));
  if (finding) throw new PhraseError(finding.message);
  const translations = new Map<string, string>();
  for (const language of labLanguages.filter((each) => each !== ownLanguage))
    translations.set(language, await withOutput(context, draftIn(language), language));
  return { text, translations };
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

/** The files of the script's folder that it has used, by their relative paths. */
function filesBeside({ folder }: TestScript, usedFiles: readonly string[]): NamedFiles {
  const { sep } = currentHost().paths;
  const files = new Map<string, Uint8Array>();
  for (const file of usedFiles.filter((each) => each.startsWith(folder + sep))) {
    const bytes = fileSystem().read(file);
    const text = unlessFailed(() => toBytes(userText(bytes, file)));
    files.set(file.slice(folder!.length + 1).replaceAll(sep, '/'), text ?? bytes);
  }
  return files;
}

/** A lab begins in an empty folder. So a command writes each file of the script's folder before its first use. */
function addFiles(steps: readonly OutlineStep[], files: NamedFiles): void {
  for (const [name, bytes] of files) {
    const namesIt = (command: string) => hasName(command, basename(name));
    const commands = steps.find((step) => step.commands.some(namesIt))?.commands;
    if (!commands) continue;
    const at = commands.findIndex(namesIt);
    // The lab writes this file already. An earlier run of the script may have left it.
    const written = commands[at]!.replace(/>[\s'"]+/g, '>');
    if (!written.includes(`>${name}`) && !written.includes(`>${basename(name)}`))
      commands.splice(at, 0, ...writingCommands(name, bytes));
  }
}
