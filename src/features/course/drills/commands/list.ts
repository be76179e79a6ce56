import { printEnvelope } from '../../../../base/text/envelope';
import type { Phrase } from '../../../../base/text/phrase';
import { fixedCommand } from '../../../../base/text/phrase';
import { dirname } from '../../../../host/paths';
import { isDrillRunning } from '../../../../storage/locations/drillFolder';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { userLanguage } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { DrillCatalog, inLanguage } from '../format/catalog';
import { firstDrill } from '../format/firstDrill';
import { maxLevel } from '../incident/scenario';
import { type DrillRecord, RunningDrill } from '../playing/runningDrill';
import { resultIdOf } from '../scoring/resultId';
import { type PastResult, pastResults } from '../scoring/results';
import { DrillPrinter } from './printer';

export interface ListOptions extends FormatOption {
  readonly lang?: string;
}

/** A drill with the learner's best score at each level. It does not reveal the cause. */
export interface ListedDrill {
  readonly name: string;
  readonly symptom: string;
  readonly alert: string;
  readonly levels: readonly number[];
  readonly attempts: number;
  readonly best: readonly Omit<PastResult, 'id'>[];
  readonly storyName: string | undefined;
}

/** The drills of a catalog, with the learner's results. */
export function listedDrills(context: CliContext, catalog: DrillCatalog, language: string): readonly ListedDrill[] {
  const results = pastResults(context);
  return catalog.files.map((file) => {
    const { name, drill } = file;
    const resultId = resultIdOf(context.packageFolder, file);
    const own = results.filter(({ id }) => id === resultId);
    const levels = Array.from({ length: drill.second.length > 0 ? maxLevel : maxLevel - 1 }, (_, index) => index + 1);
    const best = levels.flatMap((level) =>
      own
        .filter((result) => result.level === level)
        .sort((one, other) => other.total - one.total || (one.hints ?? 0) - (other.hints ?? 0))
        .slice(0, 1)
        .map(({ seed, total, passed, hints }) => ({ level, seed, total, passed, ...(hints && { hints }) })),
    );
    const alert = catalog.symptom(drill.symptom, language)?.title ?? drill.symptom;
    return {
      name,
      symptom: drill.symptom,
      alert,
      levels,
      attempts: own.length,
      best,
      storyName: inLanguage(file, language).name,
    };
  });
}

/** `kafka-lab drill list`. It names no cause, and does not mark the running drill. */
export async function listDrills(context: CliContext, folder: string | undefined, options: ListOptions): Promise<void> {
  const language = options.lang ?? userLanguage(context);
  const catalog = new DrillCatalog(context.packageFolder, folder);
  if (catalog.files.length === 0) throw new CliRefusal(['{0} has no drill for level {1}', catalog.folder, 1]);
  const drills = listedDrills(context, catalog, language);
  if (options.format === 'json') return printEnvelope(context.print, 'drills', drills);
  const printer = await DrillPrinter.create(context, language);
  const allLevels = Array.from({ length: maxLevel }, (_, index) => index + 1);
  const hasNames = drills.some(({ storyName }) => storyName);
  const rows = drills.map(({ name, storyName, alert, levels, best }) => [
    name,
    ...(hasNames ? [storyName ?? ''] : []),
    alert,
    ...allLevels.map((level) => {
      const result = best.find((each) => each.level === level);
      if (!result) return levels.includes(level) ? '' : '-';
      const score = `${result.total}${result.hints ? '*' : ''}`;
      return result.passed ? printer.paint.good(`${score} ✓`) : score;
    }),
  ]);
  // With the names, the table fits 80 columns only with short headings.
  const head: readonly Phrase[] = hasNames
    ? ['#', ['Name'], ['Alert'], ...allLevels.map((level) => `L${level}`)]
    : [['Drill'], ['Alert'], ...allLevels.map((level): Phrase => ['Level {0}', level])];
  printer.table(head, rows);
  printer.lines('', [
    'The table shows your best scores. Start a random drill: {0}',
    fixedCommand`kafka-lab drill start`,
  ]);
  printer.prose(['Drills with the same alert have different causes. * marks a score with hints.']);
  if (hasNames)
    printer.prose(['L1 to L3 are the levels. Choose both: {0}', fixedCommand`kafka-lab drill start 5 --level 2`]);
}

/** The catalog that the running drill belongs to, or else that of the package. */
export function currentCatalog(context: CliContext): DrillCatalog {
  return new DrillCatalog(
    context.packageFolder,
    isDrillRunning() ? dirname(RunningDrill.load(context).record.path) : undefined,
  );
}

type Causes = ReturnType<DrillCatalog['causes']>;

/** The causes from which the learner chooses. A diagnosis may also name one of the others. */
export function offeredCauses(all: Causes, record: DrillRecord | undefined): Causes {
  return record?.isFirst ? all.filter(({ cause }) => cause in firstDrill.causes) : all;
}

/** Undefined if no drill is running. */
export function runningRecord(context: CliContext): DrillRecord | undefined {
  return isDrillRunning() ? RunningDrill.load(context).record : undefined;
}

/** `kafka-lab drill causes` */
export async function listCauses(context: CliContext, options: ListOptions): Promise<void> {
  const language = options.lang ?? userLanguage(context);
  const causes = currentCatalog(context).causes(language);
  if (options.format === 'json') return printEnvelope(context.print, 'drill-causes', causes);
  const printer = await DrillPrinter.create(context, language);
  const record = runningRecord(context);
  printer.table(
    [['Cause'], ['Meaning']],
    offeredCauses(causes, record).map(({ cause, title }) => [cause, title]),
  );
  printer.lines('', [
    'Name the cause, and the node, topic or group that has it: {0}',
    fixedCommand`kafka-lab drill diagnose CAUSE:WHERE`,
  ]);
  if (record?.isFirst) printer.lines(['How to repair, name the cause and finish: {0}', fixedCommand`kafka-lab drill`]);
  else printer.lines(['In WHERE, write a link or several nodes with commas, such as cut-link:2,3.']);
}
