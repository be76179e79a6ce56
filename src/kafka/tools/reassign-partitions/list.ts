import { partitionText } from '../../../base/protocol/topicPartition';
import type { Waiting } from '../../../base/waiting';
import { sortedPartitions } from './partitions';
import type { AdminSession } from './session';

/** Runs --list (ReassignPartitionsCommand.curReassignmentsToString). */
export function* list(session: AdminSession): Waiting<void> {
  const ongoing = sortedPartitions(yield* session.reassignments());
  const brokersText = (label: string, ids: readonly number[]) => (ids.length === 0 ? '' : ` ${label}: ${ids.join()}.`);
  const lines = ongoing.map(
    (each) =>
      `${partitionText(each)}: replicas: ` +
      `${each.replicas.join()}.${brokersText('adding', each.adding)}${brokersText('removing', each.removing)}`,
  );
  session.out(
    lines.length === 0
      ? 'No partition reassignments found.'
      : ['Current partition reassignments:', ...lines].join('\n'),
  );
}
