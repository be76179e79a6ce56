import { afterEach, expect, test } from 'vitest';
import { Console } from '../../property/console';

const server = '--bootstrap-server localhost:9092';
const log = '/var/kafka/data-3/__cluster_metadata-0/00000000000000000000.log';
let console: Console;
afterEach(() => {
  console.remove();
});

test("a running node's metadata log is locked, and a dead node's log ends at its death", async () => {
  console = new Console();
  for (const line of [
    'kafka-lab init --seed 7 --profile 4.3-kraft',
    `kafka-topics ${server} --create --topic t --replica-assignment 3:1,1:2 --config retention.ms=1000`,
  ])
    await console.ok(line);
  const shell = `kafka-metadata-shell --snapshot ${log}`;
  expect(await console.outputOf(`${shell} ls /`)).toContain('Unable to lock /var/kafka/data-3. Please ensure');
  await console.ok('kafka-lab broker kill 3');
  await console.ok('kafka-lab settle');
  expect(await console.outputOf(`kafka-topics ${server} --describe --topic t`)).toContain('Leader: 1\tReplicas: 3,1');
  expect(await console.outputOf(`${shell} cat /image/topics/byName/t/0`)).toMatch(
    /isr=\[3, 1\].* leader=3, .* partitionEpoch=0\)/,
  );
  expect(await console.ok(`${shell} cat /image/topics/byName/*/{name,none} /image/configs/TOPIC:t/retention.ms`)).toBe(
    't\n1000\n',
  );
  expect(await console.outputOf(`${shell} l /`)).toBe("invalid choice: 'l': did you mean 'ls'?\n");
  const typed = ['cd image/topics', 'pwd', 'ls byName/t "../../local"', 'cd 0 1', 'history 1', 'exit', 'pwd', ''];
  expect((await console.run(shell, typed.join('\n'))).out).toBe(
    'Loading...\nStarting...\n[ Kafka Metadata Shell ]\n>> >> /image/topics\n' +
      '>> t:\n0\n1\nid\nname\n\nlocal:\ncommitId\nversion\n' +
      ">> unrecognized arguments: '1'\n>>     4  history 1\n>> ",
  );
});

// The second column is the start of a printed ACL. In 4.3 an ACL is a Java record, which prints [] instead of ().
test.each([
  ['3.9-kraft', '(resourceType=TOPIC'],
  ['4.3-kraft', '[resourceType=TOPIC'],
])('%s: metadata snapshots are written over time, and both tools can read them', async (profile, aclStart) => {
  console = new Console();
  const properties = {
    'metadata.log.max.snapshot.interval.ms': '20000',
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  };
  const options = Object.entries(properties).map(([name, value]) => `--broker-config ${name}=${value}`);
  await console.ok(`kafka-lab init --seed 7 --profile ${profile} ${options.join(' ')}`);
  /** The paths of a node's snapshots. The command lists two other files first. */
  const files = async (id: number) =>
    (await console.outputOf(`kafka-lab metadata files ${id}`)).trim().split('\n').slice(2);
  expect(await files(3)).toEqual([]);
  await console.ok(`kafka-topics ${server} --create --topic t --replica-assignment 3`);
  await console.ok(`kafka-acls ${server} --add --allow-principal User:eve --operation Read --topic t`);
  await console.ok(
    `kafka-configs ${server} --alter --entity-type users --entity-default --add-config request_percentage=9`,
  );
  await console.ok('kafka-lab clock advance 40s');
  const snapshots = await files(3);
  expect(snapshots).toHaveLength(2);
  // The second snapshot was written just now. Later changes do not affect it.
  await console.ok(`kafka-topics ${server} --create --topic later --replica-assignment 3`);
  expect(await files(3)).toEqual(snapshots);
  await console.ok('kafka-lab broker stop 3');
  await console.ok('kafka-lab clock advance 45s');
  expect(await files(3)).toEqual(snapshots);
  const runningNodeFiles = await files(1);
  expect(runningNodeFiles.slice(0, 2)).toEqual(snapshots.map((path) => path.replace('data-3', 'data-1')));
  expect(runningNodeFiles).toHaveLength(4);

  const [, offset, epoch] = /(\d{20})-(\d{10})\.checkpoint$/.exec(snapshots[1]!)!;
  const dump = (file: string) => console.outputOf(`kafka-dump-log --cluster-metadata-decoder --files ${file}`);
  expect(await dump(snapshots[1]!)).toContain(`Snapshot end offset: ${Number(offset)}, epoch: ${Number(epoch)}\n`);
  expect(await dump(snapshots[1]!)).not.toContain('"name":"later"');
  const states = (text: string) => text.match(/"fenced":\w+,"inControlledShutdown":\w+/g);
  const [up, down] = ['"fenced":false,"inControlledShutdown":false', '"fenced":true,"inControlledShutdown":true'];
  expect(states(await dump(snapshots[1]!))).toEqual([up, up, up]);
  expect(states(await dump(runningNodeFiles[3]!))).toEqual([up, up, down]);
  const missing = snapshots[1]!.replace(/\d{20}/, '0'.repeat(20));
  expect(await dump(missing)).toContain(
    'Snapshot end offset: 0, epoch: 1\nException in thread "main" java.nio.file.NoSuch',
  );

  const shell = `kafka-metadata-shell --snapshot ${snapshots[1]}`;
  expect(await console.outputOf(`${shell} cat /image/acls/byId/*`)).toContain(
    `StandardAcl${aclStart}, resourceName=t,`,
  );
  const tree = await console.outputOf(`${shell} tree /image/clientQuotas`);
  // The quota of the default user has an empty name and no content. The real shell of 3.9 fails there.
  if (profile === '3.9-kraft') expect(tree).toContain('java.lang.NullPointerException: Cannot invoke');
  else expect(tree).toMatch(/^:$/m);
});
