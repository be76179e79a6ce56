import type { Phrase } from '../../../base/text/phrase';
import { offsetsTopic } from '../../../sim/model/topicNames';
import { explainCommand } from '../../common/command/hints/suggestedCommand';
import type { ImpossibleTopic } from '../../common/findings/internalTopics';
import type { ClusterOverview } from './overview';

/** The maximum number of wrong addresses that are listed. The others are only counted. */
const maxAddresses = 3;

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

/** Sentences about wrong advertised addresses, and about groups without a coordinator. */
export function waitingTexts(overview: ClusterOverview): readonly Phrase[] {
  const { groups, compose } = overview;
  // A mistake of the compose file says more about the same address.
  const remarks = compose ? [...compose.mistakes, ...compose.notes] : [];
  const isExplained = (id: number) => remarks.some(({ kind, node }) => kind === 'address' && node === id);
  const wrongAddresses = overview.wrongAddresses?.filter(({ broker }) => !isExplained(broker)) ?? [];
  const more = wrongAddresses.length - maxAddresses;
  return [
    ...wrongAddresses.slice(0, maxAddresses).map(({ text }) => text),
    ...(more > 0 ? [['More wrong addresses: {0}', more] as const] : []),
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
