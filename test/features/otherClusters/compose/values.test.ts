// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the syntax of a compose file
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { User } from '../../course/share/user';

const init = 'kafka-lab init --compose compose.yaml';

function userWith(serviceLine: string, rack: string | undefined, files: Readonly<Record<string, string>>): User {
  const user = new User();
  mkdirSync(join(user.folder, 'sub'));
  for (const [name, text] of Object.entries(files)) user.write(name, text);
  user.write(
    'compose.yaml',
    `services:
  kafka:
    image: apache/kafka:4.1.0
    ports: ["9092:9092"]
    ${serviceLine}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      ${rack === undefined ? '' : `KAFKA_BROKER_RACK: ${rack}`}
`,
  );
  return user;
}

const extended = { 'sub/base.yaml': 'services:\n  base:\n    env_file: k.env\n', 'sub/k.env': 'KAFKA_BROKER_RACK=sub' };

// The expected values are those of `docker-compose config`.
test.each([
  ['sub', 'extends: {file: sub/base.yaml, service: base}', undefined, extended],
  ['60000', '', '60_000', {}],
  ['60_000', '', '"60_000"', {}],
  ['work', '', '${COMPOSE_PROJECT_NAME}', {}],
  ['rz', 'env_file: [a.env, b.env]', undefined, { 'a.env': 'Z=z', 'b.env': 'KAFKA_BROKER_RACK=r$Z' }],
  ['dot', 'env_file: k.env', undefined, { 'k.env': 'KAFKA_BROKER_RACK\r\n', '.env': 'KAFKA_BROKER_RACK=dot' }],
  ['null', 'env_file: k.env', '', { 'k.env': 'KAFKA_BROKER_RACK=f' }],
])('a broker gets the value %s, as with Docker Compose', async (expected, serviceLine, rack, files) => {
  const describe = 'kafka-configs --bootstrap-server localhost:9092 --broker 1 --describe --all';
  expect(await userWith(serviceLine, rack, files).ok(init, describe)).toContain(` broker.rack=${expected} `);
});

test('the format of an env_file is refused', async () => {
  const user = userWith('env_file: [{path: k.env, format: raw}]', undefined, { 'k.env': 'A=a$b' });
  expect((await user.run(init)).stderr).toContain('does not read env_file.format');
});
