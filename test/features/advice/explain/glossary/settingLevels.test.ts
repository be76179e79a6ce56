import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../../../../property/console';

const server = '--bootstrap-server localhost:9092';
const set = (entity: string, setting: string) => `kafka-configs ${server} --alter ${entity} --add-config ${setting}`;

async function clusterAfter(options: string, ...lines: string[]) {
  const lab = new Console();
  onTestFinished(() => lab.remove());
  await lab.ok(`kafka-lab init --seed 7 ${options}`, `kafka-topics ${server} --create --topic pay`, ...lines);
  return lab;
}

const levelsOf = async (lab: Console, name: string) =>
  JSON.parse(await lab.ok(`kafka-lab explain ${name} --format json`)).data.config.levels;

test('each level is shown, and removing the winner lets the next one win', async () => {
  const lab = await clusterAfter(
    '--profile 3.9-kraft --broker-config log.retention.hours=1',
    set('--broker-defaults', 'log.retention.ms=3000'),
    set('--broker 1', 'log.retention.ms=2000'),
    set('--topic pay', 'retention.ms=1000'),
  );
  expect(await lab.ok('kafka-lab explain retention.ms')).toContain(
    [
      '  topic pay: 1000 (wins)',
      '  dynamic value of broker 1: log.retention.ms=2000 (wins for other topics)',
      '  dynamic default of the cluster: log.retention.ms=3000 (wins for other topics on broker 2, 3)',
      '  server.properties of broker 1, 2, 3: log.retention.hours=1 (overridden)',
      "  Kafka's default: log.retention.hours=168 (overridden)",
    ].join('\n'),
  );
  for (const next of [2000, 3000, 3_600_000]) {
    await lab.ok((await levelsOf(lab, 'retention.ms'))[0].removal.join(' '));
    expect(await lab.ok(`kafka-configs ${server} --describe --all --topic pay`)).toContain(` retention.ms=${next} `);
  }
});

test('with the ELR, the minimum ISR is offered neither for one broker nor for removal', async () => {
  const page = (
    await (await clusterAfter('--profile 4.3-kraft')).ok('kafka-lab explain min.insync.replicas')
  ).replaceAll(/\s+/g, ' ');
  expect(page).toContain('dynamic default of the cluster: 1 (wins)');
  expect(page).not.toMatch(/or for one|To remove an override/);
});

test('a level that the broker ignores does not win', async () => {
  const name = 'leader.replication.throttled.rate';
  const lab = await clusterAfter('--profile 2.8-zk', set('--broker-defaults', `${name}=5`));
  expect(await levelsOf(lab, name)).toMatchObject([{ level: 'default', winsFor: ['1', '2', '3'] }]);
});

test('the value of a standby voter is said to decide after a failover', async () => {
  const name = 'unclean.leader.election.enable';
  const restart = ['kafka-lab broker stop 1', `kafka-lab broker start 1 --broker-config ${name}=true`];
  const lab = await clusterAfter('--combined', ...restart);
  expect((await lab.ok(`kafka-lab explain ${name}`)).replaceAll(/\s+/g, ' ')).toContain(
    'broker 1: true (not used now, but it decides as soon as node 1 becomes the active controller)',
  );
});
