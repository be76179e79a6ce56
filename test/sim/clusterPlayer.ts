import { expect } from 'vitest';
import { parsePartitionName, partitionText } from '../../src/base/protocol/topicPartition';
import { english } from '../../src/base/text/phrase';
import { lagShrinkMs } from '../../src/sim/cluster/isr';
import { savedBeforeMeta, unsavedRecords } from '../../src/sim/log/pageCaches';
import { noLeader, type Partition } from '../../src/sim/model/cluster';
import { findPartition } from '../../src/sim/model/findPartition';
import type { LossEvent, RecordWithFate } from '../../src/sim/model/ledger';
import { isBroker } from '../../src/sim/model/liveness';
import type { StoredCluster } from '../../src/sim/model/storedCluster';
import { isInternalTopic } from '../../src/sim/model/topicNames';
import { Console } from '../property/console';
import type { Player } from '../scenarioFiles';

/**
 * A command is one of `kafka-lab`, one of Kafka without --bootstrap-server, or a short form in `commandLine` or `run`.
 * Only a failed command shows its output, unless it begins with `show`.
 */
export class ClusterPlayer implements Player {
  private readonly console = new Console((name) => {
    const [, topic, partition, replicas] = name.split(':');
    const move = { topic, partition: Number(partition), replicas: replicas!.split(',').map(Number) };
    return JSON.stringify({ version: 1, partitions: [move] });
  });
  private servers = '';

  async run(command: string): Promise<readonly string[]> {
    const [name, ...words] = command.split(' ');
    if (name === 'loss-at') return [this.lossAt(words)];
    if (name === 'leaves-isr') return [this.leavesIsr(words)];
    if (name === 'upgrade-from-1.3') {
      this.console.withSession((session) =>
        session.change({ kind: 'command', words: [name] }, (turn) =>
          turn.setMeta(savedBeforeMeta, String(turn.nextOffset())),
        ),
      );
      return [];
    }
    const line = this.commandLine(name === 'show' ? words : [name!, ...words]);
    const { out, err, exitCode } = await this.console.run(line);
    expect(err).not.toContain('bug in kafka-lab');
    if (name === 'show') return (out + err).split('\n');
    if (exitCode === 0) return [];
    if (name === 'assert') return [`fails: ${/Reason: (.*)/.exec(out + err)?.[1] ?? 'without a reason'}`];
    const firstLine = (err || out).split('\n')[0]!;
    return [`fails: ${/Error: ([A-Z_]+) /.exec(firstLine)?.[1] ?? firstLine}`];
  }

  private commandLine([name, ...words]: readonly string[]): string {
    const [first = '', second = '', ...others] = words;
    const { topic, partition } = parsePartitionName(first) ?? {};
    const rest = others.map((word) => ` ${word}`).join('');
    const tool = (program: string, options: string) => `${program} --bootstrap-server ${this.servers} ${options}`;
    const plan = `--reassignment-json-file plan:${topic}:${partition}:${second}`;
    switch (name) {
      case 'init':
        return ['kafka-lab init --seed 7', ...words].join(' ');
      case 'topic': {
        const configs = others.map((config) => ` --config ${config}`).join('');
        return tool('kafka-topics', `--create --topic ${first} --replica-assignment ${second}${configs}`);
      }
      case 'config':
        return tool('kafka-configs', `--alter --topic ${first} --add-config ${second}`);
      case 'elect':
        return tool('kafka-leader-election', `--topic ${topic} --partition ${partition} --election-type ${second}`);
      case 'move':
        return tool('kafka-reassign-partitions', `${plan} --execute${rest}`);
      case 'cancel-move':
        return tool('kafka-reassign-partitions', `${plan} --cancel --preserve-throttles`);
      case 'write-to': {
        const port = 9091 + Number(first);
        return `kafka-verifiable-producer --bootstrap-server localhost:${port} --topic ${second}${rest}`;
      }
      case 'zookeeper':
        if (['stop', 'kill', 'start'].includes(first!)) return `kafka-lab zookeeper ${first}`;
        return `zookeeper-shell localhost:2181 ${words.join(' ')}`;
      case 'assert':
        return `kafka-lab assert ${words.join('␠')}`;
      default:
        if (!name!.startsWith('kafka-')) return ['kafka-lab', name, ...words].join(' ');
        return `${name} ${words.join(' ')} --bootstrap-server ${this.servers}`;
    }
  }

  private lossAt([name, offset, epoch]: readonly string[]): string {
    const loss = this.read((view) =>
      view.ledger.lossAt(findPartition(view, parsePartitionName(name!)!)!, Number(offset), Number(epoch)),
    );
    return loss ? `the record of epoch ${loss.leaderEpoch}: ${lossText(loss.event)}` : 'no loss';
  }

  private leavesIsr([name, id]: readonly string[]): string {
    return this.read((view) => {
      const atMs = lagShrinkMs(view, findPartition(view, parsePartitionName(name!)!)!, Number(id));
      return atMs === undefined ? 'never' : `in ${(atMs - view.nowMs) / 1000} s`;
    });
  }

  facts(): ReadonlyMap<string, string> {
    return this.read((view) => {
      const running = view.nodes().filter((node) => isBroker(node) && node.process === 'running');
      this.servers = running.map(({ port }) => `localhost:${port}`).join();
      return new Map([...clusterFacts(view)].filter(([, text]) => text !== ''));
    });
  }

  protected read<T>(action: (view: StoredCluster) => T): T {
    return this.console.withSession((session) => session.read(action));
  }

  remove(): void {
    this.console.remove();
  }
}

function* clusterFacts(view: StoredCluster): Iterable<readonly [subject: string, text: string]> {
  const down = view.nodes().filter(({ process }) => process !== 'running');
  yield ['down', down.map(({ id, process }) => `${id} ${process}`).join(', ')];
  const unsaved = unsavedRecords(view);
  const lostCounts = new Map<string, number>();
  for (const topic of view.topics().filter(({ name }) => !isInternalTopic(name))) {
    const fates = [...view.ledger.fates(topic)];
    for (const partition of view.partitions(topic)) {
      const name = partitionText(partition);
      const records = fates.filter(({ batch }) => batch.partition === partition.partition);
      const firstOffsets = unsaved.find((each) => partitionText(each.partition) === name)?.firstOffsets;
      yield [name, stateText(partition)];
      yield [`${name} directories`, directoriesText(view, partition)];
      yield [`${name} logs`, records.length > 0 ? logsText(view, partition, firstOffsets) : ''];
      yield [`${name} records`, recordsText(records)];
      const lost = records.filter(({ fate }) => fate === 'lost').length;
      if (lost > 0) lostCounts.set(`${topic.key}-${partition.partition}`, lost);
    }
  }
  expect(view.ledger.lostCounts(), 'the quick count of lost records').toEqual(lostCounts);
  for (const { topic, lost, lostBy } of view.ledger.lossesOfDeletedTopics())
    yield [`deleted ${topic}`, `${lost} lost (${lostBy.map(lossText).join('; ')})`];
}

export function stateText(partition: Partition): string {
  const { leader, leaderEpoch, replicas, isr, elr, lastKnownElr, addingReplicas, removingReplicas } = partition;
  const lists = {
    replicas,
    isr,
    elr,
    'last known elr': lastKnownElr,
    adding: addingReplicas,
    removing: removingReplicas,
  };
  return [
    leader === noLeader ? 'no leader' : `leader ${leader}`,
    `epoch ${leaderEpoch}`,
    ...Object.entries(lists).flatMap(([name, ids]) => (ids.length > 0 ? [`${name} ${ids}`] : [])),
    ...(partition.recovering ? ['recovering'] : []),
  ].join(', ');
}

function directoriesText(view: StoredCluster, partition: Partition): string {
  const dirs = partition.replicas.map((id) => {
    const dir = view.replicaDir(partition, id);
    return dir && view.isOffline(partition, id) ? `${dir} (offline)` : dir;
  });
  return dirs.filter(Boolean).join(', ');
}

/** Each list has a number for each replica. */
function logsText(view: StoredCluster, partition: Partition, firstOffsets?: ReadonlyMap<number, number>): string {
  const logs = partition.replicas.map((id) => view.replicaLogs(partition).get(id));
  const ends = logs.map((log) => log?.endOffset ?? '-');
  const watermarks = logs.map((log) => log?.highWatermark ?? '-');
  const diskEnds = logs.map((log) => (log ? (firstOffsets?.get(log.broker) ?? log.endOffset) : '-'));
  return `end ${ends.join(' ')}, watermark ${watermarks.join(' ')}, on disk ${diskEnds.join(' ')}`;
}

function recordsText(records: readonly RecordWithFate[]): string {
  const valuesByFate = new Map<string, string[]>();
  for (const { record, fate, lostBy, vanishedBy } of records) {
    const loss = lostBy ?? vanishedBy;
    const text = loss ? `${fate} (${lossText(loss)})` : fate;
    valuesByFate.set(text, [...(valuesByFate.get(text) ?? []), Buffer.from(record.value ?? []).toString()]);
  }
  return [...valuesByFate].map(([fate, values]) => `${values.join(' ')} ${fate}`).join('; ');
}

function lossText({ what, alsoNeeded = [] }: LossEvent): string {
  return [what, ...alsoNeeded.map((event) => event.what)].map(english).join(' + ');
}
