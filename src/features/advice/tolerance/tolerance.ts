import { printEnvelope } from '../../../base/text/envelope';
import { fixedCommand, type Phrase } from '../../../base/text/phrase';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { assumptionsText } from '../../../sim/story/knowledgeText';
import { pathExists } from '../../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { hiddenCopyText } from '../../common/command/hiddenCopy';
import { printHintLine } from '../../common/command/hints/hint';
import { localized, userTranslator } from '../../common/command/language';
import { terminalCanvas } from '../../common/command/printing/canvas';
import type { FormatOption } from '../../common/command/printing/output';
import { hasRacks } from './model/shape';
import { Adviser } from './report/advice';
import { type Question, Questions, type Selection } from './report/questions';
import { accidentText, namingPhrase, type Report, reportData, reportLines, settingsPhrase } from './report/report';
import { breachOf, endCheck } from './report/requirement';
import { verdictOf } from './report/verdict';
import { groupScriptOf } from './script/groupScript';
import { Proofs, type ProvedCell } from './script/proofs';
import { scriptOf, scriptTexts } from './script/script';
import { disagreementAbout } from './script/trial';
import { type Cell, cellOf, fewestOf, Searches } from './search/answer';
import { ignoredSettingsText, type SettingsOptions, subjectOfSettings } from './survey/settings';
import { readSubject, type Subject } from './survey/subject';
import { type AwaitedAcks, failureKinds, isRackKind } from './terms';

export interface ToleranceOptions extends SettingsOptions, Selection, FormatOption {
  /** The user has given an option of `SettingsOptions`, so the cluster does not matter. */
  readonly hasSettings: boolean;
  readonly acks: AwaitedAcks;
}

type SearchOptions = Selection & Partial<FormatOption>;

/** The cells of the table. With `--script`, none is proved yet. */
async function findCells(context: CliContext, subject: Subject, options: SearchOptions) {
  const { script, require: requiredCount } = options;
  const kinds = failureKinds.filter((kind) => !isRackKind(kind) || hasRacks(subject.groups[0]!.shape));
  if (options.kind && !kinds.includes(options.kind))
    throw new CliRefusal(['No broker has a rack. Set broker.rack first.']);
  const questions = new Questions(options);
  const asked = questions.toAnswer(kinds);

  // The advice is one more part of the work.
  const progress = { task: ['Searching for accidents'] as const, done: 0, total: asked.length + 1 };
  const searches = new Searches(() => context.reportProgress({ ...progress }));
  const proofs = new Proofs(context);
  const cells: ProvedCell[] = [];
  for (const question of asked) {
    const cell = answerTo(searches, subject, question, questions.isRequired(question) ? requiredCount : undefined);
    cells.push(script ? cell : await proofs.prove(cell));
    progress.done++;
  }
  return { questions, searches, proofs, cells };
}

/** An accident that the simulator has played. */
export interface FoundAccident {
  readonly cell: ProvedCell;
  readonly proof: NonNullable<ProvedCell['proof']>;
  readonly isShortest: boolean;
  /** The name of the topic in its script. */
  readonly topic: string;
}

/**
 * The accident with the fewest failures that leads to `options.script`.
 * @throws CliRefusal if the search has found no such accident
 */
export async function findAccident(context: CliContext, subject: Subject, options: Selection): Promise<FoundAccident> {
  const { proofs, cells } = await findCells(context, subject, options);
  const cell = await proofs.prove(fewestOf(cells) ?? cells[0]!);
  const { doubt, proof } = cell;
  if (doubt) throw new CliRefusal(['{0} See: {1}', doubt, fixedCommand`kafka-lab status`]);
  if (!proof) {
    const bound = Math.min(...cells.map(({ searchedUpTo }) => searchedUpTo));
    throw new CliRefusal(['The search found no such accident with up to {0} failures.', bound]);
  }
  const ownTopic = proof.group.topic;
  // Only Kafka writes to its own topics, and a name with a dash in front would look like an option.
  const topic = isInternalTopic(ownTopic) || ownTopic.startsWith('-') ? 'orders' : ownTopic;
  return { cell, proof, isShortest: isShortest(cell, cells), topic };
}

/** `kafka-lab tolerance` */
export async function showTolerance(
  context: CliContext,
  name: string | undefined,
  options: ToleranceOptions,
): Promise<void> {
  const { hasSettings, require: requiredCount } = options;
  const hasOwnIds = !hasSettings || options.racks !== undefined;
  const hasCluster = pathExists(context.path);
  if (!hasSettings && name === undefined && !hasCluster)
    throw new CliRefusal([
      'There is no cluster here. Ask about settings: {0}',
      fixedCommand`kafka-lab tolerance --replication-factor 3`,
    ]);
  const knowledge = hasSettings ? undefined : knowledgeOf(context.open().view);
  if (knowledge && requiredCount !== undefined)
    throw new CliRefusal([
      '--require does not work on an imported cluster, because a simulation cannot vouch for the real one',
    ]);
  const subject = hasSettings
    ? await subjectOfSettings(context, options, options.acks)
    : subjectOfCluster(context, name, options);
  if (options.script) return printScript(context, await findAccident(context, subject, options), hasOwnIds);

  const { questions, searches, cells } = await findCells(context, subject, options);
  const breach =
    requiredCount === undefined
      ? undefined
      : breachOf(cells.filter(questions.isRequired), subject.doubts, requiredCount);
  const tellable = breach?.cell ? [breach.cell] : cells.filter(questions.mayBeTold);
  const told = cellToTell(tellable);
  const advised = breach?.cell ? [breach.cell] : cells.filter(questions.isAsked);
  const adviser = new Adviser(searches, subject, questions, cells);
  const report: Report = {
    ...remarksOf(subject, cells, options, hasCluster),
    groups: groupsToReport(subject, cells),
    controllersText: subject.controllersText,
    dependencies: subject.dependencies,
    transactionsHint: subject.transactionsHint,
    acks: options.acks,
    isAboutCluster: !hasSettings,
    assumptions: knowledge && assumptionsText(knowledge),
    hasOwnIds,
    cells,
    told,
    isToldShortest: told !== undefined && isShortest(told, tellable),
    verdict: knowledge ? ['In the simulation: {0}', verdictOf(cells, subject)] : verdictOf(cells, subject),
    advice: adviser.adviceFor(advised),
    textWithoutAdvice: adviser.textWithoutAdvice(advised, told),
  };
  if (options.format === 'json') printEnvelope(context.print, 'tolerance', reportData(report));
  else for (const line of reportLines(report, await terminalCanvas(context))) context.out(line);
  context.flush();
  if (requiredCount !== undefined)
    return endCheck(context, { table: cells, subject, breach, kind: questions.requiredKind, requiredCount });
  if (told && options.format === 'text')
    printHintLine(
      context.streams,
      localized(context, ['To get this accident as a script, add: --script {0}', told.goal]),
    );
}

function subjectOfCluster(context: CliContext, name: string | undefined, options: ToleranceOptions): Subject {
  const subject = context.open().read((view) => readSubject(view, name, options));
  const text = hiddenCopyText(context);
  return text ? { ...subject, doubts: [{ text }, ...subject.doubts] } : subject;
}

/** The partitions of dependencies belong to the answer only if they decide a number. */
function groupsToReport({ groups, neededByWrites }: Subject, cells: readonly Cell[]): Report['groups'] {
  const deciding = cells.flatMap(({ goal, weakest }) => (goal === 'read' ? [] : weakest.map(({ group }) => group)));
  return [...groups, ...neededByWrites.filter((group) => deciding.includes(group))];
}

/** The partitions of dependencies decide a number only if they are weaker than all others. */
export function answerTo(
  searches: Searches,
  subject: Subject,
  question: Question,
  requiredCount: number | undefined,
): Cell {
  const cases = subject.groups.map((group) => ({ group, goal: question.goal }));
  const further =
    question.goal === 'read'
      ? subject.neededByReads.map((group) => ({ group, goal: 'stop' as const }))
      : subject.neededByWrites.map((group) => ({ group, goal: question.goal }));
  const cell = cellOf(searches, [...cases, ...further], question, requiredCount);
  const existing = cell.weakest.filter(({ group }) => subject.groups.includes(group));
  return existing.length > 0 && question.goal !== 'read' ? { ...cell, weakest: existing } : cell;
}

/** A loss is the worst result. But if writes or reads have stopped already, that matters first. */
function cellToTell(cells: readonly ProvedCell[]): ProvedCell | undefined {
  const shortest = (['lose', 'stop', 'read'] as const).flatMap(
    (goal) => fewestOf(cells.filter((cell) => cell.goal === goal)) ?? [],
  );
  return shortest.find(({ failureCount }) => failureCount === 0) ?? shortest[0];
}

function isShortest(told: Cell, cells: readonly Cell[]): boolean {
  return cells.every(({ goal, searchedUpTo }) => goal !== told.goal || searchedUpTo + 1 >= told.failureCount!);
}

function remarksOf(
  subject: Subject,
  cells: readonly ProvedCell[],
  options: ToleranceOptions,
  hasCluster: boolean,
): Pick<Report, 'unknowns' | 'notes'> {
  const general = subject.doubts.filter(({ affects }) => !affects).map(({ text }) => text);
  const unproved = new Map(cells.flatMap(({ doubt }) => (doubt ? [[JSON.stringify(doubt), doubt] as const] : [])));
  const partial = subject.doubts.filter(
    ({ affects, isQuiet }) => !isQuiet && cells.some(({ kind, goal }) => affects?.(kind, goal, 1)),
  );
  const notes: Phrase[] = [...partial.map(({ text }) => text), ...subject.notes];
  const ignored = options.hasSettings ? ignoredSettingsText(options) : undefined;
  if (ignored) notes.push(ignored);
  if (options.hasSettings && hasCluster)
    notes.push(['The options describe a new cluster. The cluster in this folder is not used.']);
  return { unknowns: [...general, ...unproved.values()], notes };
}

async function printScript(context: CliContext, found: FoundAccident, hasOwnIds: boolean): Promise<void> {
  const { cell, proof, topic } = found;
  const translate = userTranslator(context);
  const head: Phrase[] = [
    settingsPhrase(proof.group.shape),
    accidentText(cell, (id) => id, found.isShortest, translate),
  ];
  if (hasOwnIds) head.push(namingPhrase(proof));
  head.push(['Run this in a folder without a cluster, with bash or kafka-lab shell.']);
  for (const comment of head) context.out(`# ${translate(comment)}`);
  // The failed write is proved already, so it is shown if the simulator lets the group read.
  const forGroup = cell.goal !== proof.accident.goal && groupScriptOf(proof.accident, topic);
  const stopsGroup = forGroup && (await disagreementAbout(context, proof.accident, forGroup)) === undefined;
  for (const line of scriptTexts(stopsGroup ? forGroup : scriptOf(proof.accident, topic), translate)) context.out(line);
}
