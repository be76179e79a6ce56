import { get } from 'node:http';
import { afterEach, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';
import { freePortOffset } from '../../common/wire/served';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());

/** For `sandbox.start`: the command's standard input stays open. */
const openInput = null;

const serve = () => `kafka-lab serve --clock manual --port-offset ${freePortOffset()}`;

/** Sends a GET request with this Host header. */
function ask(url: string, host: string): Promise<{ readonly status: number | undefined; readonly text: string }> {
  return new Promise((done, fail) => {
    get(url, { headers: { host } }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (part: string) => (text += part));
      response.on('end', () => done({ status: response.statusCode, text }));
    }).on('error', fail);
  });
}

test('kafka-lab serve --metrics serves the metrics of all nodes, only to this machine', async () => {
  sandbox.run('kafka-lab init --seed 7 --profile 4.3-kraft');
  sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3');
  sandbox.run('kafka-lab broker stop 3');
  const { child, answer } = sandbox.start(`${serve()} --metrics 0`, openInput);
  const url = await new Promise<string>((done) => {
    let text = '';
    child.stdout!.on('data', (part) => {
      text += String(part);
      const found = /http:\S+\/metrics/.exec(text);
      if (found) done(found[0]);
    });
  });
  expect(url).toMatch(/^http:\/\/127\.0\.0\.1:/);
  const { status, text } = await ask(url, 'localhost');
  expect(status).toBe(200);
  const lines = text.split('\n');
  expect(lines).toContain('kafka_server_replicamanager_underreplicatedpartitions{instance="localhost:9092"} 1');
  expect(lines).toContain('kafka_controller_kafkacontroller_activecontrollercount{instance="localhost:19092"} 1');
  expect(lines).toContain('up{instance="localhost:9094"} 0');
  expect(lines).toContain(
    'kafka_cluster_partition_insyncreplicascount{instance="localhost:9092",topic="orders",partition="0"} 2',
  );
  expect((await ask(url, 'foreign.example')).status).toBe(403);
  expect((await ask(url.replace('/metrics', '/'), 'localhost')).status).toBe(404);
  child.kill('SIGINT');
  await answer;
});

test('kafka-lab serve --clock manual stops a live clock', async () => {
  sandbox.run('kafka-lab init --force --clock live');
  const { child, answer } = sandbox.start(serve(), openInput);
  await new Promise((done) => child.stdout!.once('data', done));
  expect(sandbox.run('kafka-lab clock show').stdout).toContain('(simulated');
  child.kill('SIGINT');
  await answer;
});
