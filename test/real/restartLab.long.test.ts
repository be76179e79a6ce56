import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bundledLab } from '../../src/features/course/labs/catalog/labCatalog';
import { solutionOf } from '../../src/features/course/labs/running/solutions';
import { countRecords } from '../docs/realClusterPage';
import { projectFolder, Sandbox } from '../process/sandbox';
import { OperatedCluster } from './operatedCluster';

// npm run test:long -- real-guide: it also types the solution of lab 45 on real Kafka.

const { lab } = bundledLab(projectFolder, '45');
const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const topics = ['orders', 'payments'];

/** The files that the lab gives to its learner. */
function labFiles() {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const { folder } = JSON.parse(sandbox.run('kafka-lab lab start 45 --format json').stdout).data;
  return (name) => readFileSync(join(folder, name), 'utf8');
}

test('the solution of lab 45 restarts real brokers without a loss', { timeout: 1_800_000 }, async () => {
  const textOf = labFiles();
  const cluster = new OperatedCluster('4.3-kraft');
  onTestFinished(() => cluster.close(), 120_000);
  const type = async (script) => (await cluster.shell(script)).output;
  await cluster.start([1, 2, 3].map((id) => textOf(`broker-${id}.properties`).replace('hours=7d', 'hours=168')));
  for (const name of ['broker-1.properties', 'broker-2.properties', 'broker-3.properties', 'plan.json'])
    await type(`cat > ${name} <<'END'\n${textOf(name)}END`);
  await type(lab.frontMatter.variants[0].filter((command) => command.startsWith('kafka-topics')).join('\n'));
  for (const topic of topics)
    await type(`launch ${topic} kafka-verifiable-producer ${servers} --topic ${topic} --acks -1 --throughput 20
until grep -q send_success logs/${topic}/server.log; do sleep 1; done`);

  // The lab tells the learner to wait and look again, until the look shows what the text says.
  const endOfLook = (output) => output.replaceAll(/^\[.*?\] (?:WARN .*\n)?/gm, '').trim();
  for (const step of lab.steps) {
    const entries = [...step.parts, ...(step.solution ?? [])].flatMap((part) => part.blocks?.[0].entries ?? []);
    expect(entries.map(({ command }) => command)).toEqual(solutionOf(step, { profile: '4.3-kraft', variant: 0 }));
    for (const { command, expectedOutput } of entries) {
      const isAwaited = /^grep|--verify/.test(command) || (command.includes('--describe') && expectedOutput === '');
      if (!isAwaited) console.log(`$ ${command}\n${await type(command)}`);
      else
        await expect
          .poll(async () => endOfLook(await type(command)), { interval: 3000, timeout: 300_000, message: command })
          .toSatisfy((output) => (expectedOutput === '' ? output === '' : output.includes(endOfLook(expectedOutput))));
    }
  }

  const described = await type(`kafka-topics ${servers} --describe`);
  const leaders = Array.from(
    described.matchAll(/Leader: (\d)\tReplicas: (\d)/g),
    ([, leader, first]) => leader === first,
  );
  expect(leaders).toEqual([true, true, true, true]);
  for (const id of [1, 2, 3])
    expect(await type(`kafka-configs ${servers} --describe --broker ${id} --all`)).toMatch(
      /^ *auto\.create\.topics\.enable=false/m,
    );
  for (const topic of topics) {
    await type(`kill $(ls pids | sed -n 's/^${topic}[.]//p'); while compgen -G 'pids/${topic}.*'; do sleep 1; done`);
    const counts = countRecords(
      await type(`cat logs/${topic}/server.log`),
      await type(`kafka-console-consumer ${servers} --topic ${topic} --from-beginning --timeout-ms 60000`),
    );
    console.log(topic, counts);
    expect(counts.acknowledged).toBeGreaterThan(1000);
    expect(counts.lost).toBe(0);
    expect(counts.exceptions).not.toContain('NotEnoughReplicasException');
  }
});
