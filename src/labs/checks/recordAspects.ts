import type { Topic } from '../../model/cluster';
import type { Judged } from '../../model/ledger';
import { DamagedRecords } from '../../model/ledger';
import type { StoredCluster } from '../../model/storedCluster';
import { isInternalTopic } from '../../model/topicNames';
import { commandOrReason } from '../../story/causeText';
import type { Phrase } from '../../text/phrase';
import type { Aspect, SubjectKind } from './aspect';
import { Missing } from './missing';
import { missingTopic } from './reasons';

/** Selects records: those of a partition, of a topic, or of all topics except internal ones. */
export interface RecordsOf {
  readonly topic: string | undefined;
  readonly partition: number | undefined;
}

function topicsOf(view: StoredCluster, { topic: name }: RecordsOf): readonly Topic[] {
  if (name === undefined) return view.topics().filter((each) => !isInternalTopic(each.name));
  const topic = view.topic(name);
  if (!topic) throw missingTopic(view, name);
  return [topic];
}

/** @throws Missing if the records are damaged */
function* written(view: StoredCluster, of: RecordsOf): Iterable<Judged> {
  try {
    for (const topic of topicsOf(view, of))
      for (const judged of view.ledger.fates(topic))
        if (of.partition === undefined || judged.partition.partition === of.partition) yield judged;
  } catch (error) {
    if (!(error instanceof DamagedRecords)) throw error;
    throw new Missing(['{0} is damaged at offset {1}', error.partition, error.offset], [error.message]);
  }
}

/** The record is in the leader's log. While there is no leader, it is in the log of a replica that may lead. */
const isThere = ({ fate }: Judged) => fate === 'committed' || fate === 'waiting' || fate === 'aborted';

type Title =
  | 'are there'
  | 'are not committed yet'
  | 'were written'
  | 'were acknowledged'
  | 'were lost after an acknowledgement';

function counting(title: Title, counts: (record: Judged) => boolean): Aspect<RecordsOf> {
  return {
    kind: 'number',
    says: (of) => [`number of records{0} that ${title}`, nameOf(of)],
    read(view, of) {
      let count = 0;
      for (const record of written(view, of)) if (counts(record)) count++;
      return count;
    },
  };
}

function nameOf({ topic, partition }: RecordsOf): Phrase {
  if (topic === undefined) return '';
  return [' of {0}', partition === undefined ? topic : `${topic}-${partition}`];
}

/** The number of records that repeat the key and value of an earlier record in the same partition. */
function duplicates(view: StoredCluster, of: RecordsOf): number {
  const seen = new Set<string>();
  let count = 0;
  for (const judged of written(view, of)) {
    if (!isThere(judged)) continue;
    const { partition, record } = judged;
    const text = [partition.topic, partition.partition, hex(record.key), hex(record.value)].join(' ');
    if (seen.has(text)) count++;
    seen.add(text);
  }
  return count;
}

/** The number of records that leaders refused, and that were not written later either. */
function refusedCount(view: StoredCluster, of: RecordsOf): number {
  let count = 0;
  for (const topic of topicsOf(view, of))
    for (const { refusal } of view.ledger.refusedWrites(topic))
      if (of.partition === undefined || refusal.partitionId === of.partition) count++;
  return count;
}

function hex(bytes: Uint8Array | null): string {
  return bytes === null ? 'null' : Buffer.from(bytes).toString('hex');
}

/** The aspects of records. */
export const recordChecks: SubjectKind<RecordsOf> = {
  aspects: {
    count: {
      ...counting('are there', isThere),
      // This counts offsets. To leave out offsets without a record, a client would have to read the whole log.
      ask: async (cluster, { topic, partition }) => {
        let count = 0;
        for (const name of topic === undefined ? await cluster.topics() : [topic]) {
          const partitions = await cluster.partitions(name);
          if (!partitions) throw new Missing(['there is no topic {0}', name]);
          for (const { partition: number } of partitions) {
            if (partition !== undefined && partition !== number) continue;
            const at = { topic: name, partition: number };
            count += (await cluster.offset(at, 'end')) - (await cluster.offset(at, 'start'));
          }
        }
        return count;
      },
    },
    written: counting('were written', () => true),
    waiting: counting('are not committed yet', ({ fate }) => fate === 'waiting'),
    refused: {
      kind: 'number',
      says: (of) => ['number of records{0} that were refused', nameOf(of)],
      read: refusedCount,
    },
    acknowledged: counting('were acknowledged', ({ batch }) => batch.isAcknowledged),
    lost: {
      ...counting('were lost after an acknowledgement', ({ fate }) => fate === 'lost'),
      why: (view, of) => {
        const by = [...written(view, of)].flatMap(({ lostBy }) => (lostBy ? [lostBy] : []));
        return [
          ...new Map(
            by.map(({ record, what, cause }): [number, Phrase] => [
              record,
              ['{0} ({1})', what, commandOrReason(cause)],
            ]),
          ).values(),
        ];
      },
    },
    duplicated: {
      kind: 'number',
      says: (of) => ['number of records{0} that are there twice', nameOf(of)],
      read: duplicates,
    },
  },
  states: {},
};
