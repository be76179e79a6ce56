import { modeNames } from '../../base/profiles/profiles';
import { err, ok, type Result } from '../../base/result';
import { fixedCommand, type Message } from '../../base/text/phrase';
import { isController } from '../model/liveness';
import { maxNodeId } from '../model/nodeIds';
import { bootstrapServer, controllerPort, freePort } from '../model/ports';
import type { Turn } from '../model/turn';
import { isDynamicQuorum } from './kraft/features';
import { addNodeProblem } from './membership';
import {
  fillPlaceholders,
  firstControllerId,
  firstControllerPort,
  newDirectoryId,
  withQuorumBootstrapServers,
} from './newNodes';
import { type Refusal, refused, startNode } from './nodes';

/**
 * Starts a new controller as an observer of the quorum. It becomes a voter only through `kafka-metadata-quorum
 * add-controller`. Returns the new controller's id, or the reason why it cannot be added or started.
 */
export function addController(turn: Turn): Result<number, Refusal> {
  const clusterProblem = addNodeProblem(turn);
  if (clusterProblem) return err(refused(clusterProblem));
  if (!isDynamicQuorum(turn)) return err(refused(staticQuorumMessage(turn)));
  const controllers = turn.nodes().filter(isController);
  let id = Math.max(firstControllerId - 1, ...controllers.map((controller) => controller.id));
  do id = id < maxNodeId ? id + 1 : firstControllerId;
  while (turn.node(id));
  const idAndPort = {
    id,
    port: freePort(turn, Math.max(firstControllerPort - 1, ...controllers.map(controllerPort)) + 1),
  };
  // In a dynamic quorum, bootstrap servers (the ports of the existing controllers) replace controller.quorum.voters.
  const properties = withQuorumBootstrapServers(
    fillPlaceholders(turn.profile.controllerProperties, idAndPort, /* voters */ ''),
    controllers.map(controllerPort),
  );
  turn.emit({
    type: 'RegisterNodeRecord',
    ...idAndPort,
    role: 'controller',
    host: 'localhost',
    rack: null,
    properties,
    directoryId: newDirectoryId(turn.random, turn.profile),
  });
  const refusal = startNode(turn, turn.node(idAndPort.id)!);
  return refusal ? err(refusal) : ok(idAndPort.id);
}

function staticQuorumMessage(turn: Turn): Message {
  const { canMakeQuorumDynamic, kafkaVersion, mode } = turn.profile;
  if (canMakeQuorumDynamic)
    return [
      '{0}. {1}',
      ["the quorum's voters are fixed while kraft.version is 0"],
      [
        'Raise it: {0}',
        fixedCommand`kafka-features --bootstrap-server ${bootstrapServer(turn)} upgrade --feature kraft.version=1`,
      ],
    ];
  // While ZooKeeper is used, the default number of separate controllers is 0.
  const usesKRaft = turn.controller.quorum.defaultControllerCount > 0;
  const problem: Message = [
    'Kafka {0} with {1} cannot add controllers to an existing cluster',
    kafkaVersion,
    modeNames[mode],
  ];
  return usesKRaft ? ['{0}, unless the cluster was created with kafka-lab init --dynamic-quorum', problem] : problem;
}
