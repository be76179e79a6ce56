import { wrapLine } from '../../../base/text/columns';
import { printEnvelope } from '../../../base/text/envelope';
import { fixedCommand, type Message } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import { dirname } from '../../../host/paths';
import { makeTrustedFolder } from '../../../storage/files/createCluster';
import { baseHome, clusterHome, homeInUse } from '../../../storage/locations/clusterPaths';
import { shortWords } from '../../common/activity/activity';
import type { OpenPrompt } from '../../common/activity/promptGuide';
import { type CliContext, CliExit, CliRefusal } from '../../common/command/context';
import { phraseInLesson } from '../../common/command/hints/labAdvice';
import { canOfferShell, coursePrompt } from '../../common/command/hints/shellOffer';
import { localized, userLanguage, userTranslator } from '../../common/command/language';
import { guidePage } from '../../common/command/printing/guidePage';
import { type FormatOption, printWrapped } from '../../common/command/printing/output';
import { pathCommand } from '../../common/commandsOnPath/env';
import { areOwnCommandsOnPath } from '../../common/commandsOnPath/realTools';
import { warnOfDamagedLabs } from '../labs/attempt/damagedFiles';
import { readPractice } from '../practice/round/practiceFile';
import { CourseGuide, courseLanguage, inCourseLanguage, planOf, progressLine } from './courseGuide';
import { learnerHome, storeChoices, storedChoices, workTimeIn } from './learnerHome';
import { chooseFromCourse } from './menu';
import { showText } from './reading';
import { summaryOf } from './summary';
import { courseElsewhere } from './workElsewhere';

export interface LearnOptions extends FormatOption {
  readonly menu?: true;
  readonly summary?: true;
  readonly realCluster?: true;
}

/** `kafka-lab learn` */
export async function learn(
  context: CliContext,
  { format, menu, summary, realCluster }: LearnOptions,
  openPrompt: OpenPrompt,
): Promise<void> {
  const isForPerson = context.isInteractive && format !== 'json';
  if (menu && !isForPerson)
    throw new CliRefusal(['The menu needs a terminal. List the labs: {0}', fixedCommand`kafka-lab lab list`]);
  const { environment } = context.invocation;
  // An open prompt keeps its folder.
  const isHomeGiven = !!environment.KAFKA_LAB_HOME || !canOfferShell();
  const home = isHomeGiven ? baseHome() : learnerHome();
  const onlyReads = summary || realCluster;
  if (context.chosenLanguage && currentHost().isInstalled && !onlyReads)
    storeChoices(context, { language: context.chosenLanguage });
  const inHome: CliContext = Object.create(context, { home: { value: homeInUse(home) } });
  context.chosenLanguage = courseLanguage(inHome);
  if (realCluster) return showText(context, guidePage(context.packageFolder, 'real-cluster', userLanguage(context)));
  if (summary) return showText(context, summaryOf(planOf(inHome), userTranslator(context)));
  if (!isHomeGiven) adopt(context, home);
  warnOfDamagedFiles(inHome);
  if (!isForPerson) return printPlan(inHome, format);
  if (!canOfferShell()) return goOnAtPrompt(context, menu);

  const needsPath = !areOwnCommandsOnPath(context.invocation);
  makeTrustedFolder(home);
  Object.assign(environment, { KAFKA_LAB_HOME: home, KAFKA_LAB_PROMPT: coursePrompt });
  printWrapped(context, ['Short words: {0}', shortWords.join(', ')]);
  try {
    await openPrompt(new CourseGuide(context, menu));
  } finally {
    printWrapped(context, ['To go on later, in any folder: {0}', fixedCommand`kafka-lab learn`]);
    if (needsPath) context.out(localized(context, ['If your shell does not find it: {0}', pathCommand(context)]));
  }
}

/** Remembers the person's folder and language, and names a folder that is new to them. */
function adopt(context: CliContext, home: string): void {
  const earlier = storedChoices().home;
  const hasWork = workTimeIn(home) > 0;
  if (earlier === home || !(hasWork || context.isInteractive)) return;
  storeChoices(context, { home, language: context.chosenLanguage });
  const tell = (message: Message) =>
    wrapLine(localized(context, message), context.columns || Infinity).forEach(context.err);
  if (earlier !== undefined) tell(['Your course was in {0}, which has no labs now.', dirname(earlier)]);
  if (hasWork) tell(['The course goes on with your work in {0}', dirname(home)]);
}

/** The course goes on without them. */
function warnOfDamagedFiles(context: CliContext): void {
  warnOfDamagedLabs(context);
  try {
    readPractice(context.home);
  } catch (error) {
    context.err(localized(context, phraseInLesson(error)));
  }
}

function printPlan(context: CliContext, format: FormatOption['format']): void {
  const { home } = context;
  const plan = planOf(context);
  const { kind, title, command, isUnfinished = false } = plan.offers[0]!;
  if (format === 'json') {
    const next = { kind, title: localized(context, title), command, isUnfinished };
    printEnvelope(context.print, 'learn', { home, language: userLanguage(context), ...plan.progress, next });
    return;
  }
  context.out(progressLine(context, plan));
  context.out(localized(context, ['Next: {0}', title]));
  const isHere = home === unlessFailed(clusterHome);
  if (!isHere)
    context.out(
      localized(context, ['Run kafka-lab learn on a terminal. Or set KAFKA_LAB_HOME to {0}, and run:', home]),
    );
  context.out(`    ${command}`);
}

async function goOnAtPrompt(context: CliContext, showsMenu = false): Promise<void> {
  const plan = planOf(context);
  const elsewhere = courseElsewhere();
  if (elsewhere) printWrapped(context, ['This prompt stays in its folder until you leave it. {0}', elsewhere]);
  printWrapped(context, progressLine(context, plan));
  const command = showsMenu ? await chooseFromCourse(context, plan) : plan.offers[0]!.command;
  if (command === undefined) return;
  const exitCode = await context.runAttached('kafka-lab', inCourseLanguage(context, command).split(' ').slice(1));
  if (exitCode !== 0) throw new CliExit(exitCode);
}
