import { parseSetting } from '../../../../base/profiles/settingValues';
import { nodePhrase, type Phrase } from '../../../../base/text/phrase';
import { useAndClose } from '../../../../base/useAndClose';
import { targetReplicas } from '../../../../sim/model/cluster';
import { hasProcess } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import type { ClusterView } from '../../../../sim/model/turn';
import { unusedConfigTypes } from '../../../../sim/model/unusedConfigs';
import { drillGroups } from '../format/drillGroups';
import type { Application } from '../incident/applications';
import { type Condition, conditionOf } from './condition';
import { type Reading, safeMinIsr, strengthOf } from './safeguards';

/** Something that a learner can set, with its value. */
export interface Control {
  /**
   * A `process` is a node or an application, and its value is "runs" or "down". The `order` of a partition's replicas
   * selects its preferred leader. An `offset` is one that a group has committed. `records` counts those that one move
   * has written to a topic. A `denial` is an ACL against the applications. An `entry` is anything else that is stored.
   */
  readonly kind:
    | 'setting'
    | 'topic'
    | 'partitions'
    | 'replicas'
    | 'order'
    | 'process'
    | 'offset'
    | 'records'
    | 'denial'
    | 'entry';
  readonly value: string;
  /** How the debriefing calls it. Controls with the same subject count as one difference. */
  readonly subject: Phrase;
  /** The brokers of the replicas, or the node of the process or the setting. */
  readonly nodes: readonly number[];
  readonly topic?: string;
  readonly group?: string;
  readonly setting?: string;
}

/** Controls by a name that stays the same. */
export type Controls = ReadonlyMap<string, Control>;

/** The cluster and its applications between two moves. */
export interface Moment {
  readonly controls: Controls;
  readonly condition: Condition;
}

/** A control that a move has changed. It is undefined while it does not exist. */
export interface Edit {
  readonly name: string;
  readonly before: Control | undefined;
  readonly after: Control | undefined;
}

/** What a move has changed. */
export interface Effect {
  readonly edits: readonly Edit[];
  /** A safeguard became stronger, and none weaker. */
  readonly strengthens: boolean;
}

const configTypes = ['topic', 'broker', 'broker-logger', 'client-metrics', 'group', ...unusedConfigTypes] as const;
/** The applications do not log in. */
const principalsOfApplications = ['User:*', 'User:ANONYMOUS'];

/** Reads the controls and the condition. */
export function momentOf(view: ClusterView, applications: readonly Application[]): Moment {
  return { controls: controlsOf(view, applications), condition: conditionOf(view) };
}

/** The moment just before the history's record with this offset. It has no applications. */
export function momentBefore(view: StoredCluster, offset: number): Moment {
  return useAndClose(view.emptyCopyForReplay(), (past) => {
    for (const moment of past.moments(view, () => undefined)) if (moment.offset >= offset - 1) break;
    return momentOf(past.view, []);
  });
}

/** Reads everything that a move can change, except records and offsets. */
export function controlsOf(view: ClusterView, applications: readonly Application[]): Controls {
  const controls = new Map<string, Control>();
  const add = (name: string, kind: Control['kind'], value: unknown, subject: Phrase, more: Partial<Control> = {}) =>
    controls.set(name, { kind, value: String(value), subject, nodes: [], ...more });
  for (const type of configTypes) {
    for (const name of view.configuredResources(type)) {
      const owner: Phrase = name === '' ? ['all brokers'] : `${type.replace(/.*-broker/, 'broker')} ${name}`;
      const place = type === 'topic' ? { topic: name } : {};
      for (const [setting, value] of view.configs(type, name))
        add(`${type} ${name} ${setting}`, 'setting', value, ['{0} of {1}', setting, owner], { setting, ...place });
    }
  }
  for (const [setting, level] of view.features()) add(`feature ${setting}`, 'setting', level, setting, { setting });
  for (const node of view.nodes()) {
    const [subject, nodes] = [nodePhrase(node.role, node.id), [node.id]];
    add(`node ${node.id}`, 'process', hasProcess(node) ? 'runs' : 'down', subject, { nodes });
    const file: Phrase = ['{0} of {1}', 'server.properties', subject];
    for (const [setting, value] of Object.entries(node.properties)) {
      if (value === view.profile.defaults[setting]) continue;
      add(`file ${node.id} ${setting}`, 'setting', value, file, { setting, nodes });
    }
  }
  for (const stored of view.topics().filter(({ deleting }) => !deleting)) {
    const { name: topic, topicId } = stored;
    const partitions = view.partitions(stored);
    if (!isInternalTopic(topic)) add(`topic ${topic}`, 'topic', topicId, ['topic {0}', topic]);
    add(`partitions ${topic}`, 'partitions', partitions.length, ['the partitions of {0}', topic], { topic });
    for (const partition of partitions) {
      const [place, nodes] = [`${topicId} ${partition.partition}`, targetReplicas(partition)];
      add(`replicas ${place}`, 'replicas', membersOf(nodes), ['the replicas of {0}', topic], { nodes, topic });
      add(`order ${place}`, 'order', nodes, ['the preferred leaders of {0}', topic], { nodes, topic });
    }
  }
  for (const { entity, values } of view.clientQuotas()) {
    const owner = Object.entries(entity).map(([type, name]) => `${type}=${name ?? '<default>'}`);
    add(`quota ${owner}`, 'entry', JSON.stringify(values), ['the quota of {0}', owner.join()]);
  }
  for (const { id: _, ...acl } of view.acls()) {
    const isDenial = acl.permissionType === 'DENY' && principalsOfApplications.includes(acl.principal);
    add(JSON.stringify(acl), isDenial ? 'denial' : 'entry', '', ['an ACL of {0}', acl.resourceName]);
  }
  for (const { name, mechanism, salt } of view.scramCredentials())
    add(`user ${name} ${mechanism}`, 'entry', salt, ['the password of {0}', name]);
  for (const { path, data, session } of view.userCreatedZnodes()) {
    // kafka-acls creates its znodes even if it only lists.
    if (!session && !path.startsWith('/kafka-acl')) add(`znode ${path}`, 'entry', data, path);
  }
  for (const { name, state } of applications)
    add(`application ${name}`, 'process', state === 'stopped' ? 'down' : 'runs', name);
  return controls;
}

/** The consumers move their offsets in every round, so these controls are no part of a moment. */
export function offsetsOf(view: StoredCluster, groups: readonly string[]): Controls {
  const controls = new Map<string, Control>();
  for (const { group, offsets } of drillGroups(view).filter((each) => groups.includes(each.group))) {
    const common = { kind: 'offset', subject: ['the offsets of {0}', group], nodes: [], group } as const;
    for (const { topic, partition, offset } of offsets)
      controls.set(`offset ${group} ${topic}-${partition}`, { ...common, value: String(offset) });
  }
  return controls;
}

/** What was written to users' topics from this offset of the history on. The end of a transaction has no records. */
export function writesSince(view: StoredCluster, firstOffset: number): Controls {
  const topicIds = new Set<string>();
  for (const { record, cause } of view.past.records({ firstOffset, type: 'AppendRecord' }))
    if (record.type === 'AppendRecord' && cause.kind === 'command') topicIds.add(record.topicId);
  const controls = new Map<string, Control>();
  for (const stored of view.topics().filter(({ name, topicId }) => topicIds.has(topicId) && !isInternalTopic(name))) {
    const { name: topic } = stored;
    const count = [...view.ledger.fates(stored)].filter(({ batch }) => batch.record >= firstOffset).length;
    const kind = count > 0 ? 'records' : 'entry';
    controls.set(`${kind} ${topic}`, { kind, value: String(count), subject: topic, nodes: [], topic });
  }
  return controls;
}

/** The controls that differ. */
export function editsBetween(before: Controls, after: Controls): readonly Edit[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .map((name) => ({ name, before: before.get(name), after: after.get(name) }))
    .filter((edit) => edit.before?.value !== edit.after?.value && !isOrderOfOtherReplicas(edit));
}

/** The applications write and commit too. So only a move can know these edits, and no comparison of two moments. */
export function isEditOfData({ before, after }: Edit): boolean {
  return ['records', 'offset'].includes((before ?? after)!.kind);
}

function membersOf(nodes: readonly number[]): string {
  return nodes.toSorted().join();
}

/** A replica that is removed and added again is a temporary measure, also if it returns at another position. */
function isOrderOfOtherReplicas({ before, after }: Edit): boolean {
  return (before ?? after)!.kind === 'order' && membersOf(before?.nodes ?? []) !== membersOf(after?.nodes ?? []);
}

/** The difference between two moments. */
export function effectOf(before: Moment, after: Moment): Effect {
  const edits = editsBetween(before.controls, after.controls);
  const strengthBefore = (reading: Reading) => strengthOf(before.condition.readings.like(reading) ?? reading);
  // New replicas begin out of sync, and a careful operator throttles them.
  const readings = after.condition.readings.all.filter(({ name }) => name !== 'replicas out of sync');
  const strengthens =
    (edits.some(pinsSafeValue) || readings.some((each) => strengthOf(each) > strengthBefore(each))) &&
    readings.every((each) => strengthOf(each) >= strengthBefore(each) || each.name === 'throttle');
  return { edits, strengthens };
}

/** A value of its own stays safe if the default becomes weaker. */
export function pinsSafeValue({ name, before, after }: Edit): boolean {
  if (before || !after) return false;
  if (name.endsWith(' unclean.leader.election.enable')) return !parseSetting.boolean(after.value);
  return name.endsWith(' min.insync.replicas') && Number(after.value) >= safeMinIsr;
}
