/**
 * What `status` leaves out if its screen has no room, in this order. All of it is context of the partitions, which the
 * user has asked for.
 */
export const omissionOrder = [
  'healthyController', // with its epoch and its quorum
  'manyGroups',
  'olderEvents',
  'healthyBrokers',
  'mostGroups',
  'ordinaryEvents',
  'risks', // with the settings that are not enforced
  'footer', // except its last line, the way to more
  'brokerTable',
  'events',
  'groups',
] as const;

/** The footer has these in short. So a screen has no lines for them. */
export const inFooter = [
  'identity', // the release and the cluster id
  'clock',
] as const;

/** `brokers` go only for a named topic, `blankLines` only in a very low window, and `wayToMore` only with --all. */
export type Omission =
  | (typeof omissionOrder)[number]
  | (typeof inFooter)[number]
  | 'brokers'
  | 'blankLines'
  | 'wayToMore';
export type Omissions = ReadonlySet<Omission>;

export const noOmissions: Omissions = new Set();
