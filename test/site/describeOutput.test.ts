import { expect, test } from 'vitest';
import { isPastedOutput } from '../../src/site/paste/describeOutput';

const line = '\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2';

test.each([
  [line, true],
  [`$ kafka-topics.sh --describe\n${line.replaceAll('\t', '  ')}`, true],
  ['    partition 0, leader 1, replicas: 1,2, isrs: 1,2', true],
  [`cat > topics.txt <<EOF\n${line}\nEOF`, false],
  [`echo '${line}' > topics.txt`, false],
  ['kafka-topics --bootstrap-server localhost:9092 --describe', false],
])('pasting %j at the prompt asks for a copy: %s', (text, expected) => {
  expect(isPastedOutput(text)).toBe(expected);
});
