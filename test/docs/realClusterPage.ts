// Follows docs/guide/real-cluster.md, with the page's own commands, on a simulated or a real cluster.
import { expect } from 'vitest';
import { tokensOf } from './pageExamples';

export const page = 'docs/guide/real-cluster.md';

export const blocksOf = (path: string): string[] =>
  tokensOf(path).flatMap((token) => (token.type === 'code' ? token.text : []));

/** A name for each block of the page, from top to bottom. The tests replace the blocks with example values. */
const blockNames = [
  ...['exampleServers', 'functions'],
  ...[
    'exampleBroker',
    'lookBeforeStop',
    'findProcess',
    'stopInKraft',
    'stopInZooKeeper',
    'start',
    'readLog',
    'awaitIsr',
  ],
  ...['exampleSetting', 'readSetting', 'changeSetting', 'checkSetting'],
  ...['findDisplaced', 'electPreferred', 'checkLeaders'],
  ...['findOutage', 'startLastReplica', 'awaitLeader', 'examplePartition', 'electUnclean'],
];

function namedBlocks(): Record<string, string> {
  const blocks = blocksOf(page);
  expect(blocks).toHaveLength(blockNames.length);
  return Object.fromEntries(blockNames.map((name, index) => [name, blocks[index]!]));
}

const servers = 'localhost:9092,localhost:9093,localhost:9094';
const bootstrap = `--bootstrap-server ${servers}`;
const create = (topic: string, replicas: string, minimum: number) =>
  `kafka-topics.sh ${bootstrap} --create --topic ${topic} --replica-assignment ${replicas} ` +
  `--config min.insync.replicas=${minimum}`;

/** The reader's terminal. Its folder has server-ID.properties and logs/broker-ID/server.log. */
export class Reader {
  readonly blocks = namedBlocks();
  private readonly stopBlock: string;

  /** @param shell runs a script in a new shell, and returns both of its streams */
  constructor(
    profile: string,
    private readonly shell: (script: string) => Promise<string>,
  ) {
    this.stopBlock = this.blocks[profile.endsWith('-zk') ? 'stopInZooKeeper' : 'stopInKraft']!;
  }

  type(...lines: readonly string[]): Promise<string> {
    return this.shell([`SERVERS=${servers}`, this.blocks.functions, ...lines].join('\n'));
  }

  private typeAt(id: number, ...lines: readonly string[]): Promise<string> {
    return this.type(`ID=${id} FILE=$PWD/server-${id}.properties LOG=logs/broker-${id}/server.log`, ...lines);
  }

  tryToStop(id: number): Promise<string> {
    return this.typeAt(id, this.blocks.findProcess!, this.stopBlock);
  }

  /** Expects that a topic with a minimum of 2 on these replicas prevents a stop, and that no other list shows it. */
  async meetRiskyTopic(replicas: string, list: string): Promise<void> {
    await this.type(create('risky', replicas, 2), `until look --${list}-partitions | grep risky; do sleep 1; done`);
    expect(await this.type('empty look --under-replicated-partitions')).toBe('none\n');
    const output = await this.tryToStop(1);
    expect(output.match(/Topic: risky/g)).toHaveLength(1);
    expect(output).not.toMatch(/^gone$/m);
    const deletion = `kafka-topics.sh ${bootstrap} --delete --topic risky`;
    await this.type(deletion, 'until empty risks; do sleep 1; done');
  }

  createBusyTopic(): Promise<string> {
    return this.type(create('orders', '1:2:3,2:3:1,3:1:2', 2), 'until empty risks; do sleep 1; done');
  }

  /** Returns the output of the wait for the ISR. */
  async restart(id: number): Promise<string> {
    const { lookBeforeStop, start, readLog, awaitIsr } = this.blocks;
    expect(await this.typeAt(id, lookBeforeStop!)).toMatch(/^(?:.*\(id: \d .*\n){3}none\n$/);
    await this.typeAt(id, 'echo replica.lag.time.max.ms=20000 >> "$FILE"');
    expect(await this.tryToStop(id)).toMatch(/\nnone\ngone\n$/);
    const waited = await this.typeAt(id, start!, awaitIsr!);
    expect(waited).toMatch(/\nnone\n$/);
    expect(await this.typeAt(id, readLog!)).toMatch(/started/);
    const describe = `kafka-configs.sh ${bootstrap} --broker ${id} --describe --all`;
    expect(await this.type(describe)).toContain(' replica.lag.time.max.ms=20000 ');
    return waited;
  }

  async giveLeadershipBack(): Promise<void> {
    const { findDisplaced, electPreferred, checkLeaders } = this.blocks;
    const output = await this.type(findDisplaced!, electPreferred!, 'sleep 5', checkLeaders!);
    expect(output).toMatch(/Partition: 2\tLeader: [12]\t.*\nnone\nSuccessfully completed .*\nnone\n$/s);
  }

  async changeSetting(): Promise<void> {
    const { exampleSetting, readSetting, changeSetting, checkSetting } = this.blocks;
    const output = await this.type(exampleSetting!, readSetting!, changeSetting!, 'sleep 2', checkSetting!);
    expect(output).toMatch(/^ +max.message.bytes=1048588 .*Completed .* max.message.bytes=2097152 .*\nnone\n$/s);
  }

  /** Leaves the topic without a leader. Broker 3 runs and has the record "one". Only broker 2 also has "two". */
  private async causeOutage(topic: string): Promise<void> {
    const write = (value: string) =>
      `echo ${value} | kafka-console-producer.sh ${bootstrap} --topic ${topic} --request-required-acks -1`;
    const stopAnyway = (id: number) => this.typeAt(id, this.blocks.findProcess!, 'kill "$PID" && gone');
    await this.type(create(topic, '2:3', 1), write('one'));
    await stopAnyway(3);
    await this.type(write('two'));
    await stopAnyway(2);
    await this.typeAt(3, this.blocks.start!, 'until brokers | grep "(id: 3 "; do sleep 2; done');
    expect(await this.type(this.blocks.findOutage!)).toMatch(
      new RegExp(`Topic: ${topic}\t.*Leader: none.*(Isr|Elr): 2`),
    );
  }

  private read(topic: string): Promise<string> {
    const options = `--topic ${topic} --partition 0 --offset earliest --timeout-ms 15000`;
    return this.type(`kafka-console-consumer.sh ${bootstrap} ${options} 2> /dev/null`);
  }

  async endOutageSafely(): Promise<void> {
    await this.causeOutage('kept');
    expect(await this.typeAt(2, this.blocks.startLastReplica!, this.blocks.awaitLeader!)).toMatch(/none\n$/);
    expect(await this.read('kept')).toBe('one\ntwo\n');
    await this.typeAt(2, this.blocks.awaitIsr!);
  }

  async endOutageUncleanly(): Promise<void> {
    await this.causeOutage('cut');
    const output = await this.type('TOPIC=cut PARTITION=0', this.blocks.electUnclean!);
    expect(output).toMatch(/Successfully completed leader election \(UNCLEAN\).*Leader: 3/s);
    expect(await this.read('cut')).toBe('one\n');
  }
}

/** This producer does not retry, so its output shows each write that a change of leader has hit. */
export const producerCommand = `kafka-verifiable-producer.sh ${bootstrap} --topic orders --acks -1`;
const wholeTopic = '--topic orders --from-beginning --timeout-ms 30000';
export const consumerCommand = `kafka-console-consumer.sh ${bootstrap} ${wholeTopic} 2> /dev/null`;

/** Compares the output of the producer with that of the consumer. */
export function countRecords(written: string, read: string) {
  const events = (written.match(/^\{.*\}$/gm) ?? []).map((line) => JSON.parse(line));
  const acknowledged = events.filter(({ name }) => name === 'producer_send_success');
  const failed = events.filter(({ name }) => name === 'producer_send_error');
  const readValues = new Set(read.split('\n'));
  return {
    acknowledged: acknowledged.length,
    lost: acknowledged.filter(({ value }) => !readValues.has(value)).length,
    failed: failed.length,
    exceptions: [...new Set(failed.map(({ exception }) => exception.split('.').at(-1)))],
  };
}
