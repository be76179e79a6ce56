import Database from 'better-sqlite3';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readCall } from '../../../../src/cli/readCall';
import { kindOf } from '../../../../src/features/course/drills/playing/moves';
import { server, User } from '../../course/share/user';

async function newUser(options = '--seed 7'): Promise<User> {
  const user = new User();
  await user.ok(`kafka-lab init ${options}`, `kafka-topics ${server} --create --topic t --replica-assignment 1:2:3`);
  return user;
}

const lab = (user: User, ...lines: readonly string[]) => user.ok(...lines.map((line) => `kafka-lab ${line}`));

async function scheduledLines(user: User): Promise<readonly string[]> {
  return (await lab(user, 'status')).split('\n').filter((line) => /^(?:Pending|Failed)/.test(line));
}

test.each(['2.8-zk', '4.3-kraft'])(
  'with %s, the nodes log the same as if the commands were typed later',
  async (id) => {
    const commands = [
      'fault delay 1 2 200ms',
      'fault slow-follower 3',
      'fault lose-ack t-0',
      'fault cut 2 3 --outgoing',
      'fault clear',
      'fault pause 3',
      'fault resume 3',
      'broker stop 1 --no-wait',
      'fault lose-disk 1',
      'broker start 1 --no-wait',
      'broker kill 2',
      'fault fill-disk 3',
    ];
    const [typing, planning] = [await newUser(`--seed 7 --profile ${id}`), await newUser(`--seed 7 --profile ${id}`)];
    for (const [at, command] of commands.entries()) {
      await lab(typing, 'clock advance 1m', command);
      await lab(planning, `${command} --after ${at + 1}m`);
    }
    await lab(planning, `clock advance ${commands.length}m`, 'verify');
    expect(await scheduledLines(planning)).toEqual([]);
    // Timers have records of their own, which shift the offsets that serve as epochs and session ids.
    const shiftedNumbers = /0x[\da-f]+|(?<=[bB]roker ?[eE]poch\)?[=: ]+(?:is )?|offset )\d+|(?<=\/ids\/1 is: ).*/g;
    const logOf = async (user: User) => (await lab(user, 'log 1')).replace(shiftedNumbers, 'N');
    expect(await logOf(planning)).toBe(await logOf(typing));
    expect(await lab(planning, 'broker list')).toBe(await lab(typing, 'broker list'));
  },
);

test('the file has only the fields of an action, and none of the options of its command', async () => {
  const user = await newUser();
  await lab(user, 'fault lose-disk 1 --unformatted --after 1m', 'fault fill-disk 2 --dir /var/kafka/data-2 --after 2m');
  const database = new Database(user.file, { readonly: true });
  onTestFinished(() => void database.close());
  const stored = database.prepare<[], string>('SELECT data FROM scheduled_action ORDER BY id').pluck().all();
  expect(stored.map((text) => JSON.parse(text).action)).toEqual([
    { kind: 'lose-disk', ids: [1], unformatted: true },
    { kind: 'fill-disk', ids: [2], dir: '/var/kafka/data-2' },
  ]);
});

test('a pending action survives undo, a snapshot and a link', async () => {
  const user = await newUser();
  const pending = ['Pending, due in 15.0 s: kafka-lab broker kill 1 --after 20s'];
  await lab(user, 'broker kill 1 --after 20s', 'clock advance 5s', 'snapshot save before');
  const receiver = new User();
  await lab(receiver, `open ${await user.link()} --yes`);
  expect(await scheduledLines(receiver)).toEqual(pending);
  for (const back of ['snapshot restore before', 'undo']) {
    await lab(user, 'settle', "assert 't-0 leader 2'", back, "assert 'broker 1 running'", 'verify');
    expect(await scheduledLines(user)).toEqual(pending);
  }
  await lab(user, 'broker kill 2 --after 1s', 'undo');
  expect(await scheduledLines(user)).toEqual(pending);
});

test('a live clock runs the action at its time, although no command runs then', async () => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(Date.UTC(2026, 0, 1));
  onTestFinished(() => now.mockRestore());
  const user = await newUser('--seed 7 --clock live');
  await lab(user, 'broker kill 1 --after 20s');
  now.mockReturnValue(Date.UTC(2026, 0, 1, 0, 1));
  expect(await lab(user, 'events')).toMatch(/00:00:20,000 \$ kafka-lab broker kill 1 --after 20s\n.*killed\n/);
});

test('an impossible action changes nothing, and says why', async () => {
  const user = await newUser();
  await lab(user, 'broker kill 1 2 --after 20s', 'broker kill 2', 'settle', "assert 'broker 1 running'", 'verify');
  expect(await scheduledLines(user)).toEqual([
    'Failed at 2026-01-01 00:00:20,000 UTC: kafka-lab broker kill 1 2 --after 20s (broker 2 is not running)',
  ]);
  expect(await lab(user, 'events')).toContain('timer: its action failed: broker 2 is not running');
  expect((await user.run('kafka-lab broker start 1 --after 1s')).stderr).toContain('broker 1 is already running');
  expect(await scheduledLines(user)).toEqual(['Pending, due in 1.0 s: kafka-lab broker start 1 --after 1s']);
});

test('bad input schedules nothing, and only --pending cancels', async () => {
  const user = await newUser();
  for (const [line, problem] of [
    ['broker kill 9 --after 1s', 'no broker 9'],
    ['fault cut 1 9 --after 1s', 'no node 9'],
    ['fault lose-ack t-7 --after 1s', 'no partition t-7'],
    ['broker kill 1 --after 20', 'with its unit'],
    ['broker start 1 --after 1s --broker-config a=b', 'cannot be used with'],
  ])
    expect((await user.run(`kafka-lab ${line}`)).stderr).toContain(problem);
  await lab(user, 'broker kill 1 --after 1s', 'fault cut 3 2 --after 2s', 'fault clear', 'fault clear 2 --pending');
  expect(await scheduledLines(user)).toEqual(['Pending, due in 1.0 s: kafka-lab broker kill 1 --after 1s']);
  await lab(user, 'fault clear --pending', 'settle', "assert 'broker 1 running'");
});

test('a rehearsal ignores pending actions', async () => {
  const user = await newUser();
  const before = await lab(user, 'rehearse restart');
  expect(await lab(user, 'broker kill 2 3 --after 1s', 'rehearse restart')).toBe(before);
});

test.each(['broker kill 1 --after 1h', 'controller stop --after=1h 101'])('%s is closed in a drill', (line) => {
  expect(kindOf(['kafka-lab', ...line.split(' ')], readCall)).toBe('closed');
});
