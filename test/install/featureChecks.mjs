// The main path of each feature, with the package in a computer's project. Each check throws if it fails.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A new folder, and functions that run lines there with the installed commands. */
function learnerOn(computer, name) {
  const folder = computer.subfolder(name);
  const run = (...lines) =>
    computer.run([`PATH='${computer.project}/node_modules/.bin':$PATH`, ...lines].join('\n'), folder);
  return { folder, run, dataOf: (command) => JSON.parse(run(`${command} --format json`)).data };
}

export function checkLabInShell(computer) {
  const { folder, run, dataOf } = learnerOn(computer, 'lab');
  const type = (...lines) => {
    writeFileSync(join(folder, 'typed'), `${lines.join('\n')}\n`);
    run('kafka-lab shell < typed');
  };
  const readStatus = () => dataOf('kafka-lab lab status');
  type('kafka-lab lab start 1');
  const { steps } = readStatus();
  for (let step = 1; step <= steps; step++) {
    while (readStatus().step.question) type('kafka-lab lab answer 1');
    type(...dataOf('kafka-lab lab solution').commands, 'kafka-lab lab check');
    if (step < steps) type('kafka-lab lab next');
  }
  const { finished, stepsSkipped } = readStatus();
  assert.deepEqual({ finished, stepsSkipped }, { finished: true, stepsSkipped: 0 });
}

const drillSolution = [
  'kafka-topics --bootstrap-server localhost:9092 --describe --under-replicated-partitions',
  'kafka-lab drill diagnose slow-follower:1',
  'kafka-lab drill repair disk 1',
];

export function checkDrill(computer) {
  const { run, dataOf } = learnerOn(computer, 'drill');
  run('kafka-lab drill start 1 --seed 3', ...drillSolution);
  assert.equal(dataOf('kafka-lab drill finish').score.total, 100);
}

export function checkExam(computer) {
  const { folder, run, dataOf } = learnerOn(computer, 'exam');
  writeFileSync(join(folder, 'exam.yaml'), 'id: one\ntitle: One drill\nseed: 3\ntasks:\n  - drill: 1\n');
  run('kafka-lab exam start exam.yaml', ...drillSolution, 'kafka-lab exam next');
  run('kafka-lab exam hand-in --name learner --out hand-in.json');
  assert.equal(dataOf('kafka-lab lab report hand-in.json --exam exam.yaml')[0].score, 100);
}

const apiProgram = `import { execSync } from 'node:child_process';
import { createCluster } from 'kafka-lab';
import { Kafka, logLevel } from '${import.meta.resolve('kafkajs')}';

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';
const cluster = await createCluster({ seed: 7, throwOnFailure: true });
await cluster.shell(\`echo '"shell"' | jq -r . | xargs \${create}\`);
execSync(\`\${create} env\`, { env: { ...process.env, ...cluster.env } });
const admin = new Kafka({ brokers: await cluster.serve(), logLevel: logLevel.NOTHING }).admin();
console.log((await admin.listTopics()).sort().join());
await admin.disconnect();
await cluster.close();
`;

/** Creates topics through `shell` and `env`, and lists them through `serve`. */
export function checkApi(computer) {
  writeFileSync(join(computer.project, 'features.mjs'), apiProgram);
  // kafkajs sets a negative timeout.
  assert.equal(computer.run('node --disable-warning=TimeoutNegativeWarning features.mjs'), 'env,shell\n');
}

/** With a small heap, V8's compiler thread soon waits for a garbage collection. The command must not wait for it. */
export function checkEndBesideCompiler(computer) {
  const smallHeap = '--no-incremental-marking --initial-old-space-size=4';
  const busyNode = `node ${smallHeap} --require '${join(import.meta.dirname, 'busyCompiler.cjs')}'`;
  for (let run = 0; run < 5; run++) computer.run(`timeout 60 ${busyNode} node_modules/.bin/kafka-lab --version`);
}

/** `kafka-lab env` must replace its links, which have no target after a move. */
export function checkMovedInstallation(computer) {
  const { run } = learnerOn(computer, 'move');
  // This file keeps the links out of the package, where they would move with it.
  const inPackage = `'${computer.project}/node_modules/kafka-lab/dist/path'`;
  run(`rm -rf ${inPackage}`, `touch ${inPackage}`);
  run('kafka-lab init --quiet', 'kafka-lab env', `mv '${computer.project}' moved`);
  const output = run(
    'eval "$(moved/node_modules/.bin/kafka-lab env)"',
    'kafka-topics --bootstrap-server localhost:9092 --create --topic orders',
  );
  assert.equal(output, 'Created topic orders.\n');
}
