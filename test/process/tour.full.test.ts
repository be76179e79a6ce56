import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { hasScript } from '../machine';
import { launcherText, projectFolder, Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterEach(() => {
  sandbox.remove();
});

test.each(['2.8-zk', '3.9-zk', '3.9-kraft', '4.3-kraft'])('the tour runs to its end in %s', (profile) => {
  const answer = sandbox.run(`kafka-lab tour --profile ${profile}`, { TMPDIR: sandbox.folder });
  expect(answer.stderr).toBe('');
  // The high watermark differs between the releases.
  const text = answer.stdout.replace(/ \|( is the high watermark.*)?/g, '').replace(/\s+/g, ' ');
  const [early, all] = ['[paid] [shipped]', '[paid] [shipped] [late]'];
  expect(text).toContain(`broker 1 leader ${all} broker 2 killed ${early} broker 3 killed ${early} The record`);
  expect(text).toContain(`killed ${all} broker 2 out of sync ${early} broker 3`);
  expect(text).toContain(
    `broker 1 in sync ${early} broker 2 leader ${early} broker 3 in sync ${early} lost ~~[late]~~ A`,
  );
  expect(text.match(/(?<=Leader: )\w+/g)).toEqual(['1', '2', '1', '1', 'none', '2']);
  expect(text).not.toMatch(/elr|epoch/i);
  expect(text).toMatch(/produce orders careful --acks all \S+NotEnoughReplicasException/);
  expect(text).toContain('Completed updating config for topic orders.');
  expect(answer.exitCode).toBe(0);
});

test('the line at the end of the tour puts the tools on the PATH in any folder', () => {
  const { stdout: tour } = sandbox.shell(`${launcherText} tour`, { PATH: process.env.PATH });
  const [line] = /eval .*/.exec(tour);
  const { stdout } = sandbox.shell(`cd / && ${line} && type -p kafka-configs`, { PATH: process.env.PATH });
  expect(stdout).toBe(`${join(projectFolder, 'dist/path/kafka-configs')}\n`);
});

test('the tour ends without that line if the tools are on the PATH', () => {
  expect(sandbox.shell('type kafka-topics; kafka-lab tour').stdout).toContain(
    'Your turn. Start the first lab:\n\n    kafka-lab learn\n',
  );
});

test('with a Korean locale, the output of kafka-lab inside the tour is Korean too', () => {
  const { stdout } = sandbox.shell('kafka-lab tour', { TMPDIR: sandbox.folder, LC_ALL: 'ko_KR.UTF-8' });
  expect(stdout).toMatch(/브로커 2 +리더 +\[paid\]/);
  expect(stdout.match(/^\d+\. .*[가-힣]/gm)).toHaveLength(12);
  expect(stdout).not.toMatch(/acknowledged|Wrote|Made a cluster/);
});

test('the same seed and commands print the same bytes', () => {
  const play = () =>
    sandbox.run('kafka-lab tour', { TMPDIR: sandbox.folder }).stdout.replace(/kafka-lab-tour-[\w-]+/g, '');
  expect(play()).toBe(play());
});

test.runIf(hasScript)('on a terminal each step waits for a key, and q quits', async () => {
  // Pairs of a text to wait for and the key to press then.
  const keys = [
    ['(Step 1 of 12', 'x'],
    ['(Step 2 of 12', 'q'],
  ] as const;
  const output = await sandbox.onTerminal('kafka-lab tour', keys, { TMPDIR: sandbox.folder });
  expect(output).toContain('(Step 2 of 12. Press any key to go on, q to quit)');
  expect(output).not.toContain('(Step 3 of 12');
  expect(output).toContain('kafka-lab learn');
});

test('the tour does not say that a fresh record is on the disk', () => {
  const text = sandbox.run('kafka-lab tour', { TMPDIR: sandbox.folder }).stdout.replace(/\s+/g, ' ');
  expect(text.match(/[^.]*disk[^.]*/g)).toEqual([expect.stringMatching(/memory at first, and reaches the disk later/)]);
});

test.runIf(hasScript)('on a terminal, the learner may guess before the three main results, and go on', async () => {
  const guesses = { 6: '2', 10: '1', 12: '' };
  const keys = Array.from({ length: 12 }, (_, index) => index + 1).flatMap((step) => [
    ...(step in guesses ? [['Just show me', `${guesses[step]}\r`] as const] : []),
    [`(Step ${step} of 12`, 'x'] as const,
  ]);
  keys.push(['go on with the course', '\r'], ['lab 1.1', 'quit\r']);
  const output = await sandbox.onTerminal('kafka-lab tour', keys, { TMPDIR: sandbox.folder });
  expect(output).toMatch(/Core path: 0 of \d+ labs\./);
  expect(output.match(/(?:You guessed right|Your guess was not right)\. Broker 2 \w+/g)).toEqual([
    'You guessed right. Broker 2 leads',
    'Your guess was not right. Broker 2 has',
  ]);
  expect(output).toContain("\nA follower's log must match");
  // The loss appears only after the last guess.
  const struck = /(?:~~|\u001b\[9m)\[late\]/;
  expect(output.search(struck)).toBeGreaterThan(output.lastIndexOf('Just show me'));
});
