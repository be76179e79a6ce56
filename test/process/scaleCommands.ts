import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ResourceUsage } from './answering';
import { type Answer, projectFolder, Sandbox } from './sandbox';

// The commands that scale.full.test.ts and `npm run bench -- scale` run on a big cluster.

const bootstrap = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
export const kafkaTopics = `kafka-topics ${bootstrap}`;

/**
 * The work of a command, if it differs from one pass over the partitions.
 * - `one-topic`: it does not depend on the number of topics.
 * - `whole-cluster`: it reads the whole history, or changes the leader or the ISR of every partition.
 * - `many-passes`: it restarts every broker, or prints several log lines for each change of each partition.
 */
export type Work = 'one-topic' | 'one-pass' | 'whole-cluster' | 'many-passes';

type Step = string | readonly [command: string, work: Work];

/** `LINK` stands for the output of `kafka-lab share`. */
const shareAndOpen: readonly Step[] = [
  ['kafka-lab share', 'many-passes'],
  ['kafka-lab open --yes LINK', 'many-passes'],
  'kafka-lab open --back',
];

/**
 * The commands to measure, in order. The lists `kraft` and `zooKeeper` together have each command of kafka-lab, except
 * `lab` and the commands that run until the user stops them. They also have tools that read all partitions. Commands
 * that read the whole history come after the first failover, because the failover makes the history longer.
 */
const kraft: readonly Step[] = [
  ...shareAndOpen,
  'kafka-lab broker kill 2',
  ['kafka-lab clock advance 30s', 'whole-cluster'],
  'kafka-lab status',
  'kafka-lab status --all',
  'kafka-lab status --format json',
  'kafka-lab status --all --format json',
  'kafka-lab status --topic t1',
  'kafka-lab metrics',
  ['kafka-lab rehearse lose 1', 'whole-cluster'],
  ['kafka-lab tolerance', 'many-passes'],
  ['kafka-lab broker start 2', 'whole-cluster'],
  ['kafka-lab settle', 'whole-cluster'],
  ['kafka-lab events', 'one-topic'],
  ['kafka-lab events --format json', 'one-topic'],
  ['kafka-lab events --last 5', 'one-topic'],
  ['kafka-lab events --topic t1', 'one-topic'],
  'kafka-lab events --all --topic t1',
  ['kafka-lab events --all', 'whole-cluster'],
  ['kafka-lab events --all --format json', 'whole-cluster'],
  ['kafka-lab timeline', 'whole-cluster'],
  ['kafka-lab log 1', 'many-passes'],
  ['kafka-lab explain t1-7', 'one-topic'],
  ['kafka-lab explain t1-7 --format json', 'one-topic'],
  ["kafka-lab assert 't1-7 leader some'", 'one-topic'],
  ['kafka-lab metadata log', 'whole-cluster'],
  ['kafka-lab metadata log --format json', 'whole-cluster'],
  ['kafka-lab metadata log --from 1000', 'whole-cluster'],
  ['kafka-lab verify', 'whole-cluster'],
  ['kafka-lab verify --format json', 'whole-cluster'],
  'kafka-lab rehearse reassign plan.json',
  `${kafkaTopics} --list`,
  `${kafkaTopics} --describe`,
  `kafka-get-offsets ${bootstrap}`,
  `kafka-log-dirs ${bootstrap} --describe`,
  `kafka-metadata-quorum ${bootstrap} describe --status`,
  `kafka-leader-election ${bootstrap} --election-type preferred --all-topic-partitions`,
  `kafka-console-consumer ${bootstrap} --topic t1 --from-beginning --timeout-ms 1000`,
  `kafka-consumer-groups ${bootstrap} --describe --all-groups`,
  'kafka-lab produce t1 a b c --acks all',
  ['kafka-lab replication show t1-0', 'one-topic'],
  'kafka-lab replication stepwise',
  'kafka-lab produce t1 d --acks 1',
  'kafka-lab clock step',
  'kafka-lab replication settled',
  'kafka-lab replication catch-up 45s',
  'kafka-lab replication catch-up 0s',
  'kafka-lab replication load --off',
  'kafka-lab ledger',
  'kafka-lab ledger --format json',
  'kafka-lab ledger --summary',
  ['kafka-lab ledger t1', 'one-topic'],
  'kafka-lab broker list',
  'kafka-lab controller list',
  'kafka-lab clock show',
  'kafka-lab clock script',
  'kafka-lab clock manual',
  ['kafka-lab broker stop 3', 'whole-cluster'],
  'kafka-lab undo',
  'kafka-lab redo',
  ['kafka-lab broker start 3', 'whole-cluster'],
  ['kafka-lab broker restart 3', 'whole-cluster'],
  'kafka-lab broker add',
  'kafka-lab broker config 4',
  'kafka-lab broker remove 4',
  'kafka-lab controller kill 101',
  'kafka-lab controller start 101',
  'kafka-lab controller stop 102',
  'kafka-lab controller start 102',
  `kafka-features ${bootstrap} upgrade --feature kraft.version=1`,
  'kafka-lab controller add',
  'kafka-lab controller config 104',
  'kafka-lab metadata files 1',
  'kafka-lab fault slow-follower 1',
  ['kafka-lab clock advance 1m', 'whole-cluster'],
  'kafka-lab fault clear',
  'kafka-lab fault delay 2 200ms',
  'kafka-lab fault cut 1',
  ['kafka-lab clock advance 1m', 'whole-cluster'],
  ['kafka-lab fault clear', 'whole-cluster'],
  'kafka-lab fault lose-ack t1-0',
  'kafka-lab fault pause 1',
  ['kafka-lab clock advance 10m', 'whole-cluster'],
  'kafka-lab fault resume 1',
  ['kafka-lab broker kill 2', 'whole-cluster'],
  'kafka-lab fault lose-disk 2',
  ['kafka-lab clock advance 30s', 'whole-cluster'],
  ['kafka-lab broker start 2', 'whole-cluster'],
  'kafka-lab ledger --summary',
  'kafka-lab fault fill-disk 3',
  'kafka-lab fault clear',
  ['kafka-lab fault power-off 1', 'whole-cluster'],
  ['kafka-lab broker start 1', 'whole-cluster'],
  'kafka-lab compact',
  'kafka-lab snapshot save s',
  'kafka-lab snapshot list',
  'kafka-lab snapshot restore s',
  'kafka-lab snapshot delete s',
  'kafka-lab export --force whole.klab',
  'kafka-lab import --force whole.klab',
  'kafka-lab clock live',
  'kafka-lab env',
  'kafka-lab completion bash',
  'kafka-lab tour',
  'kafka-lab learn',
  'kafka-lab reset --yes',
  'kafka-lab init --force --seed 1 --clock script',
  'kafka-lab destroy --yes',
];

const zooKeeper: readonly Step[] = [
  ...shareAndOpen,
  'kafka-lab broker kill 1',
  ['kafka-lab clock advance 30s', 'whole-cluster'],
  ['kafka-lab broker start 1', 'whole-cluster'],
  ['kafka-lab settle', 'whole-cluster'],
  ['kafka-lab events', 'one-topic'],
  ['kafka-lab events --all', 'whole-cluster'],
  ['kafka-lab explain t1-7', 'one-topic'],
  'kafka-lab status',
  ['kafka-lab log 1', 'many-passes'],
  ['kafka-lab verify', 'whole-cluster'],
  ['kafka-lab rehearse restart', 'many-passes'],
  ['kafka-lab broker stop 2', 'whole-cluster'],
  ['kafka-lab broker start 2', 'whole-cluster'],
  'kafka-lab zookeeper stop',
  ['kafka-lab zookeeper start', 'whole-cluster'],
  'kafka-lab zookeeper kill',
  ['kafka-lab zookeeper start', 'whole-cluster'],
  'kafka-lab migrate status',
  'kafka-lab migrate next',
  ['kafka-lab migrate next', 'many-passes'],
  ['kafka-lab migrate rollback', 'many-passes'],
];

const withWork = (step: Step): readonly [command: string, work: Work] =>
  typeof step === 'string' ? [step, 'one-pass'] : step;

export const commandsByProfile = [
  ['4.3-kraft', kraft.map(withWork)],
  ['3.9-zk', zooKeeper.map(withWork)],
] as const;

export interface ClusterSize {
  readonly topics: number;
  readonly partitionsOfTopic: number;
}

export const fullSize: ClusterSize = { topics: 20, partitionsOfTopic: 5000 };

/** A cluster on which commands run with a measurement of their processor time and their memory. */
export class MeasuredCluster {
  readonly sandbox = new Sandbox();
  private link = '';

  /** Creates the topics t0, t1 and so on, and the files that the commands need. */
  create(profile: string, { topics, partitionsOfTopic }: ClusterSize): void {
    const { sandbox } = this;
    const size = `--partitions ${partitionsOfTopic} --replication-factor 3`;
    const creations = Array.from({ length: topics }, (_, topic) => `${kafkaTopics} --create --topic t${topic} ${size}`);
    for (const command of [`kafka-lab init --seed 1 --clock script --profile ${profile}`, ...creations])
      requireSuccess(command, sandbox.shell(command));
    const partitions = [{ topic: 't1', partition: 0, replicas: [3, 1] }];
    writeFileSync(join(sandbox.folder, 'plan.json'), JSON.stringify({ version: 1, partitions }));
  }

  /**
   * Runs a command of the lists. In the shared process, the memory is the peak of all commands so far. A command with
   * quotes needs a shell, so it always gets its own process.
   * @throws Error if the command fails
   */
  measure(command: string, where: 'own-process' | 'shared-process'): ResourceUsage {
    const line = command.replace('LINK', this.link);
    const isShared = where === 'shared-process' && !command.includes("'");
    const [answer, used] = isShared ? this.sandbox.measure(line) : this.measureInShell(line);
    requireSuccess(command, answer);
    if (command === 'kafka-lab share') this.link = answer.stdout.trim();
    return used;
  }

  /** Runs a line with one command of kafka-lab in a shell. */
  measureInShell(line: string): readonly [Answer, ResourceUsage] {
    const preload = join(projectFolder, 'test', 'process', 'resources.cjs');
    const file = join(this.sandbox.folder, 'resources.json');
    const answer = this.sandbox.shell(line, { NODE_OPTIONS: `--require "${preload}"`, RESOURCES: file });
    return [answer, JSON.parse(readFileSync(file, 'utf8')) as ResourceUsage];
  }
}

/** Kafka's tools, `share` and `open` also write to standard error if they succeed. */
function requireSuccess(command: string, { exitCode, stderr }: Answer): void {
  const hasFoundHarm = command.startsWith('kafka-lab rehearse') && exitCode === 1;
  if ((exitCode !== 0 && !hasFoundHarm) || (/^kafka-lab (?!share|open)/.test(command) && stderr !== ''))
    throw new Error(`${command} ended with ${exitCode}: ${stderr}`);
}
