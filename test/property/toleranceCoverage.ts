import { presentStates } from '../../src/features/advice/tolerance/model/presentStates';
import { withoutRacks } from '../../src/features/advice/tolerance/model/shape';
import type { SmallCluster } from '../../src/features/advice/tolerance/model/smallCluster';
import { smallControllerOf } from '../../src/features/advice/tolerance/model/smallControllers';
import type { Transition } from '../../src/features/advice/tolerance/model/transitions';
import { explore } from '../../src/features/advice/tolerance/search/search';
import { SeededRandom } from '../../src/storage/sessions/seededRandom';
import { groupsOf } from '../features/advice/tolerance/numbers';
import type { Console } from './console';
import { rolesText, type Sight, SmallSteps } from './smallSteps';

/** The states that a search has reached, without their ids. */
export class ReachedStates {
  /** For each set of roles: the numbers of failures, and how many brokers of each role lack the record. */
  private readonly byRoles = new Map<string, { failureCount: number; lacking: readonly number[] }[]>();

  private failuresForLoss = Infinity;

  add(sights: readonly Sight[], failureCount: number): void {
    if (showsLoss(sights)) this.failuresForLoss = Math.min(this.failuresForLoss, failureCount);
    // A loss is kept too. The search has a lost disk for each crash, so a loss can stand for a state without one.
    if (this.hasAsBad(sights, failureCount)) return;
    const { key, lacking } = withoutIds(sights);
    this.byRoles.set(key, [...(this.byRoles.get(key) ?? []), { failureCount, lacking }]);
  }

  has(sights: readonly Sight[], maxFailures: number): boolean {
    // The search ends at a loss, so it need not follow what the replicas do afterwards.
    return showsLoss(sights) ? this.failuresForLoss <= maxFailures : this.hasAsBad(sights, maxFailures);
  }

  /** A state counts too if more of its brokers lack the record, because it loses the record at least as early. */
  private hasAsBad(sights: readonly Sight[], maxFailures: number): boolean {
    const { key, lacking } = withoutIds(sights);
    const isAsBad = (each) =>
      each.failureCount <= maxFailures && lacking.every((count, index) => count <= each.lacking[index]);
    return this.byRoles.get(key)?.some(isAsBad) ?? false;
  }
}

function showsLoss(sights: readonly Sight[]): boolean {
  const replicas = sights.filter(({ roles }) => roles.includes('replica'));
  const leadsWithoutRecord = ({ roles, lacksRecord }: Sight) => lacksRecord && /^running .*leader/.test(roles);
  return replicas.some(leadsWithoutRecord) || replicas.every(({ lacksRecord }) => lacksRecord);
}

function withoutIds(sights: readonly Sight[]) {
  const roles = sights.map((sight) => sight.roles).sort();
  const lacking = roles.map((text) => sights.filter((sight) => sight.roles === text && sight.lacksRecord).length);
  return { key: roles.join(), lacking };
}

function sightsOf(cluster: SmallCluster): readonly Sight[] {
  const { partition, facts } = cluster;
  const hasController = !facts.usesKraft || smallControllerOf(cluster).isAvailable(cluster);
  return cluster.nodes.map(({ id, member, process, hasSession, record }) => ({
    roles: rolesText({
      process,
      replica: member.hasReplica,
      voter: member.isVoter,
      session: hasSession,
      controller: hasController && id === cluster.controllerId,
      leader: id === partition.leader,
      isr: partition.isr.includes(id),
      elr: partition.elr.includes(id),
      lastKnown: partition.lastKnownElr.includes(id),
    }),
    lacksRecord: member.hasReplica && cluster.hasRecord && record === 'none',
  }));
}

/** What the search reaches from the console's cluster. `isAllowed` leaves out steps. */
export function reachedBySearch(
  console: Console,
  acks: string,
  maxFailures: number,
  isAllowed = (_step: Transition, _before: SmallCluster) => true,
) {
  const starts = presentStates(withoutRacks(groupsOf(console, acks)[0]!.shape)).map((cluster) => ({
    cluster,
    note: true,
  }));
  const follow = (_, step, before) => isAllowed(step, before) || undefined;
  const reached = new ReachedStates();
  for (const { visit, failureCount } of explore(
    { kind: 'any', goal: 'lose', starts, follow, keepsSafeStates: true },
    maxFailures,
  ))
    reached.add(sightsOf(visit.cluster), failureCount);
  return reached;
}

const maxKeptOfPlace = 12;

export interface WalkPlan {
  readonly kind: string;
  readonly acks: string;
  readonly goal?: string;
  readonly maxFailures: number;
  readonly stepCount: number;
  readonly seed: number;
}

/**
 * Walks the simulator. It keeps each new state, and continues from those that it has chosen least often. `judge` sees
 * each new state, and may change the cluster. Returns the commands of the first state that it objects to.
 */
export async function guidedWalk(
  console: Console,
  plan: WalkPlan,
  judge: (steps: SmallSteps, sights: readonly Sight[]) => Promise<boolean> | boolean,
) {
  const random = SeededRandom.fromSeed(BigInt(plan.seed));
  const steps = new SmallSteps(console, random, plan);
  const { leaders } = steps.state();
  if (leaders[0]) await steps.write(leaders[0].id);
  // The states with the same sights share a place, which keeps some that differ in their cuts and their timers.
  const places = new Map([['', { kept: [{ bytes: console.save(), position: steps.position }], uses: 0, danger: 0 }]]);
  const seen = new Set<string>();
  for (let count = 0; count < plan.stepCount; ) {
    const place = [...places.values()].reduce((least, each) => (each.uses <= least.uses ? each : least));
    const from = place.kept[random.nextInt(place.kept.length)]!;
    // Each failure that a state has to spare multiplies its futures.
    place.uses += 1 / (8 ** (plan.maxFailures - from.position.failureCount) * (1 + place.danger));
    console.restore(from.bytes);
    steps.position = from.position;
    for (let left = 5; left > 0; left--, count++) {
      await steps.step(plan.maxFailures);
      const state = steps.state();
      const sights = steps.sights(state);
      const { position } = steps;
      const placeKey = JSON.stringify([position.failureCount, withoutIds(sights)]);
      const silent = state.brokers.filter(({ process, registered }) => process !== 'running' && registered);
      const silenceOrder = silent.map(({ lastContactMs }) =>
        silent.some((other) => other.lastContactMs > lastContactMs),
      );
      const isLate = ({ highWatermark }) => plan.goal === 'read' && highWatermark <= position.acknowledged?.offset;
      const lateIds = [...state.logs.values()].filter(isLate).map(({ broker }) => broker);
      const key = JSON.stringify([
        placeKey,
        state.faults,
        silenceOrder,
        lateIds,
        state.brokers.map(({ process }) => process),
      ]);
      // Without a failure to spare, a state that is known already is rarely worth more steps.
      if (seen.has(key) && position.failureCount >= plan.maxFailures && random.nextInt(3) === 0) left = 0;
      if (seen.has(key)) continue;
      seen.add(key);
      const bytes = console.save();
      const { kept, uses } = places.get(placeKey) ?? { kept: [], uses: 0 };
      if (kept.length === 0) places.set(placeKey, { kept, uses, danger: dangerOf(sights) });
      kept[kept.length < maxKeptOfPlace ? kept.length : random.nextInt(maxKeptOfPlace)] = { bytes, position };
      if (await judge(steps, sights))
        return { stateCount: seen.size, stepCount: count, objection: steps.position.lines.join('\n') };
      if (steps.position === position) continue;
      console.restore(bytes);
      steps.position = position;
    }
  }
  return { stateCount: seen.size, placeCount: places.size, stepCount: plan.stepCount, objection: undefined };
}

/** How near a loss is: few replicas in the ISR, or a possible leader without the record. */
function dangerOf(sights: readonly Sight[]): number {
  const mayLead = ({ roles }: Sight) => /isr|elr|lastKnown/.test(roles);
  const outside = sights.filter((sight) => sight.roles.includes('replica') && !mayLead(sight));
  return outside.length ** 3 + 8 * sights.filter((sight) => mayLead(sight) && sight.lacksRecord).length;
}

/** Looks for a state of the simulator that the search does not reach with as many failures. */
export function findUncoveredState(console: Console, plan: WalkPlan, reached: Pick<ReachedStates, 'has'>) {
  return guidedWalk(console, plan, (steps, sights) => {
    if (reached.has(sights, steps.position.failureCount)) return false;
    steps.position = { ...steps.position, lines: [...steps.position.lines, JSON.stringify(sights)] };
    return true;
  });
}

/** Looks for an accident on the simulator. A loss counts only after a full recovery. */
export function findAccident(console: Console, plan: WalkPlan, goal: 'stop' | 'read' | 'lose') {
  return guidedWalk(console, { ...plan, goal }, (steps, sights) => {
    if (goal === 'stop') return steps.haveWritesStopped();
    if (goal === 'read') return steps.haveReadsStopped();
    return sights.some(({ roles, lacksRecord }) => lacksRecord && /isr|lastKnown/.test(roles)) && steps.hasLostRecord();
  });
}
