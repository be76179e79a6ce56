// Follows docs/guide/real-cluster.md with its own commands, on a simulated or a real cluster.
import { expect } from 'vitest';
import { tokensOf } from './pageExamples';

export const page = 'docs/guide/real-cluster.md';

export const blocksOf = (path: string): string[] =>
  tokensOf(path).flatMap((token) => (token.type === 'code' ? token.text : []));

/** A name for each block of the page, from top to bottom. The tests replace the blocks with example values. */
const blockNames = [
  ...['exampleServers', 'functions', 'askBrokers', 'askPartitions', 'askVoters', 'askZooKeeper'],
  ...['listNodes', 'exampleFiles', 'findProcess', 'checkFile', 'hasData', 'useSystemd', 'useSignal'],
  ...['edit', 'stop', 'start', 'readLog', 'awaitIsr'],
  ...['examplePlan', 'executePlan', 'verifyPlan'],
  ...['exampleSetting', 'readSetting', 'changeSetting', 'checkSetting'],
  ...['electPreferred', 'checkLeaders'],
  ...['askQuorum', 'findOutage', 'checkRecovery'],
  ...['examplePartition', 'copyAndCompare', 'exampleOrder', 'putBestFirst', 'electUnclean'],
];

export function namedBlocks(): Record<string, string> {
  const blocks = blocksOf(page);
  expect(blocks).toHaveLength(blockNames.length);
  return Object.fromEntries(blockNames.map((name, index) => [name, blocks[index]!]));
}

const servers = 'localhost:9092,localhost:9093,localhost:9094';
const bootstrap = `--bootstrap-server ${servers}`;
export const create = (topic: string, replicas: string, minimum: number) =>
  `kafka topics --create --topic ${topic} --replica-assignment ${replicas} --config min.insync.replicas=${minimum}`;
/**
 * Prints nothing if the record is acknowledged. With the tool's own timeout of 1.5 s, Kafka 2.8 on a busy machine can
 * write the record twice.
 */
export const write = (topic: string, value: string) =>
  `echo ${value} | kafka console-producer --topic ${topic} --request-required-acks -1 --request-timeout-ms 30000`;
const until = (condition: string) => `until ${condition}; do sleep 2; done > /dev/null 2>&1`;
/** The reader repeats a block until it succeeds, and lists no partition. */
export const untilEmpty = (block: string) => until(`listed=$(${block}) && [ -z "$listed" ]`);
const untilDescribed = (topic: string, pattern: string) =>
  until(`kafka topics --describe --topic ${topic} | grep -E '${pattern}'`);

/** A tool warns of each bootstrap server that does not answer at once, and of deprecated options. */
export const withoutWarnings = (output: string) => output.replaceAll(/^(?:\[.*?\] WARN |.* deprecated ).*\n/gm, '');

/** The names of the partitions in each list of `list_partitions`. */
export function listsIn(output: string): Record<string, string[]> {
  const lists = [...output.matchAll(/^([a-z-]+):\n((?:\t.*\n)*)/gm)].map(([, name, lines]) => [
    name,
    [...lines!.matchAll(/Topic: (\S+)\tPartition: (\d+)/g)].map(([, topic, number]) => `${topic}-${number}`),
  ]);
  return Object.fromEntries(lists);
}

const emptyLists = { unavailable: [], 'under-min-isr': [], 'at-min-isr': [], 'under-replicated': [] };

/** The reader's terminal, at five brokers. Its folder has server-ID.properties and logs/broker-ID/server.log. */
export class Reader {
  readonly blocks = namedBlocks();

  /** @param shell runs a script in a new shell, and returns both of its streams */
  constructor(private readonly shell: (script: string) => Promise<string>) {}

  type(...lines: readonly string[]): Promise<string> {
    return this.shell([`SERVERS=${servers} ZOOKEEPER=localhost:2181`, this.blocks.functions, ...lines].join('\n'));
  }

  typeAt(id: number, ...lines: readonly string[]): Promise<string> {
    const files = `FILE=$PWD/server-${id}.properties LOG=logs/broker-${id}/server.log`;
    return this.type(files, this.blocks.findProcess!, this.blocks.hasData!, this.blocks.useSignal!, ...lines);
  }

  /** Stops a broker without asking Kafka. */
  signal(id: number, signal: 'TERM' | 'KILL', ...linesAfterwards: readonly string[]): Promise<string> {
    return this.typeAt(id, `kill -${signal} "$PID"`, until('! ps -p "$PID"'), ...linesAfterwards);
  }

  /** Starts brokers, and waits until they answer. */
  async start(...ids: readonly number[]): Promise<void> {
    for (const id of ids) await this.typeAt(id, this.blocks.start!);
    for (const id of ids) await this.type(until(`kafka broker-api-versions | grep '(id: ${id} .*-> ($'`));
  }

  /** Expects that the four lists come to have exactly these partitions. */
  async expectLists(lists: Readonly<Record<string, readonly string[]>>): Promise<void> {
    const ask = async () => listsIn(await this.type('sleep 2', this.blocks.askPartitions!));
    await expect.poll(ask, { timeout: 170_000 }).toEqual({ ...emptyLists, ...lists });
  }

  async giveWeakTopicMoreReplicas(): Promise<void> {
    const { examplePlan, executePlan, verifyPlan } = this.blocks;
    await this.type(create('weak', '2:1', 2), untilDescribed('weak', 'Isr: 2,1'));
    await this.expectLists({ 'at-min-isr': ['weak-0'] });
    const verified = until(`${verifyPlan} | grep 'Clearing broker-level throttle'`);
    await this.type(examplePlan!.replace('orders', 'weak'), executePlan!, verified);
    await this.expectLists({});
    const described = await this.type('kafka topics --describe --topic weak');
    expect(described).toContain('Leader: 2\tReplicas: 2,1,3');
    expect(described).not.toMatch(/throttled.replicas=\d/);
    await this.deleteTopic('weak');
  }

  /** Returns the output of a write to the topic's one replica. */
  async meetMinimumAboveReplicas(): Promise<string> {
    await this.type(create('single', '1', 2), untilDescribed('single', 'Leader: 1'));
    await this.expectLists({ 'under-min-isr': ['single-0'] });
    const output = await this.type(write('single', 'one'));
    await this.deleteTopic('single');
    return output;
  }

  deleteTopic(topic: string): Promise<string> {
    return this.type(`kafka topics --delete --topic ${topic}`, until(`! kafka topics --list | grep ${topic}`));
  }

  createBusyTopic(): Promise<string> {
    return this.type(create('orders', '1:2:3,2:3:1,3:1:2', 2), untilDescribed('orders', 'Leader: 3'));
  }

  /** Returns the first answer of the wait for the ISR. */
  async restart(id: number): Promise<string> {
    const { edit, stop, start, readLog, awaitIsr } = this.blocks;
    const dropFinalNewline = 'text=$(cat "$FILE"); printf %s "$text" > "$FILE"';
    expect(await this.typeAt(id, dropFinalNewline, edit!)).toMatch(/^> auto.create.topics.enable=false$/m);
    expect(await this.type(this.blocks.askBrokers!)).toMatch(/^(?:.* \(id: \d .*-> \(\n){5}$/);
    await this.expectLists({});
    expect(await this.typeAt(id, stop!)).toMatch(/\ngone\n$/);
    const waited = await this.typeAt(id, start!, awaitIsr!, untilEmpty(awaitIsr!), readLog!);
    expect(waited.match(/started/g)).toHaveLength(1);
    const settings = await this.type(`kafka configs --broker ${id} --describe --all`);
    expect(settings).toContain(' auto.create.topics.enable=false ');
    return waited;
  }

  /** Expects that each tool accepts the option for CLIENT_FILE, and reads the file. */
  async useClientFile(): Promise<void> {
    const { askBrokers, askPartitions, electPreferred } = this.blocks;
    const file = ['echo client.id=reader > c.properties', 'CLIENT_FILE=c.properties'];
    expect(await this.type(...file, askBrokers!, askPartitions!)).toMatch(/^(?:.* \(id: .*\n){5}(?:[a-z-]+:\n){4}$/);
    expect(await this.type(...file, `${electPreferred}; echo "exit $?"`)).toMatch(/^exit 0$/m);
    expect(await this.type('CLIENT_FILE=missing.properties', askPartitions!)).toMatch(/^unavailable:\n.*missing/);
  }

  async giveLeadershipBack(): Promise<void> {
    const { electPreferred, checkLeaders } = this.blocks;
    expect(await this.type(checkLeaders!)).toMatch(/Partition: 2\tLeader: [12]\t.*\n[12] of 3 have/);
    const output = await this.type(electPreferred!, 'sleep 5', checkLeaders!);
    expect(output).toMatch(/^Successfully completed .*\n3 of 3 have their preferred leader\n$/s);
  }

  async changeSetting(): Promise<void> {
    const { exampleSetting, readSetting, changeSetting, checkSetting } = this.blocks;
    const output = await this.type(exampleSetting!, readSetting!, changeSetting!, 'sleep 2', checkSetting!);
    expect(output).toMatch(/^ +max.message.bytes=1048588 .*Completed .* max.message.bytes=2097152 /s);
    expect(listsIn(output)).toEqual(emptyLists);
  }

  /** Gives a broker the name of a topic's setting. Returns the answer to the next change of that broker. */
  async useWrongNameForBroker(): Promise<string> {
    const { exampleSetting, readSetting, changeSetting } = this.blocks;
    const forBroker = (block: string) => block.replace('--topic "$TOPIC"', '--broker 1');
    const [read, change] = [forBroker(readSetting!), forBroker(changeSetting!)];
    const output = await this.type(exampleSetting!, read, change, 'sleep 2', read);
    expect(output).toMatch(/^Completed .*\n +max.message.bytes=null sensitive=true .*\n$/);
    const rightName = 'KEY=log.retention.ms VALUE=999999999';
    const nextChange = await this.type(rightName, change);
    const removal = 'kafka configs --broker 1 --alter --delete-config max.message.bytes';
    const repaired = await this.type(removal, 'sleep 2', rightName, change, 'sleep 2', read);
    expect(repaired).toMatch(/^(?:Completed .*\n){2} +log.retention.ms=999999999 /);
    await this.type(removal.replace('max.message.bytes', 'log.retention.ms'));
    return nextChange;
  }

  async meetCrashedBroker(): Promise<void> {
    expect(await this.signal(3, 'KILL', this.blocks.askBrokers!)).toMatch(/\(id: 3 .*-> ERROR/);
    const orders = ['orders-0', 'orders-1', 'orders-2'];
    await this.expectLists({ 'at-min-isr': orders, 'under-replicated': orders });
    await this.start(3);
    await this.expectLists({});
  }

  /** Broker 5 runs and has the record "one". Only broker 4 also has "two". */
  async endOutageSafely(): Promise<void> {
    const { findOutage, start, checkRecovery } = this.blocks;
    await this.type(create('kept', '4:5', 1), write('kept', 'one'));
    await this.signal(5, 'TERM', write('kept', 'two'));
    await this.signal(4, 'TERM');
    await this.start(5);
    await this.type(untilDescribed('kept', 'Leader: none'));
    expect(await this.type(findOutage!)).toMatch(/^\tTopic: kept\t.*Leader: none.*(?:Isr|Elr): 4/);
    const recovered = await this.typeAt(4, start!, untilEmpty(findOutage!), checkRecovery!);
    expect(listsIn(recovered)).toMatchObject({ unavailable: [], 'under-min-isr': [] });
    expect(await this.type(readCommand('kept', 0))).toBe('one\ntwo\n');
    await this.deleteTopic('kept');
  }

  /**
   * Broker 4 comes first and has the longest log, with records that no other broker got. Broker 5 has the
   * acknowledged records "one" and "two". The last leader, broker 3, is dead.
   */
  async loseLastLeader(): Promise<void> {
    await this.type(create('cut', '4:5:3', 2), write('cut', 'one'));
    for (const id of [5, 3]) await this.signal(id, 'TERM');
    await this.type('seq 3 | kafka console-producer --topic cut --request-required-acks 1');
    await this.signal(4, 'TERM');
    await this.start(5, 3);
    // Kafka 4 needs no election here, because broker 3 is in Elr.
    await this.type('TOPIC=cut PARTITION=0', this.blocks.electUnclean!, untilDescribed('cut', 'Isr: (3,5|5,3)'));
    await this.type(write('cut', 'two'));
    await this.signal(5, 'KILL', untilDescribed('cut', 'Leader: 3.*Isr: 3(\t|$)'));
    await this.signal(3, 'KILL', untilDescribed('cut', 'Leader: none'));
    await this.start(4, 5);
    expect(await this.type(this.blocks.findOutage!)).toMatch(/^\tTopic: cut\t.*Leader: none/);
  }

  async electBestReplica(): Promise<void> {
    const { putBestFirst, electUnclean, findOutage } = this.blocks;
    const partition = 'TOPIC=cut PARTITION=0';
    expect(await this.type(partition, 'BEST_FIRST=5,4,3', putBestFirst!)).toContain('Unknown broker id 3');
    expect(await this.type(partition, 'BEST_FIRST=5,4', putBestFirst!)).toContain('Leader: none\tReplicas: 5,4,3');
    expect(await this.type(partition, electUnclean!)).toContain('Successfully completed leader election (UNCLEAN)');
    await this.type(untilEmpty(findOutage!), untilDescribed('cut', 'Leader: 5.Replicas: 5,4.Isr'));
    expect(await this.type(readCommand('cut', 0))).toBe('one\ntwo\n');
  }
}

/** This producer does not retry, so its output shows each write that a change of leader has hit. */
export const producerCommand = `kafka-verifiable-producer.sh ${bootstrap} --topic orders --acks -1`;

/** It uses no group, whose topic Kafka would place on random brokers. */
const readCommand = (topic: string, partition: number) =>
  `kafka console-consumer --topic ${topic} --partition ${partition} --offset earliest --timeout-ms 15000 2> /dev/null`;
export const readBusyTopic = [0, 1, 2].map((partition) => readCommand('orders', partition)).join('\n');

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
