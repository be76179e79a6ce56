import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { profiles } from '../../../../../src/base/profiles/profiles';
import { configNames } from '../../../../../src/features/advice/explain/glossary/configFacts';
import { readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { ExampleCluster } from '../../../../../src/features/advice/explain/glossary/exampleCluster';
import { clientSettings, kafkaClassThatReads } from '../../../../../src/features/advice/explain/glossary/readers';
import { settingPages } from '../../../../../src/features/advice/explain/glossary/settings';
import { ReplayShell } from '../../../../conformance/replayShell';
import { projectFolder, Sandbox } from '../../../../process/sandbox';
import { pathsBelow } from '../../../../projectFiles';

/**
 * The table in fixtures/explain/settings.yaml. An entry (a reader) names a Kafka class and the settings that it reads.
 * Only entries for client settings have `clients`. `text` describes the effect in this simulation, and `ko` is its
 * Korean translation.
 */
const readers = readTable(projectFolder, 'settings');

/** The beginnings of setting names about replication, elections, retention, groups and transactions. */
const mustHaveReader = new RegExp(
  [
    '^(?:replica\\.|(?:leader|follower)\\.(?!fetch)|unclean|min\\.insync|controlled\\.|auto\\.(?:leader|create)',
    'broker\\.(?:session|heartbeat)|log\\.(?:retention|clean|roll|segment)|local\\.retention|retention',
    'segment\\.(?!index)|delete\\.retention|cleanup|min\\.c|max\\.compaction|group\\.(?!share|streams|coordinator\\.)',
    'offsets?\\.|transaction|producer\\.id|num\\.replica|default\\.replication)',
  ].join('|'),
);

it.each(Object.values(profiles))('$id: the table names a reader for each setting that needs one', ({ id }) => {
  const names = [...configNames(id)].filter((name) => mustHaveReader.test(name));
  expect(names.length).toBeGreaterThan(80);
  expect(names.filter((name) => kafkaClassThatReads(readers, name) === undefined)).toEqual([]);
});

it('the table names each setting once, and only settings that exist', () => {
  const known = new Set(Object.values(profiles).flatMap(({ id }) => [...configNames(id)]));
  for (const isOfClients of [true, false]) {
    const named = readers
      .filter((each) => (each.clients !== undefined) === isOfClients)
      .flatMap((each) => each.settings);
    expect(named.filter((name, index) => named.indexOf(name) < index)).toEqual([]);
    if (!isOfClients) expect(named.filter((name) => !known.has(name))).toEqual([]);
  }
});

it('the clients read each client setting that has an effect', () => {
  const folder = join(projectFolder, 'src', 'kafka', 'clients');
  const files = pathsBelow(folder).filter((file) => file.endsWith('.ts'));
  const code = files.map((file) => readFileSync(join(folder, file), 'utf8')).join('\n');
  const withEffect = readers.filter(({ clients, text }) => clients && text);
  expect(withEffect.length).toBeGreaterThan(20);
  for (const { settings, ko } of withEffect) {
    expect(ko).toBeDefined();
    for (const name of settings) expect(code, name).toContain(`'${name}'`);
  }
  expect(clientSettings(readers, '2.8').has('retry.backoff.max.ms')).toBe(false);
  expect(clientSettings(readers, '4.3').get('linger.ms')?.defaultValue).toBe('5');
});

const shell = new ReplayShell();
afterAll(() => shell.remove());

it.each(Object.values(profiles))('$id: every setting has a meaning', (profile) => {
  const cluster = new ExampleCluster(profile, undefined);
  const names = [...configNames(profile.id), ...clientSettings(readers, profile.toolVersion).keys()];
  const hasMeaning = (name: string) =>
    settingPages(projectFolder, cluster, name, 'ko').every(({ data }) =>
      /[가-힣]/.test(Object.values(data)[0].meaning),
    );
  expect(names.filter((name) => !hasMeaning(name))).toEqual([]);
});

it("explain gives Kafka's meaning first, for the cluster's release and mode", async () => {
  const text = async (command: string) => {
    const { out, err } = await shell.run(`kafka-lab ${command}`);
    return [...out, ...err].join(' ').replaceAll(/\s+/g, ' ');
  };
  expect(await text('explain zookeeper.connect')).toMatch(/ZooKeeper servers.*which does not have this/);
  const configs = ['super.users=User:kim', 'listener.name.plaintext.plain.sasl.jaas.config=x', 'super.user=x'];
  const options = configs.map((each) => `--broker-config ${each}`).join(' ');
  const warnings = (await text(`init --profile 2.8-zk ${options}`)).match(/'\S+' was supplied/g);
  expect(warnings).toEqual(["'super.user' was supplied"]);
  expect(await text('explain broker.id')).toMatch(/^broker.id The number that identifies a broker.*ZooKeeper/);
  expect(await text('explain max.poll.interval.ms')).toMatch(/^\S+ The longest time between two calls/);
  expect(await text('explain super.users')).toContain('the authorizer allows everything');
  expect(await text('explain auto.leader.rebalance.enable')).toContain('(KafkaController)');
  const kraftSetting = await text('explain broker.session.timeout.ms');
  expect(kraftSetting).toContain('It applies to KRaft');
  expect(kraftSetting).not.toContain('Read by');
});

it.each([
  ['2.8-zk', true],
  ['3.9-zk', false],
  ['4.3-kraft', false],
])('%s: consumers get records below min.insync.replicas: %s', (profile, getsRecords) => {
  const sandbox = new Sandbox();
  sandbox.run(`kafka-lab init --profile ${profile}`);
  const { config } = JSON.parse(sandbox.run('kafka-lab explain min.insync.replicas --format json').stdout).data;
  sandbox.remove();
  expect(config.meaning).toContain(getsRecords ? 'Consumers still get' : 'consumers get no new record');
});
