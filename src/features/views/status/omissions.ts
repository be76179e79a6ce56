/**
 * What `status` leaves out if its screen has no room, in this order. All of it is context of the partitions, which the
 * user has asked for. Those are shortened last.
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
  'gaps',
  'events',
  'groups',
  'brokers',
] as const;

export type Omission = (typeof omissionOrder)[number];
export type Omissions = ReadonlySet<Omission>;

export const noOmissions: Omissions = new Set();
