import { parsePartitionName } from '../../../base/protocol/topicPartition';
import { durationPhrase } from '../../../base/text/durations';
import { type Phrase, verbatim } from '../../../base/text/phrase';
import type { EventGroup, EventKind } from '../../../sim/model/event';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClockMode } from '../../../storage/sessions/clock';
import type { Finding } from './finding';
import type { ReportCanvas } from './reportCanvas';
import { type ClusterState, hasContinued } from './states';

/** The worst first. The states show nodes, leaders and ISRs, but only the history has these, such as a cut link. */
const toldKinds: readonly EventKind[] = ['loss', 'fault', 'deletion', 'config', 'cluster'];
/** A tool confirms the setting that it has changed. */
const kindsAfterTool: readonly EventKind[] = ['loss', 'fault', 'deletion'];

/** A shorter time is only that of the command's own work, ms. */
const minToldTimeMs = 5000;

const clockSentences = {
  live: 'The clock now follows the real time.',
  manual: 'The clock now stands still between commands.',
  script: 'The clock now stands still, and sleep in a script moves it.',
} as const satisfies Readonly<Record<ClockMode, string>>;

/** The entries of `kafka-lab events` that no other sentence of the report covers. */
export function eventFindings(
  view: StoredCluster,
  before: ClusterState,
  { translate, followsTool }: ReportCanvas,
): readonly Finding[] {
  if (!hasContinued(view, before)) return [];
  const kinds = followsTool ? kindsAfterTool : toldKinds;
  return view.events
    .groupedSince(before.nextOffset, translate)
    .filter(({ first }) => kinds.includes(first.kind) && !isWait(view, first.offset))
    .sort((one, other) => toldKinds.indexOf(one.first.kind) - toldKinds.indexOf(other.first.kind))
    .map((group) => findingOf(view, group));
}

/** The report names a command with `--after` and a waiting shutdown among the pending ones, if they still are. */
function isWait(view: StoredCluster, offset: number): boolean {
  const [entry] = view.past.records({ firstOffset: offset, lastOffset: offset });
  if (entry?.record.type === 'FaultRecord') return entry.record.kind === 'pending-shutdown';
  return entry?.record.type === 'ScheduledActionRecord' && entry.record.state === 'pending';
}

function findingOf(view: StoredCluster, { first: { subject, what, reasons }, count }: EventGroup): Finding {
  const event = verbatim(`${subject}: ${what}`);
  const text: Phrase = count === 1 ? event : ['{0} similar events, such as {1}', count, event];
  const partition = parsePartitionName(subject);
  const beginsWithName = partition !== undefined || view.topic(subject) !== undefined;
  return { text: ['{0}.', text], beginsWithName, reasons, ...(partition && count === 1 && { partition }) };
}

const processesOf = ({ nodes }: ClusterState): string =>
  nodes.map(({ process, processSinceMs }) => `${process} ${processSinceMs}`).join();

/** @param isAlone the report has nothing else to say */
export function clockFindings(before: ClusterState, after: ClusterState, isAlone: boolean): readonly Finding[] {
  if (after.clockMode !== before.clockMode) return [{ text: [clockSentences[after.clockMode]] }];
  const movedMs = after.nowMs - before.nowMs;
  const hasSameHistory = after.lastRecord === before.lastRecord;
  if (isAlone && hasSameHistory) return [{ text: onlyClockText(movedMs, after.clockMode) }];
  // A broker's start or stop takes some seconds, which the user has not asked for.
  const hasSameProcesses = processesOf(before) === processesOf(after);
  return movedMs >= minToldTimeMs && hasSameProcesses
    ? [{ text: ['The clock moved by {0}.', durationPhrase(movedMs)], tone: 'faint' }]
    : [];
}

/** @param movedMs negative after `undo` */
function onlyClockText(movedMs: number, clockMode: ClockMode): Phrase {
  // A live clock moves a little while the command runs.
  if (Math.abs(movedMs) < (clockMode === 'live' ? 1000 : 1)) return ['Nothing has changed.'];
  return movedMs > 0
    ? ['The clock moved by {0}. Nothing else has changed.', durationPhrase(movedMs)]
    : ['The clock went back by {0}. Nothing else has changed.', durationPhrase(-movedMs)];
}
