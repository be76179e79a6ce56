import { unnamedReleases } from '../../../../base/oldEffects';
import { fixedCommand, type Message, phraseKey } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { isDrillRunning } from '../../../../storage/locations/drillFolder';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { isBesideGuide } from '../../../common/command/printing/guide';
import { hintsPerFault } from '../../labs/handIns/replayedResult';
import { DrillCatalog } from '../format/catalog';
import { trueConditions } from '../format/passages';
import { type Incident, scenarioOf } from '../incident/scenario';
import { type Move, movesOf } from '../playing/moves';
import { alertOf, type DrillRecord, RunningDrill } from '../playing/runningDrill';
import { Stage, solutionOf } from '../scoring/replay';
import { storyOf } from '../scoring/story';
import { incidentsOf } from './debriefing';
import { MarkdownPrinter, withCommandBlocks } from './markdownPrinter';
import { DrillPrinter } from './printer';

/** `kafka-lab drill hint`: shows the next hint. After the last one, it repeats all of them. */
export async function showHint(context: CliContext): Promise<void> {
  const { record } = RunningDrill.load(context);
  if (record.exam !== undefined)
    throw new CliRefusal(['An exam has no hints. Go on with: {0}', fixedCommand`kafka-lab exam`]);
  const seen = seenHints(record);
  const { hints, order, isRepaired } = await onStage(context, record, async (stage) => {
    const repairs = await repairsOf(stage, record.moves);
    const faults = [...repairs.keys()].sort((a, b) => Number(repairs[a] !== 'open') - Number(repairs[b] !== 'open'));
    const all = faults.flatMap((fault) => Array.from({ length: hintsPerFault }, (_, at) => fault * hintsPerFault + at));
    const order = [...new Set([...seen, ...all])];
    const isRepaired = repairs[Math.floor(order[seen.length]! / hintsPerFault)] === 'done';
    return { hints: await hintsOf(stage, record.language, order), order, isRepaired };
  });
  RunningDrill.update(context, { hints: hints.slice(0, seen.length + 1), hintOrder: order.slice(0, seen.length + 1) });
  const printer = await DrillPrinter.create(context, record.language);
  if (isRepaired) printer.lines(['You have already repaired this fault. The hint helps you to name its cause.'], '');
  if (isBesideGuide(context)) return printer.lines(['The guide shows the hint.']);
  printer.markdown(withCommandBlocks(hints[seen.length] ?? hints.join('\n\n')));
  if (seen.length + 1 < hints.length) printer.lines('', ['Still stuck? {0}', fixedCommand`kafka-lab drill hint`]);
  else printer.lines('', ['That was the last hint. After the repair: {0}', fixedCommand`kafka-lab drill finish`]);
}

/** Continues the running drill in the language of --lang, with the same alert and hints. */
export async function followChosenLanguage(context: CliContext): Promise<void> {
  const language = context.chosenLanguage;
  if (language === undefined || !isDrillRunning()) return;
  const { record } = RunningDrill.load(context);
  if (language === record.language) return;
  const texts = await onStage(context, record, async (stage, catalog) => ({
    alert: alertOf(catalog, stage.scenario, language),
    story: record.story && storyOf(stage.scenario, language),
    hints: await hintsOf(stage, language, seenHints(record)),
  }));
  RunningDrill.update(context, { ...texts, language });
}

function seenHints({ hints = [], hintOrder = [...hints.keys()] }: DrillRecord): readonly number[] {
  return hintOrder;
}

/** Conditions and placeholders such as {controller} refer to the cluster before the learner's first command. */
function onStage<T>(
  context: CliContext,
  { path, seed, level, release = unnamedReleases[0] }: DrillRecord,
  action: (stage: Stage, catalog: DrillCatalog) => Promise<T>,
): Promise<T> {
  const { catalog, file } = DrillCatalog.ofFile(context.packageFolder, path);
  return Stage.use(context, scenarioOf(catalog, file, seed, level), (stage) => action(stage, catalog), release);
}

/** 'no help': problems remain, but the fault's solution does not change them. */
type Repair = 'open' | 'done' | 'no help';

/** For each fault, whether its solution is still needed after the learner's moves and the other fault's solution. */
async function repairsOf(stage: Stage, moves: readonly Move[]): Promise<readonly Repair[]> {
  const { incidents } = stage.scenario;
  if (moves.length === 0) return incidents.map(() => 'open');
  const problemsAfter = async (solved: readonly Incident[]) => {
    const { problems } = await stage.play([...moves, ...movesOf(solutionOf(solved), stage.readCall)]);
    return problems.map((problem) => phraseKey(problem)).join();
  };
  const afterAll = await problemsAfter(incidents);
  const repairs: Repair[] = [];
  for (const incident of incidents) {
    const problems = await problemsAfter(incidents.filter((other) => other !== incident));
    if (problems === '') repairs.push('done');
    else repairs.push(problems === afterAll ? 'no help' : 'open');
  }
  return repairs;
}

/**
 * The Markdown of three hints for each fault. If a drill has no text for one, its debriefing gives the text.
 * @param order see `DrillRecord.hintOrder`
 */
async function hintsOf(stage: Stage, language: string, order: readonly number[]): Promise<readonly string[]> {
  const { scenario } = stage;
  const incidents = incidentsOf({ scenario, conditions: trueConditions(stage.copy(), scenario.incidents) }, language);
  const hints: string[] = [];
  for (const [index, { drill, filled }] of incidents.entries()) {
    const add = async (title: Message, texts: readonly (string | Message)[], commands: readonly string[] = []) => {
      const printer = await MarkdownPrinter.create(language);
      const subject: Message = incidents.length > 1 ? ['{0} (fault {1} of 2)', title, index + 1] : title;
      printer.heading([
        'Hint {0} of {1}: {2}',
        order.indexOf(hints.length) + 1,
        hintsPerFault * incidents.length,
        subject,
      ]);
      for (const text of texts) printer.markdown(filled(printer.translate(text)));
      printer.commands(commands.map(filled));
      hints.push(printer.text());
    };
    const [where, meaning, ...action] = filled(drill.texts.hints).split(/\n{2,}/);
    const evidence = drill.evidence.map(({ command }) => command);
    const { distraction } = scenario;
    const notTheCause: readonly Message[] = distraction ? [['Not the cause: {0}', distraction.explanation]] : [];
    // A diagnosis replaces the earlier one, so it also names the fault whose hints came first.
    const lastHintAt = (fault: number) => order.indexOf((fault + 1) * hintsPerFault - 1);
    const isSolved = (_: unknown, fault: number) => lastHintAt(fault) >= 0 && lastHintAt(fault) <= lastHintAt(index);
    const diagnoses = incidents.filter(isSolved).map(({ diagnosis }) => diagnosis);
    await add(['where to look'], [where || ['These commands show the cause. Look for what is unusual.']], evidence);
    await add(['what that means'], [meaning ?? drill.texts.visible, ...notTheCause]);
    await add(['what to do'], action.length > 0 ? action : filled(drill.texts.solution).split('\n\n', 1), [
      ...drill.withLooks.solution,
      shellText(['kafka-lab', 'drill', 'diagnose', ...diagnoses]),
    ]);
  }
  return order.map((index) => hints[index]!);
}
