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

test('tee does not store the line that meets a closed pipe', async () => {
  const script = 'for i in 1 2 3; do echo $i; sleep 10; done | tee copy | head -n 1 >/dev/null; cat copy';
  expect(await outputInFourWays(script)).toBe('1\n');
});

test('kill ends a loop at once, and the tool that it has started goes on', async () => {
  const script = `while sleep 1; do kafka-console-consumer $B --topic pay --max-messages 1 | cat; echo next
    done >got 2>/dev/null &
    sleep 5; kill $!; wait $!; date "+$? %S"
    kafka-lab produce pay late >/dev/null; sleep 5; cat got`;
  expect(await outputInFourWays(script)).toBe('143 05\nlate\n');
});

test('a link has the same history if a consumer wakes during the waits of a producer', async () => {
  const cluster = await newCluster();
  await cluster.shell(`pay='--bootstrap-server localhost:9094 --topic pay'
    kafka-lab broker kill 1 --after 2s
    kafka-console-consumer $pay --group g &
    kafka-verifiable-producer $pay --throughput 5 --max-messages 100; kill $!`);
  expect(await cluster.run('kafka-lab share')).toMatchObject({
    stderr: expect.not.stringContaining('in the history differ'),
    exitCode: 0,
  });
});
