import { printEnvelope } from '../../../../base/text/envelope';
import { translatorFor } from '../../../../base/text/language';
import { english, fixedCommand } from '../../../../base/text/phrase';
import { activeLab } from '../../../../storage/locations/clusterPaths';
import { drillLabId, isDrillRunning } from '../../../../storage/locations/drillFolder';
import { activityIn } from '../../../common/activity/current';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { hintAtWayBack } from '../../../common/command/hints/clusterSwitch';
import { confirm } from '../../../common/command/printing/ask';
import { isBesideGuide } from '../../../common/command/printing/guide';
import type { FormatOption } from '../../../common/command/printing/output';
import { showPages } from '../../labs/commands/pages';
import { DrillCatalog } from '../format/catalog';
import { causeOfDrill } from '../format/drill';
import { fill } from '../incident/scenario';
import { hostWithProgress } from '../playing/play';
import { RunningDrill } from '../playing/runningDrill';
import { nextFailures } from '../scoring/nextFailures';
import { resultIdOf } from '../scoring/resultId';
import { lastDebriefing, saveFinishedDrill } from '../scoring/results';
import { type Result, scoreAttempt } from '../scoring/score';
import { printDebriefing } from './debriefing';
import { MarkdownPrinter, withCommandBlocks } from './markdownPrinter';
import { DrillPrinter } from './printer';
import { summaryPages } from './summary';

export interface FinishOptions extends FormatOption {
  readonly giveUp?: true;
  readonly full?: true;
}

/** `kafka-lab drill finish`: computes the score, prints the debriefing, and opens all commands. */
export async function finishDrill(context: CliContext, { format, giveUp, full }: FinishOptions): Promise<void> {
  const hasEnded = !isDrillRunning() && activeLab(context.home) === drillLabId;
  const last = full && hasEnded && format !== 'json' ? lastDebriefing(context.home) : undefined;
  if (last) return (await DrillPrinter.create(context, last.language)).markdown(withCommandBlocks(last.markdown));
  const { path, seed, level, language, moves, release, state, exam, hints = [] } = RunningDrill.load(context).record;
  if (exam !== undefined)
    throw new CliRefusal(['This drill belongs to an exam. Go on with: {0}', fixedCommand`kafka-lab exam next`]);
  if (state.diagnoses.length === 0 && !giveUp)
    throw new CliRefusal([
      'Name the cause first: {0}. To end without it, add --give-up',
      fixedCommand`kafka-lab drill diagnose CAUSE:WHERE`,
    ]);
  const { catalog, file } = DrillCatalog.ofFile(context.packageFolder, path);
  const host = hostWithProgress(context, moves);
  const attempt = { file, seed, level, moves, release };
  const translate = translatorFor(language);
  const result = await scoreAttempt(host, catalog, attempt, translate);
  if (context.isInteractive && !giveUp && format !== 'json') await confirmEarlyEnd(context, result);
  if (format === 'json') printEnvelope(context.print, 'drill-result', resultData(result, hints.length));
  else if (isBesideGuide(context)) context.out(translate(['The guide shows the score and the debriefing.']));
  else if (!full) await printSummary(context, language, result, hints.length);
  else printDebriefing(context, await DrillPrinter.create(context, language), result, hints.length);
  const markdown = await MarkdownPrinter.create(language);
  printDebriefing(context, markdown, result, hints.length);
  const incidentMs = result.eventsOfFault[0]?.first.timeMs ?? 0;
  const debriefing = { language, markdown: markdown.text(), incidentMs };
  saveFinishedDrill(context, attempt, hints.length, debriefing);
  // A kill must not end the drill before the learner has got the debriefing.
  context.flush();
  const { total, passed } = result.score;
  RunningDrill.finish(context, {
    id: resultIdOf(context.packageFolder, file),
    seed,
    level,
    total,
    passed,
    hints: hints.length || undefined,
  });
  hintAtWayBack(context, activityIn(context.home));
}

async function printSummary(context: CliContext, language: string, result: Result, hints: number): Promise<void> {
  const printer = await DrillPrinter.create(context, language);
  const pages = summaryPages(printer, result, hints);
  await showPages(context, context.isInteractive ? pages : [pages.flat()], printer.translate);
}

/** It does not say what is still wrong, because that would be a hint that no hand-in counts. */
async function confirmEarlyEnd(context: CliContext, { score, scenario, outcome }: Result): Promise<void> {
  if (score.repaired && outcome.diagnoses.length >= scenario.incidents.length) return;
  const question = score.repaired
    ? 'You have named only one of the two causes. Finish anyway?'
    : 'The incident is not over, or the cluster is too weak. Finish anyway?';
  if (!(await confirm(context, [question])))
    throw new CliRefusal(['The drill goes on. {0}', ['Stuck? {0}', fixedCommand`kafka-lab drill hint`]]);
}

function resultData(result: Result, hints: number) {
  const { score, scenario, outcome, solution } = result;
  const { seed, level, profile, incidents } = scenario;
  return {
    drill: incidents[0].file.name,
    seed,
    level,
    profile,
    score,
    ...(hints > 0 && { hints }),
    causes: incidents.map(({ file: { drill }, values }) => ({
      cause: causeOfDrill(drill),
      where: [...new Set(drill.where.map((place) => fill(place, values)))],
      lab: drill.lab,
    })),
    diagnoses: outcome.diagnoses,
    problems: outcome.problems.map((problem) => english(problem)),
    weaknesses: outcome.weaknesses.map(({ problem, risk }) => ({ problem: english(problem), risk })),
    ...(outcome.leftovers.length > 0 && {
      leftovers: outcome.leftovers.map(({ problem, isHarmful }) => ({ problem: english(problem), isHarmful })),
    }),
    nextFailure: nextFailures(result).map((forecast) => english(forecast)),
    solution,
    steps: outcome.steps.map(({ move, atMs, changes, lostRecords, broken, restored, freeReason }) => ({
      words: move.words,
      atMs,
      changes,
      lostRecords,
      broken,
      restored,
      freeReason,
    })),
  };
}
