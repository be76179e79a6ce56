import { expect, test } from 'vitest';
import { createPay, Project, server } from './project';

const reportOf = async (project: Project, words: string) => {
  const { stdout, exitCode } = await project.run(`kafka-lab test ${words}`);
  expect(exitCode, stdout).toBe(1);
  return stdout;
};

/** The line that a report offers after a sentence that ends in a colon. */
const offerIn = (report: string) => /:\n {8}(.*)/.exec(report)![1]!;

test.each([
  ['while :; do sleep 60; done', 1],
  [`kafka-console-consumer ${server} --topic pay`, 30],
])('a wait that never ends shows the state of the cluster: %s', async (wait, limit) => {
  const project = new Project({ 'a.sh': `${createPay}; kafka-lab broker stop 3; ${wait}` });
  expect((await project.test(`a.sh --timeout ${limit}`))[0]!.failure!.cluster).toMatch(/pay-0.*under-replicated/);
});

test('the advice for an endless monitor gives a test that passes', async () => {
  const project = new Project({ 'a.sh': `while :; do sleep 10; kafka-topics ${server} --list; done` });
  project.write('b.sh', offerIn(await reportOf(project, 'a.sh --timeout 2')));
  expect(await project.test('b.sh')).toMatchObject([{ reason: null }]);
});

test.each(['2.8-zk', '4.3-kraft'])('the line for a missing group gives it a lag in %s', async (profile) => {
  const setUp = `${createPay}; kafka-lab produce pay a b\n`;
  const script = `kafka-consumer-groups ${server} --describe --group billing | awk '$1 == "billing" { print $6 }'`;
  const project = new Project({ 'a.sh': script, 'before.sh': setUp });
  const options = `--setup before.sh --profile ${profile}`;
  project.write('before.sh', setUp + offerIn(await reportOf(project, `a.sh ${options}`)));
  expect(await project.test(`a.sh ${options} --update`)).toMatchObject([{ reason: null, errors: [] }]);
  expect(project.read(`a.${profile}.golden`)).toMatch(/^2$/m);
});

test.each([
  [`kafka-topics ${server} --alter --topic pay --partitions 2`, true],
  [`kafka-configs ${server} --alter --entity-type topics --entity-name pay --add-config retention.ms=1`, true],
  [`kafka-leader-election ${server} --election-type preferred --topic pay --partition 0`, true],
  [`${createPay} --config min.insync.replica=2`, false],
  [`kafka-configs ${server} --alter --broker 1 --add-config log.dirs=a`, false],
  ['kafka-lab broker stop 9', false],
])('the note about topics follows %s: %s', async (script, hasNote) => {
  const [result] = await new Project({ 'a.sh': script }).test('a.sh');
  expect([result!.passed, result!.notes.join().includes('without topics')]).toEqual([false, hasNote]);
});

const inContainers = (script: string, settings = '') =>
  new Project({
    'compose.yml': `services:\n  box:\n    image: apache/kafka:3.9.0\n    container_name: box\n${settings}`,
    'a.sh': `kafka-lab init --quiet --compose compose.yml; set -e -o pipefail\n${script}`,
  });
const topicsInBox = 'docker exec box /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092';

test("a failure has the error of a container's tool", async () => {
  const [result] = await inContainers(`rows=$(${topicsInBox} --describe --topic pay 2> /dev/null | wc -l)`).test(
    'a.sh',
  );
  expect(result!.failure!.error).toMatch(/pay.* does not exist/);
});

test('a failure says why a container has exited', async () => {
  const settings = [
    'KAFKA_NODE_ID=1',
    'KAFKA_PROCESS_ROLES=broker,controller',
    'KAFKA_LISTENERS=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093',
    'KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://box:9092',
    'KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER',
    'KAFKA_CONTROLLER_QUORUM_VOTERS=1@box:9093',
  ];
  const project = inContainers(`${topicsInBox} --list`, `    environment: ${JSON.stringify(settings)}`);
  expect((await project.test('a.sh'))[0]!.failure!.cluster).toMatch(/box has exited: .*0\.0\.0\.0/);
});
