import { dueEvents } from '../../due/dueEvents';
import type { StoredCluster } from '../../model/storedCluster';
import { isInternalTopic } from '../../model/topicNames';
import type { LogTail, TailLine } from '../../nodeLogs/logTail';
import { english, type Tell } from '../../text/phrase';
import { type Alert, alertsOf } from '../overview/alerts';
import { lastEvents } from '../overview/events';
import { type ClusterOverview, clusterOverview } from '../overview/overview';
import { type HistoryPosition, type HistoryReplay, moveInHistory } from './past';
import type { ScreenInfo, ViewOptions } from './viewOptions';

/** The cluster as the screen shows it: now, or at an earlier moment. */
export interface ScreenData extends Pick<ScreenInfo, 'topics' | 'lastOffset'> {
  readonly overview: ClusterOverview;
  readonly alerts: readonly Alert[];
  readonly logLines: readonly TailLine[];
  /** The position in the history; undefined for the present. */
  readonly place: HistoryPosition | undefined;
  /**
   * Cluster time until the next event that happens by itself, ms. Undefined if there is none, or if the clock is
   * manual.
   */
  readonly dueInMs: number | undefined;
}

/**
 * Reads the cluster.
 * @param rows of the screen: it shows no more partitions or events than that
 * @param tell translates the texts of events
 */
export function readScreenData(
  view: StoredCluster,
  past: HistoryReplay,
  options: ViewOptions,
  rows: number,
  tell: Tell = english,
  logs?: LogTail,
): ScreenData {
  const { topic, byName, above, until, steps } = options;
  const place = until === undefined && steps === 0 ? undefined : moveInHistory(view, until, steps);
  const shownView = place ? past.at(view, place.offset) : view;
  const overview = clusterOverview(shownView, {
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
    alerts: alertsOf(shownView),
    logLines: logs?.at(view, place?.offset) ?? [],
    place,
    topics: shownView.topics().flatMap(({ name }) => (isInternalTopic(name) ? [] : [name])),
    lastOffset: view.past.lastOffset(),
    dueInMs: dueMs === undefined ? undefined : Math.max(0, dueMs - view.nowMs),
  };
}
