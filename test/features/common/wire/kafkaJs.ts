import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';
import { onTestFinished } from 'vitest';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { Served } from './served';

/**
 * Closes something after the test, the last thing first. `afterEach` would not do: test files share this module, and
 * only the first one would get the hook.
 */
export function closeAtEnd(close: () => Promise<unknown>): void {
  onTestFinished(async () => void (await close()));
}

/** Starts a cluster with open ports for one test. */
export function serve(profile: ProfileId): Served {
  const served = new Served(profile);
  closeAtEnd(() => served.close());
  return served;
}

/** Creates a client of kafkajs with many retries and short pauses. */
export function kafkaJs(served: Served): Kafka {
  return new Kafka({
    brokers: served.bootstrap,
    logLevel: logLevel.NOTHING,
    retry: { initialRetryTime: 50, maxRetryTime: 500, retries: 60 },
  });
}

/** Connects a client. It disconnects after the test. */
export async function connected<T extends { connect(): Promise<void>; disconnect(): Promise<void> }>(
  client: T,
): Promise<T> {
  await client.connect();
  closeAtEnd(() => client.disconnect());
  return client;
}

/** Reads a topic from its start in a group until it has this many values. */
export async function consume(kafka: Kafka, topic: string, groupId: string, count: number): Promise<readonly string[]> {
  const values: string[] = [];
  await startGroupMember(kafka, topic, groupId, (value) => values.push(value));
  while (values.length < count) await sleep(20);
  return values;
}

/**
 * Starts a group member that reads a topic from its start until the test ends. Returns a function that tells how many
 * partitions are currently assigned to this member.
 */
export async function startGroupMember(
  kafka: Kafka,
  topic: string,
  groupId: string,
  take: (value: string) => void,
): Promise<() => number> {
  // maxWaitTimeInMs is short, because the client disconnects only after the answer to its last fetch.
  const options = { sessionTimeout: 30_000, heartbeatInterval: 200, maxWaitTimeInMs: 200 };
  const consumer = await connected(kafka.consumer({ groupId, ...options }));
  let partitions = 0;
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    partitions = payload.memberAssignment[topic]?.length ?? 0;
  });
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => take(String(message.value)) });
  return () => partitions;
}
