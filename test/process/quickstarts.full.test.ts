import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectFolder, Sandbox } from './sandbox';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const server = '--bootstrap-server localhost:9092';
const at = (name) => join(sandbox.folder, name);
const read = (name) => readFileSync(at(name), 'utf8');

/** Runs a script with the cluster in the folder. `kafka-lab shell` runs the tools in one process, which is faster. */
function outputOf(script) {
  writeFileSync(at('script.sh'), `set -e\n${script}\n`);
  const environment = { KAFKA_LAB_HOME: '', XDG_DATA_HOME: at('data') };
  const answer = sandbox.shell('kafka-lab shell < script.sh', environment);
  expect(answer.exitCode, answer.stderr).toBe(0);
  return answer.stdout;
}

const zooKeeperStart = `bin/zookeeper-server-start.sh -daemon config/zookeeper.properties
  bin/kafka-server-start.sh -daemon config/server.properties`;
const kraftStart = (file) => `ID=$(bin/kafka-storage.sh random-uuid)
  bin/kafka-storage.sh format --standalone -t $ID -c ${file}
  bin/kafka-server-start.sh -daemon ${file}`;

test.each([
  ['2.8-zk', 'live', zooKeeperStart],
  ['3.9-zk', 'manual', zooKeeperStart],
  ['3.9-kraft', 'live', kraftStart('config/kraft/reconfig-server.properties')],
  ['4.3-kraft', 'manual', kraftStart('config/server.properties')],
])('the steps of a quickstart work in %s with the %s clock', (profile, clock, start) => {
  const output = outputOf(`kafka-lab init --kafka-home --profile ${profile} --clock ${clock}
    ${start}
    cd bin
    ./kafka-topics.sh --create --topic news ${server}
    printf 'one\\ntwo\\n' | ./kafka-console-producer.sh --topic news ${server}
    ./kafka-console-consumer.sh --topic news --from-beginning --max-messages 2 ${server}
    ./kafka-server-stop.sh
    until grep -q 'shut down completed' ../logs/server.log; do sleep 0.5; done`);
  expect(output).toMatch(/Created topic news\.\n.*one\ntwo\n$/s);
  expect(read('logs/server.log')).toMatch(/(id=0\]|Kafka Server) started.*shut down completed/s);
  expect(read('logs/controller.log')).toContain('kafka.controller.');
  expect(read('logs/state-change.log')).toContain('news-0');
  expect(existsSync(at('bin/zookeeper-shell.sh'))).toBe(profile !== '4.3-kraft');
  expect(existsSync(at('bin/windows/kafka-topics.bat'))).toBe(true);
});

const page = readFileSync(join(projectFolder, 'docs/guide/follow-a-course.md'), 'utf8');
// docs/examples.full.test.ts runs the example with Docker Compose.
const examples = [...page.matchAll(/^```sh\n(.*?)^```/gms)]
  .map(([, lines]) => lines)
  .filter((lines) => lines.includes('kafka-server-start'));

test.each(examples.map((lines, index) => [index + 1, lines]))('example %i of the page works', (number, lines) => {
  expect(outputOf(lines)).toContain('Created topic orders.');
  expect(read('logs/server.log').match(/\] (Kafka Server )?started \(kafka/g)).toHaveLength([1, 3, 3, 1][number - 1]);
});
