import { hasOldEffect } from '../../../../base/oldEffects';
import type { Profile } from '../../../../base/profiles/profile';
import { TranslatedCommandError } from '../../../../base/text/translatedCommandError';
import { dirname } from '../../../../host/paths';
import type { ClientEnvironment } from '../../../../kafka/clients/environment';
import { CommandNetwork } from '../../../../sim/broker/commandNetwork';
import type { StartFolders } from '../../../../sim/broker/disks';
import { Disks } from '../../../../sim/broker/disks';
import type { JmxServers } from '../../../../sim/metrics/jmxServers';
import { type ClientLocation, containerNameOf } from '../../../../sim/model/addresses';
import { networkOfRun } from '../../../../sim/model/clientLocations';
import { containerNamed, projectOf } from '../../../../sim/model/containers';
import { ZooKeeperServer } from '../../../../sim/zookeeper/zooKeeperServer';
import { clusterHome } from '../../../../storage/locations/clusterPaths';
import { clientLocation } from '../../../../storage/sessions/clientPlace';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import type { RequestTrace } from './requestTrace';

/**
 * The network, clock and random generator for the clients of one command. If a client waits, the cluster's clock moves.
 * Random numbers come from the cluster's seeded generator.
 * @param words the command line as typed
 * @param log prints a log line of a client
 */
export function commandEnvironment(
  session: ClusterSession,
  words: readonly string[],
  log: (line: string) => void,
  trace?: RequestTrace,
): ClientEnvironment {
  const cause = { kind: 'command', words } as const;
  const network = new CommandNetwork(session, cause, existingLocation(session), trace?.noteExchange);
  return {
    profile: session.view.profile,
    hasOldEffect: (effect) => hasOldEffect(session.view, effect),
    network,
    clock: network,
    hasJaasFile: session.invocation.environment.KAFKA_OPTS?.includes('java.security.auth.login.config') ?? false,
    random: {
      nextInt: (bound) => session.change(cause, (turn) => turn.random.nextInt(bound)),
      bytes: (count) => session.change(cause, (turn) => turn.random.bytes(count)),
    },
    log,
    noteSetback: trace?.noteSetback,
    noteConsumer: trace?.noteConsumer,
  };
}

/** @throws TranslatedCommandError if KAFKA_LAB_FROM names a container that the cluster does not have */
function existingLocation(session: ClusterSession): ClientLocation {
  const location = clientLocation();
  const name = containerNameOf(location);
  if (name === undefined) return location;
  if (!session.read((view) => (networkOfRun(name) === undefined ? containerNamed(view, name) : projectOf(view))))
    throw new TranslatedCommandError(['There is no container {0}', name]);
  return location;
}

/** The ways in which a tool reaches the cluster: Kafka's clients, the nodes' disks, ZooKeeper and JMX. */
export interface ReachableCluster {
  readonly profile: Profile;
  readonly environment: ClientEnvironment;
  readonly disks: Disks;
  readonly zooKeeper: ZooKeeperServer;
  readonly openJmx: () => Promise<JmxServers>;
}

/** Creates the ReachableCluster for one command. `words` is its command line as typed. */
export function reachableCluster(
  session: ClusterSession,
  words: readonly string[],
  log: (line: string) => void,
  trace?: RequestTrace,
): ReachableCluster {
  const location = clientLocation();
  const startFolders = (): StartFolders => ({ ofTool: session.invocation.folder, ofSettings: dirname(clusterHome()) });
  let disks: Disks | undefined;
  let zooKeeper: ZooKeeperServer | undefined;
  return {
    profile: session.view.profile,
    environment: commandEnvironment(session, words, log, trace),
    // Most tools need neither, and start faster without their code.
    get disks() {
      disks ??= new Disks(
        session,
        { kind: 'command', words },
        location,
        location === 'here' ? startFolders : undefined,
      );
      return disks;
    },
    get zooKeeper() {
      zooKeeper ??= new ZooKeeperServer(session, { kind: 'command', words }, location);
      return zooKeeper;
    },
    openJmx: async () => new (await import('../../../../sim/metrics/jmxServers')).JmxServers(session),
  };
}
