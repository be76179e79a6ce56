import type { ApiName } from '../../base/protocol/messages';

/** A request that a broker keeps until it reaches the KRaft controller or ZooKeeper. No client waits for its answer. */
export interface ForwardedRequest {
  /** The history's offset at which the request entered the queue. */
  readonly id: number;
  readonly brokerId: number;
  /** The queue is in the broker's memory, so a process with another epoch does not have the request. */
  readonly brokerEpoch: number;
  /** Cluster time (ms) at which the broker gives up. */
  readonly untilMs: number;
  readonly apiKey: ApiName;
  readonly apiVersion: number;
  /** The request's fields as JSON (see `encodeRequest`). */
  readonly body: string;
}
