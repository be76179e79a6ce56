import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { projectFolder } from '../../../process/sandbox';
import { Console } from '../../../property/console';
import { cellFor, createOrders, server } from './numbers';

let console: Console;
beforeEach(() => {
  console = new Console();
});
afterEach(() => console.remove());

const minIsr2 = ['min.insync.replicas=2'];
const count = (kind, goal, acks = 'all') => cellFor(console, kind, goal, acks).failureCount ?? null;
const row = (acks = 'all') =>
  ['crash', 'any'].flatMap((kind) => ['stop', 'lose'].map((goal) => count(kind, goal, acks)));
const data = async (words) => JSON.parse(await console.ok(`kafka-lab tolerance --format json ${words}`.trim())).data;

describe('the table of usual settings', () => {
  const rowsOf = (page) => readFileSync(join(projectFolder, page), 'utf8').match(/^\| \d \| \d \|.*/gm);
  const rows = rowsOf('docs/guide/tolerance.md');

  test.each(rows)('%s', async (line) => {
    const [replicas, minIsr, acks, release, ...numbers] = line.replaceAll('*', '').slice(2, -2).split(' | ');
    await createOrders(console, {
      init: `--profile ${release}-kraft`,
      replicas: [1, 2, 3].slice(0, Number(replicas)).join(':'),
      configs: [`min.insync.replicas=${minIsr}`],
    });
    expect(row(acks).map((number) => String(number ?? '> 3'))).toEqual(numbers);
  });
});

describe('the search', () => {
  test('finds two failures of one broker with ZooKeeper, whichever broker leads', async () => {
    await createOrders(console, { init: '--profile 2.8-zk', replicas: '2:3:1', configs: minIsr2 });
    expect(row()).toEqual([2, null, 1, 2]);
  });

  test('counts the vote of a combined node, also of one without a replica', async () => {
    await createOrders(console, { init: '--combined' });
    expect(count('crash', 'stop')).toBe(2);
    await console.ok('kafka-lab broker add', 'kafka-lab broker add', 'kafka-lab broker add', 'kafka-lab broker stop 3');
    await console.ok(`kafka-topics ${server} --delete --topic orders`);
    await console.ok(`kafka-topics ${server} --create --topic orders --replica-assignment 4:5:6`);
    expect(count('crash', 'stop')).toBe(2);
  });

  test('follows unclean elections, flush.messages and a disabled ELR', async () => {
    await createOrders(console, { replicas: '1:2', configs: ['unclean.leader.election.enable=true'] });
    expect([count('crash', 'lose'), count('power', 'lose')]).toEqual([2, 2]);
    await createOrders(console, { replicas: '1:2', configs: ['flush.messages=1'] });
    expect([count('crash', 'lose'), count('power', 'lose'), count('disk', 'lose')]).toEqual([null, null, 2]);
    await createOrders(console, { configs: minIsr2 });
    await console.ok(`kafka-features ${server} disable --feature eligible.leader.replicas.version`);
    expect(count('any', 'lose')).toBe(2);
    expect(await console.ok('kafka-lab tolerance orders --script lose')).toContain('disable --feature');
  });

  test('starts from the cluster as it is', async () => {
    await createOrders(console, { init: '--profile 3.9-kraft', configs: minIsr2 });
    await console.ok('kafka-lab produce orders tea', 'kafka-lab broker stop 3');
    expect([count('crash', 'stop'), count('disk', 'lose')]).toEqual([1, 2]);
    await console.ok('kafka-lab broker stop 2');
    expect([count('crash', 'stop'), count('power', 'lose')]).toEqual([0, 1]);
    await console.ok('kafka-lab broker stop 1', 'kafka-lab fault lose-disk 1');
    expect(count('crash', 'lose')).toBe(0);
  });

  test('knows an offline partition whose controller has no replica', async () => {
    await createOrders(console, { init: '--profile 3.9-zk', replicas: '2' });
    await console.ok('kafka-lab broker stop 2');
    expect(count('crash', 'stop')).toBe(0);
  });

  test('needs no failure to lose a record with acks=1 while the leader is cut off', async () => {
    await createOrders(console, { configs: minIsr2 });
    await console.ok('kafka-lab fault cut 1 controllers');
    expect(count('crash', 'lose', '1')).toBe(0);
    await console.ok('kafka-lab clock advance 1m');
    expect(await console.ok('kafka-lab tolerance orders --acks 1 --script lose')).toContain('the replaced leader');
    expect([count('crash', 'lose', '1'), count('crash', 'stop')]).toEqual([0, 0]);
  });

  test('counts one crash as enough while the controllers have no majority', async () => {
    await createOrders(console, {});
    await console.ok('kafka-lab controller kill 101 102');
    expect(count('crash', 'stop')).toBe(1);
  });

  test.each([
    ['2.8-zk', 'power', 2],
    ['3.9-zk', 'disk', 2],
    ['3.9-kraft --combined', 'any', 2],
  ])('with %s, a loss by %s needs %i failures', async (profile, kind, expected) => {
    await createOrders(console, { init: `--profile ${profile}`, configs: minIsr2 });
    expect(count(kind, 'lose')).toBe(expected);
  });

  test('lets the controller of five combined nodes fence the other replicas', async () => {
    await createOrders(console, { init: '--brokers 5 --combined', replicas: '2:3:1' });
    expect(count('any', 'lose')).toBe(2);
  });

  test('knows what a dead leader has lost', async () => {
    await createOrders(console, { init: '--profile 3.9-kraft', configs: minIsr2 });
    await console.ok('kafka-lab produce orders tea', 'kafka-lab broker stop 3 2', 'kafka-lab fault power-off 1');
    expect(count('crash', 'lose')).toBe(0);
  });

  test('counts the stored records while writes are refused, and knows when they are on the disk', async () => {
    await createOrders(console, { init: '--profile 2.8-zk', replicas: '1' });
    await console.ok(
      'kafka-lab produce orders tea',
      `kafka-configs ${server} --alter --topic orders --add-config ${minIsr2}`,
    );
    expect([count('disk', 'lose'), count('power', 'lose')]).toEqual([1, 1]);
    await console.ok('kafka-lab clock advance 1m');
    expect([count('disk', 'lose'), count('power', 'lose')]).toEqual([1, null]);
  });

  test('with acks=1, loses a record by the return of the preferred leader alone', async () => {
    await createOrders(console, { replicas: '1:2' });
    expect(count('crash', 'lose', '1')).toBe(1);
    await console.ok('kafka-lab broker stop 1', 'kafka-lab broker start 1');
    expect(await console.ok('kafka-lab tolerance orders --acks 1 --script lose')).toMatch(
      /followers have fetched it. A preferred election/,
    );
  });
});

describe('kafka-lab tolerance', () => {
  test('answers for settings without a cluster, and creates none', async () => {
    const { kinds, acks, notes } = await data('--replication-factor 1 --config retention.ms=5');
    expect(kinds).toEqual({
      crash: { stopsWrites: 1, losesRecord: null, stopsReads: 1, searchedUpTo: 3 },
      ...Object.fromEntries(
        ['power', 'disk', 'any'].map((kind) => [
          kind,
          { stopsWrites: 1, losesRecord: 1, stopsReads: 1, searchedUpTo: 3 },
        ]),
      ),
    });
    expect({ acks, notes }).toEqual({ acks: 'all', notes: ['The search does not use: retention.ms'] });
    expect(await console.outputOf('kafka-lab tolerance', { exitCode: 1 })).toContain('no cluster here. Ask about');
  });

  test("uses the cluster's ids, changes nothing, and sets the exit code", async () => {
    await createOrders(console, { replicas: '3' });
    const before = await console.ok('kafka-lab status --format json');
    const { out, err } = await console.expectExit(1, 'kafka-lab tolerance orders-0 --require 1');
    expect(out).toContain('Shortest accident (crash): broker 3 crashes. The partition has no working leader.');
    expect(out).not.toMatch(/safe|never/i);
    expect(err).toBe('--require 1 is not met for the kind crash. Failures that stop writes: 1\n');
    expect(await console.ok('kafka-lab tolerance orders --require 0')).toContain('(power): broker 3 loses power.');
    expect(await console.ok('kafka-lab status --format json')).toBe(before);
  });

  test('does not meet --require with a fault that the search leaves out', async () => {
    await createOrders(console, { replicas: '3' });
    await console.ok('kafka-lab fault cut 3 clients');
    const { out, err } = await console.expectExit(1, 'kafka-lab tolerance orders --require 0');
    expect(out + err).toMatch(/leaves out .* cut-off clients.*It is unknown/s);
  });

  test.each([
    ['--acks 0', 2, 'With acks=0 nothing is acknowledged'],
    ['--replication-factor 4 --brokers 3', 2, '4 replicas need at least as many brokers'],
    ['--config min.insync.replicas=0', 2, 'min.insync.replicas'],
    ['--config min.isr=2', 2, 'Unknown topic config name: min.isr'],
    ['--profile 2.8-zk --combined', 2, "option '--combined' cannot be used with 2.8-zk"],
    ['orders --combined', 2, "option '--combined' describes a new topic"],
    ['--racks a,,b', 2, 'with commas between them'],
    ['--racks a,b,c --brokers 4', 2, '--racks needs one rack for each of the 4 brokers, not 3'],
    ['--racks a,b,c --combined --controller-racks a,b,c', 2, 'the brokers are the controllers'],
    ['--racks a,b,c --controllers 5 --controller-racks a,b', 2, 'each of the 5 controllers, not 2'],
    ['orders --controller-racks a,b,c', 2, 'needs brokers with racks'],
    ['orders-7', 1, 'There is no topic or partition orders-7'],
    ['orders --kind rack', 1, 'No broker has a rack'],
    ['orders --script lose --kind crash', 1, 'no such accident with up to 3 failures'],
  ])('refuses %s in one line', async (words, exitCode, message) => {
    await createOrders(console, {});
    const { out, err } = await console.expectExit(exitCode, `kafka-lab tolerance ${words}`);
    expect({ out, lines: err.trimEnd().split('\n') }).toEqual({ out: '', lines: [expect.stringContaining(message)] });
  });
});
