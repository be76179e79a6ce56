import { afterEach, expect, test } from 'vitest';
import { Sandbox } from '../../../../process/sandbox';

let sandbox: Sandbox;
afterEach(() => sandbox.remove());

const run = (command: string) => (/["'|]/.test(command) ? sandbox.shell(command) : sandbox.run(command));

/** Starts a lab (fixtures/labs has them by number), skips to a step, and answers the questions of that step. */
function goToStep(lab: number, step: number): void {
  sandbox = new Sandbox();
  run(`kafka-lab lab start ${lab}`);
  for (let skipped = 1; skipped < step; skipped++) run('kafka-lab lab skip');
  while (JSON.parse(run('kafka-lab lab status --format json').stdout).data.step.question) run('kafka-lab lab answer 1');
}

/** The step's own hint, and the two of its hidden block. */
function takeHints(): void {
  for (let count = 0; count < 3; count++) expect(run('kafka-lab lab hint').stdout).toContain('Still stuck?');
}

const setRetention =
  'kafka-configs --bootstrap-server localhost:9092 --alter --entity-type topics --add-config retention.ms=3600000';

/** The commands that a lab's output shows, without their line breaks. */
const commandsIn = (page: string) =>
  Array.from(page.replace(/ \\\n\s+/g, ' ').matchAll(/^ {4}\$ (.*)$/gm), ([, command]) => command!).filter(
    (command) => !command.includes('write it yourself'),
  );

test.each([
  [1, 1, ['kafka-topics --bootstrap-server localhost:9092 --create --topic orders'], '--delete --topic orders'],
  [1, 3, ['kafka-lab broker stop 1'], 'undo'],
  [4, 1, ['kafka-lab broker stop 2', 'kafka-lab clock advance 20s'], 'undo 2'],
  [6, 1, ['kafka-lab produce orders one two', 'kafka-lab fault slow-follower 3'], 'undo 2'],
  [6, 2, ['kafka-lab fault pause 2'], 'fault resume 2'],
  [7, 1, ['kafka-lab fault slow-follower 2'], 'fault clear 2'],
  [7, 1, ['kafka-lab fault slow-follower 2', 'kafka-lab produce orders one --acks all'], 'undo 2'],
  [19, 2, [`${setRetention} --entity-name clicks`], 'clicks --delete-config retention.ms'],
])(
  'lab %i, step %i: after %j the check names the mistake, and its commands finish the step',
  (lab, step, typed, repair) => {
    goToStep(lab, step);
    for (const command of typed) run(command);
    const { stdout } = run('kafka-lab lab check');
    expect(stdout).toContain(`The step went wrong at this command: ${typed[0]}\n`);
    expect(commandsIn(stdout)[0]).toContain(repair);
    for (const command of commandsIn(stdout)) run(command);
    expect(run('kafka-lab lab check').exitCode).toBe(0);
  },
);

test('the way out of a mistake names only the tool of a hidden command', () => {
  goToStep(4, 2);
  run('kafka-lab fault slow-follower 1');
  const { stdout } = run('kafka-lab lab check');
  expect(stdout).toContain('kafka-lab broker start … (write it yourself');
  const [repair, ...shown] = commandsIn(stdout);
  expect(repair).toContain('fault clear 1');
  for (const command of [repair, 'kafka-lab broker start 2', ...shown]) expect(run(command).exitCode, command).toBe(0);
  expect(run('kafka-lab lab check').exitCode).toBe(0);
});

test("a hint gives the lab's reason for a mistake, then the commands to continue with", () => {
  goToStep(6, 1);
  run('kafka-lab produce orders one two --acks 1');
  const { stdout } = run('kafka-lab lab hint');
  expect(stdout).toMatch(/must be slow before you write.*You ran this command too early/s);
  expect(commandsIn(stdout)[0]).toBe('kafka-lab undo');
});

test('after the last hint, lab hint shows the remaining commands, and at the goal it shows no hint', () => {
  goToStep(6, 1);
  run('kafka-lab fault slow-follower 3');
  takeHints();
  const remaining = commandsIn(run('kafka-lab lab hint').stdout);
  expect(remaining[0]).toBe('kafka-lab produce orders one two --acks 1');
  run(remaining[0]!);
  expect(run('kafka-lab lab hint').stdout).toContain('You have reached the goal');
});

test('hints do not show a solution that the learner should find', () => {
  goToStep(19, 3);
  takeHints();
  expect(run('kafka-lab lab hint').stdout).toContain('No other hint now');
});

test('a hint names a command that helps, also after a mistake that the lab does not know', () => {
  goToStep(4, 1);
  run('kafka-lab broker stop 1');
  expect(commandsIn(run('kafka-lab lab hint').stdout)[0]).toBe('kafka-lab broker start 1');
  expect(JSON.parse(run('kafka-lab lab hint --format json').stdout).data).toEqual({
    step: 1,
    hint: null,
    commands: [],
    repair: 'kafka-lab broker start 1',
  });
  run('kafka-lab broker start 1');
  expect(run('kafka-lab lab hint').stdout).toContain('kafka-lab broker kill 2');
});

test('a leader that was killed instead of stopped also finishes step 3 of lab 4', () => {
  goToStep(4, 3);
  run('kafka-lab broker kill 3');
  run('kafka-lab clock advance 20s');
  expect(run('kafka-lab lab check').exitCode).toBe(0);
});

test('a failed check names mistyped topics and settings that Kafka accepted', () => {
  goToStep(19, 1);
  run('kafka-lab produce order tea');
  run('kafka-configs --bootstrap-server localhost:9092 --alter --broker-defaults --add-config retention.ms=1');
  expect(run('kafka-lab lab check').stdout.match(/^Note: .*?"\./gm)).toEqual([
    'Note: this lab does not use the topic "order".',
    'Note: brokers have no setting "retention.ms".',
  ]);
  for (const command of commandsIn(run('kafka-lab lab solution').stdout)) run(command);
  run('kafka-lab lab next');
  // "3번" is Korean for "number 3".
  expect(run('kafka-lab lab answer 3번').stdout).toContain('Your guess: "One hour');
  expect(run('kafka-lab lab check').stdout).not.toContain('Note:');
});

test('in lab 5 the answer "10 seconds" is really wrong: the preferred leader is not back after a minute', () => {
  goToStep(5, 4);
  run('kafka-lab clock advance 1m');
  expect(run('kafka-lab lab check').stdout).toContain('✗ leader of payments-0 is 2');
});

test('a skipped step names the files that later steps need', () => {
  goToStep(14, 2);
  expect(run('kafka-lab lab skip').stdout).toMatch(/Create them with:\n.*echo .*> plan\.json\n/);
});

test('a Korean lab shows Korean output, and refuses in Korean', () => {
  sandbox = new Sandbox();
  run('kafka-lab lab start 6 --lang ko');
  expect(run('kafka-lab lab answer 1').stdout).toContain('orders에 레코드 2개를 썼습니다');
  expect(run('kafka-lab broker start 1')).toMatchObject({ stderr: '브로커 1은 이미 실행 중입니다\n', exitCode: 1 });
  expect(run('kafka-lab broker stop 7').stderr).toBe('브로커 7이 없습니다. 사용할 수 있는 ID: 1, 2, 3\n');
  expect(run('kafka-lab clock advance 20').stderr).toContain('단위가 없습니다. 20s, 20m, 20h처럼');
});
