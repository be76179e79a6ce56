import '../../../useNodeHost';
import { expect, test } from 'vitest';
import { withoutPasswords } from '../../../../src/features/waysIn/scripts/scriptPasswords';

const alter = 'kafka-configs --alter --add-config';

test.each([
  [
    `${alter} ssl.key.password=s3,log.retention.ms=1 | cat`,
    `${alter} ssl.key.password=hidden,log.retention.ms=1 | cat`,
  ],
  [`${alter} 'SCRAM-SHA-256=[password=s$3]'`, `${alter} 'SCRAM-SHA-256=[password=hidden]'`],
  [`x=$(${alter} ssl.key.password=s3)`, `x=$(${alter} ssl.key.password=hidden)`],
  [`P='s 3'\n${alter} "ssl.key.password=$P"`, `P=hidden\n${alter} "ssl.key.password=$P"`],
  ["export DB_PASSWORD='s;3' A=b", 'export DB_PASSWORD=hidden A=b'],
  [String.raw`printf 'ssl.key.password=s3\nacks=1\n' > a`, String.raw`printf 'ssl.key.password=hidden\nacks=1\n' > a`],
  [
    'cat > a <<END\nsasl.jaas.config=x \\\n  user_a="s3";\nacks=1\nEND',
    'cat > a <<END\nsasl.jaas.config=hidden\nacks=1\nEND',
  ],
  [
    "echo 'addauth digest ann:s3' | zookeeper-shell h:2181",
    "echo 'addauth digest ann:hidden' | zookeeper-shell h:2181",
  ],
  ['zookeeper-shell h:2181 addauth digest ann:s3', 'zookeeper-shell h:2181 addauth digest ann:hidden'],
  ['# Log in with password=s3', '# Log in with password=hidden'],
])('%s', (script, expected) => {
  expect(withoutPasswords(script)).toBe(expected);
  expect(withoutPasswords(expected)).toBe(expected);
});

test.each([
  "# The secret: it's the ISR.",
  `${alter} "$NAME=$VALUE" \\\n  --topic 'a'"b"`,
  'kafka-console-consumer --property print.key=true',
  'echo k=v | kafka-console-producer --property key.separator==',
  "kafka-lab assert 'topic t overrides retention.ms=1'",
])('it keeps %s', (script) => {
  expect(withoutPasswords(script)).toBe(script);
});
