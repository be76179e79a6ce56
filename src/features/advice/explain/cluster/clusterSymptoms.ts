import { byRules } from '../../../../base/orderedRules';
import { parsePartitionName, partitionText } from '../../../../base/protocol/topicPartition';
import { hasActiveLeader } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import { findPartition } from '../../../../sim/model/findPartition';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic, offsetsTopic, transactionsTopic } from '../../../../sim/model/topicNames';
import { offsetProblems } from '../../../common/findings/offsetProblems';
import { causeGroups } from '../diagnosis/causeGroups';
import type { Diagnosis, WorstOf } from '../diagnosis/diagnosis';
import {
  controllerSymptom,
  coordinatorSymptom,
  noBrokerSymptom,
  nodeSymptoms,
  offsetSymptom,
  partitionSymptom,
  type Symptom,
  usablePartitions,
} from '../diagnosis/symptoms';
import type { Trouble } from '../diagnosis/troubles';
import { startRisks } from '../partition/startRisks';

/** A group of partitions that has no diagnosis. `--format json` prints these fields. */
export interface OtherCause {
  /** `kafka-lab explain` takes it, and then diagnoses the cause. */
  readonly subject: string;
  readonly troubles: readonly Trouble[];
}

export interface ClusterSymptoms {
  readonly symptoms: readonly Symptom[];
  readonly otherCauses: readonly OtherCause[];
}

/**
 * The symptoms of the controller, of each group of partitions with one cause, of groups and of transactions.
 * @param maxGroups each one needs its own trials
 */
export function clusterSymptoms(view: StoredCluster, maxGroups: number): ClusterSymptoms {
  const groups = causeGroups(view);
  const deleting = view.topics().flatMap((each) => (each.deleting ? view.partitions(each) : []));
  const symptoms = [
    ...noBrokerSymptom(view),
    ...controllerSymptom(view),
    ...groups
      .slice(0, maxGroups)
      .flatMap(({ example: { partition, kind }, troubles }) =>
        partitionSymptom(view, [partition], [kind]).map((symptom) => ({ ...symptom, troubles })),
      ),
    ...partitionSymptom(view, deleting, ['deletion']),
  ];
  const ofCoordinator = (topic: string): readonly Symptom[] =>
    symptoms.some((each) => each.partition?.topic === topic && !isHarmlessSoFar(each))
      ? []
      : coordinatorSymptom(view, topic);
  if (symptoms.length === 0 || isUsed(view, offsetsTopic)) symptoms.push(...ofCoordinator(offsetsTopic));
  if (isUsed(view, transactionsTopic)) symptoms.push(...ofCoordinator(transactionsTopic));
  if (symptoms.length === 0) symptoms.push(...nodeSymptoms(view).slice(0, 1));
  return {
    symptoms: [...symptoms, ...offsetSymptom(view, offsetProblems(view))],
    otherCauses: groups
      .slice(maxGroups)
      .map(({ example, troubles }) => ({ subject: partitionText(example.partition), troubles })),
  };
}

const isHarmlessSoFar = ({ kind }: Pick<Symptom, 'kind'>): boolean => kind === 'waiting-move' || kind === 'small-isr';

/** A symptom of Kafka's own topics, whether they exist or not. */
function isInternal({ kind, subject }: Pick<Symptom, 'kind' | 'subject'>): boolean {
  return kind === 'no-internal-topic' || isInternalTopic(parsePartitionName(subject)?.topic ?? '');
}

/** Whether the next election loses acknowledged records of the symptom's partition. */
const awaitsLoss = ({ next }: Diagnosis): boolean => Boolean(next) && next!.acknowledgedCount > 0;

/**
 * A coming loss is first, because it cannot wait. The user's topics come before Kafka's own, an outage before a risk,
 * and one that lasts before one that ends by itself.
 * A missing controller is among the obstacles of an outage. No fix brings an offset back.
 */
export const worstFirst = byRules<Diagnosis>(
  (diagnosis) => !awaitsLoss(diagnosis),
  ({ kind }) => kind === 'group-offset',
  isInternal,
  isHarmlessSoFar,
  ({ kind }) => kind === 'no-controller',
  ({ endsAtMs }) => Boolean(endsAtMs),
);

/** The symptom that `worstFirst` would put first. @param isInScope selects the partitions whose loss counts */
export function worstAmong(isInScope: (partition: Partition) => boolean): WorstOf {
  return (view, symptoms, waiting) => {
    const losing = (waiting?.lostByWaiting?.partitions ?? []).map(
      (name) => findPartition(view, parsePartitionName(name)!)!,
    );
    // Next is a partition whose records the obvious fix would lose.
    const leaderless = usablePartitions(view).filter((each) => isInScope(each) && !hasActiveLeader(view, each));
    const isOnlyChoice =
      symptoms.length === 1 && leaderless.every((each) => partitionText(each) === symptoms[0]!.subject);
    const atRisk = startRisks(view, isOnlyChoice ? [] : leaderless).map(({ partition }) => partition);
    const [loss] = partitionSymptom(
      view,
      [...losing.filter(isInScope).sort(byRules(({ topic }) => isInternalTopic(topic))), ...atRisk],
      ['no-leader'],
    );
    if (loss) return symptoms.find(({ subject, kind }) => subject === loss.subject && kind === loss.kind) ?? loss;
    const lasts = ({ subject, kind }: Symptom): boolean =>
      waiting?.remaining.some((each) => each.partition === subject && each.kind === kind) ?? true;
    return symptoms.toSorted(
      byRules<Symptom>(
        ({ kind }) => kind === 'group-offset',
        isInternal,
        isHarmlessSoFar,
        ({ kind }) => kind === 'no-controller',
        (symptom) => !lasts(symptom) && symptom.troubles !== undefined,
      ),
    )[0]!;
  };
}

/** A client that could not create its coordinator's topic has left only its command. */
const wordsOfClients = {
  [offsetsTopic]: /^kafka-.*consumer/,
  [transactionsTopic]: /transactional[.-]id|^--transaction-duration-ms/,
} as const;

function isUsed(view: StoredCluster, topic: keyof typeof wordsOfClients): boolean {
  if (view.topic(topic)) return true;
  return view.past
    .latestCommandLines()
    .flat()
    .some((word) => wordsOfClients[topic].test(word));
}
