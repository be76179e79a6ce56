import type { ClusterNode } from '../model/cluster';
import { isAlive, isBroker } from '../model/liveness';
import type { ClusterView } from '../model/turn';
import { type ConfigCatalog, configCatalog } from '../profiles/configs/configCatalog';
import { type BrokerConfigState, completedStaticConfigs, effectiveConfigs } from './configs/brokerConfigState';
import type { ConfigTexts } from './configs/configValue';

/** The release's configurations, from the tables in profiles/configs. */
export function catalogOf(view: ClusterView): ConfigCatalog {
  return configCatalog(view.profile.id);
}

/** A broker's configurations by source. */
export function brokerConfigState(view: ClusterView, broker: ClusterNode | undefined): BrokerConfigState {
  return {
    staticConfigs: completedStaticConfigs(catalogOf(view), broker?.properties ?? {}),
    defaultConfigs: view.configs('broker', ''),
    brokerConfigs: broker ? view.configs('broker', String(broker.id)) : new Map(),
  };
}

/** The broker that answers requests which any broker can answer: the live one with the lowest id. */
export function answeringBroker(view: ClusterView): ClusterNode | undefined {
  return view.nodes().find((node) => isBroker(node) && isAlive(node));
}

/**
 * The effective configurations of the controller's node. Here KRaft controllers use the same properties as the brokers.
 */
export function controllerTexts(view: ClusterView): ConfigTexts {
  const active = view.node(view.activeController().id);
  return effectiveConfigs(brokerConfigState(view, active && isBroker(active) ? active : answeringBroker(view)));
}
