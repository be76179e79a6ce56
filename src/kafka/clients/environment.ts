import type { OldEffect } from '../../base/oldEffects';
import type { Profile } from '../../base/profiles/profile';
import type { ConsumerState, Setback } from '../../base/protocol/clientNeeds';
import type { Address, ClientClock, Network } from '../../base/protocol/network';
import type { PartitionOffset } from '../../base/protocol/topicPartition';
import { logLine } from '../../base/text/logLine';

/**
 * Everything that a Kafka client uses: its release, a network, a clock, random numbers and a log. It has no other
 * access to the cluster.
 */
export interface ClientEnvironment {
  /** The JVM's options name a file with login settings (java.security.auth.login.config). */
  readonly hasJaasFile?: boolean;
  readonly profile: Profile;
  readonly hasOldEffect?: (effect: OldEffect) => boolean;
  readonly network: Network;
  readonly clock: ClientClock;
  readonly random: ClientRandom;
  readonly log: (line: string) => void;
  /** Is called for each log line with the level ERROR. */
  readonly noteErrorLine?: (message: string) => void;
  /** Receives the settings of each client that is about to connect. A client of ZooKeeper has none. */
  readonly noteClient?: ((client: StartedClient | 'zookeeper-client') => void) | undefined;
  /** Receives the servers that the user has named for a client, also those whose names do not resolve. */
  readonly noteServers?: ((servers: readonly Address[]) => void) | undefined;
  /** Receives the offsets of a consumer without auto-commit, when it has read all records and when it ends. */
  readonly noteRead?: ((offsets: readonly PartitionOffset[], hasEnded: boolean) => void) | undefined;
  readonly noteSetback?: ((setback: Setback) => void) | undefined;
  readonly noteConsumer?: ((readState: () => ConsumerState) => void) | undefined;
}

/** A client of a tool, with all its settings. */
export interface StartedClient {
  readonly kind: 'producer' | 'consumer' | 'admin';
  /** Its security.protocol, in upper case. */
  readonly protocol: string;
  readonly addresses: readonly Address[];
  readonly properties: ReadonlyMap<string, string>;
}

/**
 * Random numbers for clients. In the simulation they come from the cluster's seeded generator, so that the same
 * commands give the same bytes.
 */
export interface ClientRandom {
  /** A random integer from 0 to `bound - 1`. */
  nextInt(bound: number): number;
  bytes(count: number): Uint8Array;
}

/** Prints a log4j line with the cluster's current time. */
export function logNow(environment: ClientEnvironment, level: 'WARN' | 'ERROR', message: string, logger: string): void {
  if (level === 'ERROR') environment.noteErrorLine?.(message);
  environment.log(logLine(environment.clock.nowMs, level, message, logger));
}
