import { toBytes } from '../../../../base/bytes';
import type { Message } from '../../../../base/text/phrase';
import { unlessFailed } from '../../../../base/unlessFailed';
import { isWiped, keepDamaged } from '../../../../host/files/damagedFiles';
import { ClusterFileError, withFileErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import { basename, join } from '../../../../host/paths';
import { newStep, type Progress, progressFileIn } from '../../../../storage/files/labProgress';
import type { StateFile } from '../../../../storage/files/stateFile';
import { startedLabIds } from '../../../../storage/locations/clusterPaths';
import { keepBrokenCluster } from '../../../../storage/store/clusterFile';
import type { CliContext } from '../../../common/command/context';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { localized } from '../../../common/command/language';
import { bundledLabPath, type LabFile } from '../catalog/labCatalog';
import { bestAttemptFile } from '../handIns/bestAttempt';
import { LabFolder, textsOf } from './labFolder';
import { maxPointsOf } from './score';

/** Call it before you replace or remove a file of state. @throws ClusterFileError */
export function keepIfDamaged(context: CliContext, file: StateFile<unknown>): void {
  const message = file.keepIfDamaged();
  if (message) context.err(localized(context, message));
}

/** The copies of a lab's text that are wiped or cut. @param source only a comparison with it shows a cut */
function damagedTexts({ path: folder }: LabFolder, source: () => string | undefined): readonly string[] {
  const names = unlessFailed(() => fileSystem().list(folder)) ?? [];
  const paths = names.filter((name) => /^lab(?:\.[a-z]{2})?\.md$/.test(name)).map((name) => join(folder, name));
  return paths.filter((path) => {
    const bytes = withFileErrors(path, 'read', () => fileSystem().read(path));
    if (isWiped(bytes)) return true;
    // A copy that ends with a whole line may be the text of an earlier release.
    const file = bytes.at(-1) === newline ? undefined : source();
    const whole = toBytes((file && textsOf(file).find(({ name }) => name === basename(path))?.text) ?? '');
    return bytes.length < whole.length && bytes.every((byte, at) => byte === whole[at]);
  });
}

const newline = 10;

function damageOf({ home, packageFolder }: CliContext, id: string): Message | undefined {
  const folder = new LabFolder(home, id);
  const progress = progressFileIn(folder.path);
  const builtIn = () => bundledLabPath(packageFolder, id);
  const [text] = progress.state || progress.isDamaged ? damagedTexts(folder, builtIn) : [];
  if (text !== undefined)
    return ['{0} is damaged. Go on with the lab: {1}', text, suggested`kafka-lab lab start ${builtIn() ? id : 'FILE'}`];
  return progress.isDamaged
    ? ['{0} is damaged. Go on with the lab: {1}', progress.path, suggested`kafka-lab lab start ${id}`]
    : undefined;
}

/** @throws ClusterFileError */
export function requireIntactLab(context: CliContext, id: string): void {
  const damage = damageOf(context, id);
  if (damage) throw new ClusterFileError(damage);
}

/** For a command that reads all labs, and leaves out the damaged ones. */
export function warnOfDamagedLabs(context: CliContext): void {
  for (const id of startedLabIds(context.home)) {
    const damage = unlessFailed(() => damageOf(context, id));
    if (damage) context.err(localized(context, damage));
  }
}

/** Keeps all damaged files of a lab that begins again. @throws ClusterFileError */
export function keepDamagedFiles(context: CliContext, folder: LabFolder, file: string): void {
  keepIfDamaged(context, progressFileIn(folder.path));
  keepIfDamaged(context, bestAttemptFile(folder));
  for (const path of damagedTexts(folder, () => file)) context.err(localized(context, keepDamaged(path)));
  const names = unlessFailed(() => fileSystem().list(folder.path)) ?? [];
  for (const name of names.filter((each) => each.endsWith('.db'))) keepBrokenCluster(join(folder.path, name));
}

/**
 * Replaces the damaged text or progress of a started lab, so that it goes on with its cluster.
 * @throws ClusterFileError if only a new start is left
 */
export function repairLab(context: CliContext, { path: file, lab }: LabFile, language: string): void {
  const { id } = lab.frontMatter;
  const folder = new LabFolder(context.home, id);
  const stored = progressFileIn(folder.path);
  if (!stored.state && !stored.isDamaged) return;
  if (stored.isDamaged) folder.requireNoUserFilesToOverwrite();
  const refusal = (path: string) =>
    new ClusterFileError([
      '{0} is damaged. Repair it, or begin again: {1}',
      path,
      suggested`kafka-lab lab start ${id} --again`,
    ]);
  for (const path of damagedTexts(folder, () => file)) {
    const copy = textsOf(file).find(({ name }) => name === basename(path));
    // The answers and points belong to the steps of the text with which the lab began.
    const isSameLab = (stored.state?.maxPoints ?? maxPointsOf(lab)) === maxPointsOf(lab);
    if (!copy || !isSameLab || file === folder.markdownPath) throw refusal(path);
    context.err(localized(context, keepDamaged(path)));
    withFileErrors(path, 'written', () => replaceText(path, copy.text));
  }
  if (!stored.isDamaged) return;
  const progress = progressFromClusters(context, folder, language);
  if (!progress) throw refusal(stored.path);
  keepIfDamaged(context, stored);
  folder.writeProgress(progress);
  context.err(
    localized(context, ['The lab goes on at step {0}. Its earlier answers and points are lost.', progress.step]),
  );
}

/** The saved beginnings of steps tell how far the learner has come, but not which of several scenarios they had. */
function progressFromClusters(context: CliContext, folder: LabFolder, language: string): Progress | undefined {
  const lab = folder.lab(language);
  const reached = lab?.steps.map(({ number }) => number).filter((number) => folder.hasStepStart(number)) ?? [];
  const profile = unlessFailed(() => context.withCluster(folder.cluster, ({ view }) => view.profile.id));
  const step = reached.at(-1);
  if (!lab || lab.frontMatter.variants.length > 1 || step === undefined || !profile) return undefined;
  const { id, title } = lab.frontMatter;
  const startedMs = context.wallClock();
  const steps = Object.fromEntries(
    reached.map((number) => [number, { ...newStep(startedMs), ...(number !== step && { isSkipped: true }) }]),
  );
  return {
    version: 1,
    id,
    title,
    profile,
    variant: 0,
    language,
    startedMs,
    finishedMs: null,
    step,
    steps,
    maxPoints: maxPointsOf(lab),
    review: [],
  };
}
