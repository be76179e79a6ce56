// The screen of a cluster whose partitions do not fit.

import { vi } from 'vitest';
import { currentHost } from '../../../../src/host/host';
import { failsWrite, takesWrite } from '../explain/symptoms';
import { type Judges, judge, type Statement } from '../judge';
import { idsIn, isInternal, type Moment, type Partition } from '../moment';
import { hasNoLeader, holdsForAll, listedBy, underReplicated } from '../trials';
import { number, otherSentence } from '../values';

/** A window with fewer rows than partitions. */
export async function largeScreenOf(now: Moment): Promise<string> {
  const rows = vi.spyOn(currentHost().terminal, 'rows', 'get').mockReturnValue(now.partitions.length);
  const options = { isTerminal: true, showsOutput: true, shownColumns: 1000, variables: { NO_COLOR: '1' } };
  return (await now.ask('kafka-lab status', options).finally(() => rows.mockRestore())).out;
}

const problems: readonly (readonly [RegExp, (partition: Partition, ids: readonly number[]) => boolean])[] = [
  [/^broker \d+ is out/, (each, [id]) => !hasNoLeader(each) && each.replicas.includes(id!) && !each.isr.includes(id!)],
  [/^led by/, (each, [id, first]) => each.leader === id && each.replicas[0] === first],
  [/^leader \d+ does not/, (each, [id]) => each.leader === id],
  [/^offline/, hasNoLeader],
  [/^under min ISR/, (each) => !hasNoLeader(each) && each.isr.length < each.configuredMinIsr],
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

const share = (find: (now: Moment) => Promise<readonly Partition[]> | readonly Partition[]) =>
  judge([number, number], async ({ now }, count, total) => {
    return (await find(now)).filter((each) => !isInternal(each)).length === count && now.partitions.length === total;
  });

export const largeClusterJudges: Judges = {
  'Offline: {0} of {1} partitions.': share((now) => listedBy(now, 'unavailable', hasNoLeader)),
  'Under min ISR: {0} of {1} partitions.': share((now) =>
    listedBy(now, 'under-min-isr', (each) => each.isr.length < each.configuredMinIsr),
  ),
  'Under-replicated: {0} of {1} partitions.': share(underReplicated),
  'Not led by the preferred leader: {0} of {1} partitions.': share((now) =>
    now.partitions.filter((each) => each.listedLeader !== each.replicas[0]),
  ),
  'The leader does not answer in {0} of {1} partitions.': judge([number, number], async ({ now }, count) => {
    let failing = 0;
    for (const each of now.partitions) if (await failsWrite(now, each, '1')) failing++;
    return count <= failing;
  }),
  '{0} Writes and reads work.': judge([otherSentence], ({ now }) => {
    const samples = new Map(now.partitions.map((each) => [`${each.topic} ${each.leader}`, each.name]));
    return holdsForAll([...samples.values()], (name) => takesWrite(now, name));
  }),
};
