import { fileSystem } from '../../../../host/host';
import type { ServerProcess, ShellServers } from '../../../../host/interfaces/shell';
import type { RunningCommand } from '../../../../host/terminal/streams';
import { javaWordsOf } from '../../../../kafka/tools/readToolCall';
import { Addresses } from '../../../../sim/model/addresses';
import { hasProcess, isBroker } from '../../../../sim/model/liveness';
import { runningNodesByPort } from '../../../../sim/model/openPorts';
import { isZooKeeperAt, zooKeeperPort } from '../../../../sim/model/ports';
import { isSignalled } from '../../../../sim/model/scriptedNodes';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { ClusterView } from '../../../../sim/model/turn';
import { zooKeeperProcess } from '../../../../sim/model/zooKeeperState';
import { currentPaths } from '../../../../storage/locations/clusterPaths';
import { lastStartOf } from '../../../../storage/sessions/foregroundNodes';
import { withSession } from '../../../../storage/sessions/openSessions';
import { effectOfSignal, ignoresSignal, type SignalEffect, startFilesOf } from './serverProcesses';

/** The ids of the shell's jobs begin at 1000, and stay below these in practice. */
const firstIds = { zooKeeper: 20_000, node: 40_000 };

/** The beginning of the line that kafka-run-class.sh starts. Scripts search for "java", "kafka" and the class. */
const javaCall = 'java -Xmx1G -Xms1G -server -Dkafka.logs.dir=/opt/kafka/logs -cp /opt/kafka/libs/*';

type Read = <T>(action: (view: StoredCluster) => T) => T;

/** What `ps`, `pgrep`, `nc -z` and `kill` of the built-in shell see. */
export function shellServers(command: RunningCommand): ShellServers {
  const { path } = currentPaths;
  if (!fileSystem().exists(path)) return { processes: [], commandLineOf: () => undefined, probe: () => 'refused' };
  const read: Read = (action) => withSession(path, command, (session) => session.read(action));
  return {
    get processes() {
      return read((view) => [...zooKeeperProcesses(view), ...nodeProcesses(view, read)]);
    },
    commandLineOf: (words) => read((view) => commandLineOf(view, words)),
    probe: (host, port) => read((view) => probe(view, host, port)),
  };
}

function commandLineOf({ profile }: ClusterView, words: readonly string[]): string | undefined {
  const javaWords = javaWordsOf(words, profile);
  return javaWords && javaWords[0] !== 'kafka.Kafka' ? [javaCall, ...javaWords].join(' ') : undefined;
}

function nodeProcesses(view: StoredCluster, read: Read): readonly ServerProcess[] {
  const running = view.nodes().filter(hasProcess);
  const files = startFilesOf(
    view,
    running.map(({ id }) => id),
  );
  return running.map((node) => {
    const role = isBroker(node) ? 'broker' : 'controller';
    const [startOffset] = lastStartOf(view, node.id).split(' ');
    const file = files.get(node.id) ?? `config/${role === 'broker' ? 'server' : role}-${node.id}.properties`;
    return {
      id: firstIds.node + Number(startOffset),
      commandLine: `${javaCall} kafka.Kafka ${file}`,
      isFrozen: node.process === 'paused',
      ignores: (signal) => read((now) => ignoresSignal(now, node.id, signal)),
      isStopping: isSignalled(view, node.id),
      commandFor: commandsFor(
        { stop: [role, 'stop', `${node.id}`, '--no-wait', '--as-signal'], kill: [role, 'kill', `${node.id}`] },
        `${node.id}`,
      ),
    };
  });
}

function zooKeeperProcesses(view: ClusterView): readonly ServerProcess[] {
  if (!isZooKeeperAt(view, zooKeeperPort)) return [];
  return [
    {
      id: firstIds.zooKeeper + (Number.parseInt(lastStartOf(view, 'zookeeper'), 10) || 0),
      commandLine: `${javaCall} org.apache.zookeeper.server.quorum.QuorumPeerMain config/zookeeper.properties`,
      isFrozen: zooKeeperProcess(view) === 'paused',
      commandFor: commandsFor({ stop: ['zookeeper', 'stop'], kill: ['zookeeper', 'kill'] }, 'zookeeper'),
    },
  ];
}

/** @param name the process in `kafka-lab fault pause` */
function commandsFor(ends: Record<'stop' | 'kill', readonly string[]>, name: string): ServerProcess['commandFor'] {
  const commands: Record<SignalEffect, readonly string[]> = {
    ...ends,
    pause: ['fault', 'pause', name],
    resume: ['fault', 'resume', name],
  };
  return (signal) => {
    const effect = effectOfSignal(signal);
    return effect && ['kafka-lab', ...commands[effect]];
  };
}

function probe(view: ClusterView, host: string, port: number): ReturnType<ShellServers['probe']> {
  const addresses = new Addresses(view);
  const { end } = addresses.route('here', { host, port });
  if (end === 'unknown-host' || end === 'other-network') return 'unknown-host';
  const isOpen =
    typeof end === 'object' ? runningNodesByPort(view).has(port) : addresses.reachesZooKeeper('here', { host, port });
  return isOpen ? 'open' : 'refused';
}
