import { releaseHad, thisRelease, unnamedReleases } from '../../../base/oldEffects';
import { profiles } from '../../../base/profiles/profiles';
import type { Message } from '../../../base/text/phrase';
import { Box } from '../../../host/box/box';
import { inScratchFolder } from '../../../host/files/scratchFolder';
import { currentHost } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { clusterFileIn } from '../../../storage/locations/clusterPaths';
import type { Stretch } from '../../../storage/sessions/stretches';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { followRelease, wordsOfLink } from '../../common/command/replays/olderEffects';
import { groupOverviews } from '../../common/findings/groups';
import { createPlannedCluster } from '../../otherClusters/compose/applyProject';
import type { ClusterLink } from './link';
import { shortHash } from './linkText';
import { ReplayedCommand } from './replayedCommand';
import { ReplayWorld } from './replayWorld';

// The history has the results of commands, but a link runs the commands again. A command that waits stays suspended
// until its next link step, so commands that ran at the same time interleave as they did. `ReplayControl` replaces the
// real time and counts the work.

/** The commands of a link need more work than a link may cause. */
export class TooMuchWork extends CliRefusal {
  constructor(readonly limit: Message) {
    super(['The link was not opened: {0}', limit]);
  }
}

/** What a cluster is compared by. */
export interface ClusterDigests {
  /** A short hash of the state, without times: nodes, topics, settings, faults, records, groups and their offsets. */
  readonly check: string;
  readonly history: string;
  readonly nowMs: number;
}

/** Reads the whole cluster. */
export function digestsOf(view: StoredCluster): ClusterDigests {
  const groups = groupOverviews(view).map(({ group, members, offsets }) => [
    group,
    members,
    offsets.map(({ topic, partition, offset }) => [topic, partition, offset]),
  ]);
  return {
    check: shortHash(view.audit.stateDigest() + JSON.stringify(groups), 12),
    history: view.audit.historyDigest(),
    nowMs: view.nowMs,
  };
}

/** The cluster time at the end of each step of a link. @throws TooMuchWork, ClusterFileError */
export function stepEndTimes(context: CliContext, link: ClusterLink): Promise<readonly number[]> {
  return inScratchFolder('link', async (folder) => {
    const times: number[] = [];
    await rebuildIn(folder, context, link, thisRelease, (world) =>
      times.push(world.withSession(({ view }) => view.nowMs)),
    );
    return times;
  });
}

/**
 * Runs a link's commands on a new cluster in a temporary folder. If the link names no release, this tries each one
 * until the result is the sender's.
 * @param use gets the cluster's file, which is deleted afterwards
 * @throws TooMuchWork, ClusterFileError
 */
export function withRebuiltCluster<T>(
  context: CliContext,
  link: ClusterLink,
  use: (path: string, digests: ClusterDigests) => T,
  releases: readonly string[] = link.release === undefined ? unnamedReleases : [link.release],
): Promise<T> {
  return inScratchFolder('link', async (folder) => {
    const digests = await rebuildIn(folder, context, link, releases[0]!);
    if (digests.check === link.check || releases.length === 1) return use(clusterFileIn(folder), digests);
    return withRebuiltCluster(context, link, use, releases.slice(1));
  });
}

function rebuildIn(
  folder: string,
  context: CliContext,
  link: ClusterLink,
  release: string,
  afterStep?: (world: ReplayWorld) => void,
): Promise<ClusterDigests> {
  const { plan } = link;
  const copiesAtOnce = plan.copiesAtOnce || releaseHad(release, 'copyingTakesNoTime');
  createPlannedCluster(
    clusterFileIn(folder),
    { ...plan, copiesAtOnce, profile: profiles[plan.profile], seed: BigInt(plan.seed) },
    context.wallClock,
  );
  const world = new ReplayWorld(context, folder);
  const replay = new Box(folder).run(() => runStretches(context, world, link, release, afterStep));
  return replay.catch((error: unknown) => {
    throw world.exceededLimit ? new TooMuchWork(world.exceededLimit) : error;
  });
}

async function runStretches(
  context: CliContext,
  world: ReplayWorld,
  link: ClusterLink,
  linkRelease: string,
  afterStep: ((world: ReplayWorld) => void) | undefined,
): Promise<ClusterDigests> {
  const commands = new Map<number, ReplayedCommand>();
  const lastStretchOf = new Map(link.steps.map(({ of }, index) => [of ?? index, index]));
  let followedRelease = thisRelease;
  const follow = (release: string) => {
    if (release !== followedRelease) world.withSession((session) => followRelease(session, release));
    followedRelease = release;
  };
  try {
    for (const [index, stretch] of link.steps.entries()) {
      const id = stretch.of ?? index;
      const { release = linkRelease } = stretch;
      follow(release);
      if (stretch.words) {
        await letUserInterrupt(context.invocation);
        setRandomGenerator(world, stretch);
        const words = wordsOfLink(release, profiles[link.plan.profile], stretch.words);
        commands.set(id, new ReplayedCommand(context, world, { ...stretch, words }));
      }
      const command = commands.get(id)!;
      await (stretch.words ? command.start() : command.resume(stretch));
      if (lastStretchOf.get(id) === index && !link.running) command.kill();
      world.spend(1);
      afterStep?.(world);
    }
    follow(linkRelease);
    world.moveLiveClockTo(link.endMs);
    return world.withSession((session) => {
      // This stores the time of a live clock.
      session.advance(0);
      followRelease(session, thisRelease);
      return session.read(digestsOf);
    });
  } finally {
    for (const command of commands.values()) command.kill();
  }
}

async function letUserInterrupt(invocation: Invocation): Promise<void> {
  if (invocation.ownsProcess) await currentHost().processes.handleSignals();
}

/** Commands that ran at the same time may have drawn other numbers than in their replay. This ends the difference. */
function setRandomGenerator(world: ReplayWorld, { random, times }: Stretch): void {
  if (random === undefined) return;
  world.moveLiveClockTo(times?.[0]?.[1] ?? 0);
  world.withSession((session) => session.setRandomState(random));
}
