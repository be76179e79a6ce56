import { afterAll, expect, test } from 'vitest';
import { configCatalog } from '../../../../src/base/profiles/configs/configCatalog';
import { english } from '../../../../src/base/text/phrase';
import { protectionsOf, weakerProtections } from '../../../../src/features/common/harm/protections';
import { riskySettingNames, settingRisks, weakens } from '../../../../src/features/common/harm/settingRisks';
import { safeguards } from '../../../../src/features/course/drills/scoring/safeguards';
import { Console } from '../../../property/console';

const user = new Console();
afterAll(() => user.remove());

const server = '--bootstrap-server localhost:9092';
const alter = (words: string) => `kafka-configs ${server} --alter ${words}`;
const unclean = 'unclean.leader.election.enable';

test.each([
  [unclean, 'false', 'TRUE'],
  ['min.insync.replicas', '2', '1'],
  ['retention.ms', '-1', '604800000'],
  ['local.retention.ms', '-2', '1000'],
  ['delete.retention.ms', '86400000', '0'],
  ['cleanup.policy', 'compact', 'compact, delete'],
  ['remote.log.delete.on.disable', '', 'true'],
  ['replica.lag.time.max.ms', '30000', '60000'],
  ['controlled.shutdown.enable', 'true', 'false'],
] as const)('%s is safer with "%s" than with "%s"', (name, safe, weak) => {
  expect([weakens(name, safe, weak), weakens(name, weak, safe), weakens(name, weak, weak)]).toEqual([
    true,
    false,
    false,
  ]);
});

test('each row is a setting of its owner, and each such setting that drills score has a row', () => {
  const catalogs = [configCatalog('2.8-zk'), configCatalog('4.3-kraft')];
  const isOf = (owner: string, name: string) =>
    catalogs.some(({ topic, broker }) => (owner === 'topic' ? topic : broker).has(name));
  expect(riskySettingNames.filter((name) => !isOf(settingRisks[name].owner, name))).toEqual([]);
  const scored = Object.keys(safeguards).filter((name) => isOf('topic', name) || isOf('node', name));
  expect(riskySettingNames).toEqual(expect.arrayContaining(scored));
});

const protectionsNow = () => user.withSession((session) => session.read(protectionsOf));

async function weakerAfter(profile: string, ...commands: readonly string[]): Promise<readonly string[]> {
  await user.ok(
    `kafka-lab init --seed 7 --force --profile ${profile}`,
    `kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3 --config min.insync.replicas=2`,
  );
  const before = protectionsNow();
  await user.ok(...commands);
  return weakerProtections(before, protectionsNow()).map(({ what }) => english(what));
}

test.each(['4.3-kraft', '2.8-zk'])('two states of a cluster on %s show its weaker settings', async (profile) => {
  expect(await weakerAfter(profile, alter('--topic pay --delete-config min.insync.replicas'))).toEqual([
    'pay is less safe: its min.insync.replicas is 1 instead of 2',
  ]);
  expect(await weakerAfter(profile, alter('--broker 2 --add-config message.max.bytes=100'))).toEqual([
    'pay is less safe: its max.message.bytes is 100 instead of 1048588',
    'node 2 is less safe: its max.message.bytes is 100 instead of 1048588',
  ]);
  const restart = ['kafka-lab broker stop 3', 'kafka-lab broker start 3 --broker-config replica.lag.time.max.ms=90000'];
  expect(await weakerAfter(profile, ...restart)).toEqual([
    'node 3 is less safe: its replica.lag.time.max.ms is 90000 instead of 30000',
  ]);
  const harmless = [
    alter('--topic pay --add-config retention.ms=-1,min.insync.replicas=3'),
    `kafka-topics ${server} --create --topic new --config ${unclean}=true`,
  ];
  expect(await weakerAfter(profile, ...harmless)).toEqual([]);
});
