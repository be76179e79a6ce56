// Measures how long a learner waits. With KAFKA_LAB_RELEASE, that built checkout runs each command in turn.
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { projectFolder } from '../toolList.mjs';

const rounds = 11;
const checkouts = [projectFolder, ...(process.env.KAFKA_LAB_RELEASE ? [resolve(process.env.KAFKA_LAB_RELEASE)] : [])];
const median = (times) => `${Math.round(times.toSorted((one, other) => one - other)[times.length >> 1])} ms`;

function learnerOf(checkout) {
  const cwd = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
  const options = { cwd, env: { ...process.env, XDG_DATA_HOME: cwd, TERM: 'xterm', NO_COLOR: '1' } };
  const program = join(checkout, 'dist/bin/kafka-lab.cjs');
  const run = (line) => {
    const startMs = performance.now();
    spawnSync(process.execPath, [program, ...line.split(' ')], options);
    return performance.now() - startMs;
  };
  return { run, options, program, remove: () => rmSync(cwd, { recursive: true }) };
}

const situations = {
  'lab 1, a wrong broker': ['lab start 1', 'lab skip', 'lab skip', 'lab answer 1', 'broker stop 1'],
  'lab 9, half a step': ['lab start 9', 'lab skip', 'lab answer 3', 'broker kill 2'],
  'lab 14, with files': ['lab start 14', 'lab skip', 'lab answer 1', 'clock advance 1s'],
};
for (const [name, lines] of Object.entries(situations)) {
  const learners = checkouts.map(learnerOf);
  for (const learner of learners) for (const line of lines) learner.run(line);
  for (const line of ['lab check', 'lab hint']) {
    const times = Array.from({ length: rounds }, () => learners.map(({ run }) => run(line)));
    console.log(
      `${name}, ${line}: ${learners.map((_, at) => median(times.map((each) => each[at]))).join(', release ')}`,
    );
  }
  for (const learner of learners) learner.remove();
}

// `script` of util-linux gives the prompt a terminal.
const learner = learnerOf(projectFolder);
for (const line of situations['lab 9, half a step']) learner.run(line);
const shell = spawn(
  'script',
  ['-qec', `'${process.execPath}' '${learner.program}' shell`, '/dev/null'],
  learner.options,
);
const nextPrompt = () =>
  new Promise((done) => {
    let text = '';
    shell.stdout.removeAllListeners('data').on('data', (bytes) => {
      text += bytes;
      if (/\n.*\$ [^\n]{0,8}$/.test(text)) done();
    });
  });
await nextPrompt();
const describe = 'kafka-topics --bootstrap-server localhost:9092 --describe';
for (const line of ['ls', 'kafka-lab status', describe, 'kafka-lab clock advance 1s']) {
  const times = [];
  for (let round = 0; round < rounds; round++) {
    const startMs = performance.now();
    shell.stdin.write(`${line}\r`);
    await nextPrompt();
    times.push(performance.now() - startMs);
  }
  console.log(`the prompt after ${line}: ${median(times)}`);
}
shell.on('close', learner.remove).stdin.end('exit\r');
