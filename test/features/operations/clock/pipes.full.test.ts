import { expect, test } from 'vitest';
import { realTimeNote } from '../../../../src/base/text/realTimeNote';
import { inBash, newCluster, outputInFourWays, withoutBash } from './fourWays';

const topic = '--bootstrap-server localhost:9094 --topic t';

test('a paced producer meets an outage after its linger, and a consumer prints at that time', async () => {
  const script = `kafka-topics ${topic} --create --replica-assignment 3:1:2 --config min.insync.replicas=2 >/dev/null
    kafka-lab broker stop 1 2 --after 11s; kafka-lab broker start 1 2 --after 21s
    kafka-console-consumer ${topic} --max-messages 2 2>/dev/null | while read -r line; do date "+$line %S"; done &
    for line in a b c; do echo $line; sleep 10; done | kafka-console-producer ${topic} --timeout 3000 2>/dev/null
    wait`;
  expect(await outputInFourWays(script)).toBe('a 03\nc 23\n');
  expect(withoutBash(script)).toMatchObject({ stdout: 'a 03\nc 23\n', stderr: '' });
});

test("a helper's job follows the clock, with a note", async () => {
  const script = `exec 3< <(sh -c '(sleep 600; date +%R) &' 2>&1); read -r note <&3; sleep 900; echo "$note"; cat <&3`;
  expect(inBash(await newCluster(), script).stdout).toBe(`${realTimeNote('en', 'left-job')}\n00:10\n`);
});

test('a filter behind a paced loop outlives its reader until its next write', async () => {
  const script = 'for i in 1 2 3 4; do echo $i; sleep 10; done | cat | head -n 1; date +%S';
  expect(await outputInFourWays(script)).toBe('1\n20\n');
});
