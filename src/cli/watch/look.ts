import { dueEvents } from '../../due/dueEvents';
import type { StoredCluster } from '../../model/storedCluster';
import { isInternalTopic } from '../../model/topicNames';
import type { LogTail, TailLine } from '../../nodeLogs/logTail';
import { english, type Tell } from '../../text/phrase';
import { type Alert, alertsOf } from '../overview/alerts';
import { lastEvents } from '../overview/events';
import { type ClusterOverview, clusterOverview } from '../overview/overview';
import { type Past, type PastPlace, placeFrom } from './past';
import type { Shown, Wishes } from './wishes';

/** The cluster as the screen shows it: now, or at an earlier moment. */
export interface Found extends Pick<Shown, 'topics' | 'lastOffset'> {
  readonly overview: ClusterOverview;
  readonly alerts: readonly Alert[];
  readonly logLines: readonly TailLine[];
  /** The place in the history; undefined for the present. */
  readonly place: PastPlace | undefined;
  /**
   * Cluster time until the next event that happens by itself, ms. Undefined if there is none, or if the clock is
   * manual.
   */
  readonly dueInMs: number | undefined;
}

/**
 * Reads the cluster.
 * @param rows of the screen: it shows no more partitions or events than that
 * @param tell puts events into words
 */
export function look(
  view: StoredCluster,
  past: Past,
  wishes: Wishes,
  rows: number,
  tell: Tell = english,
  logs?: LogTail,
): Found {
  const { topic, byName, above, until, steps } = wishes;
  const place = until === undefined && steps === 0 ? undefined : placeFrom(view, until, steps);
  const shown = place ? past.at(view, place.offset) : view;
  const overview = clusterOverview(shown, {
    ...(topic !== '' && { hasTopic: (name: string) => name.includes(topic) }),
    byName,
    mostPartitions: above + rows,
  });
  const dueMs = place || overview.clockMode === 'manual' ? undefined : dueEvents(view)[0]?.atMs;
  return {
    overview: {
      ...overview,
      partitions: overview.partitions.slice(above),
      events: lastEvents(view, rows, tell, place?.offset),
    },
    alerts: alertsOf(shown),
    logLines: logs?.at(view, place?.offset) ?? [],
    place,
    topics: shown.topics().flatMap(({ name }) => (isInternalTopic(name) ? [] : [name])),
    lastOffset: view.past.lastOffset(),
    dueInMs: dueMs === undefined ? undefined : Math.max(0, dueMs - view.nowMs),
  };
}
