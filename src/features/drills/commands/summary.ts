import { cutLine } from '../../../base/text/columns';
import { ShownCommands } from '../../command/shownCommands';
import type { Result } from '../score';
import { faultsOf, incidentsOf, printScore, retryCommand, whyNotPassed } from './debriefing';
import type { DrillPrinter } from './printer';

/** The next prompt needs the last of 24 rows. */
const maxRows = 23;

/** The score, the cause and the best repair on one screen. Commands and the story are shown if they fit. */
export function printSummary(printer: DrillPrinter, result: Result): void {
  const { paint, translate } = printer;
  const incidents = incidentsOf(result, printer.language);
  const [total = '', _blank, _tableHead, ...parts] = printer.linesOf(() => printScore(printer, result));
  const score = [total, ...parts];
  const marked = [
    ...faultsOf(result).map((fault) => [paint.bad('✗'), fault] as const),
    ...result.outcome.leftovers.filter(({ isHarmful }) => !isHarmful).map(({ problem }) => ['-', problem] as const),
  ];
  const faults = printer.linesOf(() => {
    for (const [mark, fault] of marked) printer.prose(`${mark} ${translate(fault)}`);
  });
  const explanation = (...extras: readonly ('repair' | 'commands' | 'story')[]) =>
    printer.linesOf(() => {
      printer.lines('');
      for (const { drill, filled, diagnosis } of incidents) {
        printer.markdown(translate(['**Cause:** {0} (`{1}`)', drill.title, diagnosis]));
        if (extras.includes('story')) printer.markdown(firstParagraph(filled(drill.texts.happened)));
      }
      if (extras.length > 1) printer.lines('');
      for (const { drill, filled } of extras.includes('repair') ? incidents.toReversed() : []) {
        printer.markdown(translate(['**Best repair:** {0}', firstParagraph(filled(drill.texts.solution))]));
        if (extras.includes('commands')) printer.commands([...drill.solution, ...drill.prevention].map(filled));
      }
      printer.lines('', ['The clues, and what your commands did: kafka-lab drill finish --full']);
      printer.lines(['Back to your own cluster: kafka-lab drill quit']);
      if (result.score.passed) return;
      printer.prose(whyNotPassed(result));
      for (const lab of new Set(incidents.map(({ drill }) => drill.lab)))
        printer.lines(['The lab that teaches this: kafka-lab lab start {0}', lab]);
      printer.lines(['Try again: {0}', new ShownCommands().text(retryCommand(result))]);
    });
  const freeRows = (lines: readonly string[]) => maxRows - printer.rowsOf([...score, ...lines]);
  const longer = [
    explanation('repair', 'commands', 'story'),
    explanation('repair', 'commands'),
    explanation('repair', 'story'),
  ];
  const short = freeRows(explanation('repair')) > 0 ? explanation('repair') : explanation();
  const end = longer.find((lines) => freeRows(lines) >= faults.length) ?? short;
  const shown = faults.slice(0, Math.max(1, freeRows(end)));
  if (shown.length < faults.length) shown.push(cutLine(`${shown.pop()} …`, printer.columns));
  printer.lines(...score, ...shown, ...end);
}

function firstParagraph(markdown: string): string {
  return markdown.split('\n\n')[0]!;
}
