/**
 * What `status` leaves out if its screen has no room, in this order. All of it is context of the partitions, which the
 * user has asked for.
 */
export const omissionOrder = [
  'identity', // the release and the cluster id
  'manyGroups',
  'olderEvents',
  'healthyBrokers',
  'mostGroups',
  'ordinaryEvents',
  'clock',
  'healthyController',
  'risks', // with the settings that are not enforced
  'brokerTable',
  'preferredLeaders', // their count, beside worse problems
  'events',
  'groups',
] as const;

/** A large cluster has the `counts` of its partitions in its first line. `brokers` go only for a named topic. */
export type Omission = (typeof omissionOrder)[number] | 'counts' | 'brokers';
export type Omissions = ReadonlySet<Omission>;

export const noOmissions: Omissions = new Set();
