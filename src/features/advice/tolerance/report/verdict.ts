import type { Message, Phrase } from '../../../../base/text/phrase';
import type { Shape } from '../model/shape';
import type { ProvedCell } from '../script/proofs';
import { fewestOf } from '../search/answer';
import type { Subject } from '../survey/subject';
import { type Goal, isRackKind } from '../terms';
import { breachOf } from './requirement';

const harms: Readonly<Record<Goal, Message>> = {
  stop: ['writes can stop'],
  lose: ['a record can be lost'],
  read: ['reads can stop'],
};

/** The whole table in one line. It says "survives" only if `--require` would pass for writes, records and reads. */
export function verdictOf(table: readonly ProvedCell[], { doubts, groups }: Subject): Phrase {
  const fewest = fewestOf(table);
  if (fewest?.failureCount === 0) return ['Even without a further failure, {0}.', harms[fewest.goal]];

  const brokerCells = table.filter(({ kind, goal }) => !isRackKind(kind) && (kind !== 'any' || goal === 'lose'));
  const byBroker = breachOf(brokerCells, doubts, 1);
  if (byBroker?.cell) return ['Does not survive one broker: {0}.', harms[byBroker.cell.goal]];

  const rackCells = table.filter(({ kind }) => isRackKind(kind));
  const byRack = breachOf(rackCells, doubts, 1);
  if (byRack?.cell)
    return [
      byBroker ? 'Does not survive one rack: {0}.' : 'Survives one broker, but not one rack: {0}.',
      harms[byRack.cell.goal],
    ];
  if (byBroker) return ['It is unknown whether it survives one broker. The reason is below the table.'];
  if (byRack) return ['Survives one broker. It is unknown whether it survives one rack.'];

  const byTwoBrokers = breachOf(brokerCells, doubts, 2);
  const brokers: Phrase = byTwoBrokers ? ['one broker'] : ['two brokers'];
  if (rackCells.length === 0)
    return byTwoBrokers?.cell
      ? ['Survives one broker. After two failures, {0}.', harms[byTwoBrokers.cell.goal]]
      : ['Survives {0}.', brokers];
  return groups.some(({ shape }) => stopsWithoutRackAndBroker(shape))
    ? ['Survives {0} or one rack. It does not survive both.', brokers]
    : ['Survives {0} or one rack.', brokers];
}

/** The search does not mix these two kinds, but too few replicas certainly stop writes. */
function stopsWithoutRackAndBroker({ members, minInsyncReplicas, acks }: Shape): boolean {
  const replicas = members.filter(({ hasReplica }) => hasReplica);
  const neededCount = acks === 1 ? 1 : minInsyncReplicas;
  return replicas.some(({ rack }) => replicas.filter((each) => each.rack !== rack).length - 1 < neededCount);
}
