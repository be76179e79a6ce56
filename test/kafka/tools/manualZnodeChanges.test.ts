import { afterEach, expect, test } from 'vitest';
import { Console } from '../../property/console';

const [server, zooKeeper] = ['--bootstrap-server localhost:9092', 'zookeeper-shell localhost:2181'];
/** Runs command lines on a cluster of its own. It is not JavaScript's global console. */
let console: Console;
afterEach(() => {
  console.remove();
});

async function initCluster(profile: string, config = ''): Promise<void> {
  console = new Console();
  await console.run(`kafka-lab init --seed 7 --profile ${profile}${config}`);
}

/** The output of a command, without the shell's greeting. */
async function outputOf(line: string, input?: string): Promise<string> {
  const { out, err } = await console.run(line, input);
  return (out + err).replace(/^Connecting to[\s\S]*?path:null\n/, '');
}

/** `kafka-lab verify` prints "holds" before each invariant that is true. */
const invariantHolds = 'holds';

test("only authenticated clients in a znode's access control list can use it", async () => {
  await initCluster('2.8-zk');
  await console.ok(`${zooKeeper} create /own x digest:ann:7RJfAeIvrl4zdj6sS2fXrQHDvHM=:cdrwa`);
  expect(await outputOf(`${zooKeeper} get /own`)).toContain('KeeperErrorCode = NoAuth for /own');
  expect(await outputOf(`${zooKeeper} getAcl /own`)).toBe('Authentication is not valid : /own\n');
  const lines = ['addauth digest ann:secret', 'get /own', 'setAcl /own world:anyone:r', 'getAcl /own', ''];
  expect(await outputOf(zooKeeper, lines.join('\n'))).toContain("x\n'world,'anyone\n: r\n");
  expect(await outputOf(`${zooKeeper} set /own y`)).toBe('Authentication is not valid : /own\n');
  expect(await outputOf('kafka-lab verify')).toContain(invariantHolds);
});

test('a quota counts the znodes at and below its path', async () => {
  await initCluster('3.9-zk');
  await console.ok(`${zooKeeper} create /tree abc`);
  await console.ok(`${zooKeeper} setquota -n 1 /tree`);
  await console.ok(`${zooKeeper} create /tree/leaf de`);
  expect(await outputOf(`${zooKeeper} listquota /tree`)).toContain('Output stat for /tree count=2,bytes=5\n');
  expect(await outputOf(`${zooKeeper} setquota -n 1 /tree/leaf`)).toContain('has a parent /tree which has a quota');
  await console.ok(`${zooKeeper} delquota /tree`);
  expect(await outputOf(`${zooKeeper} ls /zookeeper/quota`)).toBe('[]\n');
});

test('a broker whose znode is deleted counts as dead until it restarts', async () => {
  await initCluster('3.9-zk');
  await console.ok(`kafka-topics ${server} --create --topic t --replica-assignment 2:3`);
  await console.ok(`${zooKeeper} delete /brokers/ids/2`);
  const described = () => outputOf(`kafka-topics ${server} --describe --topic t`);
  expect(await described()).toContain('Leader: 3\tReplicas: 2,3\tIsr: 3');
  for (const line of ['broker stop 2', 'broker start 2', 'settle']) await console.ok(`kafka-lab ${line}`);
  expect(await described()).toContain('Replicas: 2,3\tIsr: 3,2');
});

test('a topic is deleted although its deletion mark was removed, unless a new controller starts before', async () => {
  await initCluster('2.8-zk');
  for (const name of ['goes', 'stays']) {
    await console.ok(`kafka-topics ${server} --create --topic ${name} --replica-assignment 3:1`);
    await console.ok('kafka-lab broker stop 3');
    await console.ok(`kafka-topics ${server} --delete --topic ${name}`);
    await console.ok(`${zooKeeper} delete /admin/delete_topics/${name}`);
    expect(await outputOf(`${zooKeeper} ls /admin/delete_topics`)).toBe('[]\n');
    if (name === 'stays') await outputOf(`${zooKeeper} delete /controller`);
    await console.ok('kafka-lab broker start 3');
    await console.ok('kafka-lab settle');
  }
  expect(await outputOf(`kafka-topics ${server} --list`)).toBe('stays\n');
  expect(await outputOf('kafka-lab verify')).toContain(invariantHolds);
});

test('access control lists are stored in znodes, and kafka-acls can change them there directly', async () => {
  await initCluster('2.8-zk', ' --broker-config authorizer.class.name=kafka.security.authorizer.AclAuthorizer');
  await console.ok(`kafka-acls ${server} --add --allow-principal User:app --consumer --topic pay --group readers`);
  expect(await outputOf(`${zooKeeper} get /kafka-acl/Topic/pay`)).toBe(
    '{"version":1,"acls":[{"principal":"User:app","permissionType":"Allow","operation":"Read","host":"*"},' +
      '{"principal":"User:app","permissionType":"Allow","operation":"Describe","host":"*"}]}\n',
  );
  const withAuthorizer = 'kafka-acls --authorizer-properties zookeeper.connect=localhost:2181';
  await console.ok(`${withAuthorizer} --remove --topic pay --force`);
  expect(await outputOf(`${zooKeeper} ls /kafka-acl/Topic`)).toBe('[]\n');
  expect(await outputOf(`kafka-acls ${server} --list`)).toContain(
    '(resourceType=GROUP, name=readers, patternType=LITERAL)',
  );
});

test('--zookeeper lists items in the order of a hash table that never shrinks', async () => {
  await initCluster('2.8-zk');
  const create = (name: string) => outputOf(`kafka-topics ${server} --create --topic ${name} --replica-assignment 1`);
  const order = async () =>
    (await outputOf('kafka-configs --zookeeper localhost:2181 --describe --entity-type topics')).replaceAll(
      /.*topic '(.)'.*\n|.*\n/g,
      '$1',
    );
  // Each letter is a topic. y, a, q and i share a bucket in a table of 8 buckets, so they keep their creation order.
  for (const name of 'yaqi') await create(name);
  expect(await order()).toBe('yaqi');
  await console.ok(`kafka-topics ${server} --delete --topic y`);
  await create('y');
  expect(await order()).toBe('aqiy');
  // Three more topics make the table grow to 16 buckets: one for q and a, and a later one for i and y.
  for (const name of 'ceg') await create(name);
  await console.ok(`kafka-topics ${server} --delete --topic [aceg]`);
  await create('a');
  expect(await order()).toBe('qaiy');
});
