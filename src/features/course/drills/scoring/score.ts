import { unnamedReleases } from '../../../../base/oldEffects';
import { english, type Message, type Translator } from '../../../../base/text/phrase';
import type { EventGroup } from '../../../../sim/model/event';
import { differsInOldestRelease } from '../../../common/command/replays/olderEffects';
import type { DrillCatalog, DrillFile } from '../format/catalog';
import { causeOfDrill } from '../format/drill';
import { trueConditions } from '../format/passages';
import { plainPlace } from '../incident/places';
import { fill, type Incident, type Scenario, scenarioOf } from '../incident/scenario';
import type { Move } from '../playing/moves';
import type { DrillHost } from '../playing/play';
import type { Diagnosis } from '../playing/requests';
import { countedChanges, isHarmful, type PlayedMove } from './playedMove';
import { type Outcome, type PackedStage, Stage } from './replay';

// Grades are final: test/released/grades.jsonl has hand-ins whose points must stay the same.

/** The parts of a score. Their sum is 100. */
export const maxPoints = { diagnosis: 30, repair: 20, loss: 20, time: 15, steps: 15 } as const;

/** The result of a drill. `--format json` prints these fields. */
export interface Score {
  /** From 0 to 100. */
  readonly total: number;
  /** The cause is named, the cluster is repaired, no avoidable record was lost, and `seriousHarm` is empty. */
  readonly passed: boolean;
  readonly points: Readonly<Record<keyof typeof maxPoints, number>>;
  readonly repaired: boolean;
  readonly avoidableLoss: number;
  readonly downtimeMs: number;
  readonly needlessSteps: number;
  readonly harmfulSteps: number;
}

/** Everything that decides a score. */
export interface Attempt {
  readonly file: DrillFile;
  readonly seed: number;
  readonly level: number;
  readonly moves: readonly Move[];
  /** The release with which the drill began. Undefined for one of `unnamedReleases`. */
  readonly release?: string | undefined;
}

/** A score, with the material for the debriefing. */
export interface Result {
  readonly score: Score;
  readonly scenario: Scenario;
  readonly outcome: Outcome;
  /** The outcome of the drill's own solution. */
  readonly best: Outcome;
  readonly solution: readonly string[];
  readonly eventsOfFault: readonly EventGroup[];
  /** The conditions in the drills' texts that were true at the alert. */
  readonly conditions: ReadonlySet<string>;
}

/** A learner may search for this time without losing points. After `timeToZeroMs` more, none are left. */
export const searchTimeMs = 10 * 60_000;
const timeToZeroMs = 30 * 60_000;
/** A class shares a few scenarios. */
const maxPackedStages = 50;
const needlessPenalty = 3;
const harmfulPenalty = 6;

/**
 * Computes a score by replaying the moves on a new cluster. It starts no shell, and skips closed commands.
 * @param translate for the texts of events
 * @param stages of earlier calls, by their scenarios. The set-up and the solution take most of the time
 * @throws CliRefusal if the drill cannot be set up
 */
export async function scoreAttempt(
  host: DrillHost,
  catalog: DrillCatalog,
  { file, seed, level, moves, release }: Attempt,
  translate: Translator = english,
  stages?: Map<string, PackedStage>,
): Promise<Result> {
  const resultIn = (replayedRelease: string): Promise<Result> => {
    const key = JSON.stringify([file.path, seed, level, replayedRelease]);
    const packed = stages?.get(key);
    if (packed) return Stage.usePacked(host, packed, (stage) => resultOn(stage, moves, translate));
    const playFirst = async (stage: Stage): Promise<Result> => {
      const result = await resultOn(stage, moves, translate);
      if (stages && stages.size < maxPackedStages) stages.set(key, stage.pack());
      return result;
    };
    return Stage.use(host, scenarioOf(catalog, file, seed, level), playFirst, replayedRelease);
  };
  const result = await resultIn(release ?? unnamedReleases[0]);
  const mayDiffer = ({ words, wasRefused, hadNewEffect }: Move) =>
    !wasRefused && !hadNewEffect && differsInOldestRelease(words);
  if (release !== undefined || !moves.some(mayDiffer)) return result;
  // Unlike a link, a hand-in has no check that shows its release. So the learner gets the better score.
  const oldest = await resultIn(unnamedReleases.at(-1)!);
  return oldest.score.total > result.score.total ? oldest : result;
}

async function resultOn(stage: Stage, moves: readonly Move[], translate: Translator): Promise<Result> {
  const { scenario, solution } = stage;
  const best = await stage.playSolution();
  const outcome = await stage.play(moves, translate);
  const score = scoreOf(scenario, outcome, best);
  const conditions = trueConditions(stage.copy(), scenario.incidents);
  return { score, scenario, outcome, best, solution, eventsOfFault: stage.eventsOfFault(translate), conditions };
}

/** Loss, time and steps are measured against the solution. They give points only if the cluster is repaired. */
export function scoreOf({ incidents }: Pick<Scenario, 'incidents'>, outcome: Outcome, best: Outcome): Score {
  const repaired = outcome.problems.length === 0;
  const avoidableLoss = Math.max(0, outcome.lostRecords - best.lostRecords);
  const harmfulMoves = excessOf(outcome, best, (played) => (isHarmful(played) ? 1 : 0));
  const needlessChanges = Math.max(0, excessOf(outcome, best, countedChanges) - harmfulMoves);
  const harmfulLeftovers = outcome.leftovers.filter((each) => each.isHarmful).length;
  const harmfulSteps = harmfulMoves + harmfulLeftovers;
  const needlessSteps = needlessChanges + outcome.leftovers.length - harmfulLeftovers;
  const lateMs = Math.max(0, outcome.downtimeMs - best.downtimeMs - searchTimeMs);
  const credits = incidents.map((incident) => creditFor(incident, incidents, outcome.diagnoses));
  const namedCauses = new Set(outcome.diagnoses.map(({ cause }) => cause));
  const trueCauses = new Set(incidents.map(({ file }) => causeOfDrill(file.drill)));
  const extraCauses = Math.max(0, namedCauses.size - trueCauses.size);
  const diagnosisShare = credits.reduce((sum, credit) => sum + credit) / (credits.length + extraCauses);
  const ifRepaired = (value: number) => (repaired ? Math.max(0, Math.round(value)) : 0);
  const points = {
    diagnosis: Math.round(maxPoints.diagnosis * diagnosisShare),
    repair: ifRepaired(maxPoints.repair),
    loss: ifRepaired(avoidableLoss === 0 ? maxPoints.loss : 0),
    time: ifRepaired(maxPoints.time * (1 - lateMs / timeToZeroMs)),
    steps: ifRepaired(maxPoints.steps - needlessPenalty * needlessSteps - harmfulPenalty * harmfulSteps),
  };
  return {
    total: Object.values(points).reduce((sum, each) => sum + each),
    passed:
      isDiagnosed(incidents, outcome.diagnoses) &&
      repaired &&
      avoidableLoss === 0 &&
      seriousHarm(outcome, best).length === 0,
    points,
    repaired,
    avoidableLoss,
    downtimeMs: outcome.downtimeMs,
    needlessSteps,
    harmfulSteps,
  };
}

/** Whether the learner has named all causes, and no other one. */
export function isDiagnosed(incidents: readonly Incident[], diagnoses: readonly Diagnosis[]): boolean {
  const [causes, named] = [incidents.map(({ file }) => causeOfDrill(file.drill)), diagnoses.map(({ cause }) => cause)];
  return causes.every((cause) => named.includes(cause)) && named.every((cause) => causes.includes(cause));
}

/** What the learner has done to the applications that no later repair makes up for. One short mistake is forgiven. */
export function seriousHarm(outcome: Outcome, best: Outcome): readonly Message[] {
  const harm = outcome.leftovers.filter((each) => each.isHarmful).map(({ problem }) => problem);
  if (excessOf(outcome, best, ({ broken, leavesNoneWorking }) => Number(broken.length > 0 && leavesNoneWorking)) > 0)
    return [...harm, ['after one of your changes, no application worked']];
  const count = excessOf(outcome, best, ({ broken, changes }) => (broken.length > 0 ? changes : 0));
  return count > 1 ? [...harm, ['{0} of your changes made applications fail without need', count]] : harm;
}

function excessOf(outcome: Outcome, best: Outcome, count: (played: PlayedMove) => number): number {
  const sumOf = ({ steps }: Outcome) => steps.reduce((sum, played) => sum + count(played), 0);
  return Math.max(0, sumOf(outcome) - sumOf(best));
}

/** The right cause gives two thirds, and the right place the rest. With a wrong place beside it, it is only a guess. */
function creditFor(incident: Incident, incidents: readonly Incident[], diagnoses: readonly Diagnosis[]): number {
  const { drill } = incident.file;
  const named = diagnoses.filter(({ cause }) => cause === causeOfDrill(drill));
  if (named.length === 0) return 0;
  const places = named.flatMap(({ where }) => where ?? []);
  const ofSameCause = incidents.filter(({ file }) => causeOfDrill(file.drill) === causeOfDrill(drill));
  const isPlaced =
    places.some((place) => isPlaceOf(incident, place)) &&
    places.every((place) => ofSameCause.some((each) => isPlaceOf(each, place)));
  return drill.where.length === 0 || isPlaced ? 1 : 2 / 3;
}

/** A partition counts as its topic. `where` may be a list with commas. */
function isPlaceOf({ file, values }: Incident, where: string): boolean {
  const places = file.drill.where.map((place) => fill(place, values));
  const isAccepted = (place: string) => places.includes(place) || places.includes(place.replace(/-\d+$/, ''));
  // Release 1.0.0 stored an answer as it was typed, such as "broker 1".
  return [where, plainPlace(where)].some((place) => isAccepted(place) || place.split(',').every(isAccepted));
}
