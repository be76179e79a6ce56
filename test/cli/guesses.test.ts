import { expect, test } from 'vitest';
import { endings, meanings, meaningsAlone } from '../../src/cli/meanings';
import { terminalFolder } from '../features/advice/explain/terminalFolder';

const server = '--bootstrap-server localhost:9092';
const guessIn = ({ err }: { err: string }) => /Did you mean (.*)\?\)/.exec(err)?.[1]?.replaceAll('kafka-lab ', '');

test.each<[string, Record<string, string | undefined>]>([
  [
    'init --seed 7',
    {
      'broker reboot 2': 'broker stop 2 && broker start 2',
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

test('a pipe keeps its guess', async () => {
  expect(guessIn(await terminalFolder().run('kafka-lab wait 5m', { isTerminal: false }))).toBe('init');
});

test('each meaning names a command that exists', async () => {
  const { succeed } = terminalFolder();
  const commands = [meaningsAlone, endings, ...Object.values(meanings)].flatMap((rows) =>
    rows.flatMap(([, ...each]) => each),
  );
  for (const names of new Set(commands.map((each) => each.replace(/ (?:--help|restart)$/, ''))))
    if (!names.startsWith('kafka-'))
      expect((await succeed(`kafka-lab ${names} --help`)).out).toContain(`Usage: kafka-lab ${names} `);
});
