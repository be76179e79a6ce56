import type { ScramCredential } from '../../base/protocol/security';
import type { ClusterNode } from './cluster';

/** meta.properties of a log directory, as tools show it. */
export interface MetaProperties {
  readonly clusterId: string;
  readonly directoryId: string;
  readonly nodeId: number;
  /** 0 for brokers with ZooKeeper, 1 for KRaft nodes. */
  readonly version: 0 | 1;
}

/** A log directory that kafka-storage has formatted, with the values of its meta.properties. */
export interface FormattedDir {
  /** The path as in the configuration. */
  readonly path: string;
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directoryId: string;
  /** The version of meta.properties; default: 1. */
  readonly version?: 0 | 1;
  /** For a directory of a replaced cluster: the snapshot that keeps this cluster. */
  readonly keptIn?: string;
}

/** The first records of a new cluster's metadata log, as `kafka-storage format` chose them. */
export interface Bootstrap {
  readonly features?: Readonly<Record<string, number>>;
  /** The voters of a dynamic quorum, from --standalone or --initial-controllers. */
  readonly voters?: readonly (QuorumVoter & { readonly port: number })[];
  /** The first users, from --add-scram. They have keys, but no passwords. */
  readonly credentials?: readonly ScramCredential[];
}

/** A node as its properties file describes it. */
export type NodeDescription = Pick<ClusterNode, 'id' | 'role' | 'host' | 'port' | 'rack' | 'properties'>;

/** A voting controller, identified by its id and the directory id of its disk (ReplicaKey). */
export interface QuorumVoter {
  readonly id: number;
  readonly directoryId: string;
}
