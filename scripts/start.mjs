// npm start: opens a prompt with a cluster and Kafka's tools. Without a terminal, it plays the tour.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';

const project = join(import.meta.dirname, '..');
/** The user's clusters and scripts stay apart from the sources. */
const playground = join(project, 'playground');
const options = process.argv.slice(2);

/** @param {string[]} argv @param {'inherit' | 'ignore'} input */
function kafkaLab(argv, input = 'inherit') {
  const launcher = join(project, 'bin', 'kafka-lab.cjs');
  const env = { ...process.env, KAFKA_LAB_HOME: undefined };
  const settings = { cwd: playground, env, stdio: [input, 1, 2] };
  return spawnSync(process.execPath, [launcher, ...argv, ...options], settings).status ?? 1;
}

mkdirSync(playground, { recursive: true });
// Ctrl-C ends only the command at the prompt.
process.on('SIGINT', () => undefined);
if (!process.stdin.isTTY || !process.stdout.isTTY || options.includes('--no-wait')) process.exit(kafkaLab(['tour']));
// Without input, init asks no question.
const setUpCode = existsSync(join(playground, '.kafka-lab', 'cluster.db')) ? 0 : kafkaLab(['init'], 'ignore');
process.exit(setUpCode || kafkaLab(['shell']));
