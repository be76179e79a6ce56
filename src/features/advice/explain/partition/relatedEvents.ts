import { coordinatorPartition } from '../../../../base/jvm/murmur2';
import { partitionText } from '../../../../base/protocol/topicPartition';
import type { Translator } from '../../../../base/text/phrase';
import type { Partition } from '../../../../sim/model/cluster';
import type { ClusterEvent, EventKind } from '../../../../sim/model/event';
import { isPartOfCopying } from '../../../../sim/model/knowledge';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { usablePartitions } from '../diagnosis/symptoms';
import type { Finder } from '../logLines/findings';
import { authorIdIn, coordinatorIn, partitionsIn, peerIn, searchedPart } from '../logLines/lineSubjects';

const maxShown = 3;
const maxSearchedGroups = 200;
const leaderChanges: readonly EventKind[] = ['election', 'unclean-election', 'offline'];

/** The latest events of what a line is about, oldest first. They explain a problem that has ended. */
export function relatedEvents(
  view: StoredCluster,
  finder: Finder,
  line: string,
  translate: Translator,
): readonly ClusterEvent[] {
  const [creation] = view.past.records();
  return eventsFor(view, finder, searchedPart(line), translate)
    .filter(({ cause }) => cause.id !== creation?.cause.id && !isPartOfCopying(cause))
    .slice(-maxShown);
}

function eventsFor(view: StoredCluster, finder: Finder, line: string, translate: Translator): readonly ClusterEvent[] {
  const latest = () =>
    view.events.lastGrouped(maxSearchedGroups, undefined, undefined, translate).map(({ first }) => first);
  const ofNode = (id: number | undefined) =>
    latest().filter(({ kind, node }) => id !== undefined && node === id && kind !== 'session');
  const ofPartitions = (named: readonly Partition[] | undefined, kinds: readonly EventKind[]) => {
    const names = new Set((named ?? usablePartitions(view)).map(partitionText));
    // A group of events shows only its first partition.
    const events = named?.[0] ? [...view.events.all([named[0].topic], translate)] : latest();
    return events.filter(({ kind, subject }) => kinds.includes(kind) && names.has(subject));
  };
  switch (finder) {
    case 'leader':
      return ofPartitions(partitionsIn(view, line), leaderChanges);
    case 'writes':
    case 'isr':
      return ofPartitions(partitionsIn(view, line), [...leaderChanges, 'isr']);
    case 'offsets':
      return ofPartitions(partitionsIn(view, line), ['deletion', 'unclean-election', 'loss']);
    case 'coordinator':
      return ofPartitions(coordinatorPartitions(view, line), leaderChanges);
    case 'broker':
      return ofNode(peerIn(view, line)?.id);
    case 'start':
    case 'disk':
      return ofNode(authorIdIn(line));
    case 'controller':
      return latest().filter(({ kind }) => kind === 'controller');
    default:
      return [];
  }
}

function coordinatorPartitions(view: StoredCluster, line: string): readonly Partition[] {
  const { topic: name, key } = coordinatorIn(line);
  const topic = view.topic(name);
  if (!topic) return [];
  const all = view.partitions(topic);
  return key === undefined ? all : [all[coordinatorPartition(key, all.length)]!];
}
