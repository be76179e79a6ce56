import { noLeader } from '../../../../sim/model/cluster';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import type { RecordPlace } from '../model/shape';
import type { NodePlaces } from './places';
import { TroubleReader } from './troubles';

/** What is wrong with a cluster's nodes and links. */
export interface Condition {
  readonly reader: Pick<TroubleReader, 'isServing' | 'isCut' | 'troubleOf' | 'lacksWatermark' | 'recordPlaces'>;
  /** A link is cut, or no controller works. */
  readonly hasClusterTrouble: boolean;
  /** The controller's id, if chance could not as well have chosen another one. */
  readonly fixedControllerId: number | undefined;
  /** With ZooKeeper: the brokers that can be the controller, the present one first. */
  readonly controllerCandidates: readonly number[];
  /** With ZooKeeper and cut links: the brokers that a cut names, and those that are down. */
  readonly unusualBrokerIds: readonly number[];
}

export function conditionOf(view: ClusterView, places: NodePlaces): Condition {
  const reader = new TroubleReader(view);
  const { id } = view.activeController();
  const usesKraft = view.controller.quorum.brokersUseKraft;
  const isMember = !usesKraft || places.combinedIds.length + places.separateIds.length > 0;
  const hasClusterTrouble = reader.hasCuts || !view.controller.isAvailable(view);
  const isFixed = isMember && hasClusterTrouble;
  const brokers = view.nodes().filter((node) => isBroker(node) && (!isFixed || reader.isServing(node.id)));
  const candidates = new Set([...(isFixed && id !== noLeader ? [id] : []), ...brokers.map((broker) => broker.id)]);
  const namedByCuts = new Set(view.cuts().flatMap(({ node, other }) => [node, other]));
  const unusual = view.nodes().filter((node) => namedByCuts.has(node.id) || !reader.isServing(node.id));
  return {
    reader,
    hasClusterTrouble,
    fixedControllerId: isFixed ? id : undefined,
    controllerCandidates: usesKraft ? [] : [...candidates],
    unusualBrokerIds: usesKraft || !reader.hasCuts ? [] : unusual.map((broker) => broker.id),
  };
}

/** @param record where each replica has the last acknowledged record, if there is one */
export function healthyCondition(controllerCandidates: readonly number[], record: RecordPlace | undefined): Condition {
  return {
    reader: {
      isServing: () => true,
      isCut: () => false,
      troubleOf: () => undefined,
      lacksWatermark: () => false,
      recordPlaces: (_, ids) => record && ids.map(() => record),
    },
    hasClusterTrouble: false,
    fixedControllerId: undefined,
    controllerCandidates,
    unusualBrokerIds: [],
  };
}
