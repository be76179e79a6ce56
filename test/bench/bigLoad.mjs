// npm run bench -- big-load [RECORDS]: a load of records of 1,000 bytes, and the commands that copy or read it all.
// KAFKA_LAB_RELEASE names another built checkout.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { projectFolder } from '../toolList.mjs';

const records = Number(process.argv[2] ?? 1_000_000);
const checkout = resolve(process.env.KAFKA_LAB_RELEASE ?? projectFolder);
const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
const home = join(folder, 'cluster');
const topic = '--bootstrap-server localhost:9092 --topic load';

function run(line, expectedCodes = [0]) {
  const [name, ...words] = line.split(' ');
  const argv = ['--require', './usage.cjs', join(checkout, `dist/bin/${name}.cjs`), ...words];
  const startMs = performance.now();
  const { status, stderr } = spawnSync(process.execPath, argv, {
    cwd: folder,
    env: { ...process.env, KAFKA_LAB_HOME: home },
  });
  if (!expectedCodes.includes(status)) throw new Error(`${line}: exit code ${status}: ${stderr}`);
  const { maxRSS, userCPUTime, systemCPUTime } = JSON.parse(readFileSync(join(folder, 'usage.json'), 'utf8'));
  const [seconds, cpuSeconds] = [(performance.now() - startMs) / 1000, (userCPUTime + systemCPUTime) / 1e6];
  return `${seconds.toFixed(1)} s, ${cpuSeconds.toFixed(1)} s of CPU, ${Math.round(maxRSS / 1024)} MB of memory`;
}

try {
  const saveUsage = "require('node:fs').writeFileSync('usage.json', JSON.stringify(process.resourceUsage()))";
  writeFileSync(join(folder, 'usage.cjs'), `process.on('exit', () => ${saveUsage});`);
  run('kafka-lab init --seed 7 --clock script');
  run(`kafka-topics ${topic} --create --partitions 3 --replication-factor 3`);
  console.log(
    `the load: ${run(`kafka-producer-perf-test ${topic} --num-records ${records} --record-size 1000 --throughput -1`)}`,
  );
  run('kafka-lab broker stop 2');
  const bytes = readdirSync(home).reduce((sum, name) => sum + statSync(join(home, name)).size, 0);
  console.log(`the cluster's folder: ${Math.round(bytes / 1e6)} MB (goal: 60 MB for a million records)`);
  console.log(`rehearse lose 3: ${run('kafka-lab rehearse lose 3', [0, 1])}`);
  for (const command of ['explain', 'snapshot save loaded', 'ledger --summary'])
    console.log(`${command}: ${run(`kafka-lab ${command}`)}`);
  console.log(`share, which refuses more than 50 MB of records: ${run('kafka-lab share', [0, 1])}`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
