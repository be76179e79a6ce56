import { english, type Translator } from '../../../base/text/phrase';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import type { LogTail, TailLine } from '../../../sim/nodeLogs/logTail';
import { dueEvents } from '../../../sim/timers/dueEvents';
import type { TopicCounts } from '../../common/findings/partitions';
import type { Scope } from '../description/description';
import { usersTopics } from '../description/description';
import { noChange } from '../description/forecast';
import type { Description } from '../description/headline';
import { descriptionOf } from '../description/headline';
import { type Alert, alertsOf } from '../status/alerts';
import { lastEvents, toldEvents } from '../status/events';
import { type ClusterOverview, clusterOverview } from '../status/overview';
import { withTimerPlan } from '../status/scheduled';
import { type HistoryPosition, type HistoryReplay, moveInHistory } from './historyReplay';
import type { ScreenInfo, ViewOptions } from './viewOptions';

/** The cluster as the screen shows it: now, or at an earlier moment. */
export interface ScreenData extends Pick<ScreenInfo, 'topics' | 'lastOffset'> {
  readonly overview: ClusterOverview;
  readonly description: Description;
  /** The selected topics. Empty if the user has asked for partitions. */
  readonly topicCounts: readonly TopicCounts[];
  readonly alerts: readonly Alert[];
  /** The last important lines of the nodes' log files. */
  readonly logLines: readonly TailLine[];
  /** The position in the history; undefined for the present. */
  readonly position: HistoryPosition | undefined;
  /**
   * Cluster time until the cluster's next timer is due, such as the end of a session. Undefined if there is no timer,
   * if the clock is manual, or if the screen shows the past.
   */
  readonly dueInMs: number | undefined;
}

/** @param filter the text that the user has typed to select topics */
export function scopeOfFilter(filter: string): Scope {
  return filter === '' ? usersTopics : { hasTopic: (name) => name.includes(filter) };
}

/**
 * Reads the data that the screen of `kafka-lab watch` shows.
 * @param rows the height of the screen, which limits the number of partitions and events that are read
 * @param translate translates the texts of events
 * @param forecast that of the present. The past has none
 */
export function readScreenData(
  view: StoredCluster,
  replay: HistoryReplay,
  options: ViewOptions,
  rows: number,
  translate: Translator = english,
  nodeLogTail?: LogTail,
  forecast = noChange,
): ScreenData {
  const { topic: topicFilter, byName, scrollOffset, untilOffset, chapters } = options;
  // The user has paused at the history offset `untilOffset`, or wants to move through the history by `chapters`.
  const position = untilOffset === undefined && chapters === 0 ? undefined : moveInHistory(view, untilOffset, chapters);
  const shownView = position ? replay.at(view, position.offset) : view;
  const scope = scopeOfFilter(topicFilter);
  const topics: TopicCounts[] = [];
  const overview = clusterOverview(shownView, {
    noteTopic: (each) => topics.push(each),
    ...scope,
    byName, // Sorts by name instead of the worst partitions first.
    maxPartitions: scrollOffset + rows,
  });
  const dueAtMs = position || overview.clockMode !== 'live' ? undefined : dueEvents(view)[0]?.atMs;
  return {
    overview: {
      ...overview,
      partitions: overview.partitions.slice(scrollOffset),
      events: toldEvents(view, rows, (count) => lastEvents(view, count, translate, position?.offset)).map((event) =>
        withTimerPlan(view, event, translate),
      ),
    },
    description: descriptionOf(shownView, position ? noChange : forecast, scope),
    // The user who selects a topic, sorts or scrolls has asked for partitions.
    topicCounts: (topicFilter !== '' && topics.length === 1) || byName || scrollOffset > 0 ? [] : topics,
    alerts: alertsOf(shownView),
    logLines: nodeLogTail?.linesAt(view, position?.offset) ?? [],
    position,
    topics: shownView.topics().flatMap(({ name }) => (isInternalTopic(name) ? [] : [name])),
    lastOffset: view.past.lastOffset(),
    dueInMs: dueAtMs === undefined ? undefined : Math.max(0, dueAtMs - view.nowMs),
  };
}
