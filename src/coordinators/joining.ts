import type { JoiningMember } from '../model/groups';
import type { ErrorCode } from '../protocol/errors';

/** A joining member, with the fields of its request. */
export type Joiner = Omit<JoiningMember, 'hasJoined' | 'isNew' | 'hasSynced' | 'heardMs' | 'releaseUntilMs'>;

/** An immediate answer to JoinGroup: an error, with the member id that belongs to it. */
export interface JoinRefusal {
  readonly errorCode: ErrorCode;
  readonly memberId: string;
}

/** The member gets its answer once this generation is complete, which may be now. */
export interface AcceptedJoin {
  readonly memberId: string;
  readonly generation: number;
  /** The previous id of the group's leader. It is set only if a static member rejoined without a rebalance. */
  readonly replacedLeader?: string | null;
}
