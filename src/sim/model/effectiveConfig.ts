import { type SettingName, type SettingValue, settingIn, settingValue } from '../../base/profiles/settingValues';
import type { ClusterNode } from './cluster';
import { topicConfigsKnownTo } from './knownConfigs';
import { isController } from './liveness';
import type { ClusterView } from './turn';

type ConfigView = Pick<ClusterView, 'profile' | 'configs'>;
type ConfiguredNode = Pick<ClusterNode, 'id' | 'properties'>;

/**
 * The stored text of a broker's setting, for printing. The first of these that exists is used: the dynamic value for
 * this broker, the dynamic default for all brokers, the value in server.properties, the release's default.
 */
export function brokerConfigText(
  view: ConfigView,
  broker: ConfiguredNode | undefined,
  name: string,
): string | undefined {
  return (
    (broker && view.configs('broker', String(broker.id)).get(name)) ??
    view.configs('broker', '').get(name) ??
    broker?.properties[name] ??
    view.profile.defaults[name]
  );
}

/** A broker's value of a setting. Its name decides the type. */
export function brokerSetting<Name extends SettingName>(
  view: ConfigView,
  broker: ConfiguredNode | undefined,
  name: Name,
): SettingValue<Name> {
  return settingValue(name, brokerConfigText(view, broker, name));
}

/**
 * The active controller's value of a setting. In ZooKeeper mode the controller is a broker. A separate KRaft controller
 * also gets the settings that are given for all brokers of a new cluster (`ClusterPlan.brokerConfigs`).
 */
export function controllerSetting<Name extends SettingName>(view: ClusterView, name: Name): SettingValue<Name> {
  return brokerSetting(view, decidingController(view), name);
}

/** The node whose settings the controller uses. Without an active controller, it is the first candidate. */
export function decidingController(view: ClusterView): ClusterNode | undefined {
  const active = view.node(view.activeController().id);
  if (active) return active;
  const nodes = view.nodes();
  const controllers = nodes.filter(isController);
  return controllers.find(({ process }) => process === 'running') ?? controllers[0] ?? nodes[0];
}

/** The time (ms) for which a leader lets its followers lag. A follower's own value has no effect. */
export function allowedLagMs(view: ClusterView, leaderId: number): number {
  return brokerSetting(view, view.node(leaderId), 'replica.lag.time.max.ms');
}

/**
 * A topic's min.insync.replicas as the partition's leader reads it, because brokers may have different defaults.
 * Without a leader it is the controller's value.
 */
export function minInsyncReplicas(view: ClusterView, topic: string, leader?: number): number {
  const name = 'min.insync.replicas';
  const broker = leader === undefined ? undefined : view.node(leader);
  return (
    settingIn(topicConfigsKnownTo(view, broker, topic), name) ??
    brokerSetting(view, broker ?? decidingController(view), name)
  );
}

/** A topic's unclean.leader.election.enable as the controller sees it. */
export function uncleanElectionEnabled(view: ClusterView, topic: string): boolean {
  const name = 'unclean.leader.election.enable';
  return settingIn(view.configs('topic', topic), name) ?? controllerSetting(view, name);
}
