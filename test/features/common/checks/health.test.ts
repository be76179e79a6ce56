import { describe, expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { parseCheck } from '../../../../src/features/common/checks/check';
import { server, User } from '../../course/share/user';

async function clusterWith(assignment: string, profile = '4.3-kraft'): Promise<User> {
  const user = new User();
  await user.ok(
    `kafka-lab init --seed 7 --clock manual --profile ${profile}`,
    `kafka-topics ${server} --create --topic pay --replica-assignment ${assignment}`,
  );
  return user;
}

/** The checks that fail, with their reasons. */
async function failing(user: User, ...checks: readonly string[]): Promise<Record<string, string>> {
  const { stdout, exitCode } = await user.run(`kafka-lab assert --format json '${checks.join("' '")}'`);
  const { data } = JSON.parse(stdout) as { data: { check: string; holds: boolean; because: string[] }[] };
  const failed = data.filter(({ holds }) => !holds);
  expect(exitCode).toBe(Math.min(1, failed.length));
  return Object.fromEntries(failed.map(({ check, because }) => [check, because.join('; ')]));
}

const health = ['cluster healthy', 'no under-replicated partitions', 'no offline partitions', 'leaders preferred'];

describe.each(['4.3-kraft', '2.8-zk'])('with %s', (profile) => {
  test('the checks of the whole cluster follow a restart', async () => {
    const user = await clusterWith('2:3:1', profile);
    expect(await failing(user, ...health, 'topic * under-replicated 0')).toEqual({});
    await user.ok('kafka-lab broker stop 2');
    const failed = await failing(user, ...health);
    expect(Object.keys(failed)).toEqual(['cluster healthy', 'no under-replicated partitions', 'leaders preferred']);
    expect(failed['cluster healthy']).toContain('broker 2 was stopped');
    await user.ok('kafka-lab broker start 2');
    expect(Object.keys(await failing(user, ...health))).toEqual(['leaders preferred']);
  });

  test('a killed leader is offline before Kafka notices it', async () => {
    const user = await clusterWith('2', profile);
    await user.ok('kafka-lab broker kill 2');
    const checks = ['pay-0 online', 'no offline partitions', 'topic pay offline none', 'cluster healthy'];
    expect(Object.keys(await failing(user, 'pay-0 leader 2', 'pay-0 offline', ...checks))).toEqual(checks);
  });

  test('a topic that is created again has deleted records, and no lost ones', async () => {
    const user = await clusterWith('1:2:3', profile);
    await user.ok('kafka-lab produce pay a b');
    expect(await failing(user, 'no record deleted')).toEqual({});
    await user.ok(`kafka-topics ${server} --delete --topic pay`, `kafka-topics ${server} --create --topic pay`);
    const failed = await failing(user, 'no record lost', 'records pay deleted 2', 'no record deleted');
    expect(failed).toEqual({ 'no record deleted': expect.stringContaining('the topic pay was deleted (kafka-topics') });
  });
});

test('a cluster is not healthy while writes wait for a follower that is still in the ISR', async () => {
  const user = await clusterWith('1:2:3');
  await user.ok('kafka-lab fault cut 1 2');
  expect(await failing(user, ...health)).toEqual({ 'cluster healthy': 'a write to pay-0 waits for broker 2' });
});

test('a replica that a reassignment adds is not under-replicated', async () => {
  const user = await clusterWith('1:2');
  user.write('plan.json', '{"version":1,"partitions":[{"topic":"pay","partition":0,"replicas":[1,2,3]}]}');
  await user.ok(
    `kafka-producer-perf-test ${server} --topic pay --num-records 50 --record-size 100000 --throughput -1`,
    `kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json --throttle 1024`,
  );
  expect(await failing(user, 'pay-0 adding 3', 'topic pay under-replicated none', ...health)).toEqual({});
});

test('kafka-delete-records deletes records, and retention does not', async () => {
  const user = await clusterWith('1:2:3 --config retention.ms=1000');
  user.write('offsets.json', '{"version":1,"partitions":[{"topic":"pay","partition":0,"offset":2}]}');
  await user.ok('kafka-lab produce pay a b c', `kafka-delete-records ${server} --offset-json-file offsets.json`);
  await user.ok('kafka-lab clock advance 1h');
  expect(await failing(user, 'records pay removed 3', 'records pay-0 deleted 2')).toEqual({});
  await user.ok(`kafka-topics ${server} --delete --topic pay`);
  expect(await failing(user, 'records pay deleted 2', 'no record of pya deleted')).toEqual({
    'no record of pya deleted': '',
  });
});

test('a record that was lost does not count as deleted with its topic', async () => {
  const user = await clusterWith('2:1 --config unclean.leader.election.enable=true', '2.8-zk');
  await user.ok('kafka-lab produce pay kept', 'kafka-lab broker stop 1', 'kafka-lab produce pay lost');
  await user.ok('kafka-lab broker stop 2', 'kafka-lab broker start 1', 'kafka-lab broker start 2');
  await user.ok(`kafka-topics ${server} --delete --topic pay`);
  expect(await failing(user, 'records * lost 1', 'records * deleted 1')).toEqual({});
});

test.each([
  ['healthy', "'cluster healthy'"],
  ['no problems', "'cluster healthy'"],
  ['cluster problems none', "'cluster healthy'"],
  ['no partition under-replicated', "'no under-replicated partitions'"],
  ['all partitions online', "'no offline partitions', 'cluster healthy'"],
  ['no data loss', "'no record lost'"],
  ['cluster helthy', "'cluster healthy'"],
  ['pay-0 leder 2', "'pay-0 leader 2'"],
  ['brokr 1 stopped', "'broker 1 stopped'"],
])('the unknown check "%s" gets the nearest ones', (text, nearest) => {
  const parsed = parseCheck(text);
  expect(parsed.ok || english(parsed.error)).toBe(`"${text}" is not a check. Did you mean ${nearest}?`);
});
