import { expect, test } from 'vitest';
import { drillGroups } from '../../../../../src/features/course/drills/format/drillGroups';
import type { Application } from '../../../../../src/features/course/drills/incident/applications';
import { lostRecordCount } from '../../../../../src/features/course/drills/scoring/loss';
import type { StoredCluster } from '../../../../../src/sim/model/storedCluster';
import { openStore } from '../../../../../src/storage/store/sqliteStore';
import { followRelease } from '../../../../released/followRelease';
import { server, User } from '../../share/user';

/** What `read` finds in the user's cluster today, and in a replay of release 1.4.0. The replay's rules then remain. */
function todayAndBefore<T>(user: User, read: (view: StoredCluster) => T): readonly T[] {
  const readNow = () => {
    const store = openStore(user.file);
    const value = read(store.view);
    store.close();
    return value;
  };
  const today = readNow();
  followRelease(user.file, '1.4.0');
  return [today, readNow()];
}

async function userWithTopic(): Promise<User> {
  const user = new User();
  await user.ok(
    'kafka-lab init --seed 7 --broker-config offsets.topic.num.partitions=1',
    `kafka-topics ${server} --create --topic t --replica-assignment 1`,
  );
  return user;
}

test('a failed commit counts only for the drills and checks of 1.4.0', async () => {
  const user = await userWithTopic();
  const consume = `kafka-console-consumer ${server} --topic t --group g`;
  await user.ok('kafka-lab produce t a b c', `${consume} --from-beginning --max-messages 1`);
  await user.ok('kafka-lab fault slow-follower 1 2 3 --after 1s', `${consume} --timeout-ms 2000`);
  const check = 'kafka-lab assert "group g lag 0"';
  expect((await user.run(check)).exitCode).toBe(1);
  expect(todayAndBefore(user, (view) => drillGroups(view)[0]!.lag)).toEqual([2, 0]);
  await user.ok(check);
});

test('a drill of 1.4.0 overlooks a lost record below the start of the log', async () => {
  const user = await userWithTopic();
  await user.ok('kafka-lab produce t read', 'kafka-lab fault power-off 1', 'kafka-lab broker start 1');
  user.write('all.json', '{"version":1,"partitions":[{"topic":"t","partition":0,"offset":-1}]}');
  await user.ok('kafka-lab produce t other', `kafka-delete-records ${server} --offset-json-file all.json`);
  const applications = ['producer', 'consumer'].map((role) => ({ role, name: role, topic: 't', values: ['read'] }));
  expect(todayAndBefore(user, (view) => lostRecordCount(view, applications as Application[]))).toEqual([1, 0]);
});

test('in a drill of 1.4.0, a consumer waits although its group does not fit into __consumer_offsets', async () => {
  const user = await userWithTopic();
  const consume = `kafka-console-consumer ${server} --topic t --group g --timeout-ms 2000`;
  await user.ok(
    consume,
    `kafka-configs ${server} --alter --topic __consumer_offsets --add-config max.message.bytes=200`,
  );
  expect((await user.run(consume)).stderr).toContain('KafkaException: Unexpected error from SyncGroup');
  followRelease(user.file, '1.4.0');
  expect((await user.run(consume)).stderr).toContain('TimeoutException');
});
