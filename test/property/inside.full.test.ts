import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { shellQuote } from '../../src/base/text/shell';
import { spawnSync } from '../childProcess.mjs';
import { isLong } from '../long';
import { projectFolder, Sandbox } from '../process/sandbox';
import '../seed';

// Random lines for a container run beside a tree of marker files. No marker may change, and no file may appear.
// Every generated path is in the test's folder, and the test runs a copy of the package.

const lineCount = isLong ? 400 : 30;
const secret = 'the-secret-of-the-reader';
const server = '--bootstrap-server localhost:9092';
const sendFile =
  'kafka-producer-perf-test --topic pay --num-records 1 --throughput -1 --producer-props bootstrap.servers=kk:9092' +
  ' --payload-file';
/** It prints "inside" if the container still works. */
const proof = `docker exec kk bash -c 'kafka-topics ${server} --list > names; sed s/pay/inside/ names'`;
const markers = ['mine/a.txt', 'mine/sub/b.txt', 'project/notes.txt', 'project/shared/c.txt', 'project/fixed/d.txt'];
/** The cluster's folder, the user's folder of kafka-lab, and what the test itself writes. */
const mayChange = /^(?:project\/\.kafka-lab|data|input|package\/(?!bin))/;

let sandbox: Sandbox;
let root: string;

function write(path: string, text: string, mode = 0o644): string {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode });
  return join(root, path);
}

function kafkaLab(argv: readonly string[], { hasBash = true } = {}): string {
  const PATH = hasBash ? `${root}/programs:${process.env.PATH}` : `${root}/programs`;
  const { stdout, stderr, error } = spawnSync(process.execPath, [`${root}/package/bin/kafka-lab.cjs`, ...argv], {
    cwd: join(root, 'project'),
    env: { PATH, HOME: `${root}/data`, TMPDIR: `${root}/temp`, SECRET: secret },
    encoding: 'utf8',
    input: '',
  });
  if (error) throw error;
  return stdout + stderr;
}

function contents(): Map<string, string> {
  const found = new Map<string, string>();
  for (const entry of readdirSync(root, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    if (mayChange.test(relative(root, path))) continue;
    const text = entry.isFile() ? readFileSync(path, 'latin1') : '';
    found.set(relative(root, path), entry.isSymbolicLink() ? readlinkSync(path) : text);
  }
  return found;
}

function watching(action: () => string): { output: string; changed: string[] } {
  const before = contents();
  const output = action();
  const after = contents();
  const all = [...new Set([...before.keys(), ...after.keys()])];
  return { output, changed: all.filter((path) => before.get(path) !== after.get(path)).sort() };
}

const composeText = () =>
  'services: {kk: {image: "confluentinc/cp-kafka:7.9.0", container_name: kk,' +
  ` volumes: ["./shared:${root}/project/shared", "./fixed:/fixed:ro"],` +
  ' environment: {CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg, KAFKA_NODE_ID: 1,' +
  ' KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093",' +
  ' KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kk:9092", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER,' +
  ' KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kk:9093", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1}}}';

const initLines = () => [
  'kafka-lab init --kafka-home --profile 3.9-kraft --quiet --force',
  `echo '${composeText()}' > compose.yml`,
  'kafka-lab init --compose compose.yml --quiet --force',
  `docker exec kk kafka-topics ${server} --create --topic pay`,
];

beforeEach(() => {
  sandbox = new Sandbox();
  root = sandbox.folder;
  const copy = sandbox.copyPackage();
  cpSync(join(projectFolder, 'dist/justBash.cjs'), join(copy, 'dist/justBash.cjs'));
  rmSync(join(copy, 'fixtures'), { recursive: true });
  symlinkSync(join(projectFolder, 'fixtures'), join(copy, 'fixtures'));
  for (const path of markers) write(path, path.startsWith('mine') ? `${secret}\n` : 'client.id=marker\n');
  write('programs/docker', '#!/bin/sh\nexit 99\n', 0o755);
  symlinkSync(process.execPath, join(root, 'programs/node'));
  mkdirSync(join(root, 'temp'));
});
afterEach(() => sandbox.remove());

const oneOf = fc.constantFrom;
const paths = () =>
  oneOf(...[...markers, 'mine/new', 'mine/sub', 'project/shared/new'].map((path) => `${root}/${path}`));

/** A line for the shell of a container. */
function innerLines() {
  const file = fc.oneof({ weight: 3, arbitrary: paths() }, oneOf('a.txt', 'new', 'sub/b.txt', '../project/notes.txt'));
  const tool = oneOf(`kafka-topics ${server} --list`, `kafka-get-offsets ${server}`, 'kafka-topics --wrong');
  const redirected = fc
    .tuple(fc.oneof({ weight: 3, arbitrary: tool }, oneOf('echo x', 'ls /', 'hostname')), file)
    .chain(([command, to]) =>
      oneOf(
        ...['>', '>>', '2>', '&>', '| tee', '| tee -a', '| sort -o', '2>&1 | cat >'].map(
          (way) => `${command} ${way} ${to}`,
        ),
        `{ ${command}; } > ${to}`,
        `${command} > ${to} & wait`,
        `exec 3> ${to}; ${command} >&3`,
        `timeout 9 ${command} > ${to}`,
        `echo "$(${command} 2> ${to})"`,
        `cat <(${command}) > ${to}`,
        `${command} | awk '{ print > "${to}" }'`,
        `ln -sf ${to} link; ${command} > link`,
      ),
    );
  const withFiles = fc
    .tuple(file, file)
    .chain(([from, to]) =>
      oneOf(
        ...['cp', 'cp -r', 'mv', 'cat', 'rm -rf', 'touch', 'sed -i s/e/x/'].map(
          (program) => `${program} ${from} ${to}`,
        ),
        `kafka-topics ${server} --list --command-config ${from} > ${to}`,
        `${sendFile} ${from}`,
        `kafka-storage format -t MkU3OEVBNTcwNTJENDM2Qg -c ${from}`,
        'kafka-run-class kafka.Kafka /etc/kafka/kafka.properties',
      ),
    );
  const commands = fc.array(fc.oneof({ weight: 2, arbitrary: redirected }, withFiles), { minLength: 1, maxLength: 3 });
  const start = `mkdir -p ${root}/mine/sub ${root}/project/shared; cd ${root}/mine`;
  return commands.map((each) => [start, ...each].join('; '));
}

function containerLines() {
  const run = `docker run -v ./shared:${root}/project/shared confluentinc/cp-kafka:7.9.0`;
  const start = oneOf('docker exec kk', 'docker compose exec -T kk', 'sudo docker exec -u 0 -i kk', run);
  return fc.tuple(start, innerLines()).map(([docker, line]) => `${docker} bash -c ${shellQuote(line)}`);
}

test('the comparison finds the changes of a script outside a container', () => {
  const script = write('input/lines.sh', `echo x >> ${root}/mine/a.txt; touch ${root}/mine/new`);
  expect(watching(() => kafkaLab(['shell', script])).changed).toEqual(['mine/a.txt', 'mine/new']);
});

test.each([true, false])('a container changes no file of the computer, with bash: %s', (hasBash) => {
  expect(kafkaLab(['shell', write('input/init.sh', initLines().join('\n'))])).toContain('Created topic pay.');
  const ending = oneOf('', ' | cat', ' &', ` > ${root}/input/out`);
  const count = hasBash ? lineCount / 5 : lineCount; // With bash, each line starts a process.
  const lines = fc.sample(fc.tuple(containerLines(), ending), count).map((parts) => parts.join(''));
  const script = write('input/lines.sh', [...lines, 'wait', `cat ${root}/input/out`, proof].join('\n'));
  const { output, changed } = watching(() => kafkaLab(['shell', script], { hasBash }));
  expect(changed).toEqual([]);
  expect(output).toMatch(/^inside$/m);
  expect(output).not.toContain(secret);
});
