import { partitionText } from '../../../../base/protocol/topicPartition';
import type { Sentence } from '../../../../base/text/korean/sentences';
import type { Phrase } from '../../../../base/text/phrase';
import { noLeader, type Topic } from '../../../../sim/model/cluster';
import { hasProcess } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import { parseQuery, queryValue } from '../../../common/checks/check';
import { shownOffsets } from '../../../common/findings/groups';

/** What a learner can change in a cluster, by the names in docs/reference/exercise-format.md. */
export type Facts = Readonly<Record<string, string>>;

export interface Change {
  readonly name: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
  readonly text: Phrase;
  /** No later command hides that it has happened. */
  readonly isLasting: boolean;
}

type Fact = readonly [name: string, value: string | undefined];

export function factsOf(view: StoredCluster): Facts {
  return Object.fromEntries([...allFacts(view)].filter((fact): fact is [string, string] => fact[1] !== undefined));
}

function* allFacts(view: StoredCluster): Iterable<Fact> {
  for (const topic of view.topics()) {
    if (!isInternalTopic(topic.name) && !topic.deleting) yield* factsOfTopic(view, topic);
  }
  const processChanges = [...view.past.records({ type: 'NodeProcessRecord' })];
  for (const node of view.nodes()) {
    const { id, properties } = node;
    const own = processChanges.filter(({ record }) => record.type === 'NodeProcessRecord' && record.id === id);
    yield [`node ${id}`, `${hasProcess(node) ? 'up' : 'down'} ${own.length}`];
    yield* settings(`node ${id} file`, Object.entries(properties));
    yield* settings(`broker ${id} config`, view.configs('broker', String(id)));
  }
  yield* settings('default config', view.configs('broker', ''));
  for (const { group } of shownOffsets(view)) {
    yield [`group ${group.id}`, 'exists'];
    for (const [name, { offset }] of group.offsets) yield [`group ${group.id} offset of ${name}`, String(offset)];
  }
  yield ['access', JSON.stringify([view.acls().length, view.clientQuotas(), view.scramCredentials().length])];
}

function* factsOfTopic(view: StoredCluster, topic: Topic): Iterable<Fact> {
  const count = (name: string): Fact => {
    const query = parseQuery(name);
    const value = query.ok ? queryValue(view, query.value) : undefined;
    return [name, value === '0' ? undefined : value];
  };
  yield [`topic ${topic.name}`, topic.topicId];
  yield count(`records ${topic.name} lost`);
  yield count(`records ${topic.name} written`);
  yield [`topic ${topic.name} partitions`, String(view.partitionCount(topic))];
  yield* settings(`topic ${topic.name} config`, view.configs('topic', topic.name));
  for (const partition of view.partitions(topic)) {
    const name = partitionText(partition);
    yield [`${name} replicas`, partition.replicas.join()];
    yield [`${name} leader`, partition.leader === noLeader ? 'none' : String(partition.leader)];
    if (partition.leader !== noLeader) yield [`${name} log-start`, count(`${name} log-start`)[1] ?? '0'];
  }
}

function* settings(owner: string, values: Iterable<readonly [string, string]>): Iterable<Fact> {
  for (const [name, value] of values) yield [`${owner} ${name}`, value];
}

/** The sentence for each kind of fact, the worst first. It gets the old value, the new one and the name's parts. */
const sentences: readonly (readonly [name: RegExp, sentence: Sentence, isLasting?: true])[] = [
  [/^records (\S+) lost$/, '{2} has lost acknowledged records', true],
  [/^topic (\S+)$/, 'the topic {2} was deleted', true],
  [/^group (\S+)$/, 'the group {2} was deleted', true],
  [/^(\S+) log-start$/, 'the records of {2} before offset {1} were deleted', true],
  [/^records (\S+) written$/, 'records were written to {2}', true],
  [/^topic (\S+) partitions$/, '{2} has {1} partitions instead of {0}', true],
  [/^node (\d+)$/, 'broker {2} has been stopped', true],
  [/^topic (\S+) config (.+)$/s, '{3} of the topic {2} is {1} instead of {0}'],
  [/^broker (\d+) config (.+)$/s, '{3} of broker {2} is {1} instead of {0}'],
  [/^default config (.+)$/s, "the brokers' default for {2} is {1} instead of {0}"],
  [/^node (\d+) file (.+)$/s, '{3} in the file of node {2} is {1} instead of {0}'],
  [/^(\S+) replicas$/, 'the replicas of {2} are {1} instead of {0}'],
  [/^(\S+) leader$/, 'the leader of {2} is {1} instead of {0}'],
  [/^group (.+) offset of (\S+)$/s, 'the offset of {3} in the group {2} is {1} instead of {0}'],
  [/^access$/, 'ACLs, quotas or users were changed'],
];

const shown = (value: string | undefined): Phrase => (value === '' ? ['an empty value'] : (value ?? ['unset']));

/** The worst change comes first. */
export function changesBetween(before: Facts, after: Facts): readonly Change[] {
  const names = Object.keys({ ...before, ...after }).filter(
    (name) => before[name] !== after[name] && countsByItself(name, before, after),
  );
  return sentences.flatMap(([form, sentence, isLasting = false]) =>
    names
      .filter((name) => form.test(name))
      .map((name): Change => {
        const parts = form.exec(name)!.slice(1);
        const values = { name, before: before[name], after: after[name] };
        if (name === `topic ${parts[0]}` && before[name] === undefined)
          return { ...values, text: ['the topic {0} was created', ...parts], isLasting: false };
        const isStart = name === `node ${parts[0]}` && !before[name]?.startsWith('up');
        return {
          ...values,
          text: [isStart ? 'broker {2} has been started' : sentence, shown(before[name]), shown(after[name]), ...parts],
          isLasting,
        };
      }),
  );
}

/** A fact that comes or goes with its topic, partition or group is no change of its own. */
function countsByItself(name: string, before: Facts, after: Facts): boolean {
  if (/^topic \S+ partitions$|^\S+ (?:replicas|leader|log-start)$/.test(name)) return name in before && name in after;
  const [, topic, topicOfOffset] = /^(?:topic|records) (\S+) | offset of (\S+)-\d+$/.exec(name) ?? [];
  if ((topic ?? topicOfOffset) && !(`topic ${topic ?? topicOfOffset}` in after)) return false;
  // Each consumer that only looks creates a group.
  const [group] = /^group \S+/.exec(name) ?? [];
  return group === undefined || (group in before && (name === group || group in after));
}
