import { printEnvelope } from '../../../../base/text/envelope';
import { english, fixedCommand, type Phrase, verbatim } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import type { LastCommand } from '../../../../sim/model/history';
import { isPartOfCopying } from '../../../../sim/model/knowledge';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { explainCommand } from '../../../common/command/hints/suggestedCommand';
import { inEnglish } from '../../../common/command/printing/claimData';
import { noChange } from '../../../views/description/forecast';
import { descriptionOf } from '../../../views/description/headline';
import { adviceForMistakes } from '../../../views/description/reach';
import { type Answer, printAnswer } from '../answerPage';
import { diagnose, lacksController } from '../diagnosis/diagnosis';
import type { ExplainOptions } from '../options';
import { type Outlook, outlookOf } from '../outlook';
import { ExplainPrinter } from '../printer';
import { printAdvice } from '../repairs/composeFile';
import { priceOfEdits } from '../repairs/editPrice';
import { clusterLosses, clusterNotes } from './clusterNotes';
import { clusterSymptoms, worstAmong, worstFirst } from './clusterSymptoms';
import { displacedLeaders } from './displacedLeaders';

const indent = 2;
/** The groups of partitions that get a diagnosis in JSON, without and with `--all`. */
const [maxGroups, maxGroupsOfAll] = [3, 20];
const maxEvents = 20;

/**
 * Explains what fails now. With `--all`, it adds the effects of the last command that changed something.
 * @throws CliRefusal if there is neither
 */
export async function explainCluster(context: CliContext, { format, lang, all }: ExplainOptions): Promise<void> {
  const printer = await ExplainPrinter.open(context, lang);
  const isShort = format !== 'json' && !all;
  const { symptoms, otherCauses } = context
    .open()
    .read((view) => clusterSymptoms(view, format === 'json' && !all ? maxGroups : maxGroupsOfAll));
  const outlook: Outlook = format === 'json' ? noChange : await outlookOf(context);
  const worstOf = isShort ? worstAmong(() => true) : undefined;
  const diagnoses = (await diagnose(context, () => symptoms, { format, worstOf })).toSorted(worstFirst);
  const displaced = await displacedLeaders(context, () => true, !isShort || diagnoses.length === 0, format);
  const advice = context.open().read(adviceForMistakes);
  const price = format === 'json' ? undefined : await priceOfEdits(context, advice);
  context.open().read((view) => {
    const last = view.past.lastCommand(format === 'json' ? english : printer.translate);
    const notes = clusterNotes(view, diagnoses);
    const hasProblems = advice !== undefined || diagnoses.length + notes.length > 0;
    if (!last && (format === 'json' || !hasProblems))
      throw new CliRefusal(
        verbatim(
          printer.translate([
            'No command has changed anything yet. Explain a word: {0}',
            fixedCommand`kafka-lab explain isr`,
          ]),
        ),
      );
    if (last && format === 'json') {
      printEnvelope(context.print, 'explain', {
        command: last.words,
        diagnoses: inEnglish(diagnoses),
        ...(otherCauses.length > 0 && { otherCauses }),
        ...(notes.length > 0 && { notes: notes.map(english) }),
        ...(displaced && { displacedLeaders: inEnglish(displaced) }),
        events: eventsAfter(last).map(({ first, count }) => ({ ...first, count })),
      });
      return;
    }
    // A partition's symptom has a row among the troubles, or is in the line about Kafka's own topics.
    const undiagnosed = symptoms
      .filter(
        ({ kind, subject, partition }) =>
          (!partition || kind === 'deletion') &&
          !diagnoses.some((each) => each.kind === kind && each.subject === subject),
      )
      .filter(({ kind }) => kind !== 'no-controller' || !lacksController(diagnoses))
      .map(({ factsIn, subject }): Phrase => {
        const fact = factsIn(view)[0]!;
        return subject ? ['{0} See: {1}', fact, explainCommand(subject)] : fact;
      });
    const answer: Answer = {
      diagnoses,
      description: descriptionOf(view, outlook),
      notes: [...undiagnosed, ...notes],
      startLosses: outlook.startLosses,
      losses: clusterLosses(view),
      displaced,
      printAdvice: advice && ((page) => printAdvice(page, advice, price)),
      more: [
        diagnoses.length > 0 ? 'History and other fixes: {0}' : 'The last command and its effects: {0}',
        'kafka-lab explain --all',
      ],
    };
    printAnswer(printer, view, answer, !isShort);
    if (!last || isShort) return;
    printHistory(printer, last);
    // The last command may have nothing to do with a problem.
    if (last.canBeUndone && !hasProblems) printer.printText(['Take it back: {0}', fixedCommand`kafka-lab undo`]);
  });
}

function eventsAfter({ events }: LastCommand): LastCommand['events'] {
  return events.filter(({ first }) => !isPartOfCopying(first.cause));
}

function printHistory(printer: ExplainPrinter, last: LastCommand): void {
  const { words } = last;
  const [command, events] = [shellText(words), eventsAfter(last)];
  printer.printHeading(['The last command that changed something:']);
  printer.printCommands([command]);
  if (events.length === 0 && isPartOfCopying({ kind: 'command', words })) {
    printer.printText([
      'This is an imported cluster, without the records, the history and the epochs of the real one.',
    ]);
    printer.printText(['Explain the present state: {0}', 'kafka-lab status']);
    return;
  }
  printer.printHeading(
    events.length > 0 ? ['What happened after it:'] : ['It changed no broker, leader or configuration.'],
  );
  for (const { first, count } of events.slice(0, maxEvents)) {
    printer.printEvent(
      count === 1
        ? first
        : { ...first, subject: printer.translate(['{0} similar events, for example {1}', count, first.subject]) },
      command,
    );
  }
  if (events.length > maxEvents)
    printer.printText(['... and {0} more: {1}', events.length - maxEvents, fixedCommand`kafka-lab events`], indent);
}
