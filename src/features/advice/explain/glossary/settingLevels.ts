import type { Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import { brokerConfigSynonyms } from '../../../../sim/cluster/configs/brokerConfigState';
import { validateBrokerConfigs } from '../../../../sim/cluster/configs/validateBrokerConfigs';
import { isElrEnabled } from '../../../../sim/cluster/kraft/features';
import { appliedConfigState, catalogOf } from '../../../../sim/cluster/nodeConfigs';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { isBroker, isController } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { suggestedServer } from '../../../common/command/hints/suggestedServer';
import { nameList } from '../../../common/findings/effects';
import type { Words } from '../diagnosis/trials';
import type { ExplainPrinter } from '../printer';
import type { ConfigFacts } from './configFacts';

/** Each level overrides the later ones. */
const levels = ['topic', 'broker', 'cluster-default', 'server.properties', 'default'] as const;

/** One value of a setting at one level. `--format json` prints these fields. */
export interface SettingLevel {
  readonly level: (typeof levels)[number];
  /** Brokers have some settings of topics under other names, such as log.retention.hours. */
  readonly name: string;
  readonly value: string;
  /** Set for the own value of a separate controller. */
  readonly isOfController?: true;
  /** The topics or the nodes that have this value at this level. */
  readonly owners: string[];
  /** Those of them that use it. A broker's value applies only to topics without one of their own. */
  readonly winsFor: string[];
  /** If only the active controller's value counts: the other owners that would use it as the active controller. */
  winsAfterFailover?: readonly string[];
  /** The command that removes the first owner's value. Missing if the cluster accepts none. */
  readonly removal?: Words | undefined;
}

type Value = Pick<SettingLevel, 'level' | 'name' | 'value' | 'isOfController'>;

/**
 * Every level that sets a setting of topics or brokers, the strongest first.
 * @param controller set if only its value counts
 */
export function settingLevels(
  view: StoredCluster,
  { name, places, standsInFor }: ConfigFacts,
  controller?: ClusterNode,
): readonly SettingLevel[] {
  const ofTopics = places.find(({ scope }) => scope === 'topic');
  const topicName = ofTopics ? name : standsInFor[0];
  const brokerName = ofTopics ? ofTopics.fallsBackTo : name;
  const found = new Map<string, SettingLevel>();
  const add = (value: Value, owner: string, wins: boolean | 'after-failover'): void => {
    const key = JSON.stringify(value);
    if (!found.has(key)) found.set(key, { ...value, owners: [], winsFor: [], removal: removalOf(view, value, owner) });
    const level = found.get(key)!;
    level.owners.push(owner);
    if (wins === true) level.winsFor.push(owner);
    else if (wins) level.winsAfterFailover = [...(level.winsAfterFailover ?? []), owner];
  };
  for (const topic of topicName === undefined ? [] : view.topics()) {
    const value = view.configs('topic', topic.name).get(topicName!);
    if (value !== undefined) add({ level: 'topic', name: topicName!, value }, topic.name, true);
  }
  const mayControl = (node: ClusterNode): boolean =>
    controller !== undefined &&
    (view.controller.quorum.brokersUseKraft || !isBroker(controller) ? isController(node) : isBroker(node));
  for (const node of view.nodes().filter((each) => isBroker(each) || mayControl(each))) {
    const topicDefault: Value = { level: 'default', name, value: ofTopics?.defaultValue ?? '' };
    const values = brokerName === undefined ? [topicDefault] : valuesOn(view, node, brokerName);
    const isRead = !controller || node.id === controller.id || (mayControl(node) && 'after-failover');
    for (const [index, value] of values.entries()) {
      const isOfController = !isBroker(node) && (value.level === 'broker' || value.level === 'server.properties');
      add({ ...value, ...(isOfController && { isOfController }) }, String(node.id), index === 0 && isRead);
    }
  }
  return [...found.values()].sort((one, other) => levels.indexOf(one.level) - levels.indexOf(other.level));
}

/** The values that a broker reads, the strongest first. */
function valuesOn(view: StoredCluster, broker: ClusterNode, brokerName: string): readonly Value[] {
  const catalog = catalogOf(view);
  const { brokerConfigs, clusterDefaultConfigs, staticConfigs } = appliedConfigState(view, broker);
  // A broker ignores a throttle's rate in server.properties, and in some releases also as a default for all brokers.
  const rate = catalog.dynamicOnlyBroker.get(brokerName);
  const values: Value[] = [];
  for (const name of brokerConfigSynonyms(brokerName)) {
    const texts = {
      topic: undefined,
      broker: brokerConfigs.get(name),
      'cluster-default': rate && !view.profile.appliesDefaultRate ? undefined : clusterDefaultConfigs.get(name),
      'server.properties': rate ? undefined : staticConfigs.get(name),
      default: (rate ?? catalog.broker.get(name))?.defaultValue ?? undefined,
    };
    for (const level of levels) if (texts[level] !== undefined) values.push({ level, name, value: texts[level] });
  }
  return values.sort((one, other) => levels.indexOf(one.level) - levels.indexOf(other.level));
}

function removalOf(view: StoredCluster, { level, name, isOfController }: Value, owner: string): Words | undefined {
  if (level === 'server.properties' || level === 'default' || isOfController) return undefined;
  const command = (...entity: Words): Words => [
    'kafka-configs',
    '--bootstrap-server',
    suggestedServer(view),
    '--alter',
    ...entity,
    '--delete-config',
    name,
  ];
  if (level === 'topic') return command('--topic', owner);
  const refusal = validateBrokerConfigs(catalogOf(view), {
    brokerId: level === 'broker' ? Number(owner) : undefined,
    changes: new Map([[name, null]]),
    state: appliedConfigState(view, view.node(Number(owner))),
    hasElr: isElrEnabled(view),
  });
  if (refusal) return undefined;
  return command('--entity-type', 'brokers', ...(level === 'broker' ? ['--entity-name', owner] : ['--entity-default']));
}

const maxValuesOfLevel = 3;
const indent = 2;

/** Prints nothing if only Kafka's default exists. @param controllerId set if only that node's value counts */
export function printLevels(
  printer: ExplainPrinter,
  askedName: string,
  all: readonly SettingLevel[],
  controllerId?: number,
): void {
  if (all.every(({ level }) => level === 'default')) return;
  printer.printHeading(['Which value wins? Each level overrides those below it:']);
  const shown: SettingLevel[] = [];
  for (const level of levels) {
    const values = all.filter((each) => each.level === level);
    for (const each of values.slice(0, maxValuesOfLevel)) {
      const value = each.name === askedName ? each.value || '""' : `${each.name}=${each.value}`;
      printer.printText(
        ['{0}: {1} ({2})', levelText(each), value, resultText(each, all[0]!.level === 'topic', controllerId)],
        indent,
      );
      shown.push(each);
    }
    const more = values.length - maxValuesOfLevel;
    if (more > 0) printer.printText(['... and {0} more of this kind', more], indent);
  }
  const removals = levels
    .map((level) => shown.find((each) => each.level === level)?.removal)
    .filter((words) => words !== undefined);
  if (removals.length > 0) printer.printHeading(['To remove an override:']);
  printer.printCommands(removals.map(shellText));
}

function levelText({ level, owners, isOfController }: SettingLevel): Phrase {
  if (isOfController)
    return [
      level === 'broker' ? 'dynamic value of controller {0}' : 'server.properties of controller {0}',
      nameList(owners),
    ];
  switch (level) {
    case 'topic':
      return ['topic {0}', nameList(owners)];
    case 'broker':
      return ['dynamic value of broker {0}', nameList(owners)];
    case 'cluster-default':
      return ['dynamic default of the cluster'];
    case 'server.properties':
      return ['server.properties of broker {0}', nameList(owners)];
    case 'default':
      return ["Kafka's default"];
  }
}

function resultText(found: SettingLevel, hasTopicValues: boolean, controllerId?: number): Phrase {
  const { level, owners, winsFor, winsAfterFailover } = found;
  if (winsAfterFailover && winsFor.length === 0)
    return [
      'not used now, but it decides as soon as node {0} becomes the active controller',
      nameList(winsAfterFailover),
    ];
  const isControllers = controllerId !== undefined && level !== 'topic';
  if (isControllers && !owners.includes(String(controllerId))) return ['the controller does not read it'];
  if (winsFor.length === 0) return ['overridden'];
  const wins: Phrase = hasTopicValues && level !== 'topic' ? ['wins for other topics'] : ['wins'];
  if (isControllers) return ['{0} on the controller', wins];
  return winsFor.length < owners.length ? ['{0} on broker {1}', wins, nameList(winsFor)] : wins;
}
