import { countPhrase, firstNames, type Phrase } from '../../../../base/text/phrase';
import { shellLine } from '../../../../base/text/shell';
import { describeBrokerConfigs } from '../../../../sim/cluster/configs/describeBrokerConfigs';
import { brokerConfigState, catalogOf, firstLiveBroker } from '../../../../sim/cluster/nodeConfigs';
import { throttleSettings } from '../../../common/checks/throttles';
import { type Change, maxNamed, type Span } from './change';
import { changedNames, type Moment, type Settings } from './moment';

/** The output of `--describe` for more partitions does not fit a screen. */
const maxShownPartitions = 12;

/** The command that describes a topic. Of a large one, it shows only this partition. */
export function describeCommand({ view, server }: Span, topic: string, partition = 0): string {
  const command = shellLine`kafka-topics --bootstrap-server ${server} --describe --topic ${topic}`;
  const isLarge = view.partitionCount(view.topic(topic)!) > maxShownPartitions;
  return isLarge ? `${command} | grep -w 'Partition: ${partition}'` : command;
}

function partitionCounts({ state, records }: Moment): ReadonlyMap<string, number> {
  const topics = state.topics.filter(({ name }) => records.has(name));
  return new Map(topics.map(({ name, numbers }) => [name, numbers.split(',').length]));
}

/** The topics that were created, have grown, or were deleted. */
export function topicChanges(span: Span): readonly Change[] {
  const { view, before, after, server } = span;
  const [earlier, later] = [partitionCounts(before), partitionCounts(after)];
  const changes: Change[] = [];
  for (const [name, count] of later) {
    if (earlier.get(name) === count) continue;
    const shownBy = [describeCommand(span, name)];
    const checks = [`topic ${name} partitions ${count}`];
    if (earlier.has(name)) {
      changes.push({ cause: ['the topic {0} grows to {1}', name, countPhrase(count, 'partition')], checks, shownBy });
      continue;
    }
    const { replicas } = view.partition(view.topic(name)!, 0)!;
    checks.push(`${name}-0 replicas ${replicas.join()}`, ...overridesCheck(name, {}, after.topicSettings.get(name)));
    changes.push({ cause: ['the topic {0} is created', name], checks, shownBy });
  }
  const list = shellLine`kafka-topics --bootstrap-server ${server} --list`;
  for (const name of earlier.keys())
    if (!later.has(name))
      changes.push({
        cause: ['the topic {0} is deleted', name],
        checks: [`topic ${name} not exists`],
        shownBy: [list],
      });
  return changes.slice(-maxNamed);
}

const isThrottle = (name: string): boolean => name.includes('.replication.throttled.');

/** The own settings of a topic tell a new setting also from its default, if both have the same value. */
function overridesCheck(topic: string, before: Settings, after: Settings = {}): readonly string[] {
  const changed = changedNames(before, after).filter((name) => !isThrottle(name));
  const assignments = (names: readonly string[]) => names.map((name) => `${name}=${after[name]}`).sort();
  if (changed.length === 0) return [];
  if (!Object.keys(after).some(isThrottle))
    return [`topic ${topic} overrides ${assignments(Object.keys(after)).join() || 'none'}`];
  // The list of throttled replicas can be very long.
  return changed
    .slice(0, maxNamed)
    .map((name) => `topic ${topic} overrides ${name in after ? `with ${assignments([name])}` : `without ${name}=`}`);
}

/** The settings of the topics and of the brokers. */
export function settingChanges(span: Span): readonly Change[] {
  const { view, before, after, server } = span;
  const changes: Change[] = [];
  let hasNewThrottles = false;
  const changedOf = (earlier: Settings | undefined, later: Settings) => {
    const names = earlier ? changedNames(earlier, later) : [];
    hasNewThrottles ||= names.some(isThrottle);
    return names.filter((name) => !isThrottle(name));
  };
  const describe = shellLine`kafka-configs --bootstrap-server ${server} --describe --entity-type`;
  for (const [topic, settings] of after.topicSettings) {
    const names = changedOf(before.topicSettings.get(topic), settings);
    if (names.length === 0) continue;
    changes.push({
      cause: settingClause(['the topic {0}', topic], names, settings),
      checks: overridesCheck(topic, before.topicSettings.get(topic)!, settings),
      shownBy: [`${describe} ${shellLine`topics --entity-name ${topic}`}`],
    });
  }
  for (const [id, settings] of after.brokerSettings) {
    const names = changedOf(before.brokerSettings.get(id), settings);
    if (names.length === 0) continue;
    const broker = id === '' ? firstLiveBroker(view) : view.node(Number(id));
    if (!broker) continue;
    const described = describeBrokerConfigs(catalogOf(view), brokerConfigState(view, broker));
    // Kafka does not show the value of a password.
    const values = Object.fromEntries(described.map(({ name, value }) => [name, value ?? '']));
    const shown = Object.fromEntries(Object.keys(settings).map((name) => [name, values[name] ?? '']));
    const checks = names
      .slice(0, maxNamed)
      .map((name) => `broker ${broker.id} config ${name} ${values[name] || 'none'}`);
    if (id !== '') checks.push(`broker ${id} overrides ${Object.keys(settings).sort().join() || 'none'}`);
    changes.push({
      cause: settingClause(id === '' ? ['every broker'] : ['broker {0}', id], names, shown),
      checks,
      shownBy: [`${describe} brokers ${id === '' ? '--entity-default' : `--entity-name ${id}`}`],
    });
  }
  return [...changes.slice(-maxNamed), ...(hasNewThrottles ? [throttleChange(span, describe)] : [])];
}

function settingClause(owner: Phrase, names: readonly string[], settings: Settings): Phrase {
  const set = names.filter((name) => name in settings);
  if (set.length === 0) return ['{0} returns to the default of {1}', owner, firstNames(names, maxNamed)];
  const assignments = set.map((name) => (settings[name] ? `${name}=${settings[name]}` : name));
  return ['{0} gets the setting {1}', owner, firstNames(assignments, maxNamed)];
}

/** A throttle has settings on many brokers and topics, so the checks count them, and read one rate. */
function throttleChange({ view, after }: Span, describe: string): Change {
  const count = throttleSettings(view).length;
  const name = 'leader.replication.throttled.rate';
  const [id, settings] = [...after.brokerSettings].find(([id, settings]) => id !== '' && name in settings) ?? [];
  const checks = [`cluster throttles ${count || 'none'}`];
  if (settings) checks.push(`broker ${id} config ${name} ${settings[name]}`);
  return {
    cause: [count === 0 ? 'the throttle is removed' : 'a throttle is set'],
    checks,
    shownBy: count === 0 ? [`${describe} brokers`] : [],
  };
}
