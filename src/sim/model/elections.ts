/** A partition got a new leader, or its first one. */
export interface Election {
  readonly topicId: string;
  readonly partitionId: number;
  readonly leader: number;
  /** Undefined if the election has not changed the ISR. */
  readonly isr: readonly number[] | undefined;
  /** Cluster time, ms. */
  readonly atMs: number;
  /** A link was cut in the same millisecond, before the election. With a simulated clock, only this shows the order. */
  readonly followsCut: boolean;
}

/** The times of elections. The state of a partition does not have them, so they come from the history. */
export interface ElectionTimes {
  /** The last election of each partition that got a leader at or after this time (ms), also of a deleted partition. */
  electionsSince(sinceMs: number): Iterable<Election>;
}
