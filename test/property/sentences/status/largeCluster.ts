// The screen of a cluster whose partitions do not fit.

import { vi } from 'vitest';
import { currentHost } from '../../../../src/host/host';
import type { Statement } from '../judge';
import { idsIn, type Moment, type Partition } from '../moment';
import { hasNoLeader } from '../trials';

/** A window with fewer rows than partitions. */
export async function largeScreenOf(now: Moment): Promise<string> {
  const rows = vi.spyOn(currentHost().terminal, 'rows', 'get').mockReturnValue(now.partitions.length);
  const options = { isTerminal: true, showsOutput: true, shownColumns: 1000, variables: { NO_COLOR: '1' } };
  return (await now.ask('kafka-lab status', options).finally(() => rows.mockRestore())).out;
}

const problems: readonly (readonly [RegExp, (partition: Partition, ids: readonly number[]) => boolean])[] = [
  [/^broker \d+ is out/, (each, [id]) => !hasNoLeader(each) && each.replicas.includes(id!) && !each.isr.includes(id!)],
  [/^led by/, (each, [id, first]) => each.leader === id && each.replicas[0] === first],
  [/^no leader/, (each) => each.listedLeader === null],
];

/** The rows of the two tables whose numbers are wrong. */
export function wrongRowsIn(screen: string, now: Moment): readonly string[] {
  const count = (has: (partition: Partition) => boolean): number => now.partitions.filter(has).length;
  const isTrue = (row: string): boolean => {
    const [first = '', ...cells] = row.split(/ {2,}/);
    const problem = problems.find(([words]) => words.test(first));
    if (problem && cells.length > 0) return count((each) => problem[1](each, idsIn(first))) === Number(cells[0]);
    if (!/^\d+(?:, \d+)*$/.test(first) || !/ of /.test(row)) return true;
    return idsIn(first).every((id) => {
      const roles = [
        count(({ isr }) => isr.includes(id)),
        count(({ replicas }) => replicas.includes(id)),
        count(({ listedLeader }) => listedLeader === id),
        count(({ replicas }) => replicas[0] === id),
      ];
      return idsIn(cells.join(' ')).join() === roles.join();
    });
  };
  return screen.split('\n').filter((row) => !isTrue(row) && !('reassignments' in now.stored));
}

export const headlineIn = (screen: string): Statement => ({ text: screen.split('\n')[0]! });
