import { jsonValueOf } from '../../../../base/schemas';
import { withFileErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { join } from '../../../../host/paths';
import { makeFolder } from '../../../../storage/files/createCluster';
import { drillFolder } from '../../../../storage/locations/drillFolder';
import type { CliContext } from '../../../common/command/context';
import { textIfUsable } from '../../labs/catalog/labCatalog';
import type { Attempt } from './score';

/** A drill that the learner has finished. */
export interface PastResult {
  readonly id: string;
  readonly seed: number;
  readonly level: number;
  readonly total: number;
  readonly passed: boolean;
  /** How many hints the learner has seen, if any. */
  readonly hints?: number | undefined;
}

/** Results belong to the user, so they remain when a cluster is deleted. */
function folderOf({ userFolder, home }: CliContext): string {
  return userFolder ?? home;
}

const fileName = 'drills.json';

/** The learner's results, oldest first. A damaged file counts as empty. */
export function pastResults(context: CliContext): readonly PastResult[] {
  const results = jsonValueOf(textIfUsable(join(folderOf(context), fileName)) ?? '');
  if (!Array.isArray(results)) return [];
  return results.filter((each) => typeof each?.id === 'string' && [each.total, each.level].every(Number.isInteger));
}

/**
 * @param earlierCount how many results existed before the first call for this drill. A repeated call adds none
 * @throws ClusterFileError
 */
export function addResult(context: CliContext, result: PastResult, earlierCount: number): void {
  const isRepeated = ({ id, seed, level }: PastResult, index: number) =>
    index === earlierCount && id === result.id && seed === result.seed && level === result.level;
  const others = pastResults(context).filter((each, index) => !isRepeated(each, index));
  const path = join(folderOf(context), fileName);
  withFileErrors(path, 'written', () => {
    makeFolder(folderOf(context));
    replaceText(path, `${JSON.stringify([...others, result])}\n`);
  });
}

function finishedDrillFile(home: string): string {
  return join(drillFolder(home), 'finished.json');
}

export interface Debriefing {
  readonly language: string;
  readonly markdown: string;
  /** The cluster time of the incident's first event, ms. */
  readonly incidentMs: number;
}

const maxEarlierDrills = 100;

/** Keeps a finished drill's commands for a hand-in, and its debriefing for the site. @throws ClusterFileError */
export function saveFinishedDrill(home: string, attempt: Attempt, hints: number, debriefing: Debriefing): void {
  const { file, seed, level, moves, release } = attempt;
  const path = finishedDrillFile(home);
  const drill = { drill: file.drill.id, number: file.name, seed, level, moves, hints, release };
  // `drill finish` may have been killed after it had stored this drill.
  const earlier = finishedDrills(home).filter((each) => JSON.stringify(each) !== JSON.stringify(drill));
  const text = JSON.stringify({ ...drill, debriefing, earlier: earlier.slice(-maxEarlierDrills) });
  withFileErrors(path, 'written', () => replaceText(path, text));
}

/** The fields that `saveFinishedDrill` wrote, without validation. A missing or damaged file has none. */
export function lastFinishedDrill(home: string): Readonly<Record<string, unknown>> {
  return { ...Object(jsonValueOf(textIfUsable(finishedDrillFile(home)) ?? '')) };
}

/** The drills that were finished in this folder, oldest first, without validation. */
export function finishedDrills(home: string): readonly Readonly<Record<string, unknown>>[] {
  const { earlier, debriefing: _, ...last } = lastFinishedDrill(home);
  return 'drill' in last ? [...(Array.isArray(earlier) ? earlier : []), last] : [];
}

/** The debriefing that `saveFinishedDrill` wrote, unless the file is missing or damaged. */
export function lastDebriefing(home: string): Debriefing | undefined {
  const { language, markdown, incidentMs } = Object(lastFinishedDrill(home).debriefing) as Record<string, unknown>;
  if (typeof language !== 'string' || typeof markdown !== 'string') return undefined;
  return { language, markdown, incidentMs: Number(incidentMs) || 0 };
}
