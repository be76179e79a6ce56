import '../../../useNodeHost';
import { expect, test } from 'vitest';
import type { ClusterLink, LinkStep } from '../../../../src/features/course/share/link';
import { scriptStepsOf } from '../../../../src/features/waysIn/scripts/scriptSteps';

const consumer = 'kafka-console-consumer --bootstrap-server localhost:9092 --topic t --group g';
const producer = 'kafka-console-producer --bootstrap-server localhost:9092 --topic t';

test('commands from three terminals come one after the other', () => {
  const steps: LinkStep[] = [
    { words: consumer.split(' ') },
    { words: producer.split(' ') },
    { of: 1, input: 'a\n' },
    { of: 0 },
    { of: 1, input: 'b\n' },
    { words: ['kafka-lab', 'broker', 'stop', '1'], times: [[0, 7000]] },
    { of: 1, input: 'c\n', end: true },
    { of: 0, signal: 130 },
  ];
  const link = { steps, plan: { startMs: 0 }, endMs: 9000 } as unknown as ClusterLink;
  expect(scriptStepsOf(link, [0, 0, 0, 0, 0, 8000, 8000, 8000], 5000)).toMatchObject([
    { pauseMs: 0, command: `${consumer} --timeout-ms 5000` },
    { pauseMs: 0, command: `printf '%s\\n' a b | ${producer}` },
    { pauseMs: 7000, startMs: 7000, command: 'kafka-lab broker stop 1' },
    { pauseMs: 0, command: `echo c | ${producer}` },
    { pauseMs: 0, command: `${consumer} --timeout-ms 5000` },
    { pauseMs: 1000, command: undefined },
  ]);
});
