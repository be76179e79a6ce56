import { cutLine } from '../../../../base/text/columns';
import { printEnvelope } from '../../../../base/text/envelope';
import { nearestWord } from '../../../../base/text/nearestWord';
import type { Message } from '../../../../base/text/phrase';
import { fixedCommand } from '../../../../base/text/phrase';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { ShownCommands } from '../../../common/command/hints/shownCommands';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { localized } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { type Application, statePhrases } from '../incident/applications';
import { Places, plainPlace } from '../incident/places';
import { maxLevel } from '../incident/scenario';
import { diagnosisText } from '../playing/requests';
import { RunningDrill } from '../playing/runningDrill';
import { currentCatalog } from './list';
import { DrillPrinter } from './printer';

/** `kafka-lab drill repair` and `drill app`. @param argv the words after `kafka-lab drill` */
export async function makeRequest(context: CliContext, argv: readonly string[]): Promise<void> {
  const words = ['kafka-lab', 'drill', ...argv];
  let answer: Message | undefined;
  await RunningDrill.makeMove(context, async ({ play, record }) => {
    answer = play.request(words);
    if (record.exam !== undefined && argv[0] === 'diagnose')
      answer = ['Noted. You can change the diagnosis until: {0}', fixedCommand`kafka-lab exam next`];
    return { words };
  });
  context.out(localized(context, answer!));
}

/** `kafka-lab drill diagnose`. A place may also follow its cause as words of their own. */
export async function diagnose(context: CliContext, words: readonly string[]): Promise<void> {
  const { state, level } = RunningDrill.load(context).record;
  const catalog = currentCatalog(context);
  const places = new Places(state.applications, catalog.places());
  const causes = catalog.causes('en').map(({ cause }) => cause);
  const answers = answersIn(words, causes, places).map(({ word, cause, typed }) => {
    const place = typed === '' ? '' : places.understand(typed);
    if (place === undefined)
      throw new CliRefusal([
        '"{0}" is not understood as a place. Write the id of a node, several ids such as 1,2, or one of: {1}',
        typed,
        places.names.join(', '),
      ]);
    return { cause, typed, place, text: place === '' ? word.trim() : `${cause}:${place}` };
  });
  await makeRequest(context, ['diagnose', ...answers.map(({ text }) => text)]);
  for (const { cause, typed, place, text } of answers) {
    if (place === '')
      context.out(localized(context, ['The place is missing. Add the node, topic or group: {0}:WHERE', cause]));
    else if (place !== typed) context.out(localized(context, ['Your answer is understood as {0}', text]));
  }
  const named = answers.map(({ text }) => text);
  const dropped = state.diagnoses.filter((each) => !named.includes(diagnosisText(each)));
  context.out(localized(context, ['Your diagnosis is now: {0}', named.join(' ')]));
  if (dropped.length > 0) context.out(localized(context, ['It replaces: {0}', dropped.map(diagnosisText).join(' ')]));
  if (level < maxLevel || named.length > 1) return;
  const other = dropped.find(({ cause }) => cause !== answers[0]!.cause);
  context.out(localized(context, ['There are two faults. Name both in one command:']));
  const both = suggested`kafka-lab drill diagnose ${named[0]!} ${other ? diagnosisText(other) : 'CAUSE:WHERE'}`;
  context.out(new ShownCommands().text(localized(context, both)));
}

interface Answer {
  /** The word that begins with the cause. */
  readonly word: string;
  readonly cause: string;
  /** The place, as the learner wrote it. */
  typed: string;
}

/** @throws CliRefusal if a word looks like a cause, and is none */
function answersIn(words: readonly string[], causes: readonly string[], places: Places): readonly Answer[] {
  const answers: Answer[] = [];
  for (const word of words) {
    const [head = '', ...rest] = word.split(':');
    const last = answers.at(-1);
    const looksLikeCause = rest.length > 0 || /^[a-z]+(?:-[a-z]+)+$/.test(head);
    const isPartOfPlace = !looksLikeCause || plainPlace(head) === '' || places.understand(word) !== undefined;
    if (causes.includes(head)) answers.push({ word, cause: head, typed: rest.join(':').trim() });
    else if (last && isPartOfPlace) last.typed = `${last.typed} ${word}`.trim();
    else throw unknownCause(head, nearestWord(head, causes));
  }
  return answers;
}

function unknownCause(typed: string, nearest: string | undefined): CliRefusal {
  return new CliRefusal(
    nearest === undefined
      ? ['There is no cause {0}. See the causes: {1}', typed, fixedCommand`kafka-lab drill causes`]
      : ['There is no cause {0}. Did you mean {1}?', typed, nearest],
  );
}

const shortLogLines = 3;

/** The last messages of a log without their stack traces. A message begins with its time in brackets. */
function shortLog(log: readonly string[], count: number): readonly string[] {
  return log
    .flatMap((entry) => entry.split('\n'))
    .filter((line) => line.startsWith('['))
    .slice(-count);
}

/** `kafka-lab drill apps`: the applications with the ends of their logs, or one with its settings and its whole log. */
export async function showApplications(
  context: CliContext,
  name: string | undefined,
  { format }: FormatOption,
): Promise<void> {
  const { play, record } = RunningDrill.load(context);
  const applications = name === undefined ? record.state.applications : [play.application(name)];
  if (format === 'json') {
    const data = applications.map(({ name: id, role, topic, state, settings, log }) => ({
      name: id,
      role,
      topic,
      state,
      settings,
      log,
    }));
    return printEnvelope(context.print, 'drill-apps', data);
  }
  const printer = await DrillPrinter.create(context, record.language);
  const head = printer.linesOf(() => printStates(printer, applications));
  if (name === undefined) {
    const pages = logEnds(printer, applications).map((logs): readonly string[] => [
      ...head,
      ...logs,
      '',
      printer.translate(['The settings and more of the log: {0}', fixedCommand`kafka-lab drill apps NAME`]),
    ]);
    return printer.lines(...printer.firstThatFits(pages));
  }
  const { settings, log } = applications[0]!;
  printer.lines(...head, '', ...Object.entries(settings).map((pair) => pair.join('=')));
  if (log.length > 0) printer.lines('', ['The log of {0}:', applications[0]!.name], ...log);
}

function printStates(printer: DrillPrinter, applications: readonly Application[]): void {
  const stateText = ({ state }: Application) =>
    (state === 'working' ? printer.paint.good : printer.paint.bad)(printer.translate(statePhrases[state]));
  printer.table(
    [['Application'], ['Role'], ['Topic'], ['State']],
    applications.map((each) => [each.name, [each.role], each.topic, stateText(each)]),
  );
  if (applications.some(({ role }) => role === 'consumer'))
    printer.prose(['These consumers assign their partitions themselves, so their groups have no members.']);
}

/** The ends of the applications' logs, in ever shorter forms. */
function logEnds(printer: DrillPrinter, applications: readonly Application[]): readonly (readonly string[])[] {
  const logging = applications.filter(({ log }) => log.length > 0);
  const withMessages = (count: number) =>
    logging.flatMap(({ name, log }) => ['', printer.translate(['The log of {0}:', name]), ...shortLog(log, count)]);
  const withRows = (rows: number) =>
    withMessages(1)
      .filter(Boolean)
      .map((line) => cutLine(line, rows * printer.columns));
  return [...[shortLogLines, 2, 1].map(withMessages), ...[3, 2, 1].map(withRows)];
}
