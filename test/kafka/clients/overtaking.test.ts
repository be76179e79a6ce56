import { expect, test } from 'vitest';
import { User } from '../../features/course/share/user';

const topic = '--bootstrap-server localhost:9093 --topic t';
const inFlight = 'max.in.flight.requests.per.connection';

/** Writes the numbers 0 to 11, while the leader freezes after the third. Returns the topic's values. */
async function valuesAfterFreeze(settings: string): Promise<string> {
  const load = '--num-records 12 --throughput 10 --payload-monotonic';
  const values = await new User().ok(
    'kafka-lab init --seed 7',
    `kafka-topics ${topic} --create --replica-assignment 1:2:3`,
    'kafka-lab fault pause 1 --after 300ms',
    `kafka-producer-perf-test ${topic} ${load} --command-property ${settings}`,
    `kafka-console-consumer ${topic} --partition 0 --offset 0 --max-messages 12`,
  );
  return values.trim().replaceAll('\n', ' ');
}

// Kafka 4.3.1 also reversed the five batches whose requests timed out together.
test.each([
  ['enable.idempotence=false', '0 1 2 7 6 5 4 3 8 9 10 11'],
  [`enable.idempotence=false ${inFlight}=5`, '0 1 2 7 6 5 4 3 8 9 10 11'],
  [`enable.idempotence=false ${inFlight}=2`, '0 1 2 4 3 5 6 7 8 9 10 11'],
  [`enable.idempotence=false ${inFlight}=1`, '0 1 2 3 4 5 6 7 8 9 10 11'],
  [`enable.idempotence=true ${inFlight}=5`, '0 1 2 3 4 5 6 7 8 9 10 11'],
])('with %s, the retries give the order %s', async (settings, order) => {
  expect(await valuesAfterFreeze(settings)).toBe(order);
});

test('after an expiry, an idempotent producer begins a new epoch at sequence 0, as in Kafka 4.3.1', async () => {
  const user = new User();
  await user.ok(
    'kafka-lab init --seed 7',
    `kafka-topics ${topic} --create --replica-assignment 1`,
    'kafka-lab fault pause 1 --after 1s',
    'kafka-lab fault resume 1 --after 6s',
  );
  const timeouts = '--command-property delivery.timeout.ms=3000 request.timeout.ms=2000';
  const { stderr } = await user.run(
    `kafka-producer-perf-test ${topic} --num-records 8 --throughput 1 --record-size 1 ${timeouts}`,
  );
  expect(stderr).toContain('Expiring 1 record(s)');
  expect(stderr).not.toContain('OUT_OF_ORDER_SEQUENCE_NUMBER');
  const dump = await user.ok('kafka-dump-log --files /var/kafka/data-1/t-0/00000000000000000000.log');
  expect(dump).toMatch(/baseOffset: 1 .* baseSequence: 0 .* producerEpoch: 1 /);
});
