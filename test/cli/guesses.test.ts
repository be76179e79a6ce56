import { expect, test } from 'vitest';
import { endings, meanings, meaningsAlone } from '../../src/cli/meanings';
import { terminalFolder } from '../features/advice/explain/terminalFolder';

const server = '--bootstrap-server localhost:9092';
const guessIn = ({ err }: { err: string }) => /Did you mean (.*)\?\)/.exec(err)?.[1]?.replaceAll('kafka-lab ', '');

test.each<[string, Record<string, string | undefined>]>([
  [
    'init --seed 7',
    {
      'broker reboot 2': 'broker restart 2',
      restart: 'broker restart --help',
      'restart all': 'broker restart 1 2 3',
      'controller restart': 'controller stop ID && controller start ID',
      'stop broker1': 'broker stop 1',
      'kill all': 'broker kill 1 2 3',
      'start all': 'broker start --all',
      version: '--version',
      'describe pay': `kafka-topics ${server} --describe --topic pay`,
      'create topic pay': `kafka-topics ${server} --create --topic pay`,
      'topic delete pay': 'kafka-topics --help',
      'describe group g': `kafka-consumer-groups ${server} --describe --group g`,
      'delete cluster': 'destroy --help',
      'crash broker 2': 'broker kill 2',
      'broker 3 slow': 'fault slow-follower 3',
      'wait 5m': 'clock advance 5m',
      'sleep 30': 'clock advance 30s',
      'stop 2': 'broker stop 2',
      'consume pay': `kafka-console-consumer ${server} --topic pay --from-beginning`,
      'delete topic pay': 'kafka-topics --help',
      'broker delete 3': 'broker remove --help',
      statsu: 'status',
      check: undefined,
      'zk stop': undefined,
      destory: undefined,
      'broker remov 3': undefined,
      'brokr remove 3': undefined,
      'clock reset': undefined,
      'wait 5 minutes': 'clock advance 5m',
      'wait 5 months': 'clock advance --help',
      'start 1': 'lab start 1',
      'remove 3': 'broker remove --help',
      'offsets --delete --group g': 'kafka-consumer-groups --help',
      'fault uncut 1 2': 'fault clear 1 2',
      'fault undelay 2 200ms': 'fault clear 2',
      'fault unfill-disk 2': 'fault clear 2',
      'broker unslow 3': 'fault clear 3',
      'uncut 1': 'fault clear 1',
      'clock unpause': 'clock live',
      'fault unlose-disk 2': undefined,
      'broker unkill 2': undefined,
      'broker stop 2 --no-wiat': '--no-wait',
    },
  ],
  ['lab start 1', { check: 'lab check', exit: 'lab quit', 'lab rest': undefined }],
  ['practice topics --seed 1', { check: 'lab check', 'broker slow 3': undefined, statsu: undefined }],
  [
    'drill start 1 --seed 1',
    { 'drill check': 'drill finish --help', 'drill status': 'drill', 'drill undo': undefined },
  ],
  ['exam start example', { 'exam quit': 'exam hand-in --help', 'answer 2': 'exam answer 2', why: undefined }],
])('after "%s", a terminal gets guesses that mean the same and work', async (start, guesses) => {
  const { run, succeed } = terminalFolder();
  await succeed(`kafka-lab ${start}`);
  for (const [typed, guess] of Object.entries(guesses))
    expect.soft(guessIn(await run(`kafka-lab ${typed}`)), typed).toBe(guess);
});

test('the opposite of a word that ends a process leads to its start', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  await succeed('kafka-lab fault power-off 2');
  for (const typed of ['broker unkill', 'broker unstop', 'fault power-on', 'fault uncrash'])
    expect.soft(guessIn(await run(`kafka-lab ${typed} 2`)), typed).toBe('broker start 2');
});

test.each([true, false])('no guess is the opposite of the typed word, on a terminal: %s', async (isTerminal) => {
  const { run } = terminalFolder();
  const options = ['broker stop 2 --wait', 'init --no-force', 'fault lose-disk 2 --formatted'];
  const commands = ['fault uncut 1 2', 'fault unpause 2', 'fault power-on 2', 'broker unkill 2', 'unshare'];
  for (const typed of [...options, ...commands, 'init --broker-config max.insync.replicas=2']) {
    const { err } = await run(`kafka-lab ${typed}`, { isTerminal });
    expect.soft(err, typed).toMatch(/unknown|isn't a known/);
    expect.soft(err, typed).not.toMatch(/Did you mean .*(?:wait|force|formatted|cut|pause|off|kill|share|min\.)/);
  }
});

test('a wrong option or argument gets a call that works', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  const calls = {
    '-v': '--version',
    'status --json': 'status --format json',
    'status -o json': 'status --format json',
    '--json broker list': 'broker list --format json',
    'log --tail': 'log 1 --last 20',
    'log broker2 --tail 5': 'log 2 --last 5',
    'produce --topic pay x --bootstrap-server localhost:9092': 'produce pay x',
    'broker stop 1 --force': 'broker kill 1',
    'broker stop all': 'broker stop 2 3',
    'broker start all': 'broker start --all',
    'broker restart 1,2': 'broker restart 1 2',
    'init --version 2.8.1 -f': 'init --profile 2.8-zk --force',
  };
  for (const [typed, call] of Object.entries(calls)) {
    expect((await run(`kafka-lab ${typed}`)).hints, typed).toEqual([`kafka-lab: Try: kafka-lab ${call}`]);
    await succeed(`kafka-lab ${call}`);
  }
});

test('a guess without such a call gets the way, and a pipe gets the error without a hint', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  const ways = {
    'npm uninstall --global kafka-lab': ['uninstall'],
    KAFKA_LAB_HOME: ['clusters', 'use prod', 'init --name a', 'status --cluster a', 'init prod', 'create cluster'],
    'cluster.db': ['where', '--lang en where'],
    'kafka-lab watch': ['events -f', 'status --watch'],
    '--topic pay --from-beginning': ['log pay', 'log pay-0', 'logs pay'],
    'kafka-lab replication show pay-0': ['log pay-0'],
    'kafka-lab broker list': ['broker stop', 'broker stop leader'],
    '<topic> <value...>': ['produce pay'],
    '--format': ['status -x'],
  };
  for (const [way, guesses] of Object.entries(ways)) {
    for (const typed of guesses) {
      expect.soft((await run(`kafka-lab ${typed}`)).err, typed).toContain(way);
      const piped = await run(`kafka-lab ${typed}`, { isTerminal: false });
      expect.soft(piped.err, typed).toMatch(/^error: .*\(see --help\)\n$/);
      expect.soft(piped.hints, typed).toEqual([]);
    }
  }
});

test('init recommends a first topic that works, and the course', async () => {
  const { succeed } = terminalFolder();
  const { out } = await succeed('kafka-lab init --seed 7 --brokers 2', { showsOutput: true });
  expect(out).toMatch(/kafka-lab learn\n$/);
  await succeed(/kafka-topics .*?factor \d/s.exec(out)![0].replace('\\\n', ''));
});

test('produce says on a terminal that it has created a topic', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  const noteAfter = async (words: string, options = {}) => (await run(`kafka-lab produce ${words}`, options)).hints[0];
  expect(await noteAfter('orders x')).toBe('kafka-lab: There was no topic orders, so Kafka has created it.');
  expect(await noteAfter('orders x')).toBeUndefined();
  expect(await noteAfter('orders-0 x')).toContain('Did you mean orders --partition 0? To take it back: kafka-lab undo');
  await succeed('kafka-lab undo');
  expect(await noteAfter('ordres x --partition 5')).toContain('has created it. Did you mean orders?');
  expect(await noteAfter('orders-0 x', { isTerminal: false })).toBeUndefined();
});

test('the hint for a static setting gives the command that changes it', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 7');
  const hintFor = async (words: string) => (await run(`kafka-configs ${server} --alter ${words}`)).hints.join();
  const setting = 'replica.lag.time.max.ms=10000';
  const command = `kafka-lab broker restart 1 2 3 --broker-config ${setting}`;
  expect(await hintFor(`--broker-defaults --add-config ${setting}`)).toContain(command);
  await succeed(command);
  expect((await succeed('kafka-lab broker config 3')).out).toContain(setting);
  expect(await hintFor(`--broker 2 --add-config ${setting}`)).toContain('restart 2 --broker-config');
  expect(await hintFor('--broker 2 --add-config node.id=7')).not.toContain('--broker-config');
  await succeed('kafka-lab broker stop 3');
  expect(await hintFor(`--broker 2 --add-config ${setting}`)).toContain('are in sync: kafka-lab broker restart ID');
});

test('a pipe gets the guess of a terminal', async () => {
  expect(guessIn(await terminalFolder().run('kafka-lab wait 5m', { isTerminal: false }))).toBe('clock advance 5m');
});

test('each meaning names a command that exists', async () => {
  const { succeed } = terminalFolder();
  const commands = [meaningsAlone, endings, ...Object.values(meanings)].flatMap((rows) =>
    rows.flatMap(([, ...each]) => each),
  );
  for (const names of new Set(commands.map((each) => each.replace(/ --help$|(?<=controller|zookeeper) restart$/, ''))))
    if (!names.startsWith('kafka-') && names !== '--version')
      expect((await succeed(`kafka-lab ${names} --help`)).out).toContain(`Usage: kafka-lab ${names} `);
});
