import { expect, test } from 'vitest';
import { configCatalog } from '../../../src/base/profiles/configs/configCatalog';
import { kafka43kraft } from '../../../src/base/profiles/kafka43kraft';
import { profiles } from '../../../src/base/profiles/profiles';
import { type ConfigSource, firstLogTaskMs, isLogConfig, LogConfig } from '../../../src/sim/model/logConfig';

// The recording setting-precedence shows this order on real clusters.

type Layers = Partial<Record<'topic' | 'broker' | 'cluster' | 'file' | 'release', Record<string, string>>>;

function configWith({ topic, broker, cluster, file, release = {} }: Layers): LogConfig {
  const stored = { 'topic t': topic, 'broker 1': broker, 'broker ': cluster };
  const source: ConfigSource = {
    profile: { ...kafka43kraft, defaults: release },
    configs: (type, name) => new Map(Object.entries(stored[`${type} ${name}`] ?? {})),
    node: () => file && { properties: file },
  };
  return new LogConfig(source, 't', 1);
}

const ms = (value: number) => ({ 'log.retention.ms': String(value) });

test.each<[string, Layers, number]>([
  ['the topic wins over the broker', { topic: { 'retention.ms': '1' }, broker: ms(2) }, 1],
  ["one broker's value wins over the cluster's default", { broker: ms(2), cluster: ms(3) }, 2],
  ["the cluster's default wins over server.properties", { cluster: ms(3), file: ms(4) }, 3],
  ["server.properties wins over the release's default", { file: ms(4), release: ms(5) }, 4],
  ["the release's default wins over the general one", { release: ms(5) }, 5],
  ['milliseconds win over minutes', { file: { 'log.retention.minutes': '90', ...ms(4) } }, 4],
  ['minutes win over hours', { file: { 'log.retention.hours': '5', 'log.retention.minutes': '90' } }, 5_400_000],
  ['the default is a week', {}, 604_800_000],
])('retention.ms: %s', (_, layers, expected) => {
  expect(configWith(layers).number('retention.ms')).toBe(expected);
});

test.each([
  ['delete', true, false],
  ['compact', false, true],
  ['compact,delete', true, true],
])("a topic inherits the broker's policy %s", (policy, deletes, compacts) => {
  const config = configWith({ file: { 'log.cleanup.policy': policy } });
  expect([config.hasDeletePolicy, config.isCompacted]).toEqual([deletes, compacts]);
});

test.each(Object.values(profiles))('without a setting, a log has the defaults of $id', (profile) => {
  const config = new LogConfig({ profile, configs: () => new Map(), node: () => undefined }, 't', 1);
  const used = [...configCatalog(profile.id).topic.values()].filter(({ name }) => isLogConfig(name));
  expect(used.length).toBeGreaterThan(15);
  for (const { name, defaultValue } of used) expect(config.text(name), name).toBe(defaultValue);
});

test('the periodic tasks of logs begin 30 s after the start, unless the broker sets another delay', () => {
  expect(firstLogTaskMs({}, 1000)).toBe(31_000);
  expect(firstLogTaskMs({ 'log.initial.task.delay.ms': '5' }, 1000)).toBe(1005);
});
