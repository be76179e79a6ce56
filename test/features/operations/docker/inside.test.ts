import { existsSync, mkdirSync, readFileSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { runAsProgram } from '../../../../src/entry/commands';
import { commandNames } from '../../../../src/features/common/commandsOnPath/links';
import { clusterKind } from '../../../../src/features/operations/docker/clusterKind';
import { newFolder, TestSession } from '../../../host/shell/testSession';
import { composeFile } from './composeFile';

const server = '--bootstrap-server localhost:9092';
const list = `kafka-topics ${server} --list`;
let folder: string;
let shell: TestSession;

async function outputOf(line: string, exitCode = 0): Promise<string> {
  const result = await shell.run(line);
  expect(result.exitCode, `${line}: ${result.output}`).toBe(exitCode);
  return result.output;
}

const textOf = (name: string) => readFileSync(join(folder, name), 'utf8');

beforeEach(async () => {
  folder = newFolder();
  shell = new TestSession({
    folder,
    environment: { HOME: folder, TZ: 'UTC', KAFKA_LAB_HOME: `${folder}/cluster`, XDG_DATA_HOME: folder },
    tools: {
      names: commandNames,
      run: ({ name, argv }, streams) => runAsProgram(name, argv, streams),
      simulatesDocker: (command) => clusterKind(command) === 'compose',
    },
  });
  writeFileSync(join(folder, 'compose.yaml'), composeFile());
  await outputOf('kafka-lab init --compose compose.yaml --seed 1');
  await outputOf(`docker exec kafka-1 kafka-topics ${server} --create --topic pay --replica-assignment 1`);
});
afterEach(() => rmSync(folder, { recursive: true }));

describe('a redirection uses the files of the shell that has it', () => {
  test('in a container', async () => {
    writeFileSync(join(folder, 'both'), 'mine\n');
    for (const path of [`${folder}/both`, `${folder}/only/names`]) {
      const line = `mkdir -p '${folder}/only'; ${list} >'${path}'`;
      expect(await outputOf(`docker exec kafka-1 bash -c "${line}"; docker exec kafka-1 cat '${path}'`)).toBe('pay\n');
    }
    expect(textOf('both')).toBe('mine\n');
    expect(existsSync(join(folder, 'only'))).toBe(false);
  });

  test('around docker exec', async () => {
    await outputOf(`docker exec kafka-1 bash -c "mkdir -p '$PWD'; echo plan >'$PWD/both'"`);
    await outputOf('docker exec kafka-1 cat "$PWD/both" >both; mkdir only; docker exec kafka-1 echo hello >only/f');
    expect([textOf('both'), textOf('only/f')]).toEqual(['plan\n', 'hello\n']);
    expect(await outputOf('docker exec kafka-1 cat "$PWD/both"')).toBe('plan\n');
  });
});

test('two execs and docker cp share the files of a container while they run', async () => {
  const first = 'echo a >>/tmp/log; until [ -f /tmp/copied ]; do sleep 0.01; done; echo c >>/tmp/log; rm /tmp/copied';
  await outputOf(`docker exec kafka-1 bash -c '${first}' &
    until docker exec kafka-1 test -f /tmp/log; do sleep 0.01; done
    docker exec kafka-1 bash -c 'echo b >>/tmp/log; touch /tmp/second'
    docker cp compose.yaml kafka-1:/tmp/copied; wait`);
  expect(await outputOf(`docker exec kafka-1 bash -c 'ls /tmp; cat /tmp/log'`)).toBe('log\nsecond\na\nb\nc\n');
});

test('links and moved folders stay, and docker run keeps only what is in a mount', async () => {
  const make =
    'mkdir -p /tmp/a/b /m; echo 1 >/tmp/a/b/f; ln -s b/f /tmp/a/link; mv /tmp/a /m/a; touch /m/x; mv /m/x /tmp';
  const read = 'cat /m/a/link; ls /m; ls /tmp';
  await outputOf(`docker exec kafka-1 bash -c '${make}'`);
  expect(await outputOf(`docker exec kafka-1 bash -c '${read}'`)).toBe('1\na\nx\n');
  const run = 'docker run -v shared:/m confluentinc/cp-kafka:7.9.0 bash -c';
  expect(await outputOf(`${run} '${make}'`)).toContain('do not reach your computer');
  expect(await outputOf(`${run} '${read}'`)).toBe('1\na\n');
});

test("docker cp does not write through a link in the computer's folder", async () => {
  mkdirSync(join(folder, 'bin'));
  writeFileSync(join(folder, 'mine'), 'mine\n');
  symlinkSync('../mine', join(folder, 'bin/tool'));
  await outputOf(`docker exec kafka-1 sh -c 'echo new >/tmp/tool'; docker cp kafka-1:/tmp/tool bin`);
  expect([textOf('mine'), textOf('bin/tool')]).toEqual(['mine\n', 'new\n']);
  expect(() => readlinkSync(join(folder, 'bin/tool'))).toThrow();
});

test.each(['kafka-server-start', 'kafka-run-class kafka.Kafka', 'kafka-run-class -name a kafka.Kafka'])(
  'a container refuses %s, and a Kafka home gets no logs',
  async (start) => {
    await outputOf('mkdir bin; touch bin/.kafka-lab-home');
    const output = await outputOf(`docker exec kafka-1 ${start} /etc/kafka/kafka.properties`, 1);
    expect(output).toContain('is not simulated. Use docker stop and docker start');
    expect(existsSync(join(folder, 'logs'))).toBe(false);
  },
);

describe('the process of docker exec', () => {
  const consumer = `kafka-console-consumer --bootstrap-server k1:9092 --topic pay --partition 0 --offset earliest`;
  const produce = (value: string) =>
    `echo ${value} | docker exec -i kafka-1 kafka-console-producer ${server} --topic pay`;
  const readAround = async (command: string, event: string) => {
    await outputOf(`${produce('early')}; touch read
      (docker exec kafka-2 ${command} >read 2>/dev/null; echo $? >>read) &
      until grep -q early read; do sleep 0.01; done; ${event}; ${produce('late')}; wait`);
    return textOf('read');
  };

  test.each([
    [`${consumer} --max-messages 2`, 'docker kill kafka-2'],
    [`bash -c '${consumer} --max-messages 2 | cat'`, 'docker stop kafka-2'],
    [`${consumer} --max-messages 2`, 'docker restart kafka-2'],
    [`bash -c 'echo early; sleep 20'`, 'kafka-lab broker kill 2'],
  ])('%s ends at: %s', async (command, event) => {
    expect(await readAround(command, event)).toBe('early\n137\n');
  });

  test('outlives another container', async () => {
    expect(await readAround(`${consumer} --max-messages 2`, 'docker kill kafka-3')).toBe('early\nlate\n0\n');
  });
});

test('cub kafka-ready counts the brokers that the container reaches', async () => {
  expect(await outputOf('docker exec kafka-1 cub kafka-ready -b k1:9092 3 5')).toBe('');
  await outputOf('docker stop kafka-3');
  const ask = (words: string, exitCode: number) => outputOf(`docker exec kafka-1 cub ${words}`, exitCode);
  expect(await ask('kafka-ready 3 0 -b k1:9092', 1)).toBe('Expected 3 brokers but found only 2.\n');
  expect(await ask('kafka-ready -b k3:9092 1 0', 1)).toContain('Expected 1 brokers but found only 0.');
  expect(await ask('zk-ready zk:2181 5', 2)).toContain('only this form: cub kafka-ready');
});

test('a refusal names the way that works', async () => {
  expect(await outputOf('docker exec kafka-2 kill 1', 1)).toContain('docker stop kafka-2');
  expect(await outputOf(`docker exec kafka-2 sh -c 'kill -STOP 1'`, 1)).toContain('docker pause kafka-2');
  await outputOf(`docker exec kafka-2 sh -c 'kill -0 1 && { sleep 9 & kill $!; }'`);
  await outputOf('docker stop kafka-1');
  for (const line of ['docker exec shop-db-1 bash', 'docker compose run db kafka-topics'])
    expect(await outputOf(line, 1)).toContain("For Kafka's tools, use: docker exec -it kafka-2 bash");
});
