import type { InFlight } from '../../protocol/network';
import type { ConnectedNode } from '../cluster';
import { type ReadyBatch, splitBatch } from './readyBatch';
import type { Refused } from './refusedBatch';

/** A batch that is being sent. */
export interface Delivery {
  readonly batch: ReadyBatch;
  readonly deadlineMs: number;
  /** The encoded batch. It gets the producer's identity when it is sent first. */
  bytes?: Uint8Array;
  attempts: number;
  /** Cluster time (ms) of the next attempt. */
  notBeforeMs: number;
  /** The batch is too large and cannot be split further. */
  readonly neverFits?: true;
  /** The open request, and the cluster time (ms) until which the producer waits for its answer. */
  request?: { readonly answer: InFlight<Refused>; readonly leader: ConnectedNode; readonly untilMs: number };
}

/**
 * RecordAccumulator.splitAndReenqueue: splits a batch that was too large into parts of this size. Their number of
 * attempts starts at 0.
 * @param halves whether parts that are still too large are halved; a part that cannot get smaller is retried until it
 * expires
 */
export function splitDelivery(
  { batch, bytes, deadlineMs }: Delivery,
  batchSize: number,
  halves: boolean,
): readonly Delivery[] {
  const parts = splitBatch(batch, bytes!, batch.isPart && halves ? bytes!.length / 2 : batchSize);
  const isHopeless = parts.length === 1 && (!halves || batch.isPart === true);
  return parts.map((part) => ({
    batch: part,
    deadlineMs,
    attempts: 0,
    notBeforeMs: isHopeless ? deadlineMs : 0,
    ...(isHopeless && { neverFits: true }),
  }));
}
