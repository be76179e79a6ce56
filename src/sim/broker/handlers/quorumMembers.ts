import { javaHashOrder } from '../../../base/jvm/hashOrder';
import { uuidHash } from '../../../base/jvm/uuid';
import { type Failure, failure } from '../../../base/protocol/errors';
import { zeroUuid } from '../../../base/protocol/fields';
import { isDynamicQuorum } from '../../cluster/kraft/features';
import { changeVoters, voters } from '../../cluster/kraft/quorum';
import type { ClusterNode } from '../../model/cluster';
import { isController } from '../../model/liveness';
import type { ClusterView } from '../../model/turn';
import type { Handler } from '../handler';

// `changesMetadata` is false, so that a quorum leader without a majority still handles these requests.

/** AddRaftVoter (AddVoterHandler). The new voter must be a running controller with the request's directory id. */
export const addRaftVoterHandler: Handler<'AddRaftVoter'> = {
  answeredBy: 'controller',
  changesMetadata: false,
  errorResponse: (_view, _request, failed) => failed,
  answer: (turn, { voterId: id, voterDirectoryId: directoryId }) => {
    if (!isDynamicQuorum(turn)) return staticQuorumFailure('adding');
    const voter = turn.profile.messages.voter(id, directoryId);
    if (voters(turn).some((node) => node.id === id))
      return failure(
        'DUPLICATE_VOTER',
        `The voter id for ${voter} is already part of the set of voters ${voterKeys(turn)}.`,
      );
    const newVoter = turn.node(id);
    if (!newVoter || !isController(newVoter) || newVoter.process !== 'running')
      return failure('REQUEST_TIMED_OUT', `New voter ${voter} is not ready to receive requests`);
    if (newVoter.directoryId !== directoryId)
      return failure('REQUEST_TIMED_OUT', `Aborted add voter operation for ${voter} since it is lagging behind`);
    changeVoters(turn, [...voters(turn), newVoter]);
    return failure('NONE');
  },
};

/** RemoveRaftVoter (RemoveVoterHandler). */
export const removeRaftVoterHandler: Handler<'RemoveRaftVoter'> = {
  answeredBy: 'controller',
  changesMetadata: false,
  errorResponse: (_view, _request, failed) => failed,
  answer: (turn, { voterId: id, voterDirectoryId: directoryId }) => {
    if (directoryId === zeroUuid)
      return failure('INVALID_REQUEST', "Remove voter request didn't include a valid voter");
    if (!isDynamicQuorum(turn)) return staticQuorumFailure('removing');
    const others = voters(turn).filter((node) => node.id !== id || node.directoryId !== directoryId);
    if (others.length < voters(turn).length && others.length > 0) {
      changeVoters(turn, others);
      return failure('NONE');
    }
    return failure(
      'VOTER_NOT_FOUND',
      `Cannot remove voter ${turn.profile.messages.voter(id, directoryId)} from the set of voters ${voterKeys(turn)}`,
    );
  },
};

function staticQuorumFailure(verb: 'adding' | 'removing'): Failure {
  return failure('UNSUPPORTED_VERSION', `Cluster doesn't support ${verb} voter because the kraft.version feature is 0`);
}

/** The voters in the order of a Java HashSet of their keys. */
function voterKeys(view: ClusterView): string {
  // The hash code of Kafka's ReplicaKey. A voter of a static quorum has no directory id.
  const hash = ({ id, directoryId }: ClusterNode) =>
    (Math.imul(31, 31 + id) + (directoryId === '' ? 0 : uuidHash(directoryId))) | 0;
  return `[${javaHashOrder(voters(view), hash)
    .map(({ id, directoryId }) => view.profile.messages.voter(id, directoryId))
    .join(', ')}]`;
}
