import type { Profile } from '../../../base/profiles/profile';
import type { ClusterNode } from '../../model/cluster';
import { isBroker, isController } from '../../model/liveness';
import type { MigrationPhase } from '../../model/records';
import type { Turn } from '../../model/turn';
import { metadataEndOffset, unstoredRecordCount } from '../kraft/metadataLog';
import { countRecordsToCopy } from '../kraft/readMetadataLog';
import {
  controllerIdsAndPorts,
  fillPlaceholders,
  firstControllerIdBeside,
  newDirectoryId,
  runningNodeRecords,
  votersText,
} from '../newNodes';
import { clusterChroot } from './chroot';
import { electController } from './controllerElection';
import { removeTopic } from './deletions';
import { kraftHasTakenOver, leaderWhileMigrating, migrationPhases } from './migrationState';
import { zxidOf } from './zxids';

/*
 * A migration from ZooKeeper to KRaft (KIP-866), and its rollback. The phases are: 0 not-started,
 * 1 controllers-provisioned, 2 brokers-in-migration-mode, 3 dual-write, 4 brokers-in-kraft, 5 finalised.
 */

const controllerCount = 3;

/** Phase 1: starts three KRaft controllers in migration mode. They wait for the brokers. */
export function provisionControllers(turn: Turn, kraftProfile: Profile): void {
  const controllers = controllerIdsAndPorts(controllerCount, firstControllerIdBeside(turn.nodes()));
  const voters = votersText(controllers);
  for (const controller of controllers) {
    const properties = {
      ...fillPlaceholders(kraftProfile.controllerProperties, controller, voters),
      ...migrationProperties(turn),
    };
    const directoryId = newDirectoryId(turn.random, kraftProfile);
    for (const record of runningNodeRecords(turn, controller, 'controller', properties, turn.nowMs, directoryId))
      turn.emit(record);
  }
}

const migrationProperties = (turn: Turn) => ({
  'zookeeper.metadata.migration.enable': 'true',
  'zookeeper.connect': `localhost:2181${clusterChroot(turn)}`,
});

/** Phase 5: removes the migration settings from a controller's server.properties. */
export function finalizeController(turn: Turn, controller: ClusterNode): void {
  const {
    'zookeeper.metadata.migration.enable': _enable,
    'zookeeper.connect': _connect,
    ...rest
  } = controller.properties;
  turn.emit({ type: 'NodeConfigRecord', id: controller.id, properties: rest });
}

/**
 * Phase 3: the quorum's leader takes /controller and copies the metadata. It does not copy topics that wait for
 * deletion (ZkTopicMigrationClient.iterateTopics).
 */
export function takeOver(turn: Turn, controllerId: number): void {
  for (const topic of turn.deletingTopics()) removeTopic(turn, topic);
  const quorumLeader = leaderWhileMigrating(turn);
  // `unlisted` counts the metadata log's records that the history does not store: the records so far, one
  // LeaderChangeMessage, and the records copied from ZooKeeper. Count them before the phase changes.
  const unlisted = unstoredRecordCount(quorumLeader, turn.nowMs) + 1 + countRecordsToCopy(turn);
  const epoch = turn.activeController().epoch + 1;
  const reasons = [{ kind: 'migration' }] as const;
  turn.emit({ type: 'ControllerChangeRecord', controllerId, epoch, sinceMs: turn.nowMs, unlisted, reasons });
  enterPhase(turn, 'dual-write');
}

/**
 * Rollback: removes the quorum and its data in ZooKeeper. If the quorum was the controller, a broker becomes controller
 * again.
 */
export function removeQuorum(turn: Turn): void {
  const hadTakenOver = kraftHasTakenOver(turn);
  for (const controller of turn.nodes().filter(isController))
    turn.emit({ type: 'UnregisterNodeRecord', id: controller.id });
  turn.emit({ type: 'MigrationRecord', phase: 'not-started', metadataOffset: -1 });
  if (hadTakenOver) electController(turn);
}

/** Rollback from phase 4: unregisters the brokers from the quorum. Running brokers register in ZooKeeper again. */
export function registerInZooKeeper(turn: Turn): void {
  for (const broker of turn.nodes().filter(isBroker)) {
    if (broker.registered) turn.emit({ type: 'UnregisterBrokerRecord', brokerId: broker.id });
    if (broker.process === 'running')
      turn.emit({
        type: 'RegisterBrokerRecord',
        brokerId: broker.id,
        brokerEpoch: zxidOf(turn.nextOffset()), // The id of the ZooKeeper transaction that registers the broker.
        fenced: false,
      });
  }
}

const defaultProtocols = 'PLAINTEXT:PLAINTEXT';
/** The start that a migration adds to listener.security.protocol.map. */
const controllerProtocol = 'CONTROLLER:PLAINTEXT,';

/** Phase 2: changes a broker's server.properties so that it uses both the quorum and ZooKeeper. */
export function enterMigrationMode(turn: Turn, broker: ClusterNode): void {
  const protocols = broker.properties['listener.security.protocol.map'] ?? defaultProtocols;
  // Kafka refuses to migrate a broker whose id is generated.
  const isIdGenerated = Number(broker.properties['broker.id'] ?? -1) < 0;
  const added = {
    ...(isIdGenerated && { 'broker.id': String(broker.id), 'broker.id.generation.enable': 'false' }),
    ...migrationProperties(turn),
    'controller.quorum.voters': votersText(turn.nodes().filter(isController)),
    'controller.listener.names': 'CONTROLLER',
    'listener.security.protocol.map': protocols.includes('CONTROLLER:') ? protocols : controllerProtocol + protocols,
  };
  turn.emit({ type: 'NodeConfigRecord', id: broker.id, properties: { ...broker.properties, ...added } });
}

/** Phase 4: changes a broker's server.properties to KRaft mode. */
export function enterKraft(turn: Turn, broker: ClusterNode): void {
  const {
    'broker.id': id,
    'zookeeper.connect': _connect,
    'zookeeper.connection.timeout.ms': _timeout,
    'zookeeper.metadata.migration.enable': _enable,
    ...rest
  } = broker.properties;
  turn.emit({
    type: 'NodeConfigRecord',
    id: broker.id,
    properties: { ...rest, 'process.roles': 'broker', 'node.id': id ?? String(broker.id) },
    directoryId: newDirectoryId(turn.random, turn.profile),
  });
}

/** Rollback to ZooKeeper only: removes the migration settings from a broker's server.properties. */
export function leaveMigration(turn: Turn, broker: ClusterNode, zooKeeperProfile: Profile): void {
  const {
    'node.id': id,
    'process.roles': _roles,
    'controller.quorum.voters': _voters,
    'controller.listener.names': _names,
    'listener.security.protocol.map': protocolMap = defaultProtocols,
    'zookeeper.metadata.migration.enable': _enable,
    ...rest
  } = broker.properties;
  // The broker's own listeners still need their protocols.
  const ownProtocols = protocolMap.replace(controllerProtocol, '');
  turn.emit({
    type: 'NodeConfigRecord',
    id: broker.id,
    properties: {
      ...rest,
      ...(ownProtocols !== defaultProtocols && { 'listener.security.protocol.map': ownProtocols }),
      'broker.id': rest['broker.id'] ?? id ?? String(broker.id),
      'zookeeper.connect': migrationProperties(turn)['zookeeper.connect'],
      'zookeeper.connection.timeout.ms': zooKeeperProfile.serverProperties['zookeeper.connection.timeout.ms']!,
    },
  });
}

/**
 * Writes the records that the quorum's log gets after the last broker has changed to KRaft: the brokers' registrations
 * and the release's features.
 */
export function registerWithQuorum(turn: Turn): void {
  for (const [name, { initial }] of Object.entries(turn.profile.features))
    if (initial > 0) turn.emit({ type: 'FeatureLevelRecord', name, featureLevel: initial });
  for (const controller of turn.nodes().filter(isController))
    turn.emit({ type: 'RegisterControllerRecord', controllerId: controller.id });
  for (const broker of turn.nodes().filter((node) => isBroker(node) && node.process === 'running')) {
    turn.emit({
      type: 'RegisterBrokerRecord',
      brokerId: broker.id,
      brokerEpoch: metadataEndOffset(turn),
      fenced: true,
    });
    turn.emit({ type: 'BrokerRegistrationChangeRecord', brokerId: broker.id, fenced: false });
  }
}

/** Stores the new phase with the end offset of the metadata log. That offset is -1 before phase 3. */
export function enterPhase(turn: Turn, phase: MigrationPhase): void {
  const hasMetadataLog = migrationPhases.indexOf(phase) >= migrationPhases.indexOf('dual-write');
  turn.emit({ type: 'MigrationRecord', phase, metadataOffset: hasMetadataLog ? metadataEndOffset(turn) : -1 });
}
