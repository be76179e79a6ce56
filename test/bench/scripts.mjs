// Measures `kafka-lab test` with scripts that crash three brokers in turn: its time against bash, and its memory.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const launcher = join(import.meta.dirname, '../../bin/kafka-lab.cjs');
const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
const env = { ...process.env, XDG_DATA_HOME: folder };

const scriptOf = (number) => `set -e
B='--bootstrap-server localhost:9092,localhost:9093,localhost:9094'
kafka-topics $B --create --topic pay${number} --partitions 3 --replication-factor 3
for id in 1 2 3; do
  kafka-lab broker kill $id
  sleep 20
  echo "record $id" | kafka-console-producer $B --topic pay${number}
  kafka-topics $B --describe
  kafka-lab broker start $id
  sleep 20
done
kafka-lab assert 'cluster healthy' 'no record lost'
`;

function writeScripts(count) {
  mkdirSync(join(folder, `${count}`));
  const paths = Array.from({ length: count }, (_, number) => join(folder, `${count}`, `${number}.sh`));
  for (const [number, path] of paths.entries()) writeFileSync(path, scriptOf(number));
  return paths;
}

function secondsOf(action) {
  const startMs = performance.now();
  action();
  return (performance.now() - startMs) / 1000;
}

const [reporter, peakFile] = [join(folder, 'peak.mjs'), join(folder, 'peak.txt')];
writeFileSync(
  reporter,
  `import { writeFileSync } from 'node:fs';
  process.on('exit', () => writeFileSync(${JSON.stringify(peakFile)}, String(process.resourceUsage().maxRSS)));`,
);

function measureTest(count) {
  const argv = ['--import', pathToFileURL(reporter).href, launcher, 'test', `${count}`];
  const seconds = secondsOf(() => execFileSync(process.execPath, argv, { cwd: folder, env }));
  const megabytes = Math.round(Number(readFileSync(peakFile, 'utf8')) / 1024);
  console.log(`kafka-lab test, ${count} scripts: ${seconds.toFixed(1)} s, ${megabytes} MB`);
  return { seconds, megabytes };
}

function runInBash(path) {
  const line = 'eval "$("$0" "$1" env --clock)" && kafka-lab init --quiet && bash "$2"';
  const place = { cwd: folder, stdio: 'pipe', env: { ...env, KAFKA_LAB_HOME: `${path}.cluster` } };
  execFileSync('bash', ['--norc', '-c', line, process.execPath, launcher, path], place);
}

try {
  const scripts = writeScripts(20);
  writeScripts(200);
  // The first run of each command fills its code cache.
  runInBash(writeScripts(1)[0]);
  execFileSync(process.execPath, [launcher, 'test', '1'], { cwd: folder, env });
  const [few, many] = [measureTest(20), measureTest(200)];
  const bashSeconds = secondsOf(() => scripts.forEach(runInBash));
  console.log(`bash under env --clock, 20 scripts: ${bashSeconds.toFixed(1)} s`);
  console.log(`kafka-lab test is ${(bashSeconds / few.seconds).toFixed(1)} times as fast (goal: 8)`);
  console.log(`200 scripts need ${(many.megabytes / few.megabytes).toFixed(2)} times the memory of 20 (goal: flat)`);
} finally {
  rmSync(folder, { recursive: true });
}
