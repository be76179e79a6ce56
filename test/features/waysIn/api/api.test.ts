import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { profiles } from '../../../../src/base/profiles/profiles';
import { answerCall } from '../../../../src/entry/commands';
import { builtPackage } from '../../../builtPackage.mjs';
import { execFileSync } from '../../../childProcess.mjs';
import { projectFolder } from '../../../process/sandbox';

// These tests load the built package by its name, as users do.
const { CommandError, createCluster } = builtPackage();

const servers = '--bootstrap-server localhost:9092';
const createOrders = `kafka-topics ${servers} --create --topic orders --replica-assignment 1:2:3`;
const produce = `kafka-console-producer ${servers} --topic orders`;
const consume = `kafka-console-consumer ${servers} --topic orders --from-beginning`;
const newFolder = () => mkdtempSync(join(tmpdir(), 'api-'));

async function newCluster(options = {}) {
  const cluster = await createCluster({ seed: 7, throwOnFailure: false, ...options });
  onTestFinished(cluster.close);
  return cluster;
}

afterEach(() => {
  vi.unstubAllEnvs();
  vi.useRealTimers();
});

describe('createCluster', () => {
  test('takes the options of init', async () => {
    const brokerConfig = { 'min.insync.replicas': 2, 'broker.rack': 'rack-{id}' };
    const cluster = await newCluster({ profile: '2.8-zk', brokers: 5, combined: false, brokerConfig });
    const { stdout } = await cluster.run(`kafka-configs ${servers} --describe --all --broker 5`);
    expect(stdout).toContain('broker.rack=rack-5 ');
    expect(stdout).toContain(' min.insync.replicas=2 ');
    expect(stdout).toContain('inter.broker.protocol.version=2.8-IV1');
  });

  test('a script stops ZooKeeper, and starts a broker just before its return', async () => {
    const cluster = await newCluster({ profile: '3.9-zk' });
    const { stdout } = await cluster.shell(`set -e
      kafka-lab broker config 3 > broker; kafka-lab broker stop 3; zookeeper-server-stop
      kafka-server-start -daemon broker; sleep 5; kafka-lab zookeeper start; sleep 5
      zookeeper-shell localhost:2181 ls /brokers/ids`);
    expect(stdout).toContain('[1, 2, 3]');
  });

  test('knows every option of init that describes a cluster', async () => {
    const { stdout } = await (await newCluster()).run('kafka-lab init --help');
    const ofInit = [...stdout.matchAll(/^ {2}--([a-z-]+)/gm)]
      .map(([, name]) => name.replace(/-(.)/g, (_, letter) => letter.toUpperCase()))
      .filter((name) => !['force', 'quiet', 'kafkaHome'].includes(name));
    const { message } = await createCluster({ unknown: 1 }).catch((error) => error);
    expect(message.split('It has: ')[1].split(', ').sort()).toEqual(
      [...ofInit, 'language', 'report', 'throwOnFailure'].sort(),
    );
  });

  test('loads an export', async () => {
    const [first, from] = [await newCluster(), join(newFolder(), 'saved.klab')];
    await first.run(createOrders);
    await first.run(['kafka-lab', 'export', from]);
    const second = await newCluster({ seed: undefined, from });
    expect((await second.run(`kafka-topics ${servers} --list`)).stdout).toBe('orders\n');
  });

  test.each([
    [{ sead: 7 }, 'createCluster has no option sead. It has: profile, seed, '],
    [{ profile: 2.8 }, 'The option profile of createCluster must be string, not 2.8'],
    [{ profile: '5.0' }, /'5\.0'.*2\.8-zk/],
    [{ brokers: 0 }, /--brokers.*1000/],
    [{ language: 'fr' }, "must be 'en' | 'ko', not 'fr'"],
    [{ language: 'ko', sead: 7 }, 'createCluster에는 sead 옵션이 없습니다'],
    ['2.8-zk', "The options of createCluster must be an object, not '2.8-zk'"],
    [null, 'must be an object, not null'],
  ])('refuses %j, and leaves no folder', async (options, message) => {
    vi.stubEnv('TMPDIR', newFolder());
    await expect(createCluster(options)).rejects.toThrow(message);
    expect(readdirSync(tmpdir())).toEqual([]);
  });

  test('warns about a misspelled broker setting', async () => {
    const [[warning]] = await Promise.all([
      once(process, 'warning'),
      newCluster({ brokerConfig: { 'broker.rak': 1 } }),
    ]);
    expect(warning.message).toContain('Did you mean broker.rack?');
  });
});

describe('run', () => {
  test.each(['manual', 'live'])('a consumer waits for the initial rebalance delay: %s clock', async (clock) => {
    const cluster = await newCluster({ clock, brokerConfig: { 'group.initial.rebalance.delay.ms': 3000 } });
    await cluster.run(createOrders);
    await cluster.run('kafka-lab produce orders a');
    const consumer = `kafka-console-consumer ${servers} --topic orders --from-beginning --max-messages 1`;
    expect(await cluster.run(consumer)).toMatchObject({ stdout: 'a\n', exitCode: 0 });
  });

  test('takes lines with quotes, names with a folder and .sh, and arrays', async () => {
    const cluster = await newCluster();
    expect(await cluster.run(`\n  bin/kafka-topics.sh ${servers} \\\n --create --topic "orders"\n`)).toStrictEqual({
      stdout: 'Created topic orders.\n',
      stderr: '',
      exitCode: 0,
    });
    const alter = `kafka-configs ${servers} --alter --topic orders --add-config cleanup.policy=[compact,delete]`;
    expect((await cluster.run(alter)).exitCode).toBe(0);
    for (const pattern of ['^ord.*s$', "'(orders|pay)'", '"orders|pay$"'])
      expect((await cluster.run(`kafka-topics ${servers} --list --topic ${pattern}`)).stdout).toBe('orders\n');
    expect((await cluster.run(['kafka-lab', 'broker', 'stop', 2])).exitCode).toBe(0);
    expect(await cluster.run('kafka-lab broker stop 9')).toMatchObject({ stdout: '', exitCode: 1 });
  });

  test('passes standard input, and ends a consumer that has read everything as Ctrl-C does', async () => {
    const cluster = await newCluster();
    const input = Array.from({ length: 2500 }, (_, index) => `주문 ${index}\n`).join('');
    await cluster.run(createOrders);
    await cluster.run(produce, { input });
    await cluster.run(produce, { input: new TextEncoder().encode('last\n') });
    const { stdout, stderr, exitCode } = await cluster.run(consume);
    expect([stdout, exitCode]).toEqual([`${input}last\n`, 130]);
    expect(stderr).toContain('Processed a total of 2501 messages');
    expect((await cluster.run(`${consume} --max-messages 1`)).exitCode).toBe(0);
  });

  test.each([
    'kafka-lab log 1 --follow',
    'kafka-replica-verification --broker-list localhost:9092 --report-interval-ms 0',
  ])('ends %s, which would run for ever', async (command) => {
    const cluster = await newCluster();
    await cluster.run(createOrders);
    expect((await cluster.run(command)).stdout).not.toBe('');
  });

  test('prints English whatever the locale, unless an option asks for Korean', async () => {
    vi.stubEnv('LC_ALL', 'ko_KR.UTF-8');
    const [english, korean] = [await newCluster(), await newCluster({ language: 'ko' })];
    const results = await Promise.all([
      english.run('kafka-lab status'),
      english.run('kafka-lab status', { language: 'ko' }),
      korean.run('kafka-lab status'),
      korean.run('kafka-lab status', { language: 'en' }),
    ]);
    expect(results.map(({ stdout }) => /[가-힣]/.test(stdout))).toEqual([false, true, true, false]);
  });

  test('uses KAFKA_LAB_FROM only from its own line', async () => {
    vi.stubEnv('KAFKA_LAB_FROM', 'nowhere');
    const cluster = await newCluster();
    const list = `kafka-topics ${servers} --list`;
    const results = await Promise.all([cluster.run(`KAFKA_LAB_FROM=outside ${list}`), cluster.run(list)]);
    expect(results.map(({ exitCode }) => exitCode)).toEqual([1, 0]);
  });

  test('tools see the cluster that a command of kafka-lab has put in place', async () => {
    const cluster = await newCluster();
    const listAfter = async (command) => {
      await cluster.run(command);
      const { stdout, exitCode } = await cluster.run(`kafka-topics ${servers} --list`);
      return exitCode === 0 ? stdout : 'no cluster';
    };
    expect(await listAfter(createOrders)).toBe('orders\n');
    expect(await listAfter('kafka-lab snapshot save one')).toBe('orders\n');
    expect(await listAfter('kafka-lab undo')).not.toContain('orders');
    expect(await listAfter('kafka-lab snapshot restore one')).toBe('orders\n');
    expect(await listAfter('kafka-lab destroy --yes')).toBe('no cluster');
    expect(await listAfter('kafka-lab init')).toBe('\n');
  });

  test('works with fake timers', async () => {
    vi.useFakeTimers();
    const cluster = await newCluster();
    await cluster.run(createOrders);
    await cluster.run(produce, { input: 'a\n' });
    expect((await cluster.run(`${consume} --group readers`)).stdout).toBe('a\n');
  });

  test.each([
    [`echo a | ${produce}`, undefined, "run uses no shell, so '|' does not work outside single quotes. Pass standard"],
    ['kafka-lab status && kafka-lab events', undefined, "so '&&' does not work"],
    ['kafka-topics --topic "$TOPIC"', undefined, "so '$TOPIC' does not work"],
    ['kafka-lab status\nkafka-lab events', undefined, 'several lines'],
    ["kafka-lab assert 'no record lost", undefined, 'A quote is not closed'],
    ['kafka-topic --list', undefined, "such as kafka-topics, not with 'kafka-topic'"],
    ['', undefined, "not with ''"],
    [undefined, undefined, 'A command must be a string or an array of strings, not undefined'],
    ['kafka-lab', ['status'], "The options of run must be an object, not [ 'status' ]"],
    [produce, { stdin: 'a' }, 'run has no option stdin. It has: input, language'],
    [produce, { input: 7 }, 'must be string | Uint8Array, not 7'],
    ['kafka-lab serve', undefined, 'call cluster.serve()'],
    ['kafka-lab shell', undefined, 'kafka-lab shell needs a process of its own'],
  ])('refuses %j with the options %j', async (command, options, message) => {
    await expect((await newCluster()).run(command, options)).rejects.toThrow(message);
  });

  test('a translated error keeps its cause', async () => {
    const error = await (await newCluster({ language: 'ko' })).run('kafka-lab shell').catch((thrown) => thrown);
    expect(error.message).toMatch(/[가-힣]/);
    expect(error.cause.message).toContain('needs a process of its own');
  });
});

describe('throwOnFailure', () => {
  const stop = 'kafka-lab broker stop 9';

  test('gives an error with the command, its exit code and its output, and the cluster still works', async () => {
    const cluster = await createCluster({ seed: 7 });
    onTestFinished(cluster.close);
    const result = await cluster.run(stop, { throwOnFailure: false });
    const error = await cluster.run(stop.split(' ')).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(Error);
    expect(error).toBeInstanceOf(CommandError);
    expect(error.stack).toMatch(/^CommandError: The command failed/);
    await expect(cluster.run('ls')).rejects.not.toBeInstanceOf(CommandError);
    expect({ ...error }).toEqual({ name: 'CommandError', command: stop, ...result });
    expect(error.message).toBe(`The command failed with exit code 1: ${stop}\n${result.stderr.trimEnd()}`);
    expect((await cluster.run(createOrders)).exitCode).toBe(0);
    const idle = `${consume} --max-messages 1`;
    expect((await cluster.run(idle)).exitCode).toBe(130);
    await expect(cluster.shell(`set -e; ${idle}`)).rejects.toThrow(/exit code 130.*waited for ever/s);
  });

  test('works for one call', async () => {
    const cluster = await newCluster({ language: 'ko' });
    await expect(cluster.run(stop, { throwOnFailure: true })).rejects.toThrow('종료 코드 1');
  });

  test('does not throw for a tool that prints an error and exits with 0', async () => {
    const cluster = await newCluster({ throwOnFailure: true });
    await cluster.run(`${createOrders} --config cleanup.policy=compact`);
    expect((await cluster.run(produce, { input: 'no key\n' })).stderr).toContain('ERROR');
  });
});

describe('clusters in one process', () => {
  const story = [
    createOrders,
    'kafka-lab broker kill 1',
    'kafka-lab settle',
    'kafka-topics --bootstrap-server localhost:9093 --describe',
    'kafka-lab events',
    'kafka-lab log 2 --last 1',
    'kafka-lab snapshot save broken',
    'kafka-lab reset --yes',
    'kafka-lab init',
  ];
  const variants = [
    { profile: '2.8-zk' },
    { timeZone: 'Asia/Seoul', language: 'ko' },
    { timeZone: 'America/St_Johns' },
  ];

  test('print the same bytes together as alone, without a temporary path', async () => {
    const alone = [];
    for (const options of variants) {
      const [cluster, results] = [await newCluster(options), []];
      for (const command of story) results.push(await cluster.run(command));
      alone.push(results);
    }
    const clusters = await Promise.all(variants.map(newCluster));
    const together = await Promise.all(clusters.map(({ run }) => Promise.all(story.map((command) => run(command)))));
    expect(together).toEqual(alone);
    const logHours = alone.map((results) => results[5].stdout.slice(0, '[2026-01-01 00:00'.length));
    expect(logHours).toEqual(['[2026-01-01 00:00', '[2026-01-01 09:00', '[2025-12-31 20:30']);
    expect(alone[0].at(-1).stderr).toContain(' .kafka-lab/cluster.db');
  });

  test("change neither the process nor the user's files", async () => {
    const usersFolder = newFolder();
    vi.stubEnv('TMPDIR', newFolder());
    for (const name of ['HOME', 'XDG_DATA_HOME', 'KAFKA_LAB_HOME']) vi.stubEnv(name, usersFolder);
    const processNow = () => JSON.stringify([process.cwd(), process.env, process.eventNames()]);
    const before = processNow();
    const seen = new Set();
    const watcher = setInterval(() => seen.add(processNow()), 1);
    const cluster = await createCluster({ seed: 7, timeZone: 'Asia/Seoul', throwOnFailure: false });
    await cluster.serve();
    for (const command of [createOrders, consume, 'kafka-lab lab start 4', 'kafka-lab lab check'])
      await cluster.run(command);
    expect((await cluster.run('kafka-lab lab')).exitCode).toBe(0);
    await cluster.close();
    clearInterval(watcher);
    expect([...seen]).toEqual([before]);
    expect([readdirSync(usersFolder), readdirSync(tmpdir())]).toEqual([[], []]);
  });

  test('commands in different folders read and write their own files', async () => {
    const folders = [newFolder(), newFolder()];
    const runAll = async (folder) => {
      const lines = ['init --seed 7', 'export a.klab', 'import a.klab --force', 'log --dir logs', 'lab new mine'];
      for (const line of [...lines, 'timeline --svg a.svg']) {
        const call = { folder, home: '', name: 'kafka-lab', argv: line.split(' '), input: new Uint8Array() };
        expect(await answerCall(call)).toMatchObject({ exitCode: 0 });
      }
      return readdirSync(folder);
    };
    const files = ['.kafka-lab', 'a.klab', 'a.svg', 'logs', 'mine.md'];
    expect(await Promise.all(folders.map(runAll))).toEqual([files, files]);
  });
});

describe('serve', () => {
  const acceptsConnections = (address) => {
    const socket = connect(Number(address.split(':')[1]), '127.0.0.1');
    return once(socket, 'connect')
      .then(
        () => true,
        () => false,
      )
      .finally(() => socket.destroy());
  };

  test('gives each cluster its own ports, and run sees what a real client wrote', async () => {
    vi.stubEnv('KAFKAJS_NO_PARTITIONER_WARNING', '1');
    const writeAndRead = async (profile) => {
      const cluster = await newCluster({ profile });
      const [brokers] = await Promise.all([cluster.serve(), cluster.run(createOrders)]);
      const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer();
      await producer.connect();
      await producer.send({ topic: 'orders', messages: [{ value: profile }] });
      await producer.disconnect();
      return (await cluster.run(`${consume} --max-messages 1`)).stdout;
    };
    expect(await Promise.all(['2.8-zk', '4.3-kraft'].map(writeAndRead))).toEqual(['2.8-zk\n', '4.3-kraft\n']);
  });

  test('keeps its addresses while commands stop a broker or replace the cluster', async () => {
    const cluster = await newCluster();
    const brokers = await cluster.serve({ clock: 'manual' });
    const openAfter = async (command) => {
      expect(await cluster.run(`kafka-lab ${command}`)).toMatchObject({ exitCode: 0 });
      return Promise.all(brokers.map(acceptsConnections));
    };
    expect(await openAfter('broker stop 2')).toEqual([true, false, true]);
    expect(await openAfter('snapshot save down')).toEqual([true, false, true]);
    expect(await openAfter('reset --yes')).toEqual([true, true, true]);
    expect(await openAfter('snapshot restore down')).toEqual([true, false, true]);
    expect(await openAfter('compact')).toEqual([true, false, true]);
    expect(await openAfter('broker start 2')).toEqual([true, true, true]);
    expect(await cluster.serve()).toEqual(brokers);
    expect((await cluster.run('kafka-lab clock show')).stdout).toContain('simulated');
    await cluster.close();
    expect(await Promise.all(brokers.map(acceptsConnections))).toEqual([false, false, false]);
  });
});

test('close waits for earlier calls, may be repeated, and refuses later calls', async () => {
  const cluster = await newCluster();
  const [result] = await Promise.all([cluster.run(createOrders), cluster.close(), cluster.close()]);
  expect(result.exitCode).toBe(0);
  await expect(cluster.run('kafka-lab status')).rejects.toThrow('The cluster is closed');
  await expect(cluster.serve()).rejects.toThrow('The cluster is closed');
});

test('await using closes the cluster', async () => {
  const cluster = await newCluster();
  {
    await using used = cluster;
    await used.run(createOrders);
  }
  await expect(cluster.run('kafka-lab status')).rejects.toThrow('The cluster is closed');
});

describe('in a project that depends on kafka-lab', () => {
  function newProject(files) {
    const folder = newFolder();
    mkdirSync(join(folder, 'node_modules'));
    symlinkSync(projectFolder, join(folder, 'node_modules', 'kafka-lab'));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return folder;
  }

  test('ESM and CommonJS get one function, paths are relative to the caller, and the process ends', () => {
    const cwd = newProject({
      'main.mjs': `import { createRequire } from 'node:module';
        import { CommandError, createCluster } from 'kafka-lab';
        const required = createRequire(import.meta.url)('kafka-lab');
        console.log(createCluster === required.createCluster && CommandError === required.CommandError);
        const cluster = await createCluster();
        await cluster.serve();
        await cluster.run('kafka-lab export saved.klab');
        await cluster.close();`,
    });
    expect(execFileSync(process.execPath, ['main.mjs'], { cwd, encoding: 'utf8' })).toBe('true\n');
    expect(existsSync(join(cwd, 'saved.klab'))).toBe(true);
  });

  test("a sandbox like Jest's gets its own classes, and the PATH of its own process.env", () => {
    const cwd = newProject({
      'main.cjs': `const file = require.resolve('kafka-lab');
        const folder = require('path').dirname(file);
        const sandbox = { module: {}, require, console, __dirname: folder, process: { env: { PATH: '/own' } } };
        require('vm').runInNewContext(require('fs').readFileSync(file, 'utf8') + \`
          module.exports.createCluster({ throwOnFailure: true }).then(async (cluster) => {
            const error = await cluster.run('kafka-lab broker stop 9').catch((thrown) => thrown);
            const { env } = cluster;
            console.log(error instanceof Error, error instanceof module.exports.CommandError);
            console.log(env instanceof Object, env.PATH.endsWith(':/own'));
            await cluster.close();
          });\`, sandbox);`,
    });
    expect(execFileSync(process.execPath, ['main.cjs'], { cwd, encoding: 'utf8' })).toBe('true true\ntrue true\n');
  });

  test.each([
    ['es2020', 'const'],
    ['es2020,esnext.disposable', 'await using'],
  ])('the types work in both kinds of module, with the libraries %s', (libraries, declaration) => {
    const text = `import { type Cluster, CommandError, createCluster, type Profile } from 'kafka-lab';
      import type { CommandError as OnlyType } from 'kafka-lab';
      export const failure = (error: unknown): OnlyType | null => error instanceof CommandError ? error : null;
      export const path = (cluster: Cluster): string | undefined => cluster.env.PATH;
      export const all: Record<Profile, 0> = { ${Object.keys(profiles).map((id) => `'${id}': 0`)} };
      export async function exitCode(): Promise<number> {
        ${declaration} cluster: Cluster = await createCluster({ seed: 7, throwOnFailure: true });
        // @ts-expect-error
        await createCluster({ profile: '4.3' });
        // @ts-expect-error
        await cluster.run('kafka-lab status', { language: 'fr' });
        return (await cluster.run(['kafka-lab', 'status'])).exitCode;
      }`;
    const cwd = newProject({ 'a.mts': text, 'b.cts': text });
    const tsc = join(projectFolder, 'node_modules/.bin/tsc');
    const options = ['--noEmit', '--strict', '--module', 'node16', '--lib', libraries];
    expect(execFileSync(tsc, [...options, 'a.mts', 'b.cts'], { cwd, encoding: 'utf8' })).toBe('');
  });
});
