import { fixedCommand } from '../../../../base/text/phrase';
import { isAtCoursePrompt } from '../../../common/command/hints/shellOffer';
import { ShownCommands } from '../../../common/command/hints/shownCommands';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { pagesOf } from '../../labs/commands/pages';
import type { Result } from '../scoring/score';
import { faultsOf, incidentsOf, printScore, retryCommand, whyNotPassed } from './debriefing';
import type { DrillPrinter } from './printer';

const maxFaults = 6;
/** The offer of `kafka-lab learn` must not push the score off the screen. */
const offerRows = 4;

/** The score, and each cause with its best repair. If one screen is too small, the causes begin a second page. */
export function summaryPages(printer: DrillPrinter, result: Result, hints: number): readonly (readonly string[])[] {
  const { paint, translate } = printer;
  const incidents = incidentsOf(result, printer.language);
  const [total = '', _blank, _tableHead, ...parts] = printer.linesOf(() => printScore(printer, result, hints));
  const marked = [
    ...faultsOf(result).map((fault) => [paint.bad('✗'), fault] as const),
    ...result.outcome.leftovers.filter(({ isHarmful }) => !isHarmful).map(({ problem }) => ['-', problem] as const),
  ];
  const score = printer.linesOf(() => {
    printer.lines(total, ...parts);
    if (!result.score.passed) printer.prose(whyNotPassed(result));
    if (!result.score.repaired)
      printer.prose(['Loss, time and steps give points only after a complete repair. Still wrong:']);
    for (const [mark, fault] of marked.slice(0, maxFaults)) printer.prose(`${mark} ${translate(fault)}`);
    if (marked.length > maxFaults) printer.lines(['  More lines: {0}', marked.length - maxFaults]);
  });
  const explanation = (hasStory: boolean) =>
    printer.linesOf(() => {
      for (const { drill, filled, diagnosis } of incidents.toReversed()) {
        printer.lines('');
        printer.markdown(translate(['**Cause:** {0} (`{1}`)', drill.title, diagnosis]));
        if (hasStory) printer.markdown(firstParagraph(filled(drill.texts.happened)));
        printer.markdown(translate(['**Best repair:** {0}', firstParagraph(filled(drill.texts.solution))]));
        printer.commands([...drill.withLooks.solution, ...drill.withLooks.prevention].map(filled));
        if (drill.texts.prevention)
          printer.markdown(translate(['**Prevention:** {0}', filled(drill.texts.prevention)]));
      }
      printer.lines('', ['The clues, and what your commands did: {0}', fixedCommand`kafka-lab drill finish --full`]);
      if (!isAtCoursePrompt()) printer.lines(['Back to your own cluster: {0}', fixedCommand`kafka-lab drill quit`]);
      if (result.score.passed) return;
      for (const lab of new Set(incidents.map(({ drill }) => drill.lab)))
        printer.lines(['The lab that teaches this: {0}', suggested`kafka-lab lab start ${lab}`]);
      printer.lines(['Try again: {0}', new ShownCommands().text(retryCommand(result))]);
    });
  const rowsBelow = isAtCoursePrompt() ? offerRows : 0;
  const fits = (lines: readonly string[]) => printer.fitsScreen([...lines, ...Array(rowsBelow).fill('')]);
  const [long, short] = [explanation(/* hasStory */ true), explanation(/* hasStory */ false)];
  const onePage = [long, short].map((lines) => [...score, ...lines]).find(fits);
  if (onePage) return [onePage];
  return [score, ...pagesOf(fits(long) ? long : short, printer, 1 + rowsBelow)];
}

function firstParagraph(markdown: string): string {
  return markdown.split('\n\n')[0]!;
}
