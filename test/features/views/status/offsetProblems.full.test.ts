import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../../../property/console';

const servers = '--bootstrap-server localhost:9092';
const consume = `kafka-console-consumer ${servers} --topic t --group bills --from-beginning --timeout-ms 9000`;
const reset = `kafka-consumer-groups ${servers} --group bills --topic t --reset-offsets --to-latest --execute`;

const onlyPastLoss = /lag 0\. Group bills had consumed t-0 up to offset 3\. [^.]* were lost: [^.]*\. $/;

test.each([
  ['2.8-zk', consume, 'e\nf\ng\nh\n'],
  ['4.3-kraft', consume, 'e\nf\ng\nh\n'],
  ['4.3-kraft', reset, 'h\n'],
])('%s names the problems of an offset from %s', async (profile, commit, laterRead) => {
  const shell = new Console();
  onTestFinished(() => shell.remove());
  const explainAfter = async (...lines: string[]) => {
    for (const line of lines) expect((await shell.run(line)).exitCode, line).toBe(0);
    return (await shell.run('kafka-lab explain bills')).out.replace(/\s+/g, ' ');
  };
  const ahead = await explainAfter(
    `kafka-lab init --seed 7 --profile ${profile}`,
    `kafka-topics ${servers} --create --topic t --replica-assignment 2:3 --config retention.ms=3600000`,
    'kafka-lab produce t a',
    commit,
    'kafka-lab broker stop 3',
    'kafka-lab produce t b c d',
    commit,
    'kafka-lab broker stop 2',
    'kafka-lab broker start 3',
    `kafka-leader-election ${servers} --election-type unclean --topic t --partition 0`,
  );
  for (const text of [ahead, (await shell.run('kafka-lab status')).out])
    expect(text).toMatch(/-3 \(ahead of the log\).*unclean election of broker 3.*offsets 1 to 3/s);
  const diverged = await explainAfter('kafka-lab produce t e f g h');
  expect(diverged).toMatch(/was ahead.*offsets 1 to 3/);
  expect(diverged.includes('goes back to offset 1')).toBe(laterRead.startsWith('e'));
  expect((await shell.run(consume)).out).toBe(laterRead);
  expect(await explainAfter()).toMatch(onlyPastLoss);
  expect(await explainAfter('kafka-lab produce t i j', 'kafka-lab clock advance 2h')).toContain('lag of 2 on deleted');
  expect(await explainAfter('kafka-lab clock advance 8d')).toContain('in t-0 expired at 2026-01-08');
  expect(await explainAfter(reset)).toMatch(onlyPastLoss);
});
