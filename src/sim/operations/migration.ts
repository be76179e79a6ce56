import { hasOldEffect } from '../../base/oldEffects';
import type { ProfileId } from '../../base/profiles/profile';
import { profiles } from '../../base/profiles/profiles';
import { fixedCommand, offeredCommand } from '../../base/text/phrase';
import { shellLine } from '../../base/text/shell';
import type { Waiting } from '../../base/waiting';
import { withoutWait } from '../../base/waiting';
import { startNode, stopNode } from '../cluster/nodes';
import { clusterChroot } from '../cluster/zookeeper/chroot';
import {
  enterKraft,
  enterMigrationMode,
  enterPhase,
  finalizeController,
  leaveMigration,
  provisionControllers,
  registerInZooKeeper,
  registerWithQuorum,
  removeQuorum,
  takeOver,
} from '../cluster/zookeeper/migration';
import { migrationPhases } from '../cluster/zookeeper/migrationState';
import type { Cause, CommandCause } from '../model/causes';
import type { ClusterNode } from '../model/cluster';
import { composeMigrationMessage } from '../model/composeFile';
import { projectOf } from '../model/containers';
import { copyEndMs } from '../model/copyRate';
import { isBroker, isController } from '../model/liveness';
import { zooKeeperPort } from '../model/ports';
import type { MigrationPhase } from '../model/records';
import type { ClusterView, Turn } from '../model/turn';
import { isZooKeeperEmptied, zooKeeperProcess } from '../model/zooKeeperState';
import { changeNodes, waitForCatchUp, waitForShutdown } from './nodes';
import { type OperatedCluster, RefusedOperation } from './operation';

/** A cluster whose profile can change. It keeps the profile with which it was opened. */
export interface MigratingCluster extends OperatedCluster {
  readonly view: ClusterView;
  switchProfile(id: ProfileId, cause: Cause, action: (turn: Turn) => void): void;
  close(): void;
}

/** What a step of the migration from ZooKeeper to KRaft (KIP-866) needs from its caller. */
export interface Migration {
  /** Returns the open cluster. After `close`, it opens the cluster again. */
  readonly open: () => MigratingCluster;
  readonly cause: CommandCause;
  /** Called before each restart of a broker. */
  readonly onRestart: (done: number, total: number) => void;
}

/** Time until a controller's process has started and follows the leader, ms. */
const controllerStartMs = 3000;

/** Runs the next phase, and returns it. */
export function* enterNextPhase(migration: Migration): Waiting<MigrationPhase> {
  const session = openForMigration(migration.open);
  const phase = nextPhase(session.read((view) => view.migration().phase));
  if (phase === undefined) throw new RefusedOperation(['The migration is finished: this is a KRaft cluster']);
  if (session.read(projectOf)) throw new RefusedOperation(composeMigrationMessage);
  if (phase === 'controllers-provisioned') session.read(requireUsableZooKeeper);
  else requireNoCutLinks(session);
  yield* enterPhaseActions[phase](session, migration);
  return phase;
}

const enterPhaseActions: Readonly<
  Record<MigrationPhase, (session: MigratingCluster, migration: Migration) => Waiting<void>>
> = {
  'not-started': () => withoutWait(undefined),

  'controllers-provisioned': function* (session, migration) {
    session.change(migration.cause, (turn) => {
      provisionControllers(turn, profiles[turn.profile.migration!.to]);
      enterPhase(turn, 'controllers-provisioned');
    });
    yield* session.waits.sleep(controllerStartMs);
  },

  'brokers-in-migration-mode': function* (session, migration) {
    yield* restartBrokers(session, migration, enterMigrationMode);
    session.change(migration.cause, (turn) => enterPhase(turn, 'brokers-in-migration-mode'));
  },

  'dual-write': (session, migration) => {
    session.change(migration.cause, (turn) => {
      const firstRunning = turn.nodes().find((node) => isController(node) && node.process === 'running');
      if (!firstRunning)
        throw new RefusedOperation([
          'No KRaft controller is running. Start one: {0}',
          offeredCommand('recovery', ['controller', 'start', turn.nodes().find(isController)!.id]),
        ]);
      takeOver(turn, firstRunning.id); // It becomes the active controller, and copies the metadata from ZooKeeper.
    });
    return withoutWait(undefined);
  },

  'brokers-in-kraft': function* (session, migration) {
    yield* restartBrokers(session, migration, enterKraft);
    session.switchProfile(session.view.profile.migration!.to, migration.cause, (turn) =>
      enterPhase(turn, 'brokers-in-kraft'),
    );
    // A session keeps the profile with which it was opened. So open a new one for the KRaft profile.
    session.close();
    migration.open().change(migration.cause, registerWithQuorum);
  },

  finalised: function* (session, migration) {
    // Restart the leader last, so that the quorum changes its leader once.
    const leaderId = session.read((view) => view.activeController().id);
    const controllers = session
      .read((view) => view.nodes().filter(isController))
      .sort((a, b) => Number(a.id === leaderId) - Number(b.id === leaderId));
    for (const { id } of controllers)
      yield* restart(session, migration.cause, id, finalizeController, () => session.waits.sleep(controllerStartMs));
    session.change(migration.cause, (turn) => enterPhase(turn, 'finalised'));
  },
};

/** Goes back to ZooKeeper from any phase except the last. */
export function* rollBackMigration(migration: Migration): Waiting<void> {
  let session = openForMigration(migration.open);
  const { phase } = session.read((view) => view.migration());
  if (phase === 'finalised') throw new RefusedOperation(['The migration is finished: you cannot go back to ZooKeeper']);
  if (phase === 'not-started') throw new RefusedOperation(['Nothing to roll back: the migration has not started']);
  const { from } = session.view.profile.migration!;
  if (phase === 'brokers-in-kraft') {
    requireAllRunning(session);
    const features = session.read((view) => Object.keys(view.profile.features));
    session.switchProfile(from, migration.cause, (turn) => {
      // Level 0 removes a feature of KRaft.
      for (const name of features) turn.emit({ type: 'FeatureLevelRecord', name, featureLevel: 0 });
      enterPhase(turn, 'dual-write');
    });
    session.close();
    session = migration.open();
    session.change(migration.cause, registerInZooKeeper);
  }
  if (phase !== 'controllers-provisioned')
    yield* restartBrokers(session, migration, (turn, broker) => leaveMigration(turn, broker, profiles[from]));
  session.change(migration.cause, removeQuorum);
}

/** Opens a cluster that can be migrated, or that was migrated. */
export function openForMigration(open: () => MigratingCluster): MigratingCluster {
  const session = open();
  const { migration, id, kafkaVersion } = session.view.profile;
  const hasMigration =
    migration !== null && (id === migration.from || session.read((view) => view.migration().phase) !== 'not-started');
  const migratableProfile = Object.values(profiles).find((profile) => profile.migration?.from === profile.id)!.id;
  if (!hasMigration)
    throw new RefusedOperation([
      'Kafka {0} ({1}) has no migration. To try one, run this in an empty folder: {2}',
      kafkaVersion,
      id,
      fixedCommand`kafka-lab init --profile ${migratableProfile}`,
    ]);
  return session;
}

/** Undefined after the last phase. */
export function nextPhase(phase: MigrationPhase): MigrationPhase | undefined {
  return migrationPhases[migrationPhases.indexOf(phase) + 1];
}

/** Restarts the brokers one by one with new lines in server.properties, as an operator does by hand. */
function* restartBrokers(
  session: MigratingCluster,
  migration: Migration,
  configure: (turn: Turn, broker: ClusterNode) => void,
): Waiting<void> {
  requireAllRunning(session);
  const brokers = session.read((view) =>
    view
      .nodes()
      .filter(isBroker)
      .map(({ id }) => id),
  );
  // A broker that has just started may not be in sync yet.
  const mayLag = (view: ClusterView) => view.catchUpTimeMs() > 0 || brokers.some((id) => copyEndMs(view, id));
  if (session.read(mayLag)) for (const id of brokers) yield* waitForCatchUp(session, id);
  for (const [done, id] of brokers.entries()) {
    migration.onRestart(done, brokers.length);
    yield* restart(session, migration.cause, id, configure, () => waitForCatchUp(session, id));
  }
}

function* restart(
  session: MigratingCluster,
  cause: CommandCause,
  id: number,
  configure: (turn: Turn, node: ClusterNode) => void,
  wait: () => Waiting<void>,
): Waiting<void> {
  changeNodes(session, cause, 'node', [id], stopNode);
  yield* waitForShutdown(session, /* leaders */ [], [id]);
  session.change(cause, (turn) => configure(turn, turn.node(id)!));
  changeNodes(session, cause, 'node', [id], startNode);
  yield* wait();
}

/**
 * Refuses to migrate while a link between nodes is cut. A real migration would never end: the controller waits until
 * every broker has registered, and a rolling restart waits for full ISRs.
 */
function requireNoCutLinks(session: MigratingCluster): void {
  // Cuts from the clients are allowed. So is a cut with `affectedPeer`, which simulates a wrong advertised address.
  if (session.read((view) => view.cuts().some(({ other, affectedPeer }) => other !== 'clients' && !affectedPeer)))
    throw new RefusedOperation([
      'The migration needs links between all nodes and to ZooKeeper. Repair the links: {0}',
      offeredCommand('recovery', ['fault', 'clear']),
    ]);
}

function requireUsableZooKeeper(view: ClusterView): void {
  if (isZooKeeperEmptied(view))
    throw new RefusedOperation(['ZooKeeper has lost its data, so there is nothing to migrate']);
  const process = zooKeeperProcess(view);
  if (process !== 'running' && !hasOldEffect(view, 'zooKeeperCannotFail')) {
    const command = offeredCommand(
      'recovery',
      process === 'paused' ? ['fault', 'resume', 'zookeeper'] : ['zookeeper', 'start'],
    );
    throw new RefusedOperation(['The migration needs ZooKeeper. First run: {0}', command]);
  }
  requireNoMigrationZnode(view);
}

/** A KRaft controller believes the state in /migration (KRaftMigrationDriver). The simulation cannot follow it. */
function requireNoMigrationZnode(view: ClusterView): void {
  const hasZnode = view.userCreatedZnodes().some(({ path }) => path === '/migration');
  if (hasZnode && !hasOldEffect(view, 'migrationIgnoresItsZnode'))
    throw new RefusedOperation([
      '{0} {1}',
      ['The znode /migration exists. If it is from an earlier attempt, Kafka skips the copy and deletes the topics.'],
      [
        'Delete it first: {0}',
        shellLine`zookeeper-shell localhost:${zooKeeperPort}${clusterChroot(view)} deleteall /migration`,
      ],
    ]);
}

function requireAllRunning(session: MigratingCluster): void {
  const down = session.read((view) =>
    view
      .nodes()
      .filter((node) => node.process !== 'running')
      .map(({ id }) => id),
  );
  if (down.length > 0)
    throw new RefusedOperation([
      'This step restarts nodes one by one, so all nodes must be running. Ids of nodes that are not running: {0}',
      down.join(', '),
    ]);
}
