import type { StoredCluster } from '../../src/sim/model/storedCluster';

/** Identifies each lost record. Judges compare these and not their number, because an election can bring some back. */
export function lostRecordsIn(view: StoredCluster): readonly string[] {
  return view
    .topics()
    .flatMap((topic) => [...view.ledger.fates(topic)])
    .filter(({ fate }) => fate === 'lost')
    .map(({ batch, record }) => `${batch.record} ${record.offset}`);
}
