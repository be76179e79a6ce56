/** How much of a log a broker has copied to another of its directories. */
export interface CopyProgress {
  /** The copy has the records before this offset. */
  readonly endOffset: number;
  /** For the throttle: cluster time (ms) at which the broker last copied data, and how many bytes it copied then. */
  readonly copiedMs: number;
  readonly copiedBytes: number;
}

/** A replica's copy in another directory of its broker. Once complete, it replaces the replica (KIP-113). */
export interface FutureReplica extends CopyProgress {
  readonly brokerId: number;
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  readonly dir: string;
}

/** A replica's directory on a broker with several of them. */
export interface ReplicaLocation {
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  /** Null if the broker has not created the replica yet. */
  readonly dir: string | null;
  readonly leader: number;
}

export interface BrokerDir {
  readonly broker: number;
  readonly dir: string;
}

/** Writes and parses a text like "1 /data/a". A fault of a directory stores it in `StoredFault.target`. */
export const dirTargetFormat = {
  write: ({ broker, dir }: BrokerDir): string => `${broker} ${dir}`,
  read(target: string): BrokerDir {
    const space = target.indexOf(' ');
    return { broker: Number(target.slice(0, space)), dir: target.slice(space + 1) };
  },
};
