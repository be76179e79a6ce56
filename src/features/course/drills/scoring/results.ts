import { array, is, number, object, string, unknown } from 'valibot';
import { unlessFailed } from '../../../../base/unlessFailed';
import { withFileErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { join } from '../../../../host/paths';
import { makeFolder } from '../../../../storage/files/createCluster';
import { StateFile } from '../../../../storage/files/stateFile';
import { drillFolder } from '../../../../storage/locations/drillFolder';
import type { CliContext } from '../../../common/command/context';
import { keepIfDamaged } from '../../labs/attempt/damagedFiles';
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

const resultSchema = object({ id: string(), total: number(), level: number() });

const storedResults = (context: CliContext): StateFile<unknown[]> =>
  new StateFile(join(folderOf(context), 'drills.json'), array(unknown()));

/** The learner's results, oldest first. A damaged file counts as empty. */
export function pastResults(context: CliContext): readonly PastResult[] {
  const results = unlessFailed(() => storedResults(context).state) ?? [];
  return results.filter((each): each is PastResult => is(resultSchema, each));
}

/**
 * @param earlierCount how many results existed before the first call for this drill. A repeated call adds none
 * @throws ClusterFileError
 */
export function addResult(context: CliContext, result: PastResult, earlierCount: number): void {
  const isRepeated = ({ id, seed, level }: PastResult, index: number) =>
    index === earlierCount && id === result.id && seed === result.seed && level === result.level;
  const others = pastResults(context).filter((each, index) => !isRepeated(each, index));
  const stored = storedResults(context);
  const { path } = stored;
  keepIfDamaged(context, stored);
  withFileErrors(path, 'written', () => {
    makeFolder(folderOf(context));
    replaceText(path, `${JSON.stringify([...others, result])}\n`);
  });
}

function storedFinishedDrill(home: string): StateFile<{ drill: string }> {
  return new StateFile(join(drillFolder(home), 'finished.json'), object({ drill: string() }));
}

export interface Debriefing {
  readonly language: string;
  readonly markdown: string;
  /** The cluster time of the incident's first event, ms. */
  readonly incidentMs: number;
}

const maxEarlierDrills = 100;

/** Keeps a finished drill's commands for a hand-in, and its debriefing for the site. @throws ClusterFileError */
export function saveFinishedDrill(context: CliContext, attempt: Attempt, hints: number, debriefing: Debriefing): void {
  const { file, seed, level, moves, release } = attempt;
  const { home } = context;
  const stored = storedFinishedDrill(home);
  const { path } = stored;
  keepIfDamaged(context, stored);
  const drill = { drill: file.drill.id, number: file.name, seed, level, moves, hints, release };
  // `drill finish` may have been killed after it had stored this drill.
  const earlier = finishedDrills(home).filter((each) => JSON.stringify(each) !== JSON.stringify(drill));
  const text = JSON.stringify({ ...drill, debriefing, earlier: earlier.slice(-maxEarlierDrills) });
  withFileErrors(path, 'written', () => replaceText(path, text));
}

/** The fields that `saveFinishedDrill` wrote, without validation. A missing or damaged file has none. */
export function lastFinishedDrill(home: string): Readonly<Record<string, unknown>> {
  return unlessFailed(() => storedFinishedDrill(home).state) ?? {};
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
