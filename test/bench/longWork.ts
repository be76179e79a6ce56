import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { kafkaTopics, MeasuredCluster } from '../process/scaleCommands';

// npm run bench -- long-work: commands whose input is ten times the usual size.

const cluster = new MeasuredCluster();
const { sandbox } = cluster;

function measure(command: string): void {
  const [, { seconds, megabytes }] = cluster.measureInShell(command);
  console.log(`${command}: ${seconds.toFixed(2)} s, ${megabytes.toFixed(0)} MB`);
}

function prepare(lines: readonly string[]): void {
  writeFileSync(join(sandbox.folder, 'prepare.sh'), ['set -e', ...lines].join('\n'));
  const { exitCode, stderr } = sandbox.shell('kafka-lab shell prepare.sh > /dev/null');
  if (exitCode !== 0) throw new Error(stderr.slice(-500));
}

const times = (count: number, line: (index: number) => string) => Array.from({ length: count }, (_, at) => line(at));

try {
  sandbox.shell('kafka-lab init --seed 7 --clock script');
  prepare([
    `${kafkaTopics} --create --topic orders --partitions 3 --replication-factor 3`,
    ...times(1000, (at) => {
      const broker = ((at >> 1) % 3) + 1;
      return `kafka-lab produce orders v${at}; kafka-lab broker ${at % 2 === 0 ? 'stop' : 'start'} ${broker}`;
    }),
  ]);
  for (const command of ['verify', 'timeline', 'timeline --html film.html']) measure(`kafka-lab ${command}`);

  const trace = times(1800, (at) => `\tat com.shop.orders.Service${at}.handle(Service.java:${at})`);
  writeFileSync(join(sandbox.folder, 'trace.txt'), trace.join('\n'));
  for (const option of ['--line ', '']) measure(`kafka-lab explain ${option}"$(cat trace.txt)"`);

  mkdirSync(join(sandbox.folder, 'class'));
  prepare([
    'kafka-lab drill start 1 --seed 1',
    ...times(3, () => `${kafkaTopics} --describe || true`),
    'kafka-lab drill finish --give-up',
    ...times(30, (at) => `kafka-lab drill hand-in --name learner-${at} --out class/${at}.json`),
  ]);
  measure('kafka-lab lab report class');
} finally {
  sandbox.remove();
}
