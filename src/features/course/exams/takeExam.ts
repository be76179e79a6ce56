import { printEnvelope } from '../../../base/text/envelope';
import { translatorFor } from '../../../base/text/language';
import { fixedCommand } from '../../../base/text/phrase';
import { setActiveLab } from '../../../storage/locations/clusterPaths';
import { hasSitting, isDrillRunning } from '../../../storage/locations/drillFolder';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { forLearner } from '../../common/command/hints/promptWords';
import { localized, userLanguage } from '../../common/command/language';
import { isBesideGuide } from '../../common/command/printing/guide';
import type { FormatOption } from '../../common/command/printing/output';
import { followChosenLanguage } from '../drills/commands/hint';
import { DrillPrinter } from '../drills/commands/printer';
import { printBriefing } from '../drills/commands/start';
import { DrillCatalog } from '../drills/format/catalog';
import { endDrill, RunningDrill } from '../drills/playing/runningDrill';
import { keepIfDamaged } from '../labs/attempt/damagedFiles';
import { askedText } from './exam';
import { readExam } from './readExam';
import {
  type AskedDrill,
  finishedSittings,
  inLanguage,
  loadSitting,
  newSitting,
  type Sitting,
  saveSitting,
  storedSitting,
} from './sitting';

export interface StartOptions extends FormatOption {
  readonly lang?: string;
  readonly again?: true;
}

export interface NextOptions extends FormatOption {
  readonly skip?: true;
}

/** `kafka-lab exam start` */
export function startExam(context: CliContext, name: string, options: StartOptions): Promise<void> {
  const { home } = context;
  const exam = readExam(context.packageFolder, name);
  if (!options.again && hasSitting(home) && !loadSitting(home).isHandedIn)
    throw new CliRefusal([
      'An exam is not handed in yet. Go on with: {0}. To discard it, add --again',
      fixedCommand`kafka-lab exam`,
    ]);
  const language = options.lang ?? userLanguage(context);
  if (isDrillRunning()) {
    if (RunningDrill.load(context).record.exam === undefined) throw otherDrillRuns();
    // A stored sitting may be handed in while its drill still runs. Its moves are then only in the drill's file.
    const { state } = storedSitting(home);
    if (state?.isHandedIn) markHandedIn(context, state);
    if (isDrillRunning()) leaveDrill(home);
  }
  const tasks = exam.tasks.map((task) => (task.kind === 'question' ? { ...task, text: askedText(task) } : task));
  const stored = storedSitting(home);
  keepIfDamaged(context, stored);
  const earlier = stored.state ? finishedSittings(stored.state) : [];
  saveSitting(home, { ...newSitting({ ...exam, tasks }, language), ...(earlier.length > 0 && { earlier }) });
  if (earlier.length > 0)
    context.err(
      translatorFor(language)([
        'Your finished exams are kept. This hands in all: {0}',
        fixedCommand`kafka-lab lab hand-in --all`,
      ]),
    );
  return showTask(context, options);
}

/** Notes the hand-in. A running drill of the exam ends with it, because the file has that task as it is now. */
export function markHandedIn(context: CliContext, sitting: Sitting): void {
  if (drillOf(context, sitting)) endTask(context, { ...sitting, isHandedIn: true });
  else saveSitting(context.home, { ...sitting, isHandedIn: true });
}

/** Ends the current task for good. The sitting keeps the moves of its drill. */
function endTask(context: CliContext, sitting: Sitting): void {
  const task = sitting.tasks[sitting.current];
  const record = drillOf(context, sitting)?.record;
  if (task?.kind === 'drill' && record) {
    task.moves = record.moves;
    task.release = record.release;
  }
  saveSitting(context.home, { ...sitting, current: sitting.current + 1 });
  if (record) leaveDrill(context.home);
}

/** Continues the exam in the language of --lang. */
export async function switchExamLanguage(context: CliContext): Promise<void> {
  const { home, chosenLanguage: language } = context;
  const sitting = language && hasSitting(home) && loadSitting(home);
  if (!sitting) return;
  if (drillOf(context, sitting)) await followChosenLanguage(context);
  if (language === sitting.language) return;
  saveSitting(home, inLanguage(sitting, language));
  if (!sitting.titles)
    context.err(localized(context, ['An older kafka-lab began this exam, so its questions keep their language.']));
}

/** `kafka-lab exam` without a subcommand: shows the current task. If it is a drill that does not run, it begins. */
export async function showTask(context: CliContext, { format }: FormatOption): Promise<void> {
  const sitting = loadSitting(context.home);
  const { title, language, tasks, current } = sitting;
  const task = tasks[current];
  const drill =
    task?.kind === 'drill' ? (drillOf(context, sitting) ?? (await beginDrill(context, sitting, task))) : undefined;
  const isInGuide = task?.kind === 'question' && !sitting.isHandedIn && !isDrillRunning();
  // The page and the shell's prompt show the active lab or the last debriefing, which may have the answer.
  if (isInGuide) setActiveLab(context.home, undefined);
  if (format === 'json') return printJson(context, sitting, drill);
  const printer = await DrillPrinter.create(context, language);
  if (!task)
    return printer.lines([
      'That was the last task. Hand the exam in: {0}',
      fixedCommand`kafka-lab exam hand-in --name NAME`,
    ]);
  printer.lines(
    printer.paint.heading(printer.translate(['{0}: task {1} of {2}', title, current + 1, tasks.length])),
    '',
  );
  if (task.kind === 'drill') return printBriefing(context, drill!, { format });
  if (isInGuide && isBesideGuide(context)) return printer.lines(['The guide shows the question.']);
  printer.markdown(task.text);
  printer.lines('');
  printer.markdown(task.choices.map(({ text }, index) => `${index + 1}. ${text}`).join('\n'));
  printer.lines('');
  if (task.answer === undefined) return printer.lines(['Answer: {0} NUMBER', fixedCommand`kafka-lab exam answer`]);
  return printer.lines([
    'Your answer is {0}. You can change it until: {1}',
    task.answer,
    fixedCommand`kafka-lab exam next`,
  ]);
}

function printJson(context: CliContext, { exam, tasks, current }: Sitting, drill?: RunningDrill): void {
  const task = tasks[current];
  const question =
    task?.kind === 'question'
      ? { text: task.text, choices: task.choices.map(({ text }) => text), answer: task.answer ?? null }
      : null;
  const alert = drill?.record.alert ?? null;
  printEnvelope(context.print, 'exam', { exam, task: task ? current + 1 : null, tasks: tasks.length, question, alert });
}

/** `kafka-lab exam answer`. It does not say whether the answer is right. */
export function answerQuestion(context: CliContext, number: string, { format }: FormatOption): void {
  const sitting = loadSitting(context.home);
  const task = sitting.tasks[sitting.current];
  if (task?.kind !== 'question') throw new CliRefusal(['There is no question to answer now']);
  if (!/^\d+\.?$/.test(number) || !task.choices[Number(number) - 1])
    throw new CliRefusal(['Answer with a number from 1 to {0}', task.choices.length]);
  task.answer = Number(number);
  saveSitting(context.home, { ...sitting, isHandedIn: false });
  const translate = forLearner(context, translatorFor(sitting.language));
  if (format === 'json') printJson(context, sitting);
  else
    context.out(
      translate(['Your answer is {0}. You can change it until: {1}', task.answer, fixedCommand`kafka-lab exam next`]),
    );
}

/** `kafka-lab exam next`: ends the current task for good, and shows the next one. */
export function nextTask(context: CliContext, options: NextOptions): Promise<void> {
  const sitting = loadSitting(context.home);
  const task = sitting.tasks[sitting.current];
  if (!task) return showTask(context, options);
  const record = drillOf(context, sitting)?.record;
  if (task.kind === 'question' && task.answer === undefined && !options.skip)
    throw new CliRefusal([
      'Answer first: {0} NUMBER. To go on without an answer, add --skip',
      fixedCommand`kafka-lab exam answer`,
    ]);
  if (task.kind === 'drill' && !record?.state.diagnoses.length && !options.skip)
    throw new CliRefusal([
      'Name the cause first: {0}. To go on without it, add --skip',
      fixedCommand`kafka-lab drill diagnose CAUSE:WHERE`,
    ]);
  endTask(context, { ...sitting, isHandedIn: false });
  return showTask(context, options);
}

/** The running drill, if it is the current task. */
export function drillOf(context: CliContext, sitting: Sitting): RunningDrill | undefined {
  const drill = isDrillRunning() ? RunningDrill.load(context) : undefined;
  return drill?.record.exam === taskName(sitting) ? drill : undefined;
}

function taskName({ exam, current }: Sitting): string {
  return `${exam}/${current + 1}`;
}

function beginDrill(context: CliContext, sitting: Sitting, { path, seed, level }: AskedDrill): Promise<RunningDrill> {
  if (isDrillRunning() && RunningDrill.load(context).record.exam === undefined) throw otherDrillRuns();
  const { catalog, file } = DrillCatalog.ofFile(context.packageFolder, path);
  const { language } = sitting;
  return RunningDrill.begin(context, catalog, file, { seed, level, language, exam: taskName(sitting) });
}

function leaveDrill(home: string): void {
  endDrill(home);
  setActiveLab(home, undefined);
}

function otherDrillRuns(): CliRefusal {
  return new CliRefusal([
    'A drill is running. End it first: {0}, or {1}',
    fixedCommand`kafka-lab drill finish`,
    fixedCommand`kafka-lab drill quit`,
  ]);
}
