import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Console } from '../../property/console';

const servers = '--bootstrap-server localhost:9092,localhost:9093';
/** A reassignment plan that moves broker 1's replica of t-0 to its directory a, b or c. */
const planToMoveTo = (letter: string) => {
  const logDirs = [`/var/kafka/${letter}-1`, 'any'];
  return JSON.stringify({
    version: 1,
    partitions: [{ topic: 't', partition: 0, replicas: [1, 2], log_dirs: logDirs }],
  });
};

const planToDeleteBelowOffset4 = JSON.stringify({ version: 1, partitions: [{ topic: 't', partition: 0, offset: 4 }] });

let shell: Console;
beforeEach(() => {
  // The tools get the text of a file "plan:..." from this function, and not from the disk.
  shell = new Console((name) =>
    name === 'plan:4' ? planToDeleteBelowOffset4 : planToMoveTo(name.slice('plan:'.length)),
  );
});
afterEach(() => shell.remove());

async function run(line: string, input = ''): Promise<string> {
  const { out, err, exitCode } = await shell.run(line, input);
  expect([err, exitCode], line).toEqual(['', 0]);
  return out;
}
const reassign = (letter: string, action: string) =>
  run(`kafka-reassign-partitions ${servers} --reassignment-json-file plan:${letter} --${action}`);
/** The line that `kafka-reassign-partitions --verify` prints about the move to this directory. */
const moveStatus = async (letter: string) =>
  /^.*(?:broker 1|replica t-0-1).*$/m.exec(await reassign(letter, 'verify --preserve-throttles'))?.[0];

/**
 * The directories of t-0 on broker 1. "a 300720, b 60144 -8" means: directory a has the replica with 300720 bytes.
 * Directory b has the future replica (the copy) with 60144 bytes, and it lacks 8 records.
 */
async function directories(): Promise<string> {
  const text = await run(`kafka-log-dirs ${servers} --describe --broker-list 1 --topic-list t`);
  const { brokers } = JSON.parse(text.slice(text.indexOf('{'))) as {
    brokers: { logDirs: { logDir: string; partitions: { size: number; offsetLag: number; isFuture: boolean }[] }[] }[];
  };
  const found = brokers[0]!.logDirs.flatMap(({ logDir, partitions }) =>
    partitions.map(
      ({ size, offsetLag, isFuture }) => `${logDir.slice(-3, -2)} ${size}${isFuture ? ` -${offsetLag}` : ''}`,
    ),
  );
  return found.sort().join(', ');
}

/** Creates two brokers with the directories a, b and c, and topic t with 300 KB. One fetch copies 60 KB. */
async function createCluster(profile: string): Promise<void> {
  const configs = ['log.dirs=/var/kafka/a-{id},/var/kafka/b-{id},/var/kafka/c-{id}', 'replica.fetch.max.bytes=65536'];
  const given = configs.map((config) => `--broker-config ${config}`).join(' ');
  await run(`kafka-lab init --profile ${profile} --brokers 2 --seed 1 --clock manual ${given}`);
  await run(`kafka-topics ${servers} --create --topic t --replica-assignment 1:2`);
  await run(`kafka-console-producer ${servers} --topic t`, `${'x'.repeat(30_000)}\n`.repeat(10));
}

const moving = 'Reassignment of replica t-0-1 is still in progress.';
const moved = 'Reassignment of replica t-0-1 completed successfully.';

describe.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'])('%s: a replica moves between directories', (profile) => {
  beforeEach(() => createCluster(profile));

  it('at once without a throttle', async () => {
    await reassign('b', 'execute');
    expect(await directories()).toBe('b 300720');
    expect(await moveStatus('b')).toBe(moved);
  });

  it('without the deleted records of its first segment', async () => {
    await run(`kafka-delete-records ${servers} --offset-json-file plan:4`);
    expect(await directories()).toBe('a 300720');
    await reassign('b', 'execute');
    expect(await directories()).toBe('b 180432');
  });

  it('at the rate of the throttle, which can change during the move', async () => {
    await reassign('b', 'execute --replica-alter-log-dirs-throttle 2000');
    expect(await directories()).toBe('a 300720, b 60144 -8');
    expect(await moveStatus('b')).toBe(moving);
    await run('kafka-lab clock advance 12s');
    expect(await directories()).toBe('a 300720, b 120288 -6');
    await run('kafka-lab clock advance 42s');
    expect(await directories()).toBe(profile.endsWith('zk') ? 'b 300720' : 'a 300720, b 300720 -0');
    await run('kafka-lab clock advance 12s');
    expect(await directories()).toBe('b 300720');
    await reassign('c', 'execute --replica-alter-log-dirs-throttle 2000');
    expect(await directories()).toBe('b 300720, c 60144 -8');
    await reassign('c', 'execute --replica-alter-log-dirs-throttle 1000000');
    await run('kafka-lab clock advance 1ms');
    expect(await moveStatus('c')).toBe(moved);
    await run('kafka-lab verify');
  });

  it("in about the time of its size divided by the throttle's rate", async () => {
    await reassign('b', 'execute --replica-alter-log-dirs-throttle 20000');
    await run('kafka-lab clock advance 13s');
    expect(await moveStatus('b')).toBe(moving);
    await run('kafka-lab clock advance 4s');
    expect(await moveStatus('b')).toBe(moved);
  });

  it('until it gets another target or the move is cancelled', async () => {
    await reassign('b', 'execute --replica-alter-log-dirs-throttle 2000');
    await reassign('c', 'execute');
    expect(await directories()).toBe('a 300720, c 0 -10');
    expect(await moveStatus('b')).toBe(
      'Partition t-0 on broker 1 is being moved to log dir /var/kafka/c-1 instead of /var/kafka/b-1.',
    );
    await reassign('a', 'execute');
    expect(await directories()).toBe('a 300720');
    expect(await moveStatus('c')).toBe(
      'Partition t-0 on broker 1 is not being moved from log dir /var/kafka/a-1 to /var/kafka/c-1.',
    );
    const events = await run('kafka-lab events');
    expect(events).toContain('begins to move its replica of t-0 to /var/kafka/b-1');
    expect(events).toContain('cancels a move: its replica of t-0 stays in /var/kafka/a-1');
    await run('kafka-lab verify');
  });

  it('also after a crash, but not if the directory, the replica or the topic is gone', async () => {
    const begin = () => reassign('b', 'execute --replica-alter-log-dirs-throttle 2000');
    await begin();
    await run('kafka-lab broker kill 1');
    await run('kafka-lab clock advance 60s');
    await run('kafka-lab broker start 1');
    expect(await directories()).toMatch(/^a 300720, b \d+ -[2468]$/);
    await run('kafka-lab clock advance 60s');
    expect(await directories()).toBe('b 300720');
    await reassign('a', 'execute --replica-alter-log-dirs-throttle 1000000');
    await begin();
    await run('kafka-lab undo');
    expect(await directories()).toBe('a 300720');
    await run('kafka-lab redo');
    expect(await directories()).toBe('a 300720, b 60144 -8');
    await run('kafka-lab fault lose-disk 1 --dir /var/kafka/b-1');
    expect(await directories()).toBe('a 300720');
    await reassign('c', 'execute').catch(() => undefined);
    await run(`kafka-topics ${servers} --delete --topic t`);
    await run('kafka-lab clock advance 60s');
    await run('kafka-lab verify');
  });
});

describe('while a replica moves from directory a to b', () => {
  beforeEach(async () => {
    await createCluster('3.9-zk');
    await reassign('b', 'execute --replica-alter-log-dirs-throttle 2000');
  });
  const copies = () => shell.withSession((session) => session.read((view) => view.futureReplicas().length));

  it.each([
    ['a', 0],
    ['b', 0],
    ['c', 1],
  ])('the loss of %s leaves %i copies, also on a stopped broker', async (letter, count) => {
    for (const disk of [`1 --dir /var/kafka/${letter}-1`, `/var/kafka/${letter}-1`]) {
      await run('kafka-lab broker stop 1');
      await shell.ok(`kafka-lab fault lose-disk ${disk}`);
      expect(copies()).toBe(count);
      await shell.ok('kafka-lab undo', 'kafka-lab undo');
    }
    await run(`kafka-lab fault lose-disk 1 --dir /var/kafka/${letter}-1`);
    expect(copies()).toBe(count);
  });

  it('a new replica goes to c', async () => {
    await run(`kafka-topics ${servers} --create --topic u --replica-assignment 1:2`);
    const dirs = shell.withSession((session) =>
      session.read((view) => [1, 2].map((id) => view.replicaDir(view.partition(view.topic('u')!, 0)!, id))),
    );
    expect(dirs).toEqual(['/var/kafka/c-1', '/var/kafka/b-2']);
  });

  it.each([
    ['b', 1],
    ['c', 0],
  ])('a start after a kill with a full directory %s has the exit code %i', async (letter, exitCode) => {
    await shell.ok('kafka-lab broker kill 1', `kafka-lab fault fill-disk 1 --dir /var/kafka/${letter}-1`);
    await shell.ok('kafka-lab clock advance 20s');
    await shell.expectExit(exitCode, 'kafka-lab broker start 1');
  });

  it('the loss of a is the loss of the replica', async () => {
    await shell.ok('kafka-lab broker stop 2 1', 'kafka-lab fault lose-disk 2');
    await shell.ok('kafka-lab fault lose-disk 1 --dir /var/kafka/a-1');
    expect(await run('kafka-lab ledger t --summary')).toMatch(/10 lost: disk of broker 2 .*; disk of broker 1 lost/);
  });
});
