import { uuidText } from '../../../base/jvm/uuid';
import { inheritDirs, type OtherCluster, remainingDirs } from '../../../sim/cluster/servers/freshStart';
import { type ZooKeeperDirs, zooKeeperDirs, zooKeeperDirsMeta } from '../../../sim/cluster/zookeeper/dataDirs';
import { copyRateMeta } from '../../../sim/model/copyRate';
import { hostNamesMeta } from '../../../sim/model/hostNames';
import type { FormatDirectoryRecord } from '../../../sim/model/records';
import type { ClusterView } from '../../../sim/model/turn';
import { zooKeeperSecurityMeta } from '../../../sim/model/zooKeeperSecurity';
import { zooKeeperStartsMeta, zooKeeperStoppedMeta } from '../../../sim/model/zooKeeperState';
import { createCluster, type NewCluster } from '../../../storage/files/createCluster';
import { restoreSnapshot, saveSnapshot, snapshotsOf } from '../../../storage/files/snapshots';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { closeSessions, isReplayed } from '../../../storage/sessions/openSessions';
import { stretchesLostInFreshStart, stretchesMetaName } from '../../../storage/sessions/stretches';
import { currentActivity } from '../../common/activity/current';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { printHint, type ScriptContext } from './scriptContext';

// A history describes one cluster, so a fresh start needs a new file. That file inherits the formatted directories,
// each with the name of the snapshot that keeps its cluster (sim/cluster/servers/freshStart).

/** What the next cluster takes over from the one that it replaces. */
interface Inheritance {
  readonly snapshot: string;
  readonly isEmpty: boolean;
  readonly plan: NewCluster;
  readonly dirs: readonly FormatDirectoryRecord[];
  readonly zooKeeper: ZooKeeperDirs | undefined;
  readonly isZooKeeperRunning: boolean;
  readonly meta: readonly (readonly [name: string, value: string | undefined])[];
}

/** `reset` still returns to the cluster of `init` or `import`, and random ids do not repeat. The rest is set-up. */
const inheritedMeta = [
  'made',
  'origin',
  'chance',
  copyRateMeta,
  hostNamesMeta,
  zooKeeperSecurityMeta,
  zooKeeperStartsMeta,
];

/** Whether a cluster has nothing that a fresh start would lose. */
export function isEmptyCluster(view: ClusterView): boolean {
  return view.nodes().length === 0 && view.userCreatedZnodes().length === 0;
}

/**
 * Replaces the cluster if the directory of a starting server belongs to another one. A snapshot keeps the present
 * cluster. A link and a drill are about one cluster, so they never replace it.
 * @returns whether it was replaced. The command's sessions are closed then
 */
export function switchCluster(
  script: ScriptContext,
  otherOf: (view: ClusterView) => OtherCluster | undefined,
): boolean {
  if (isReplayed(script.cli.invocation)) return false;
  const { path, wallClock, withCluster } = script.cli;
  const other = withCluster(path, (session) => session.read(otherOf));
  if (!other || currentActivity().recordsMoves) return false;
  closeSessions(script.cli.invocation);
  const snapshots = snapshotsOf(path).map(({ name }) => name);
  const restored = snapshots.find((name) => name === other.keptIn);
  const old = withCluster(path, (session) => session.read((view) => inheritanceOf(script, session, view, snapshots)));
  if (!old.isEmpty) saveSnapshot(path, old.snapshot, wallClock);
  if (restored === undefined) {
    createCluster(path, old.plan, wallClock, /* mayReplace */ true, (session) => inherit(script, session, old));
  } else {
    restoreSnapshot(path, restored, wallClock);
    withCluster(path, (session) => inherit(script, session, old, restored));
    printHint(script, ['this directory belongs to an earlier cluster, which is back now']);
  }
  if (old.isEmpty) return true;
  const command = suggested`kafka-lab snapshot restore ${old.snapshot}`;
  printHint(
    script,
    restored === undefined
      ? ['this directory begins a new, empty cluster. To return to the previous one: {0}', command]
      : ['to return to the previous cluster: {0}', command],
  );
  return true;
}

function inheritanceOf(
  { cause }: ScriptContext,
  session: ClusterSession,
  view: ClusterView,
  snapshots: readonly string[],
): Inheritance {
  const zooKeeper = view.meta(zooKeeperDirsMeta) === undefined ? undefined : zooKeeperDirs(view);
  // A directory may still name a snapshot that the user has deleted.
  const usedNames = [
    ...snapshots,
    ...remainingDirs(view, '').map(({ keptIn }) => keptIn),
    ...(zooKeeper?.kept ?? []).map(([, name]) => name),
  ];
  let number = 1;
  while (usedNames.includes(`replaced-${number}`)) number++;
  const snapshot = `replaced-${number}`;
  return {
    snapshot,
    isEmpty: isEmptyCluster(view),
    dirs: remainingDirs(view, snapshot),
    zooKeeper,
    isZooKeeperRunning: view.controller.znodes.isUp(view),
    meta: inheritedMeta.map((name) => [name, view.meta(name)]),
    plan: {
      profile: view.profile,
      brokers: 0,
      controllers: 0,
      combined: false,
      brokerConfigs: {},
      seed: BigInt(view.meta('seed') ?? 0),
      clock: session.clock().mode,
      timeZone: view.meta('timeZone'),
      startMs: view.nowMs,
      words: cause.words,
    },
  };
}

/** @param restored the snapshot from which the cluster comes; undefined for a new cluster */
function inherit({ cause }: ScriptContext, session: ClusterSession, old: Inheritance, restored?: string): void {
  const { store } = session;
  for (const [name, value] of old.meta) store.setMeta(name, value);
  store.setMeta(stretchesMetaName, stretchesLostInFreshStart);
  session.change(cause, (turn) => {
    inheritDirs(turn, old.dirs, restored);
    if (!old.zooKeeper) return;
    const { current, empty, kept } = old.zooKeeper;
    const left = current === undefined || old.isEmpty ? [] : [[current, old.snapshot]];
    if (old.isZooKeeperRunning) store.setMeta(zooKeeperStoppedMeta, undefined);
    store.setMeta(
      zooKeeperDirsMeta,
      JSON.stringify({ ...(old.isZooKeeperRunning && { current: empty }), kept: [...kept, ...left] }),
    );
    // The first broker stores a random cluster id in an empty ZooKeeper.
    if (restored === undefined) store.setMeta('clusterId', uuidText(turn.random.bytes(16)));
  });
}
