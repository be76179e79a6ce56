import { noLeader } from '../../model/cluster';
import type { ClusterRecord } from '../../model/records';
import type { StoredCluster } from '../../model/storedCluster';
import { changed, firstState, type PartitionState } from '../../story/partitionStory';
import type { Phrase } from '../../text/phrase';
import type { Aspect } from './aspect';

/** An event that may have happened: a name of `happenings`, and its subject ('' for any). */
export interface Happening {
  readonly name: HappeningName;
  readonly of: string;
}

/** A record, with the state of its partition before and after it. */
interface Seen {
  readonly record: ClusterRecord;
  readonly before: PartitionState | undefined;
  readonly after: PartitionState | undefined;
}

const isElection = ({ before, after }: Seen) =>
  before !== undefined && after !== undefined && before.leader !== after.leader && after.leader !== noLeader;
const isUnclean = ({ record }: Seen) => record.type === 'PartitionChangeRecord' && record.unclean === true;
const lacks = (one: PartitionState | undefined, other: PartitionState | undefined) =>
  one !== undefined && other?.isr.some((id) => !one.isr.includes(id)) === true;

/** The events that a check can name. */
export const happenings = {
  'unclean election': isUnclean,
  'clean election': (seen) => isElection(seen) && !isUnclean(seen),
  election: isElection,
  'isr shrink': ({ before, after }) => lacks(after, before),
  'isr growth': ({ before, after }) => lacks(before, after),
  outage: ({ before, after }) => after?.leader === noLeader && before !== undefined && before.leader !== noLeader,
  'controller change': ({ record }) => record.type === 'ControllerChangeRecord' && record.controllerId !== noLeader,
  'fenced controller': ({ record }) => record.type === 'ControllerFencedRecord',
  'fenced broker': ({ record }) => record.type === 'BrokerRegistrationChangeRecord' && record.fenced,
  'expired session': ({ record }) => record.type === 'UnregisterBrokerRecord',
  truncation: ({ record }) => record.type === 'ReplicaLogsRecord' && (record.truncations ?? []).length > 0,
  'lost disk': ({ record }) => record.type === 'LogDirsLostRecord',
} as const satisfies Readonly<Record<string, (seen: Seen) => boolean>>;

export type HappeningName = keyof typeof happenings;

/** How often an event has happened since the cluster was made. */
export const happeningAspect: Aspect<Happening> = {
  kind: 'number',
  says: ({ name, of }) =>
    of === '' ? ['number of events "{0}"', [name]] : ['number of events "{0}" of {1}', [name], of],
  sentence({ name, of }, value) {
    const what: Phrase = of === '' ? [name] : ['{0} of {1}', [name], of];
    return value === 0 ? ['{0} has not happened yet', what] : ['{0} has happened', what];
  },
  read(view, { name, of }) {
    let count = 0;
    for (const [seen, names] of partitionsSeen(view))
      if (happenings[name](seen) && (of === '' || names.includes(of))) count++;
    return count;
  },
};

/** The history. Each record comes with the names of its subjects: "orders" and "orders-0", or "2" for broker 2. */
function* partitionsSeen(view: StoredCluster): Iterable<readonly [Seen, readonly string[]]> {
  const names = new Map<string, string>();
  const states = new Map<string, PartitionState>();
  for (const { record } of view.past.records()) {
    if (record.type === 'TopicRecord') names.set(record.topicId, record.name);
    if (!('partitionId' in record)) {
      yield [{ record, before: undefined, after: undefined }, 'brokerId' in record ? [String(record.brokerId)] : []];
      continue;
    }
    const topic = names.get(record.topicId) ?? '';
    const place = `${topic}-${record.partitionId}`;
    const before = states.get(place);
    let after = before;
    if (record.type === 'PartitionRecord') after = firstState(record);
    else if (record.type === 'PartitionChangeRecord' && before) after = changed(before, record);
    if (after) states.set(place, after);
    yield [{ record, before: record.type === 'PartitionRecord' ? undefined : before, after }, [topic, place]];
  }
}
