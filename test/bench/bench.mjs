// npm run bench: compares commands with baselines. A baseline is a small program that does only the necessary work.
// The script runs a command and its baseline alternately as whole processes, and prints the medians of their real time.
// Run it on a quiet machine.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { createCluster as createTestCluster } from 'kafka-lab';
import { Kafka } from 'kafkajs';
import { chromium } from 'playwright-core';
import { stringify } from 'yaml';
import { sqlitePackage } from '../sqlitePackage.mjs';
import { nodeArgumentsFor } from '../toolList.mjs';

// Node needs time to read these certificates. bin/kafka-lab.cjs skips them, so the baselines must skip them too.
delete process.env.NODE_EXTRA_CA_CERTS;

const project = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const work = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
const launchers = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8')).bin;
for (const name of ['kafka-lab', 'kafka-topics', 'kafka-leader-election'])
  symlinkSync(join(project, launchers[name]), join(work, name));
const bootstrap = ['--bootstrap-server', 'localhost:9092'];
writeFileSync(
  join(work, 'memory.cjs'),
  // maxRSS can include the memory of the parent process, so Linux's own figure is better.
  `const fs = require('node:fs');
  const ownPeak = () => fs.existsSync('/proc') && /VmHWM:\\s*(\\d+)/.exec(fs.readFileSync('/proc/self/status'))[1];
  const peak = () => String(ownPeak() || process.resourceUsage().maxRSS);
  process.on('exit', () => fs.writeFileSync(process.env.BENCH_MEMORY, peak()));`,
);

function run(command, args, home, { memory = false } = {}) {
  const started = process.hrtime.bigint();
  const memoryFile = join(work, 'memory');
  const result = spawnSync(command === 'node' ? process.execPath : join(work, command), args, {
    env: {
      ...process.env,
      KAFKA_LAB_HOME: home ?? '',
      XDG_DATA_HOME: join(work, 'data'), // The results of drills must not become the user's.
      ...(memory && { BENCH_MEMORY: memoryFile, NODE_OPTIONS: `--require ${join(work, 'memory.cjs')}` }),
    },
    maxBuffer: 1 << 28,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (result.status !== 0) throw new Error(`${command} ${args.join(' ')} ended with ${result.status}`);
  return { ms: Number(process.hrtime.bigint() - started) / 1e6, bytes: result.stdout.length };
}

const median = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];

function compare(title, goal, times, ours, baseline) {
  const pairs = Array.from({ length: times }, () => [ours().ms, baseline().ms]);
  const [a, b] = [median(pairs.map(([ms]) => ms)), median(pairs.map(([, ms]) => ms))];
  const ratio = median(pairs.map(([ms, other]) => ms / other));
  console.log(`${title}: ${a.toFixed(0)} ms against ${b.toFixed(0)} ms, ratio ${ratio.toFixed(2)} (goal: ${goal})`);
}

function createCluster(name, partitions) {
  const home = join(work, name);
  run('kafka-lab', ['init', '--seed', '1', '--clock', 'script'], home);
  for (let topic = 0; topic * 5000 < partitions; topic++) {
    const count = String(Math.min(5000, partitions - topic * 5000));
    run(
      'kafka-topics',
      [...bootstrap, '--create', '--topic', `t${topic}`, '--partitions', count, '--replication-factor', '3'],
      home,
    );
  }
  return home;
}

/** Fills the code cache of kafka-topics as long use does: with other actions, another mode and a failed broker. */
function runOtherTopicCommands() {
  for (const profile of ['2.8-zk', '4.3-kraft']) {
    const home = join(work, `used-${profile}`);
    const topics = (line) => run('kafka-topics', [...bootstrap, ...line.split(' ')], home);
    run('kafka-lab', ['init', '--seed', '1', '--clock', 'script', '--profile', profile], home);
    topics('--create --topic a --partitions 3 --replication-factor 2 --config retention.ms=1000');
    topics('--create --topic b --replica-assignment 1:2,2:3');
    topics('--alter --topic a --partitions 5');
    topics('--list');
    run('kafka-lab', ['broker', 'kill', '2'], home);
    topics('--describe --under-replicated-partitions');
    topics('--delete --topic b');
    topics('--list --exclude-internal');
  }
}

/** Writes a compose file with three controllers and three brokers, and returns its path. */
function writeComposeFile() {
  const service = (id, role, settings, ports = []) => [
    `node-${id}`,
    {
      image: 'apache/kafka:4.1.0',
      ports,
      environment: {
        KAFKA_NODE_ID: id,
        KAFKA_PROCESS_ROLES: role,
        KAFKA_CONTROLLER_QUORUM_VOTERS: '1@node-1:9093,2@node-2:9093,3@node-3:9093',
        KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
        KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,HOST:PLAINTEXT',
        KAFKA_INTER_BROKER_LISTENER_NAME: 'INTERNAL',
        ...settings,
      },
    },
  ];
  const controllers = [1, 2, 3].map((id) => service(id, 'controller', { KAFKA_LISTENERS: 'CONTROLLER://:9093' }));
  const brokers = [4, 5, 6].map((id) => {
    const settings = {
      KAFKA_LISTENERS: 'INTERNAL://:19092,HOST://:9092',
      KAFKA_ADVERTISED_LISTENERS: `INTERNAL://node-${id}:19092,HOST://localhost:${9088 + id}`,
    };
    return service(id, 'broker', settings, [`${9088 + id}:9092`]);
  });
  const file = join(work, 'docker-compose.yml');
  writeFileSync(file, stringify({ services: Object.fromEntries([...controllers, ...brokers]) }));
  return file;
}

/** Plays 33 commands in a drill, three times. Prints the median times of a command and of `drill finish`. */
function measureDrill() {
  const home = join(work, 'drill');
  const lab = (line) => run('kafka-lab', line.split(' '), home).ms;
  const topics = (line) => run('kafka-topics', [...bootstrap, ...line.split(' ')], home).ms;
  const commands = [];
  const finishes = [];
  for (let game = 0; game < 3; game++) {
    lab('drill start 1 --seed 3');
    for (let round = 0; round < 10; round++) commands.push(topics('--describe'), lab('metrics'), lab('broker list'));
    for (const line of ['drill repair disk 1', 'clock advance 1m', 'drill diagnose slow-follower:1']) lab(line);
    finishes.push(lab('drill finish'));
  }
  console.log(`a command in a drill: ${median(commands).toFixed(0)} ms (goal: 200 or less)`);
  console.log(`kafka-lab drill finish after 33 commands: ${median(finishes).toFixed(0)} ms (goal: 2000 or less)`);
}

/** Runs a command of kafka-lab on a new terminal (util-linux's script). */
const onTerminal = (command, home) =>
  spawn('script', ['-qec', `${process.execPath} ${join(work, 'kafka-lab')} ${command}`, '/dev/null'], {
    env: { ...process.env, KAFKA_LAB_HOME: home, TERM: 'xterm', NO_COLOR: '1' },
  });

/** The time from Enter to the next prompt in kafka-lab shell, ms. */
async function timeInShell(line, times, home) {
  const shell = onTerminal('shell', home);
  let prompted = () => undefined;
  let text = '';
  shell.stdout.on('data', (bytes) => {
    text += bytes;
    if (/brokers \$ (?:\u001b\[\d*[GJ])*$/.test(text)) {
      text = '';
      prompted();
    }
  });
  const prompt = () => new Promise((resolve) => (prompted = resolve));
  await prompt();
  const each = [];
  for (let time = 0; time < times; time++) {
    const started = process.hrtime.bigint();
    const next = prompt();
    shell.stdin.write(`${line}\n`);
    await next;
    each.push(Number(process.hrtime.bigint() - started) / 1e6);
  }
  shell.stdin.write('exit\n');
  return median(each);
}

/** Compares a warm `run` of the API with the same command as a process. `home` has a topic of three partitions. */
async function compareApi(home) {
  const from = join(work, 'api.klab');
  run('kafka-lab', ['export', from], home);
  const cluster = await createTestCluster({ from });
  const args = [...bootstrap, '--describe'];
  const inApi = async () => {
    const started = performance.now();
    const { stdout } = await cluster.run(['kafka-topics', ...args]);
    return { ms: performance.now() - started, bytes: Buffer.byteLength(stdout) };
  };
  const [ours, alone] = [[], []];
  for (let time = 0; time < 100; time++) ours.push(await inApi());
  for (let time = 0; time < 21; time++) alone.push(run('kafka-topics', args, home));
  await cluster.close();
  if (ours[0].bytes !== alone[0].bytes) throw new Error('The API and the process print different texts');
  const [a, b] = [ours, alone].map((runs) => median(runs.map(({ ms }) => ms)));
  console.log(
    `kafka-topics --describe with cluster.run, against a process: ${a.toFixed(1)} ms against ${b.toFixed(0)} ms, ` +
      `ratio ${(a / b).toFixed(3)} (goal: 0.1 or less)`,
  );
}

/** The time of Tab in a bash whose companion (the background process that answers Tab) is running, ms. */
function timeOfTab(line, times, home) {
  const lines = `. "$0"; warm; timed "$1" ${times}`;
  const env = { ...process.env, TMPDIR: work, PATH: `${work}:${process.env.PATH}`, KAFKA_LAB_HOME: home };
  const tab = join(project, 'test', 'features', 'waysIn', 'completion', 'tab.bash');
  const { stdout } = spawnSync('bash', ['--norc', '-c', lines, tab, line], { env, encoding: 'utf8' });
  return median(stdout.trim().split('\n').map(Number));
}

/** The processor use of a waiting command, in percent of a core. It is measured for 20 s, from 3 s after the start. */
async function idleProcessorPercent(command, home) {
  const child = onTerminal(command, home);
  const ticks = () => {
    const pids = readFileSync(`/proc/${child.pid}/task/${child.pid}/children`, 'utf8').trim().split(' ');
    return pids.reduce((sum, pid) => {
      const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
        .replace(/^.*\) /, '')
        .split(' ');
      // These fields are utime and stime, in ticks of 10 ms. So one tick per second is 1 % of a core.
      return sum + Number(fields[11]) + Number(fields[12]);
    }, 0);
  };
  await sleep(3000);
  const before = ticks();
  await sleep(20_000);
  const share = (ticks() - before) / 20;
  child.kill();
  return share;
}

/** Creates a cluster with `count` topics of one partition, in one request to kafka-lab serve. */
async function clusterOfTopics(count) {
  const home = createCluster('topics', 0);
  // The controllers' ports must stay below 32768. Systems give higher ports to outgoing connections.
  const offset = 12_000;
  const env = { ...process.env, KAFKA_LAB_HOME: home };
  const server = spawn(process.execPath, [join(work, 'kafka-lab'), 'serve', '--port-offset', String(offset)], { env });
  await once(server.stdout, 'data');
  const admin = new Kafka({ brokers: [`localhost:${9092 + offset}`], requestTimeout: 60_000 }).admin();
  await admin.connect();
  const topics = Array.from({ length: count }, (_, index) => ({ topic: `topic-${index}`, replicationFactor: 2 }));
  await admin.createTopics({ topics, timeout: 60_000, waitForLeaders: false });
  await admin.disconnect();
  server.kill('SIGINT');
  await once(server, 'exit');
  return home;
}

/**
 * The time from the request for the page of kafka-lab web until its partitions are visible, ms. Undefined without a
 * browser.
 */
async function timeToOpenPage(home) {
  const found = spawnSync('which', ['chromium'], { encoding: 'utf8' }).stdout.trim();
  if (found === '') return undefined;
  const env = { ...process.env, KAFKA_LAB_HOME: home };
  const server = spawn(process.execPath, [join(work, 'kafka-lab'), 'web', '--read-only', '--port', '0'], { env });
  let output = '';
  while (!/http:\S+/.test(output)) output += String((await once(server.stdout, 'data'))[0]);
  const browser = await chromium.launch({ executablePath: found });
  const page = await browser.newPage();
  const started = process.hrtime.bigint();
  await page.goto(/http:\S+/.exec(output)[0]);
  await page.locator('[data-replica]').first().waitFor();
  const ms = Number(process.hrtime.bigint() - started) / 1e6;
  await browser.close();
  server.kill('SIGINT');
  await once(server, 'exit');
  return ms;
}

const growthText = (sizes, times) => {
  const each = sizes.map((size, index) => `${size}: ${times[index].toFixed(0)} ms`).join(', ');
  const ratio = (times.at(-1) / times[0]).toFixed(1);
  return `  ${each}: 100 times the partitions take ${ratio} times as long (goal: 100 or less)`;
};

const sqlite = JSON.stringify(join(project, 'node_modules', sqlitePackage));
/** Writes a baseline script, and returns its path. In `body`, `db` is the cluster's SQLite database. */
const writeBaseline = (name, body) => {
  const file = join(work, name);
  writeFileSync(file, `const db = new (require(${sqlite}))(process.env.KAFKA_LAB_HOME + '/cluster.db');\n${body}`);
  return file;
};

const describeBaseline = writeBaseline(
  'describe.cjs',
  `const write = require('node:fs').writeSync; let text = [];
   const rows = db.prepare(
     'SELECT t.name, p.partition, p.leader, p.replicas, p.isr, p.elr, p.last_known_elr ' +
       'FROM partition p JOIN topic t ON t.key = p.topic');
   for (const r of rows.iterate()) {
     text.push('\\tTopic: ' + r.name + '\\tPartition: ' + r.partition + '\\tLeader: ' + r.leader + '\\tReplicas: ' +
       r.replicas + '\\tIsr: ' + r.isr + '\\tElr: ' + r.elr + '\\tLastKnownElr: ' + r.last_known_elr + '\\n');
     if (text.length === 1000) { write(1, text.join('')); text = []; }
   }
   write(1, text.join(''));`,
);
const updateBaseline = writeBaseline(
  'update.cjs',
  `const rows = db.prepare('SELECT topic, partition, leader, isr, leader_epoch, partition_epoch FROM partition').all();
   const update = db.prepare(
     'UPDATE partition SET leader = ?, isr = ?, leader_epoch = ?, partition_epoch = ? ' +
       'WHERE topic = ? AND partition = ?');
   db.pragma('synchronous = NORMAL');
   db.transaction(() => {
     for (const r of rows)
       update.run(r.leader, r.isr, r.leader_epoch + 1, r.partition_epoch + 1, r.topic, r.partition);
   })();`,
);

try {
  const small = createCluster('small', 3);
  const list = () => run('kafka-topics', [...bootstrap, '--list'], small);
  const compareStartUp = (title) => {
    // The first run saves the source of the modules in the code cache, and the second run adds their compiled code.
    list();
    list();
    compare(`kafka-topics --list, ${title}, against node -e 0`, '1.45 or less', 41, list, () =>
      run('node', ['-e', '0']),
    );
  };
  rmSync(join(project, 'dist', 'cache'), { recursive: true, force: true });
  compareStartUp('new code cache');
  runOtherTopicCommands();
  compareStartUp('after other commands');

  const inShell = await timeInShell('kafka-topics --bootstrap-server localhost:9092 --list', 50, small);
  const alone = median(Array.from({ length: 11 }, () => list().ms));
  console.log(
    `the same in kafka-lab shell: ${inShell.toFixed(1)} ms, ratio to a process of its own ` +
      `${(inShell / alone).toFixed(2)} (goal: under 10 ms)`,
  );
  await compareApi(small);
  const initWith = (options) => () => run('kafka-lab', ['init', '--force', ...options], join(work, 'six'));
  compare(
    'kafka-lab init --compose with six nodes, against init with six nodes',
    'under 1000 ms',
    11,
    initWith(['--compose', writeComposeFile()]),
    initWith([]),
  );
  const script = join(work, 'script.sh');
  writeFileSync(script, `for each in {1..50}; do kafka-topics ${bootstrap.join(' ')} --describe | wc -l; done`);
  const runScript = (shell) => () => {
    const env = { ...process.env, PATH: `${work}:${process.env.PATH}`, KAFKA_LAB_HOME: small };
    const started = performance.now();
    if (spawnSync('sh', ['-c', `${shell} "$0"`, script], { env }).status !== 0) throw new Error(`${shell} failed`);
    return { ms: performance.now() - started };
  };
  compare('a script of 50 pipelines, against bash', 'under 1', 3, runScript('kafka-lab shell <'), runScript('bash'));
  const idle = await idleProcessorPercent('watch', small);
  console.log(`kafka-lab watch, while nothing changes: ${idle.toFixed(1)} % of a core (goal: under 1)`);

  measureDrill();
  spawnSync(process.execPath, nodeArgumentsFor('bench/producer.ts'), { stdio: 'inherit' });

  const many = await clusterOfTopics(10_000);
  const typed = 'kafka-topics --bootstrap-server localhost:9092 --describe --topic topic-12';
  compare(
    'Tab among 10,000 topics where a shell has no companion, against node -e 0',
    '100 ms more',
    11,
    () => run('kafka-lab', ['complete', '--line', typed], many),
    () => run('node', ['-e', '0']),
  );
  console.log(`Tab in bash, which has one: ${timeOfTab(typed, 21, many)} ms (goal: under 100)`);
  const opened = await timeToOpenPage(many);
  console.log(`the page of 10,000 partitions: ${opened?.toFixed(0) ?? 'no chromium here'} ms (goal: under 2000)`);

  const sizes = [1000, 10_000, 100_000];
  const homes = sizes.map((size) => createCluster(`p${size}`, size));
  const describe = (home, options) => run('kafka-topics', [...bootstrap, '--describe'], home, options);
  const big = homes.at(-1);
  compare(
    'kafka-topics --describe, 100,000 partitions, against a bare select of the rows',
    '2 or less',
    5,
    () => describe(big),
    () => run('node', [describeBaseline], big),
  );
  describe(big, { memory: true });
  console.log(
    `  peak memory ${(Number(readFileSync(join(work, 'memory'), 'utf8')) / 1024).toFixed(0)} MB (goal: under 200 MB)`,
  );
  const growth = homes.map((home) => median(Array.from({ length: 5 }, () => describe(home).ms)));
  console.log(growthText(sizes, growth));

  const stops = sizes.map(() => []);
  const undos = [];
  const baselineTimes = [];
  for (let round = 0; round < 3; round++) {
    homes.forEach((home, index) => {
      stops[index].push(run('kafka-lab', ['broker', 'stop', '2'], home).ms);
      if (home === big) {
        undos.push(run('kafka-lab', ['undo'], home).ms);
        run('kafka-lab', ['redo'], home);
      }
      run('kafka-lab', ['broker', 'start', '2'], home);
      // Elect the preferred leaders again, so that the next stop also has to move them.
      run('kafka-leader-election', [...bootstrap, '--election-type', 'preferred', '--all-topic-partitions'], home);
    });
    baselineTimes.push(run('node', [updateBaseline], big).ms);
  }
  console.log(
    `kafka-lab broker stop, leader of a third of 100,000 partitions: ${median(stops[2]).toFixed(0)} ms against ` +
      `${median(baselineTimes).toFixed(0)} ms of a bare update of the rows, ratio ` +
      `${(median(stops[2]) / median(baselineTimes)).toFixed(2)} (goal: under 3)`,
  );
  console.log(growthText(sizes, stops.map(median)));
  console.log(
    `kafka-lab undo of that: ${median(undos).toFixed(0)} ms, ratio to the change ` +
      `${(median(undos) / median(stops[2])).toFixed(2)} (goal: 2 or less)`,
  );
} finally {
  rmSync(work, { recursive: true, force: true });
}
