import { countPhrase, type Phrase } from '../../../base/text/phrase';
import { timeText } from '../../../base/text/timeText';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { explainCommand } from '../../common/command/hints/suggestedCommand';
import type { BrokerOverview } from '../../common/findings/brokers';
import type { ImpossibleTopic } from '../../common/findings/internalTopics';
import type { ClusterOverview } from './overview';

/** The maximum number of wrong addresses that are listed. The others are only counted. */
const maxAddresses = 3;

/**
 * Whether clients wait for this broker. `silent` means that it does not answer, but the cluster still considers it
 * alive. `leaders` counts the partitions that it leads. `inSync` counts the ISRs that it is in, also as the leader.
 */
const blocksClients = ({ state, leaders, inSync }: BrokerOverview): boolean =>
  state === 'silent' && (leaders > 0 || inSync > 0);

/** Whether clients wait for a coordinator, or for a broker that is silent, does not fetch or has a wrong address. */
export function areClientsBlocked(overview: ClusterOverview): boolean {
  return (
    overview.brokers.some(blocksClients) ||
    slowFollowersInIsr(overview).length > 0 ||
    overview.wrongAddresses !== undefined ||
    overview.compose?.mistakes.some(({ kind }) => kind !== 'replication') === true ||
    overview.groups.some(({ coordinator }) => coordinator === null) ||
    notableImpossibleTopics(overview).some(({ topic }) => topic === offsetsTopic)
  );
}

/**
 * Kafka's own topics that cannot be created. If enough brokers exist but some are down, only the offsets topic counts,
 * and only if no under-replicated or offline partition already points to these brokers.
 */
export function notableImpossibleTopics(overview: ClusterOverview): readonly ImpossibleTopic[] {
  const { impossibleTopics = [], brokers, partitionCount, problems } = overview;
  const looksHealthy = partitionCount > 0 && problems.underReplicated + problems.offline === 0;
  return impossibleTopics.filter(
    ({ topic, replicationFactor }) => replicationFactor > brokers.length || (looksHealthy && topic === offsetsTopic),
  );
}

/** Brokers with the fault `slow-follower` that are still in the ISR of a partition that they do not lead. */
function slowFollowersInIsr({ brokers, faults }: ClusterOverview): readonly BrokerOverview[] {
  const isSlow = (id: number) => faults.some(({ kind, target }) => kind === 'slow-follower' && target === String(id));
  return brokers.filter(({ id, state, inSync, leaders }) => state === 'alive' && inSync > leaders && isSlow(id));
}

/**
 * Sentences about the problems that block clients: wrong advertised addresses, brokers that do not answer or fetch, and
 * groups without a coordinator.
 */
export function waitingTexts(overview: ClusterOverview): readonly Phrase[] {
  const { brokers, groups, compose } = overview;
  // A mistake of the compose file says more about the same address.
  const remarks = compose ? [...compose.mistakes, ...compose.notes] : [];
  const isExplained = (id: number) => remarks.some(({ kind, node }) => kind === 'address' && node === id);
  const wrongAddresses = overview.wrongAddresses?.filter(({ broker }) => !isExplained(broker)) ?? [];
  const more = wrongAddresses.length - maxAddresses;
  return [
    ...wrongAddresses.slice(0, maxAddresses).map(({ text }) => text),
    ...(more > 0 ? [['More wrong addresses: {0}', more] as const] : []),
    ...brokers.filter(blocksClients).flatMap((broker) => [...brokerTexts(broker, overview)]),
    ...slowFollowersInIsr(overview).map(
      ({ id, inSync, leaders }): Phrase => [
        'Broker {0} does not fetch, but is in the ISR of {1}. Writes with acks=all wait until it leaves the ISR.',
        id,
        partitionsPhrase(inSync - leaders),
      ],
    ),
    ...groups.flatMap(({ group, coordinator, place: offsetsPartition }): readonly Phrase[] =>
      coordinator === null
        ? [
            [
              'Group {0} has no coordinator: {1} has no working leader ({2})',
              group,
              offsetsPartition,
              explainCommand(group),
            ],
          ]
        : [],
    ),
  ];
}

function* brokerTexts(
  { id, leaders, inSync, sessionLeftMs, answersClients }: BrokerOverview,
  { nowMs, zooKeeperFailure }: ClusterOverview,
): Iterable<Phrase> {
  const whyEndless: Phrase = zooKeeperFailure
    ? ['Its session cannot expire without ZooKeeper.']
    : ['No controller is active that could replace it.'];
  const endOfWait: Phrase =
    sessionLeftMs === null
      ? whyEndless
      : [
          'The cluster will notice it at {0} (in {1}).',
          timeText(nowMs + sessionLeftMs),
          `${(sessionLeftMs / 1000).toFixed(1)} s`,
        ];
  if (answersClients)
    return yield ['Broker {0} answers clients, but a cut link blocks its heartbeats. {1}', id, endOfWait];
  if (leaders > 0)
    yield [
      'Broker {0} does not answer. Clients of {1} wait for a new leader. {2}',
      id,
      partitionsPhrase(leaders),
      endOfWait,
    ];
  const followerCount = inSync - leaders;
  if (followerCount > 0 && leaders > 0)
    yield ['In {0} with other leaders, writes with acks=all wait for it.', partitionsPhrase(followerCount)];
  else if (followerCount > 0)
    yield [
      'Broker {0} does not answer, but is in the ISR of {1}. So writes with acks=all wait. {2}',
      id,
      partitionsPhrase(followerCount),
      endOfWait,
    ];
}

const partitionsPhrase = (count: number): Phrase => countPhrase(count, 'partition');
