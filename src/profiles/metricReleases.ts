import { profilesSince } from './releases';

/**
 * The profiles that have a metric. The table in metrics/table names one of these groups for each metric. `later` means
 * 3.9 and newer.
 */
export const metricReleases = { all: profilesSince('2.8-zk'), later: profilesSince('3.9-zk') } as const;

/** In these profiles the numbers of raft-metrics are integers: "3" and not "3.0". */
export const integerRaftProfiles = profilesSince('4.3-kraft');
