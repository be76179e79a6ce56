// What Kafka's consumer and its group tool see.

import type { Moment, Partition } from './moment';
import { leaderLog } from './trials';

/** Whether clients surely reach the partition's leader, and it knows that it leads. */
export function isServed(now: Moment, { leader }: Partition): boolean {
  const isDoubtful = now.hasFault('cut') || now.hasFault('delay') || 'wrongAddresses' in now.stored;
  return leader !== null && now.node(leader).state === 'alive' && !isDoubtful;
}

/** Whether a consumer can read all that the leader has. */
export function isReadable(now: Moment, partition: Partition): boolean {
  const log = leaderLog(partition);
  return isServed(now, partition) && log?.highWatermark === log?.endOffset;
}

async function valuesByOffset(now: Moment, { name, topic, leader }: Partition, options: string) {
  const consumer = `kafka-console-consumer --bootstrap-server ${now.node(leader!).address} --topic ${topic}`;
  const printing = '--property print.partition=true --property print.offset=true';
  const { out } = await now.ask(`${consumer} ${printing} --timeout-ms 1000 ${options}`);
  const rows = [...out.matchAll(/^Partition:(\d+)\tOffset:(\d+)\t(.*)$/gm)].filter(
    ([, each]) => `${topic}-${each}` === name,
  );
  return new Map(rows.map(([, , offset, value]) => [Number(offset), value!]));
}

/** All that a consumer without a group gets, by offset. */
export function consume(now: Moment, partition: Partition, isolation = 'read_uncommitted') {
  return valuesByOffset(
    now,
    partition,
    `--partition ${partition.number} --offset earliest --isolation-level ${isolation}`,
  );
}

/** What the next consumer of a group gets, by offset. */
export function consumeAs(now: Moment, partition: Partition, group: string, reset: 'earliest' | 'latest') {
  return valuesByOffset(now, partition, `--group ${group} --consumer-property auto.offset.reset=${reset}`);
}

/** The group's row in `kafka-consumer-groups --describe`. Null if it has none, and undefined if no broker can tell. */
export async function groupRow(now: Moment, group: string, { topic, number }: Partition) {
  if (!now.server) return undefined;
  const { out } = await now.ask(`kafka-consumer-groups ${now.server} --describe --group ${group}`);
  const row = new RegExp(`^${group} +${topic} +${number} +(\\d+) +(\\d+) +(-?\\d+)`, 'm').exec(out);
  return row && { offset: Number(row[1]), endOffset: Number(row[2]), lag: Number(row[3]) };
}

/** Whether Kafka's tool can commit an offset for the group, in two seconds. */
export async function commits(now: Moment, group: string): Promise<boolean> {
  const servers = now.brokers.map(({ address }) => address).join();
  const reset = `--reset-offsets --to-offset 0 --execute --topic ${now.partitions[0]!.topic} --timeout 2000`;
  const { exitCode, out, err } = await now.ask(
    `kafka-consumer-groups --bootstrap-server ${servers} --group ${group} ${reset}`,
  );
  return exitCode === 0 && !/Error|Exception/.test(out + err);
}

/** Whether a new transaction can be written, and without a long wait. */
export async function transacts(now: Moment, id = 'probe'): Promise<boolean> {
  const then = await now.after(`kafka-lab produce ${now.partitions[0]?.topic ?? 'new'} probe --transactional-id ${id}`);
  return then.result.exitCode === 0 && then.nowMs - now.nowMs < 2000;
}

/** Whether a record that is acknowledged with acks=1 stays above the high watermark. */
export async function hidesNewRecord(now: Moment, partition: Partition): Promise<boolean | undefined> {
  if (partition.topic.startsWith('__')) return undefined;
  const then = await now.after(`kafka-lab produce ${partition.topic} probe --partition ${partition.number} --acks 1`);
  const log = leaderLog(then.partition(partition.name));
  return then.result.exitCode === 0 && then.nowMs === now.nowMs ? log!.highWatermark < log!.endOffset : undefined;
}
