import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const compose = `services:
  kafka:
    image: apache/kafka:4.1.1
    ports: ["9092:9092"]
    volumes: ["./server.properties:/mnt/shared/config/server.properties"]`;
const combined = `node.id=4
process.roles=broker,controller
listeners=PLAINTEXT://:9092,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://localhost:9092
controller.listener.names=CONTROLLER
controller.quorum.voters=4@localhost:9093
log.dirs=/var/lib/kafka/data`;
const added = `broker.id=4
listeners=PLAINTEXT://:9095
zookeeper.connect=localhost:2181
log.dirs=/data/4`;

describe.each([
  ['init --compose compose.yaml --seed 7 --force', combined],
  ['broker add --properties server.properties', added],
])('%s reads a properties file as Java does', (command, settings) => {
  async function readFileWith(start: string, encoding: BufferEncoding) {
    const { folder, run, succeed, write } = terminalFolder();
    write('compose.yaml', compose);
    writeFileSync(join(folder, 'server.properties'), `${start}num.partitions=7\n${settings}\n`, encoding);
    await succeed('kafka-lab init --seed 7 --profile 3.9-zk');
    const { exitCode, out, err } = await run(`kafka-lab ${command}`, { isTerminal: false });
    return { exitCode, text: out + err, config: (await run('kafka-lab broker config 4')).out };
  }

  test.each(['latin1', 'utf8'] as const)('a comment may be in %s', async (encoding) => {
    expect((await readFileWith('# Gr\u00f6\u00dfe\n', encoding)).config).toContain('num.partitions=7');
  });

  test('a byte order mark hides the first setting, and a warning says so', async () => {
    const { text, config } = await readFileWith('\ufeff', 'utf8');
    expect(text).toContain('server.properties begins with a byte order mark');
    expect(config).toContain('log.dirs=');
    expect(config).not.toMatch(/^num.partitions=7/m);
  });

  test('UTF-16 is refused by its name', async () => {
    expect(await readFileWith('\ufeff', 'utf16le')).toMatchObject({
      exitCode: 1,
      text: expect.stringContaining('server.properties is UTF-16'),
    });
  });
});
