import type { JoiningMember } from '../model/groups';
import type { ErrorCode } from '../protocol/errors';

/** The fields of a member that come from its JoinGroup request. The coordinator sets the omitted fields. */
export type JoinRequestMember = Omit<JoiningMember, 'hasJoined' | 'isNew' | 'hasSynced' | 'heardMs' | 'releaseUntilMs'>;

/** A JoinGroup request that fails immediately, with the member id for the response. */
export interface JoinRefusal {
  readonly errorCode: ErrorCode;
  readonly memberId: string;
}

/** An accepted JoinGroup request. The response is sent once `generation` has started, which may be immediately. */
export interface AcceptedJoin {
  readonly memberId: string;
  readonly generation: number;
  /**
   * The member id of the group's leader before this request; null if the group had no leader. It is set only if a
   * static member rejoined without a rebalance.
   */
  readonly replacedLeader?: string | null;
}
