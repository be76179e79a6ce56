import { afterEach, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());

/** The event that caused the loss of a record. */
interface Loss {
  readonly what: string;
  /** The offset of the event in the cluster's history. */
  readonly record: number;
}

interface Ledger {
  readonly data: {
    readonly records: readonly { readonly partition: string; readonly fate: string; readonly lostBy?: Loss }[];
    readonly topics: readonly { readonly topic: string; readonly lost: number; readonly lostBy: readonly Loss[] }[];
  };
}

/**
 * Creates the topic risk on brokers 2 and 3, writes a record to each partition while 3 is down, and makes 3 the leader.
 * The topic calm on broker 1 loses nothing.
 */
function loseRecords(partitions: number): void {
  const replicas = Array(partitions).fill('2:3').join();
  sandbox.run('kafka-lab init --seed 7 --profile 3.9-kraft');
  sandbox.run(`${create} risk --replica-assignment ${replicas} --config unclean.leader.election.enable=true`);
  sandbox.run(`${create} calm --replica-assignment 1`);
  sandbox.run('kafka-lab produce calm one');
  sandbox.run('kafka-lab broker stop 3');
  for (let partition = 0; partition < partitions; partition++)
    sandbox.run(`kafka-lab produce risk record-${partition} --partition ${partition} --acks 1`);
  sandbox.run('kafka-lab broker kill 2');
  sandbox.run('kafka-lab clock advance 30s');
  sandbox.run('kafka-lab broker start 3');
  sandbox.run('kafka-lab settle');
}

test('each lost record names the election of its own partition, and the summary names a common cause once', () => {
  loseRecords(3);
  const { data } = JSON.parse(sandbox.run('kafka-lab ledger --format json').stdout) as Ledger;
  const lost = data.records.filter(({ fate }) => fate === 'lost');
  expect(lost.map(({ partition }) => partition)).toEqual(Array.from({ length: 3 }, (_, n) => `risk-${n}`));
  expect(new Set(lost.map(({ lostBy }) => lostBy?.what))).toEqual(new Set(['unclean election of broker 3']));
  expect(new Set(lost.map(({ lostBy }) => lostBy?.record)).size).toBe(3);
  const [calm, risk] = data.topics;
  expect(calm).toMatchObject({ topic: 'calm', lost: 0, lostBy: [] });
  expect(risk).toMatchObject({ topic: 'risk', lost: 3, lostBy: [{ what: 'unclean election of broker 3' }] });
});
