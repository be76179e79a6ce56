import { printEnvelope } from '../../../../base/text/envelope';
import { english, verbatim } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import type { LastCommand } from '../../../../sim/model/history';
import { isPartOfCopying } from '../../../../sim/model/knowledge';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { explainCommand } from '../../../common/command/hints/suggestedCommand';
import { inEnglish } from '../../../common/command/printing/claimData';
import { diagnose } from '../diagnosis/diagnosis';
import { printSummary } from '../diagnosis/diagnosisPage';
import type { ExplainOptions } from '../options';
import { ExplainPrinter } from '../printer';
import { adviceForMistakes, printAdvice } from '../repairs/composeFile';
import { priceOfEdits } from '../repairs/editPrice';
import { clusterNotes } from './clusterNotes';
import { clusterSymptoms, worstFirst } from './clusterSymptoms';
import { displacedLeaders, printDisplacedLeaders } from './displacedLeaders';
import { allDetails, type Detail, detailCuts, omissionText, printProblems } from './problemList';

const indent = 2;
/** The groups of partitions that get a diagnosis, without and with `--all`. */
const [maxGroups, maxGroupsOfAll] = [3, 20];
const maxEvents = 20;
/** More events would push the answer off the screen. */
const maxEventsAfterProblems = 5;
const maxSuggestedPartitions = 3;
/** The rows for one more event with its cause, and for the lines that end the page. */
const rowsForLastEvent = 7;

/**
 * Explains what fails now, and then the effects of the last command that changed something.
 * @throws CliRefusal if there is neither
 */
export async function explainCluster(context: CliContext, { format, lang, all }: ExplainOptions): Promise<void> {
  const printer = await ExplainPrinter.open(context, lang);
  const { symptoms, otherCauses } = context
    .open()
    .read((view) => clusterSymptoms(view, all ? maxGroupsOfAll : maxGroups));
  const diagnoses = (await diagnose(context, () => symptoms)).toSorted(worstFirst);
  const displaced = await displacedLeaders(context);
  const advice = context.open().read(adviceForMistakes);
  const price = format === 'json' ? undefined : await priceOfEdits(context, advice);
  context.open().read((view) => {
    const last = view.past.lastCommand(format === 'json' ? english : printer.translate);
    const notes = clusterNotes(view, diagnoses);
    const hasProblems = advice !== undefined || diagnoses.length + notes.length > 0;
    if (!last && (format === 'json' || !hasProblems))
      throw new CliRefusal(
        verbatim(printer.translate(['No command has changed anything yet. Explain a word: kafka-lab explain isr'])),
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
    const printPage = (page: ExplainPrinter, detail: Detail): void => {
      page.printHeading([hasProblems ? 'What fails now:' : 'kafka-lab finds nothing that fails now.']);
      const hiddenFixes = printProblems(page, diagnoses, otherCauses, detail);
      if (advice) printAdvice(page, advice, price);
      const shownNotes = notes.slice(0, detail.noteCount);
      if ((advice || diagnoses.length > 0) && shownNotes.length > 0) page.printHeading(['Other problems:']);
      for (const note of shownNotes) page.printText(note, indent);
      if (displaced && detail.showsPreferredLeaders) printDisplacedLeaders(page, displaced);
      if (last && detail.showsHistory) printHistory(page, last, hasProblems ? maxEventsAfterProblems : maxEvents);
      // The last command may have nothing to do with a problem.
      if (last?.canBeUndone && !hasProblems) page.printText(['Take it back: kafka-lab undo']);
      const hiddenProblems = notes.length - shownNotes.length + (displaced && !detail.showsPreferredLeaders ? 1 : 0);
      const omission = omissionText(hiddenFixes, hiddenProblems, last !== undefined && !detail.showsHistory);
      if (omission) page.printText(omission);
    };
    printPage(printer, all || !hasProblems ? allDetails : printer.fitting(allDetails, detailCuts, printPage));
    printSummary(printer, diagnoses);
  });
}

function eventsAfter({ events }: LastCommand): LastCommand['events'] {
  return events.filter(({ first }) => !isPartOfCopying(first.cause));
}

function printHistory(printer: ExplainPrinter, last: LastCommand, maxShownEvents: number): void {
  const { words } = last;
  const [command, events] = [shellText(words), eventsAfter(last)];
  printer.printHeading(['The last command that changed something:']);
  printer.printCommands([command]);
  if (events.length === 0 && isPartOfCopying({ kind: 'command', words })) {
    printer.printText(['This is a copy of a real cluster, without its records, its history and its epochs.']);
    printer.printText(['Explain the present state: {0}', 'kafka-lab status']);
    return;
  }
  printer.printHeading(
    events.length > 0 ? ['What happened after it:'] : ['It changed no broker, leader or configuration.'],
  );
  let shownCount = 0;
  for (const { first, count } of events.slice(0, maxShownEvents)) {
    if (shownCount > 0 && printer.rowsLeft < rowsForLastEvent) break;
    shownCount++;
    printer.printEvent(
      count === 1
        ? first
        : { ...first, subject: printer.translate(['{0} similar events, for example {1}', count, first.subject]) },
      command,
    );
  }
  if (events.length > shownCount)
    printer.printText(['... and {0} more: kafka-lab events', events.length - shownCount], indent);
  // For these kinds of events, the `subject` is the name of a partition.
  const partitions = events
    .filter(({ first }) => ['election', 'unclean-election', 'offline', 'isr', 'reassignment'].includes(first.kind))
    .map(({ first }) => first.subject);
  const suggestions = [...new Set(partitions)].slice(0, maxSuggestedPartitions);
  if (suggestions.length > 0)
    printer.printText(['Explain the present state: {0}', suggestions.map((name) => explainCommand(name)).join(', ')]);
}
