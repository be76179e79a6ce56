import type { Phrase } from '../../../base/text/phrase';
import { fails, type PartitionEffect } from '../../common/findings/partitionEffect';
import type { AlikePartitions } from './description';

// What happens if nobody acts. `dryRun.ts` finds it out.

/** A change of one partition. */
export interface ComingChange extends Pick<AlikePartitions, 'topic' | 'numbers'> {
  /** Cluster time, ms. */
  readonly atMs: number;
  /** Missing if it only loses records. */
  readonly newEffect?: PartitionEffect;
  /** The acknowledged records that it loses at that time. */
  readonly lostRecords: number;
}

/** The sentence with which `status` begins. */
export interface FirstLine {
  readonly text: Phrase;
  readonly tone: 'bad' | 'warning' | 'good';
}

/** The first line of `status` at a later time. */
export interface ComingLine extends FirstLine {
  /** Cluster time, ms. */
  readonly atMs: number;
  /** The sum of how bad each partition's effect is. It only compares the moments of one forecast. */
  readonly severity: number;
}

export interface Forecast {
  /** The earliest comes first. */
  readonly changes: readonly ComingChange[];
  /** One for each moment that changes what works. The earliest comes first. */
  readonly lines: readonly ComingLine[];
  /** The cluster time (ms) after which nothing is known. Missing if the cluster has come to rest. */
  readonly knownUntilMs?: number;
  /** The cluster is too large for a quick dry run, but `explain` makes one. */
  readonly isLeftToExplain?: true;
}

export const noChange: Forecast = { changes: [], lines: [] };

export const makesFail = ({ newEffect }: ComingChange): boolean => newEffect !== undefined && fails(newEffect);

/** The changes that make requests fail, or that lose records. */
export const isHarmful = (change: ComingChange): boolean => change.lostRecords > 0 || makesFail(change);
