import { describe, expect, it } from 'vitest';
import { javaHashMapOrder } from '../../../../src/base/jvm/hashOrder';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { profiles } from '../../../../src/base/profiles/profiles';
import type { Failure } from '../../../../src/base/protocol/errors';
import type { ConfigSource } from '../../../../src/base/protocol/fields';
import { describeClientMetrics, validateClientMetrics } from '../../../../src/sim/cluster/configs/clientMetricsConfigs';
import {
  describeBrokerConfigs,
  describeDefaultBrokerConfigs,
} from '../../../../src/sim/cluster/configs/describeBrokerConfigs';
import type { DescribedConfig } from '../../../../src/sim/cluster/configs/describedConfig';
import { topicConfigDescriber } from '../../../../src/sim/cluster/configs/describeTopicConfigs';
import { describeGroupConfigs, validateGroupConfigs } from '../../../../src/sim/cluster/configs/groupConfigs';
import { validateBrokerConfigs } from '../../../../src/sim/cluster/configs/validateBrokerConfigs';
import { parseQuotaValue, validateQuotas } from '../../../../src/sim/cluster/configs/validateQuotas';
import { validateTopicConfigs } from '../../../../src/sim/cluster/configs/validateTopicConfigs';
import { isByHand } from '../../../conformance/sample';
import { type Command, commandsOf, readTranscript, recordings } from '../../../conformance/transcript';
import { type Alteration, applyChanges, printed, RecordedCluster, readAlteration } from './recordedCluster';

/** The broker whose configurations are used if a command names no broker. */
const anyBrokerId = 2;

/** Formats an entry like kafka-configs. */
function entryLine({ name, value, isSensitive, synonyms }: DescribedConfig): string {
  const list = synonyms.map((synonym) => `${synonym.source}:${synonym.name}=${synonym.value}`).join(', ');
  return `  ${name}=${value} sensitive=${isSensitive} synonyms={${list}}`;
}

/** Orders entries like the tool: by name since 3.0, by its hash map before. */
function inToolOrder(id: ProfileId, entries: readonly DescribedConfig[]): readonly DescribedConfig[] {
  const byName = new Map(entries.map((entry) => [entry.name, entry]));
  const names = profiles[id].toolVersion === '2.8' ? javaHashMapOrder([...byName.keys()]) : [...byName.keys()].sort();
  return names.map((name) => byName.get(name)!);
}

/**
 * Validates the changes of a `kafka-configs --alter`. An empty name means --entity-default, and a null value deletes a
 * configuration. `controllerTexts` are the controller's own configuration values, as text.
 */
function validate(cluster: RecordedCluster, { type, name, changes }: Alteration): Failure | undefined {
  const { catalog } = cluster;
  switch (type) {
    case 'topic':
      return validateTopicConfigs(catalog, {
        topic: name,
        current: cluster.topics.get(name) ?? new Map(),
        changes,
        controllerTexts: cluster.controllerTexts(),
      });
    case 'broker': {
      const brokerId = name === '' ? undefined : Number(name);
      return validateBrokerConfigs(catalog, {
        brokerId,
        changes,
        state: cluster.state(brokerId ?? anyBrokerId),
        hasElr: profiles[cluster.id].hasElr,
      });
    }
    case 'group':
      return validateGroupConfigs(
        catalog,
        name,
        applyChanges(cluster.groups.get(name), changes),
        cluster.controllerTexts(),
      );
    case 'client-metric':
      return validateClientMetrics(catalog, name, applyChanges(cluster.clientMetrics.get(name), changes));
    default: {
      const values = [...changes].map(
        ([quota, text]) => [quota, text === null ? null : parseQuotaValue(quota, text)] as const,
      );
      const numbers = new Map(values.map(([quota, parsed]) => [quota, parsed?.ok ? parsed.value : null]));
      const key = type === 'client' ? 'client-id' : (type as 'user' | 'ip');
      return validateQuotas(catalog, { [key]: name === '' ? null : name }, numbers);
    }
  }
}

function apply(cluster: RecordedCluster, { type, name, changes }: Alteration): void {
  if (type === 'topic') cluster.topics.set(name, applyChanges(cluster.topics.get(name), changes));
  if (type === 'group') cluster.groups.set(name, applyChanges(cluster.groups.get(name), changes));
  if (type === 'client-metric') cluster.clientMetrics.set(name, applyChanges(cluster.clientMetrics.get(name), changes));
  if (type !== 'broker') return;
  cluster.wasReconfigured = true;
  if (name === '') cluster.defaultConfigs = applyChanges(cluster.defaultConfigs, changes);
  else cluster.brokers.set(Number(name), applyChanges(cluster.brokers.get(Number(name)), changes));
}

/**
 * Computes all entries of the entity in a heading such as "All configs for topic t are:". `source` marks the entries
 * that the tool prints without --all. Returns undefined for other lines.
 */
function entriesForHeading(
  cluster: RecordedCluster,
  heading: string,
): { readonly entries: readonly DescribedConfig[]; readonly source: ConfigSource } | undefined {
  const { catalog } = cluster;
  const [, type, name] = /configs for (topic|broker|group|client-metric) (\S+) are:/.exec(heading) ?? [];
  if (heading.startsWith('Default configs for brokers')) {
    return {
      entries: describeDefaultBrokerConfigs(catalog, cluster.state(anyBrokerId)),
      source: 'DYNAMIC_DEFAULT_BROKER_CONFIG',
    };
  }
  switch (type) {
    case 'topic':
      return {
        entries: topicConfigDescriber(catalog, cluster.state(anyBrokerId))(cluster.topics.get(name!) ?? new Map()),
        source: 'DYNAMIC_TOPIC_CONFIG',
      };
    case 'broker':
      return {
        entries: describeBrokerConfigs(catalog, cluster.state(Number(name)), cluster.wasReconfigured),
        source: 'DYNAMIC_BROKER_CONFIG',
      };
    case 'group':
      return {
        entries: describeGroupConfigs(catalog, cluster.state(anyBrokerId), cluster.groups.get(name!) ?? new Map()),
        source: 'DYNAMIC_GROUP_CONFIG',
      };
    case 'client-metric':
      return {
        entries: describeClientMetrics(catalog, cluster.clientMetrics.get(name!) ?? new Map()),
        source: 'DYNAMIC_CLIENT_METRICS_CONFIG',
      };
    default:
      return undefined;
  }
}

/** Compares the recorded output of `kafka-configs --describe` with the simulation. Returns the number of entries. */
function checkDescriptions(cluster: RecordedCluster, { text: command, out, err }: Command): number {
  // The configurations of controllers are not simulated here.
  if (command.includes('--bootstrap-controller')) return 0;
  let checked = 0;
  for (const [index, heading] of out.entries()) {
    const described = entriesForHeading(cluster, heading);
    if (described === undefined || err.length > 0) continue;
    const end = out.findIndex((text, at) => at > index && !text.startsWith('  '));
    const shown = heading.startsWith('All')
      ? described.entries
      : described.entries.filter(({ source }) => source === described.source);
    const all = inToolOrder(cluster.id, described.entries).filter((entry) => shown.includes(entry));
    expect(all.map(entryLine), `${command}\n${heading}`).toEqual(out.slice(index + 1, end < 0 ? undefined : end));
    checked += all.length;
  }
  return checked;
}

/**
 * Checks the column "Configs:" of `kafka-topics --describe`. Skips commands with --zookeeper, because they read the
 * topics from ZooKeeper and not from a broker.
 */
function checkTopicLines(cluster: RecordedCluster, { text: command, out }: Command): void {
  if (!command.includes('--bootstrap-server')) return;
  for (const text of out) {
    const [, topic, configs] = /^Topic: (\S+)\t.*\tConfigs: (.*)$/.exec(text) ?? [];
    if (topic === undefined || !cluster.topics.has(topic)) continue;
    const entries = topicConfigDescriber(
      cluster.catalog,
      cluster.state(anyBrokerId),
    )(cluster.topics.get(topic) ?? new Map());
    const shown = javaHashMapOrder(entries.map(({ name }) => name)).map(
      (name) => entries.find((entry) => entry.name === name)!,
    );
    expect(
      shown
        .filter(({ source }) => source !== 'DEFAULT_CONFIG')
        .map(({ name, value }) => `${name}=${value}`)
        .join(','),
      command,
    ).toBe(configs);
  }
}

/** @returns the number of compared changes and described configurations */
function replay(id: ProfileId, path: string): readonly [number, number] {
  const transcript = readTranscript(path);
  const properties = transcript.properties.map((line) => /^([^=]*)=(.*)$/.exec(line)!.slice(1, 3));
  const cluster = new RecordedCluster(id, Object.fromEntries(properties), transcript.controllers);
  let alterations = 0;
  let described = 0;
  for (const step of commandsOf(transcript)) {
    const created = /--create --topic (\S+)/.exec(step.text)?.[1];
    if (created !== undefined && step.out.includes(`Created topic ${created}.`)) {
      cluster.topics.set(
        created,
        new Map(
          [...step.text.matchAll(/--config '?([^= ]+)=((?<='\S+)[^']*|\S+)/g)].map(([, name, value]) => [
            name!,
            value!,
          ]),
        ),
      );
    }
    const file = /printf '([^']*)' > (\S+); (kafka-configs.*)--add-config-file \2/.exec(step.text);
    const command = file === null ? step.text : `${file[3]}--add-config ${file[1]!.replaceAll('\\n', ',')}`;
    const alteration = readAlteration(command);
    const recordedException = step.err
      .map((text) => /^java\.util\.concurrent\.ExecutionException: (.*)$/.exec(text)?.[1])
      .find((text) => text !== undefined);
    const failedValidation =
      recordedException !== undefined &&
      !/TimeoutException|UnknownTopicOrPartition|duplicate config keys/.test(recordedException);
    if (
      alteration !== undefined &&
      alteration.type !== 'broker-logger' &&
      (failedValidation || step.out.some((text) => text.startsWith('Completed updating')))
    ) {
      const failure = validate(cluster, alteration);
      // `printed` formats the failure as the Java exception that the tool prints.
      expect(failure && printed(failure), command).toBe(recordedException);
      if (recordedException === undefined) apply(cluster, alteration);
      alterations++;
    }
    described += checkDescriptions(cluster, step);
    checkTopicLines(cluster, step);
  }
  return [alterations, described];
}

/**
 * Recordings that change configurations in a way that this test does not simulate: with the throttles of a
 * reassignment, after a timeout, through a controller, or with checks of the handlers. test/conformance compares them.
 */
const withOtherChanges = [
  'reassign',
  'reassign-throttles',
  'turnover',
  'late-effect',
  'zookeeper-requests',
  'same-again',
  'odd-values',
];

describe.each(Object.keys(profiles) as ProfileId[])('%s', (id) => {
  const profileRecordings = recordings().filter(
    (each) => each.profile === id && !withOtherChanges.includes(each.name) && !isByHand(each),
  );

  it('has recordings of configurations', () => {
    expect(profileRecordings.some(({ name }) => name.startsWith('configs-'))).toBe(true);
  });

  it.each(profileRecordings)('describes and changes configurations as recorded in $name', ({ name, path }) => {
    const [alterations, described] = replay(id, path);
    if (name.startsWith('configs-')) expect(Math.min(alterations, described)).toBeGreaterThan(10);
  });
});
