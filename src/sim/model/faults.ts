import type { TopicPartition } from '../../base/protocol/topicPartition';
import { type BrokerDir, dirTargetFormat } from './replicaDirs';

/** The fields of each kind of fault. A fault is a simulated failure. Users cause most of them. */
interface FaultFields {
  /**
   * The inter-broker address that this broker advertises does not lead to it. The fault is derived from the broker's
   * settings.
   */
  readonly 'wrong-address': { readonly broker: number; readonly affectedPeer: AffectedPeer };
  /** The replicas of this broker fetch nothing. */
  readonly 'slow-follower': { readonly broker: number };
  /** The answer to the next write to this partition is lost. */
  readonly 'lose-ack': TopicPartition;
  /** Followers fetch one at a time, so that a learner can watch the replication. This fault has no fields. */
  readonly stepwise: unknown;
  /** The time that a started broker needs to catch up. See `busyKinds`. */
  readonly 'catch-up-time': { readonly durationMs: number };
  /** This broker has started, and its time to catch up is not over. See `busyKinds`. */
  readonly 'catching-up': { readonly broker: number };
  /** The bytes/s at which a broker copies, which may be Infinity. See `busyKinds`. */
  readonly 'copy-rate': { readonly rate: number };
  /** This broker lacks so much that it copies at the cluster's rate. See `busyKinds`. */
  readonly copying: { readonly broker: number };
  /** A producer writes to this topic while the clock moves. See `busyKinds`. */
  readonly load: { readonly topic: string };
  /** A producer waits for the answer to this write with acks=all, although its command has ended. See `busyKinds`. */
  readonly 'open-write': OpenWrite;
  /** This log directory of a broker gives errors. */
  readonly 'failed-dir': BrokerDir;
  /** The disk of this log directory has no free space. */
  readonly 'full-disk': BrokerDir;
  /** A write to this log directory failed because its disk was full. The broker does not use it until it restarts. */
  readonly 'offline-dir': BrokerDir;
  /** This log directory has failed, and the broker cannot tell the controller. It results from other faults. */
  readonly 'unreported-dir': BrokerDir;
  /** This broker got SIGTERM, and runs on while it waits for the controller. It results from other faults. */
  readonly 'pending-shutdown': { readonly broker: number };
  /** This broker's settings lead it to no controller that could name the active one. It knows `lastLeader`, or -1. */
  readonly 'unfound-controller': { readonly broker: number; readonly lastLeader: number };
  /** ZooKeeper does not answer. An ensemble without a majority counts as 'stopped'. */
  readonly 'zookeeper-down': { readonly process: 'stopped' | 'killed' | 'paused' };
  /** ZooKeeper has lost its data, and the brokers have kept theirs. This fault has no fields. */
  readonly 'zookeeper-emptied': unknown;
  /** Connections fail between this node and another node, a group of nodes, or every other node and client. */
  readonly cut: {
    readonly node: number;
    readonly other: number | LinkGroup | 'all';
    /** Only the connections that the node opens fail. */
    readonly isOutgoing: boolean;
  };
  /** The link between the broker `node` and `other` is slow. `delayMs` applies in each direction. */
  readonly delay: { readonly node: number; readonly other: number | 'clients' | 'all'; readonly delayMs: number };
}

/**
 * The nodes that cannot reach a broker with a wrong address.
 * - `brokers`: the other brokers.
 * - `controller`: the controller (ZooKeeper mode). It has never reached the broker since the broker started.
 * - `new-controller`: a controller that was elected later. The previous controller could reach the broker.
 */
type AffectedPeer = 'brokers' | 'controller' | 'new-controller';

/** The place of a batch, and the broker that has appended it. */
export type OpenWrite = TopicPartition &
  Readonly<Record<'leader' | 'leaderEpoch' | 'baseOffset' | 'endOffset', number>>;

/** The groups from which a node can be disconnected. */
export type LinkGroup = 'controllers' | 'zookeeper' | 'clients';

export type FaultKind = keyof FaultFields;

/** These are stored like faults, but a healthy, busy cluster has them too. So `view.faults()` leaves them out. */
export const busyKinds: readonly FaultKind[] = [
  'catch-up-time',
  'catching-up',
  'copy-rate',
  'copying',
  'load',
  'open-write',
];

export type FaultOf<Kind extends FaultKind> = { readonly kind: Kind } & FaultFields[Kind];

/** A cut link, with the cluster time (ms) at which it was cut. */
export type Cut = FaultOf<'cut'> & {
  readonly sinceMs: number;
  /** Set if this cut stands for a `wrong-address` fault of `node`. Then `other` equals `node`, so no link is cut. */
  readonly affectedPeer?: AffectedPeer;
  /** Set if this cut stands for the fault `unfound-controller` of `node`. It cuts no link either. */
  readonly lacksController?: true;
};

/** A slow link, with the cluster time (ms) at which it became slow. */
export type Delay = FaultOf<'delay'> & { readonly sinceMs: number };

export type Fault = { readonly [Kind in FaultKind]: FaultOf<Kind> }[FaultKind];

/** A fault as it is stored and as `kafka-lab status` shows it. `target` is the fault's fields as one text. */
export interface StoredFault {
  readonly kind: FaultKind;
  readonly target: string;
}

export interface ActiveFault extends StoredFault {
  /** Cluster time, ms. */
  readonly sinceMs: number;
}

const brokerTargetFormat = {
  write: ({ broker }: { readonly broker: number }): string => String(broker),
  read: (target: string): { readonly broker: number } => ({ broker: Number(target) }),
};

/** Writes the fields of each kind as one text, and parses that text. */
const targetFormats: {
  readonly [Kind in FaultKind]: {
    readonly write: (fault: FaultOf<Kind>) => string;
    readonly read: (target: string) => FaultFields[Kind];
  };
} = {
  'wrong-address': {
    write: ({ broker, affectedPeer }) => `${broker} ${affectedPeer}`,
    read(target) {
      const [broker, affectedPeer] = target.split(' ');
      return { broker: Number(broker), affectedPeer: affectedPeer as AffectedPeer };
    },
  },
  'slow-follower': brokerTargetFormat,
  'pending-shutdown': brokerTargetFormat,
  'unfound-controller': {
    write: ({ broker, lastLeader }) => `${broker} ${lastLeader}`,
    read(target) {
      const [broker, lastLeader] = target.split(' ').map(Number);
      return { broker: broker!, lastLeader: lastLeader! };
    },
  },
  'lose-ack': {
    write: ({ topic, partition }) => `${topic}-${partition}`,
    read(target) {
      const dash = target.lastIndexOf('-');
      return { topic: target.slice(0, dash), partition: Number(target.slice(dash + 1)) };
    },
  },
  stepwise: { write: () => '', read: () => ({}) },
  'catch-up-time': {
    write: ({ durationMs }) => String(durationMs),
    read: (target) => ({ durationMs: Number(target) }),
  },
  'catching-up': brokerTargetFormat,
  'copy-rate': { write: ({ rate }) => String(rate), read: (target) => ({ rate: Number(target) }) },
  copying: brokerTargetFormat,
  load: { write: ({ topic }) => topic, read: (topic) => ({ topic }) },
  'open-write': {
    write: ({ topic, partition, leader, leaderEpoch, baseOffset, endOffset }) =>
      [topic, partition, leader, leaderEpoch, baseOffset, endOffset].join(' '),
    read(target) {
      const [topic = '', ...numbers] = target.split(' ');
      const [partition = 0, leader = 0, leaderEpoch = 0, baseOffset = 0, endOffset = 0] = numbers.map(Number);
      return { topic, partition, leader, leaderEpoch, baseOffset, endOffset };
    },
  },
  'zookeeper-down': {
    write: ({ process }) => process,
    read: (target) => ({ process: target as FaultOf<'zookeeper-down'>['process'] }),
  },
  'zookeeper-emptied': { write: () => '', read: () => ({}) },
  'failed-dir': dirTargetFormat,
  'full-disk': dirTargetFormat,
  'offline-dir': dirTargetFormat,
  'unreported-dir': dirTargetFormat,
  delay: {
    write: ({ node, other, delayMs }) => [node, ...(other === 'all' ? [] : [other]), `${delayMs}ms`].join(' '),
    read(target) {
      const words = target.split(' ');
      const delayMs = Number.parseFloat(words.pop()!) || 0;
      const [node, other = 'all'] = words;
      return { node: Number(node), other: other === 'all' || other === 'clients' ? other : Number(other), delayMs };
    },
  },
  cut: {
    write: ({ node, other, isOutgoing }) =>
      [node, ...(other === 'all' ? [] : [other]), ...(isOutgoing ? ['--outgoing'] : [])].join(' '),
    read(target) {
      const [node, other = 'all'] = target.split(' ').filter((word) => word !== '--outgoing');
      return {
        node: Number(node),
        other: /^\d+$/.test(other) ? Number(other) : (other as LinkGroup | 'all'),
        isOutgoing: target.endsWith('--outgoing'),
      };
    },
  },
};

/** A fault with its fields as one text. */
export function toStoredFault<Kind extends FaultKind>(fault: FaultOf<Kind>): StoredFault {
  return { kind: fault.kind, target: targetFormats[fault.kind as Kind].write(fault) };
}

/**
 * One function for each kind of fault. A new kind does not compile until each such table handles it, or ignores it
 * with the entry 'nothing'.
 */
export type FaultReaders<Rest extends readonly unknown[], Result> = {
  readonly [Kind in FaultKind]: ((fault: FaultOf<Kind>, ...rest: Rest) => Result) | 'nothing';
};

/** Parses the `target` text of a stored fault into the fields of its kind. */
export function parseFault({ kind, target }: StoredFault): Fault {
  return { kind, ...(targetFormats[kind].read(target) as object) } as Fault;
}

/** Calls the table's function for this fault. Returns undefined if the table ignores the kind. */
export function readFault<Rest extends readonly unknown[], Result>(
  readers: FaultReaders<Rest, Result>,
  stored: StoredFault,
  ...rest: Rest
): Result | undefined {
  const read = readers[stored.kind] as ((fault: Fault, ...rest: Rest) => Result) | 'nothing';
  return read === 'nothing' ? undefined : read(parseFault(stored), ...rest);
}
