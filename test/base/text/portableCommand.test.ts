import { expect, test } from 'vitest';
import { portableCommand } from '../../../src/base/text/portableCommand';

test.each([
  ['kafka-lab clock advance 40s', 'kafka-lab clock advance 40s'],
  ['kafka-topics.sh --list', 'kafka-topics --list'],
  ['kafka-topics --create \\\n  --replica-assignment 1:2,2:3', 'kafka-topics --create --replica-assignment "1:2,2:3"'],
  ["kafka-lab produce 주문 'ann pays 10' --time -1", 'kafka-lab produce 주문 "ann pays 10" --time -1'],
  ["kafka-lab explain --line 'LINE'", 'kafka-lab explain --line "LINE"'],
  ["kafka-configs --add-config 'a.b=[x,y]'", 'kafka-configs --add-config "a.b=[x,y]"'],
  ['kafka-run-class -Da.b=c -x:y @file a\\ b', 'kafka-run-class "-Da.b=c" "-x:y" "@file" "a b"'],
  ['zookeeper-shell localhost:2181 ls /brokers/ids', 'zookeeper-shell localhost:2181 ls /brokers/ids'],
])('%s is %s in every shell', (command, expected) => {
  expect(portableCommand(command)).toBe(expected);
});

test.each([
  'echo tea',
  'grep ISR server.log',
  'KAFKA_LAB_FROM=inside kafka-topics --list',
  'kafka-topics --list | sort',
  'kafka-lab log 1 > server.log',
  'kafka-lab status; kafka-lab events',
  'kafka-lab status # why',
  'kafka-lab status\nkafka-lab events',
  "kafka-console-producer <<'EOF'\na\nEOF",
  'kafka-lab open "$(cat link.txt)"',
  'kafka-lab import ~/a.db',
  'kafka-lab import *.db',
  "kafka-lab produce t 'open",
  ...[
    '',
    '{"a":1}',
    '$x',
    '%PATH%',
    'a!',
    '~',
    'a&b',
    'a|b',
    'a^b',
    'a>b',
    'a`b',
    'a\\',
    '“a”',
    '--',
    '--%',
    'a\tb',
  ].map((word) => `kafka-lab produce t '${word}'`),
])('%j needs bash', (command) => {
  expect(portableCommand(command)).toBeUndefined();
});
