import { groupBy } from '../../../../base/protocol/perTopic';
import { countPhrase, fixedCommand, joinPhrases, type Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { timeText } from '../../../../base/text/timeText';
import type { EventGroup, EventKind } from '../../../../sim/model/event';
import type { CliContext } from '../../../common/command/context';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { bundledLabTitle } from '../../labs/catalog/labCatalog';
import { withHints } from '../../labs/handIns/replayedResult';
import { inLanguage } from '../format/catalog';
import { causeOfDrill, type Drill } from '../format/drill';
import { drillPathOf } from '../format/drillPath';
import { withTruePassages } from '../format/passages';
import { fill } from '../incident/scenario';
import { moveText } from '../playing/moves';
import { diagnosisText } from '../playing/requests';
import { nextFailures } from '../scoring/nextFailures';
import { countedChanges, countedSum, type FreeReason, type PlayedMove } from '../scoring/playedMove';
import type { Outcome } from '../scoring/replay';
import { isDiagnosed, maxPoints, type Result, searchTimeMs, seriousHarm } from '../scoring/score';
import type { Weakness } from '../scoring/weaknesses';
import { type DrillOutput, minutesText } from './printer';

const maxFaultEvents = 10;
const maxMoveEvents = 3;
/** If there are too many events, those with the highest number are left out first. Other kinds have 0. */
const eventRanks: Readonly<Partial<Record<EventKind, number>>> = {
  offline: 1,
  session: 1,
  election: 2,
  isr: 2,
  partition: 3,
  controller: 3,
};
/** Events of internal topics, such as the settings of a new `__transaction_state`, would fill the list. */
const internalTopicRank = 4;

interface ShownIncident {
  readonly drill: Drill;
  /** The right answer to `drill diagnose`. */
  readonly diagnosis: string;
  filled(text: string): string;
}

/** The incidents with their texts in a language. */
export function incidentsOf(
  { scenario, conditions }: Pick<Result, 'scenario' | 'conditions'>,
  language: string,
): readonly ShownIncident[] {
  return scenario.incidents.map(({ file, values }) => {
    const drill = inLanguage(file, language);
    const filled = (text: string) => withTruePassages(fill(text, values), conditions);
    // One end of a link is an accepted answer, but it is not the whole place.
    const place = drill.where.find((each) => each.includes(',')) ?? drill.where[0];
    const cause = causeOfDrill(drill);
    return { drill, filled, diagnosis: place === undefined ? cause : `${cause}:${filled(place)}` };
  });
}

/** What is not repaired, or else the harm that the learner has done. */
export function faultsOf({ score, outcome, best }: Result): readonly Phrase[] {
  return score.repaired ? seriousHarm(outcome, best) : outcome.problems;
}

/** The conditions for passing that the learner has missed. */
export function whyNotPassed({ score, scenario, outcome, best }: Result): Phrase {
  const reasons: Phrase[] = [];
  if (!isDiagnosed(scenario.incidents, outcome.diagnoses)) reasons.push(['a cause is missing or wrong']);
  if (!score.repaired) reasons.push(['the repair is not complete']);
  else if (seriousHarm(outcome, best).length > 0) reasons.push(['your changes harmed the applications']);
  if (score.avoidableLoss > 0) reasons.push(['records were lost']);
  return ['Not passed: {0}.', joinPhrases(reasons, '{0}, {1}')!];
}

/** The command that starts the same incident again. */
export function retryCommand({ scenario: { incidents, seed, level } }: Result): string {
  const { name, path } = incidents[0].file;
  const start = shellText(['kafka-lab', 'drill', 'start', drillPathOf(path).isBundled ? name : path]);
  return `${start} --seed ${seed}${level > 1 ? ` --level ${level}` : ''}`;
}

/** Prints the score, and explains the incident and the learner's commands. `hints` is how many the learner has seen. */
export function printDebriefing(context: CliContext, printer: DrillOutput, result: Result, hints = 0): void {
  const { scenario, outcome } = result;
  const incidents = incidentsOf(result, printer.language);
  // The second fault is repaired first, and the causes have that order too.
  const repairs = incidents.toReversed();
  printScore(printer, result, hints);
  if (!result.score.repaired)
    printer.lines('', ['Loss, time and steps give points only after a complete repair. Still wrong:']);
  else if (faultsOf(result).length > 0) printer.lines('', ['The drill is not passed, because of this harm:']);
  for (const fault of faultsOf(result)) printer.prose(`${printer.paint.bad('✗')} ${printer.translate(fault)}`);
  printNextFailure(printer, result);

  printer.heading(['What happened in the cluster']);
  for (const { drill, filled, diagnosis } of repairs) {
    printer.markdown(`**${drill.title}** (\`${diagnosis}\`)\n\n${filled(drill.texts.happened)}`);
    printer.lines('');
  }
  if (scenario.distraction) {
    printer.prose(incidents[0]!.filled(printer.translate(['Not the cause: {0}', scenario.distraction.explanation])));
    printer.lines('');
  }
  printEvents(printer, result.eventsOfFault, maxFaultEvents, '  ');

  printer.heading(['Where it was visible']);
  for (const [index, { drill, filled }] of repairs.entries()) {
    if (index > 0) printer.lines('');
    printer.markdown(filled(drill.texts.visible));
    printer.lines('');
    for (const { command, expectedOutput } of drill.evidence) {
      const lines = expectedOutput.split('\n').filter((line) => line.trim() !== '');
      printer.commands([filled(command)]);
      printer.lines(...lines.map((line) => printer.paint.faint(`    ... ${filled(line.trim())}`)));
    }
  }

  printer.heading(['The shortest safe repair']);
  for (const [index, { drill, filled, diagnosis }] of repairs.entries()) {
    if (index > 0) printer.lines('');
    if (repairs.length > 1) printer.markdown(`**${drill.title}** (\`${diagnosis}\`)`);
    printer.markdown(filled(drill.texts.solution));
    printer.lines('');
    const { solution, prevention } = drill.withLooks;
    printer.commands([...solution, ...prevention].map(filled));
    if (drill.texts.prevention)
      printer.markdown(printer.translate(['**Prevention:** {0}', filled(drill.texts.prevention)]));
  }

  printer.heading(['What your commands did']);
  printMoves(printer, outcome, result.best);

  printer.lines('');
  if (!result.score.passed) printer.prose(whyNotPassed(result));
  for (const id of new Set(incidents.map(({ drill }) => drill.lab)))
    printer.lines([
      'The lab "{0}" teaches this: {1}',
      bundledLabTitle(context.packageFolder, id, printer.language) ?? id,
      suggested`kafka-lab lab start ${id}`,
    ]);
  if (!result.score.passed) printer.markdown(printer.translate(['Try again: {0}', `\`${retryCommand(result)}\``]));
  printer.lines([
    'All commands are open again, such as kafka-lab events. Back to your own cluster: {0}',
    fixedCommand`kafka-lab drill quit`,
  ]);
}

/** Prints the total and the table of its parts. */
export function printScore(printer: DrillOutput, { score, outcome, best, scenario }: Result, hints: number): void {
  const { paint, translate } = printer;
  const verdict = score.passed ? paint.good(translate(['passed'])) : paint.bad(translate(['not passed']));
  printer.lines(
    [
      'Drill {0}, seed {1}, level {2}: {3} of 100 points, {4}',
      scenario.incidents[0].file.name,
      scenario.seed,
      scenario.level,
      score.total,
      withHints(verdict, hints),
    ],
    '',
  );
  const named = outcome.diagnoses.map(diagnosisText);
  const row = (part: keyof typeof maxPoints, title: Phrase, detail: Phrase) => [
    title,
    `${score.points[part]}/${maxPoints[part]}`,
    detail,
  ];
  printer.table(
    [['Part'], ['Points'], ['Result']],
    [
      row('diagnosis', ['Diagnosis'], named.length === 0 ? ['none'] : named.join(', ')),
      row('repair', ['Repair'], score.repaired ? ['the cluster is healthy'] : ['not complete']),
      row('loss', ['Avoidable loss'], countPhrase(score.avoidableLoss, 'record')),
      row(
        'time',
        ['Time without service'],
        [
          '{0} (full points up to {1})',
          durationPhrase(score.downtimeMs),
          durationPhrase(best.downtimeMs + searchTimeMs),
        ],
      ),
      row(
        'steps',
        ['Needless or harmful steps'],
        ['{0} needless, {1} harmful', score.needlessSteps, score.harmfulSteps],
      ),
    ],
  );
}

function printNextFailure(printer: DrillOutput, result: Result): void {
  const { score, outcome } = result;
  const isReported = ({ problem }: Weakness) => outcome.problems.includes(problem);
  const { weaknesses } = outcome;
  if (weaknesses.length === 0 && !score.repaired) return;
  printer.heading(['What the next failure would do']);
  for (const [risk, same] of groupBy(weaknesses, ({ risk }) => risk)) {
    for (const { problem } of same.filter((each) => !isReported(each)))
      printer.prose(`${printer.paint.bad('✗')} ${printer.translate(problem)}`);
    printer.prose([risk]);
  }
  for (const forecast of nextFailures(result)) printer.prose(forecast);
  for (const { after } of outcome.leftovers.flatMap(({ edits }) => edits))
    if (/^(?:segment|log\.roll)\.ms$/.test(after?.setting ?? '') && Number(after!.value) < 60_000)
      printer.prose(['{0} starts new segments so often that a broker can run out of open files.', after!.subject]);
}

const freeNotes: Readonly<Record<FreeReason, Phrase>> = {
  stronger: ['It makes the cluster stronger, so it is not counted.'],
  temporary: ['Part of a temporary measure, which is not counted.'],
  evacuation: ['Part of adding or replacing a broker, which is not counted.'],
  careful: ['A sensible change, which is not counted.'],
  split: ['The solution does this and an earlier change in one command, so it is not counted.'],
};

function durationPhrase(ms: number): Phrase {
  const seconds = Math.round(ms / 1000);
  return ['{0} min {1} s', Math.floor(seconds / 60), seconds % 60];
}

/** Shows the commands that changed something, or during which something happened. */
function printMoves(printer: DrillOutput, { steps, leftovers }: Outcome, best: Outcome): void {
  const { paint, translate } = printer;
  const isNotable = ({ changes, events, restored }: PlayedMove) => changes + events.length + restored.length > 0;
  for (const played of steps.filter(isNotable)) {
    const indent = ' '.repeat(9);
    printer.lines(`${minutesText(played.atMs).padStart(7)}  ${moveText(played.move)}`);
    const note = (phrase: Phrase, style: (text: string) => string) => printer.lines(indent + style(translate(phrase)));
    const left = leftovers.filter(({ cause }) => cause === played.move);
    const count = countedChanges(played) + left.length;
    if (count > 0) note(['Counted as changes: {0}', count], paint.faint);
    else if (played.freeReason) note(freeNotes[played.freeReason], paint.faint);
    else if (played.changes > 0) note(['A sensible change, which is not counted.'], paint.faint);
    const own = played.events.filter(({ first }) => played.changes > 0 && first.cause.kind === 'command');
    const others = played.events.filter((group) => !own.includes(group));
    printEvents(printer, own, maxMoveEvents, indent);
    if (others.length > 0) note(['Meanwhile:'], paint.faint);
    printEvents(printer, others, maxMoveEvents, `${indent}  `);
    if (played.lostRecords > 0) note(['✗ This lost {0}.', countPhrase(played.lostRecords, 'record')], paint.bad);
    for (const { problem, isHarmful } of left) {
      if (isHarmful) note(`✗ ${translate(problem)}`, paint.bad);
      else note(`- ${translate(problem)}`, paint.faint);
    }
    if (played.broken.length > 0) note(['✗ Stopped working: {0}', played.broken.join(', ')], paint.bad);
    if (played.restored.length > 0) note(['✓ Working again: {0}', played.restored.join(', ')], paint.good);
  }
  printer.lines([
    'Counted changes: {0}. The solution needs {1}.',
    countedSum(steps) + leftovers.length,
    countedSum(best.steps),
  ]);
  printer.lines([
    'Commands that changed nothing: {0}',
    steps.filter((played) => played.changes === 0 && !played.isDiagnosis).length,
  ]);
}

function printEvents(printer: DrillOutput, groups: readonly EventGroup[], limit: number, indent: string): void {
  const { faint } = printer.paint;
  const rankOf = ({ first }: EventGroup) =>
    first.kind !== 'offline' && /(^| )__/.test(first.subject) ? internalTopicRank : (eventRanks[first.kind] ?? 0);
  // A single further event needs no more room than the line that would count it.
  const shownCount = groups.length === limit + 1 ? groups.length : limit;
  const shown = new Set([...groups].sort((one, other) => rankOf(one) - rankOf(other)).slice(0, shownCount));
  for (const { first, count } of groups.filter((group) => shown.has(group))) {
    const subject =
      count > 1 ? printer.translate(['{0} and {1} more like it', first.subject, count - 1]) : first.subject;
    printer.lines(`${indent}${faint(timeText(first.timeMs))}  ${subject}: ${first.what}`);
  }
  if (groups.length > shownCount)
    printer.lines(indent + faint(printer.translate(['... and {0} more events', groups.length - limit])));
}
