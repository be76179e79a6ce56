import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { Console } from '../../../property/console';
import { server } from './numbers';

let lab: Console;
beforeEach(() => {
  lab = new Console();
});
afterEach(() => lab.remove());

const create = `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3`;

test('one ZooKeeper container and one broker are two failures', async () => {
  const file = join(import.meta.dirname, '../../../property/claims/zookeeper.compose.yml').replaceAll(' ', '␠');
  await lab.ok(`kafka-lab init --seed 7 --compose ${file}`, create);
  expect((await lab.expectExit(1, 'kafka-lab tolerance pay --require 2')).err).toContain('ZooKeeper and one broker');
});

test('the topic of the transactions counts once the asked topic has one', async () => {
  const settings = ['replication.factor=1', 'min.isr=1'].map((each) => `--broker-config transaction.state.log.${each}`);
  await lab.ok(
    `kafka-lab init --seed 7 ${settings.join(' ')}`,
    create,
    'kafka-lab produce other a --transactional-id t',
  );
  const ask = async (exitCode: number) =>
    JSON.parse((await lab.expectExit(exitCode, 'kafka-lab tolerance pay --require 1 --format json')).out).data;
  expect((await ask(0)).dependencies.at(-1).whyNotCounted).toContain('__transaction_state is not counted');
  await lab.ok('kafka-lab produce pay a --transactional-id t');
  const { kinds, advice, dependencies } = await ask(1);
  expect([kinds.crash.stopsWrites, dependencies.at(-1).whyNotCounted]).toEqual([1, null]);
  expect(advice.change).toContain('__transaction_state');
});
