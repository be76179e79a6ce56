import { toBytes } from '../../../base/bytes';
import { PhraseError } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { lenientText, userText } from '../../../base/text/userText';
import { unlessFailed } from '../../../base/unlessFailed';
import { hasName } from '../../../host/box/borrowedFolder';
import { currentHost, fileSystem } from '../../../host/host';
import { basename, dirname } from '../../../host/paths';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { parseChecks } from '../../common/checks/assert';
import { evaluateCheck } from '../../common/checks/check';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { requireInstalledTool } from '../../common/command/installedTool';
import { userLanguage } from '../../common/command/language';
import { defaultLimitSeconds } from '../../common/command/scripts/testedScript';
import { createLab } from '../../course/labs/commands/new';
import { readFrontMatter, splitFrontMatter } from '../../course/labs/format/frontMatter';
import { readConsoleGroups, readLab } from '../../course/labs/format/readLab';
import { runFile } from '../../course/labs/running/runFile';
import { Sandbox } from '../../course/labs/running/sandbox';
import { updatedText } from '../../course/labs/running/update';
import { verifyLab } from '../../course/labs/running/verifyLab';
import { planOf } from '../../course/share/clusterLink';
import { digestsOf } from '../../course/share/rebuild';
import { inBuiltInShell } from './inBuiltInShell';
import { frontMatterOf, labBodyOf } from './labMarkdown';
import { type OutlineStep, outlineOf } from './scriptOutline';
import { runScript, type TestScript } from './scriptRun';
import { withInput } from './shellLines';
import { readScript } from './testOneScript';

/** `kafka-lab lab new --from`. @throws CliRefusal if the lab would not work like the script */
export function createLabFromScript(context: CliContext, id: string, path: string): Promise<void> {
  requireInstalledTool('scripts');
  return createLab(context, id, () =>
    labTextOf(context, id, path, readScript(path, defaultLimitSeconds * 1000)).catch((error: unknown) => {
      throw error instanceof PhraseError ? new CliRefusal(['{0} cannot become a lab: {1}', path, error.phrase]) : error;
    }),
  );
}

/** @throws PhraseError with the reason why the script cannot become a lab */
async function labTextOf(context: CliContext, id: string, path: string, script: TestScript): Promise<string> {
  const { failure, missing, facts, usedFiles } = await runScript(context, script, inBuiltInShell, factsOf);
  if (missing !== undefined) throw new PhraseError(['it needs {0}, which the shell of a lab lacks', missing]);
  if (failure)
    throw new PhraseError([
      'it fails as a test: {0}. See: {1}',
      failure,
      suggestedCommand(['kafka-lab', 'test', path]),
    ]);
  const outline = outlineOf(script.text, (command) => {
    const file = usedFiles.find((each) => hasName(command, basename(each)));
    return file && lenientText(fileSystem().read(file));
  });
  if (!facts || outline.steps.every(({ commands }) => commands.length === 0))
    throw new PhraseError(['it has no command for a learner']);
  if (facts.plan.compose !== undefined) throw new PhraseError(['it comes from a compose file']);
  addFiles(outline.steps, script, usedFiles);
  const frontMatter = frontMatterOf(id, facts.plan, outline);
  if ((await placeChecks(context, frontMatter, outline.steps)) !== facts.check)
    throw new PhraseError(['its commands give another cluster in a lab, which has no files from other folders']);
  const draft = frontMatter + labBodyOf(id, outline, userLanguage(context));
  const labOf = (text: string) => {
    const { lab, problems } = readLab(text);
    if (!lab || problems[0]) throw new PhraseError(problems[0]!.message);
    return lab;
  };
  const text = updatedText(draft, readConsoleGroups(draft), await runFile(context, { text: draft, lab: labOf(draft) }));
  const [finding] = await verifyLab(context, labOf(text));
  if (finding) throw new PhraseError(finding.message);
  return text;
}

const factsOf = (view: StoredCluster) => ({ plan: planOf(view.meta('made')!), check: digestsOf(view).check });

/** A lab begins in an empty folder. So a command writes each file of the script's folder before its first use. */
function addFiles(steps: readonly OutlineStep[], { folder }: TestScript, usedFiles: readonly string[]): void {
  const { sep } = currentHost().paths;
  for (const file of usedFiles.filter((each) => each.startsWith(folder + sep))) {
    const namesIt = (command: string) => hasName(command, basename(file));
    const commands = steps.find((step) => step.commands.some(namesIt))?.commands;
    if (!commands) continue;
    const name = file.slice(folder!.length + 1).replaceAll(sep, '/');
    const at = commands.findIndex(namesIt);
    // The script writes this file itself, and an earlier run has left it.
    if (commands[at]!.replace(/>[\s'"]+/g, '>').includes(`>${name}`)) continue;
    const bytes = fileSystem().read(file);
    const text = unlessFailed(() => toBytes(userText(bytes, file)));
    const makeFolder = name.includes('/') ? [shellText(['mkdir', '-p', dirname(name)])] : [];
    commands.splice(at, 0, ...makeFolder, withInput(`cat > ${shellText([name])}`, text ?? bytes));
  }
}

/**
 * Runs the steps as a lab would, and moves each step's checks to where a lab accepts them: a step is done when its
 * checks pass, so they must not all pass before it.
 * @returns the digest of the cluster at the end
 */
function placeChecks(context: CliContext, frontMatter: string, steps: readonly OutlineStep[]): Promise<string> {
  const front = readFrontMatter(splitFrontMatter(frontMatter).yaml!).front!;
  const checks = parseChecks([...new Set(steps.flatMap((step) => step.checks))]);
  return Sandbox.use(context, async (sandbox) => {
    const passingNow = () =>
      sandbox.read(
        (view) => new Set(checks.filter((check) => evaluateCheck(view, check).passed).map(({ text }) => text)),
      );
    sandbox.createCluster(front, front.profiles[0]!);
    for (const command of front.variants[0]!) await sandbox.run(command);
    // The checks that pass before each step, and then those at the end.
    const passing = [passingNow()];
    for (const [at, step] of steps.entries()) {
      for (const command of step.commands) await sandbox.run(command);
      passing.push(passingNow());
      const own = step.checks.splice(0);
      const passBefore = (index: number) => own.every((check) => passing[index]!.has(check.trim()));
      let target = at;
      while (target >= 0 && passBefore(target + 1) && passBefore(target) && steps[target]!.checks.length === 0)
        target--;
      if (target >= 0 && passBefore(target + 1)) steps[target]!.checks.push(...own);
      else if (own.length > 0) step.commands.push(shellText(['kafka-lab', 'assert', ...own]));
    }
    return sandbox.read(digestsOf).check;
  });
}
