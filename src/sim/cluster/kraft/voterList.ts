// A static quorum stores its voters nowhere, so a node knows them only from controller.quorum.voters. With
// controller.quorum.bootstrap.servers alone, it still fetches the metadata and votes. But a controller never stands for
// election (QuorumState.isVoter), and a broker finds no address for its registration (KafkaRaftClient.voterNode).

import { hasOldEffect } from '../../../base/oldEffects';
import type { Message } from '../../../base/text/phrase';
import type { ClusterNode } from '../../model/cluster';
import { projectOf } from '../../model/containers';
import type { StartFailure } from '../../model/failedActions';
import { isBroker, listedVoterIds } from '../../model/liveness';
import type { ClusterView } from '../../model/turn';
import { roleIn } from '../configs/checkNodeFile';

type Properties = ClusterNode['properties'];

/** Whether a node of a static quorum has bootstrap servers in place of the voters. */
export function lacksVoterList(view: ClusterView, { properties }: Pick<ClusterNode, 'properties'>): boolean {
  if (listedVoterIds(properties) || !properties['controller.quorum.bootstrap.servers']) return false;
  return isStaticInKafka(view) && !hasOldEffect(view, 'staticQuorumNeedsNoVoterList');
}

/** We simulate the quorum of every compose file as static. In Kafka it is static if a controller lists the voters. */
function isStaticInKafka(view: ClusterView): boolean {
  if (view.quorumVoters() !== null) return false;
  const project = projectOf(view);
  if (!project) return true;
  const isListingController = (properties: Properties) =>
    roleIn(properties) !== 'broker' && listedVoterIds(properties) !== undefined;
  if (project.containers.some(({ program }) => program.kind === 'kafka' && isListingController(program.properties)))
    return true;
  for (const { record } of view.history(['RegisterNodeRecord'])) {
    // A voter whose container has not started yet has no disk, and made-up settings.
    if (record.type === 'RegisterNodeRecord' && record.directoryId && isListingController(record.properties))
      return true;
  }
  return false;
}

/** Why a broker exits during its start. A node that is only a controller keeps running. */
export function voterListProblem(
  view: ClusterView,
  node: Pick<ClusterNode, 'properties' | 'role'>,
): { readonly message: Message; readonly failure: StartFailure } | undefined {
  if (!isBroker(node) || !lacksVoterList(view, node)) return undefined;
  return {
    message: ['the quorum is static, so controller.quorum.bootstrap.servers cannot replace controller.quorum.voters'],
    failure: { reason: 'no-voters' },
  };
}
