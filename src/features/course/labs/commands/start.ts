import type { ProfileId } from '../../../../base/profiles/profile';
import { translatorFor } from '../../../../base/text/language';
import { fixedCommand, type Phrase, verbatim } from '../../../../base/text/phrase';
import { absolutePath, unseededRandom } from '../../../../host/process/commandState';
import { progressFileIn } from '../../../../storage/files/labProgress';
import { setActiveLab } from '../../../../storage/locations/clusterPaths';
import { activityIn } from '../../../common/activity/current';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { announceCluster } from '../../../common/command/hints/clusterSwitch';
import { userLanguage } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { keepDamagedFiles, repairLab, requireIntactLab } from '../attempt/damagedFiles';
import { LabAttempt } from '../attempt/labAttempt';
import { LabFolder } from '../attempt/labFolder';
import { isCompleted } from '../attempt/score';
import { labToStart } from '../catalog/attemptId';
import { courseLabs } from '../catalog/course';
import { bundledLab, inLanguage, isBundledLab, type LabFile } from '../catalog/labCatalog';
import { problemRefusal } from '../format/problemRefusal';
import { readLab } from '../format/readLab';
import { keepBestAttempt } from '../handIns/bestAttempt';
import { LabError, tryFirstSetup } from '../running/preparation';
import { type ConsentOptions, namingLineIn, requireConsent } from './consent';
import { printLabJson } from './labJson';
import { readLabText } from './labText';
import { askOpenQuestion, status } from './learnerActions';
import { chooseLab, type LanguageOption, list } from './list';
import { printerFor } from './screenPrinter';

interface StartOptions extends FormatOption, ConsentOptions, LanguageOption {
  readonly profile?: string;
  readonly seed?: number;
  readonly again?: boolean;
}

/** `kafka-lab lab` without a subcommand: shows the active lab, or the list of labs. */
export async function overview(context: CliContext, options: FormatOption): Promise<void> {
  if (activityIn(context.home).labId !== undefined) return status(context, options);
  if (options.format === 'json' || !context.isInteractive) return list(context, options);
  const chosenId = await chooseLab(context);
  return chosenId === undefined ? undefined : start(context, chosenId, options);
}

/**
 * `kafka-lab lab start`: starts a lab, or continues it.
 * @param name the lab's number in `kafka-lab lab list`, its id, or the path of its file
 */
export async function start(context: CliContext, name: string, options: StartOptions): Promise<void> {
  const { home } = context;
  const found = findLabFile(context, name);
  const labFile = { ...found, lab: labToStart(context, home, found, !options.again) };
  const { id, profiles, variants } = labFile.lab.frontMatter;
  if (!options.again) repairLab(context, labFile, options.lang ?? userLanguage(context));
  const lastAttempt = LabAttempt.find(context, home, id);
  const isResumed = !options.again && lastAttempt !== undefined && lastAttempt.progress.finishedMs === null;
  const language = options.lang ?? (isResumed ? lastAttempt.progress.language : userLanguage(context));
  const refuse = (phrase: Phrase) => new CliRefusal(verbatim(translatorFor(language)(phrase)));
  const profile = options.profile ?? profiles[0]!;
  if (!(profiles as readonly string[]).includes(profile))
    throw refuse(['This lab does not support {1}. Its profiles: {0}', profiles.join(', '), profile]);
  if (options.seed !== undefined && variants.length === 1)
    throw refuse(['This lab has only one scenario. Start it without --seed']);
  const variant = variantFor(options.seed, lastAttempt?.progress.variant, variants.length);
  if (isResumed)
    for (const [option, differs] of [
      ['--profile', options.profile !== undefined && profile !== lastAttempt.progress.profile],
      ['--seed', options.seed !== undefined && variant !== lastAttempt.progress.variant],
    ] as const)
      if (differs)
        throw refuse([
          'You started this lab with other options. Add --again to restart it, or leave out {0} to continue',
          option,
        ]);
  let attempt: LabAttempt;
  if (isResumed) attempt = lastAttempt.withLanguage(language);
  else {
    const folder = new LabFolder(home, id);
    folder.requireNoUserFilesToOverwrite();
    // A variant is one scenario of the lab: a list of set-up commands.
    const setups = [...variants[variant]!, ...labFile.lab.steps.flatMap((step) => step.setup)];
    await requireConsent(context, labFile.path, setups, options);
    const labOptions = { profile: profile as ProfileId, variant, language };
    const allowShell = options.shell === true;
    if (!allowShell && setups.length > 0 && !isBundledLab(labFile.path, context.packageFolder))
      await namingLineIn(found.path, tryFirstSetup(context, labFile.lab, labOptions));
    keepDamagedFiles(context, folder, labFile.path);
    if (lastAttempt) keepBestAttempt(lastAttempt);
    try {
      attempt = await LabAttempt.begin(context, home, labFile.path, labFile.lab, labOptions, allowShell);
    } catch (error) {
      throw error instanceof LabError ? refuse(error.phrase) : error;
    }
  }
  const isSwitch = activityIn(home).labId !== id;
  setActiveLab(home, id);
  // The intro of a new lab names its cluster.
  if (isSwitch && isResumed) announceCluster(context);
  if (options.format === 'json') return printLabJson(context, attempt);
  const printer = await printerFor(context, attempt);
  if (!isResumed && lastAttempt && isCompleted(lastAttempt.progress))
    printer.print(['You have finished this lab. It begins again. Your best result stays.'], '');
  if (isResumed && lastAttempt.progress.title !== labFile.lab.frontMatter.title) {
    const otherTitle = inLanguage(labFile, language).frontMatter.title;
    const { title } = attempt.lab.frontMatter;
    printer.print(['You continue "{0}", which has the same id. To start "{1}", add --again', title, otherTitle], '');
  }
  if (!isResumed) printer.printIntro();
  printer.printStep();
  try {
    await askOpenQuestion(context, { attempt, printer });
  } finally {
    await printer.show();
  }
}

/**
 * The index of a variant, from 0. Seed 1 selects the first variant, seed 2 the second. Without a seed, the first start
 * selects a random variant, and each further start the next one.
 */
function variantFor(seed: number | undefined, lastVariant: number | undefined, count: number): number {
  if (seed !== undefined) return (seed - 1) % count;
  return lastVariant === undefined ? unseededRandom(count) : (lastVariant + 1) % count;
}

function findLabFile(context: CliContext, name: string): LabFile {
  const shippedLab = bundledLab(context.packageFolder, name);
  if (shippedLab) return shippedLab;
  if (!/\.md$/i.test(name)) {
    const ownLab = courseLabs(context.packageFolder, 'en').find(({ front }) => front.id === name);
    if (ownLab) return readLabFile(ownLab.path);
    const folder = new LabFolder(context.home, name);
    const { state, isDamaged } = progressFileIn(folder.path);
    const lab = (state || isDamaged) && folder.lab(state?.language ?? 'en');
    if (lab) return { path: folder.markdownPath, lab };
    requireIntactLab(context, name);
    throw new CliRefusal(['There is no lab {0}. See the labs: {1}', name, fixedCommand`kafka-lab lab list`]);
  }
  return readLabFile(name);
}

function readLabFile(name: string): LabFile {
  const { lab, problems } = readLab(readLabText(name));
  if (lab && problems.length === 0) return { path: absolutePath(name), lab };
  throw problemRefusal(name, problems[0]!);
}
