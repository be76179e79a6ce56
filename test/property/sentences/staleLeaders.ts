import { type Judges, judge } from './judge';
import { holdsForAll } from './trials';
import { number, partitionList } from './values';

/** The broker's own metadata name it as the leader, so it takes a write. */
const stillLeads = (hasSuccessor: boolean) =>
  judge([number, partitionList], ({ now }, id, { names }) =>
    holdsForAll(names, async (name) => {
      const { listedLeader, topic } = now.partition(name);
      if (listedLeader === id || (listedLeader !== null) !== hasSuccessor) return false;
      const isOpenToClients = !now.stored.faults.some(
        ({ kind, target }) => kind === 'cut' && !/ (?!clients)/.test(target),
      );
      if (!isOpenToClients || now.node(id).process !== 'running' || topic.startsWith('__')) return undefined;
      return (await now.write(name, '1', id)) === 'confirmed';
    }),
  );

/** `status`, the ledger and `explain` print these. */
export const staleLeaderJudges: Judges = {
  'Broker {0} still acts as the leader of {1}, although the controller lists no leader': stillLeads(false),
  'Two leaders: broker {0} still leads {1}, because it does not know about the election': stillLeads(true),
};
