import { type LinkState, withBlockedMessages } from '../../sim/model/blockedMessages';
import type { ClusterNode } from '../../sim/model/cluster';
import type { ClusterState } from '../../sim/model/clusterState';
import type { ClusterRecord, LoggedRecord } from '../../sim/model/records';
import { withWrongAddresses } from '../../sim/model/wrongAddresses';
import type { Statements } from './connection';

interface Source extends Pick<Statements, 'sql'>, Pick<ClusterState, 'activeController'> {
  readonly newRecords: { flush(): void };
}

/** Adds the effects of cut links, of wrong addresses and of a failed ZooKeeper to the stored nodes. */
export function withLinkEffects(
  source: Source,
  nodes: readonly ClusterNode[],
  faults: Pick<LinkState, 'cuts' | 'isKraft' | 'zooKeeperLostMs' | 'oldEffects'>,
): readonly ClusterNode[] {
  const { id, sinceMs } = source.activeController();
  let changes: readonly LoggedRecord[] | undefined;
  const state: LinkState = {
    ...faults,
    controller: nodes.find((node) => node.id === id),
    controllerSinceMs: sinceMs,
    roleChanges: () => (changes ??= readRoleChanges(source)),
  };
  const linked = nodes.map((node) => withBlockedMessages(node, state));
  return faults.isKraft ? linked : linked.map((node) => withWrongAddresses(node, faults.cuts, id));
}

/** It does not use `history`, because a caller may be in the middle of that query. */
function readRoleChanges(source: Source): readonly LoggedRecord[] {
  source.newRecords.flush();
  const rows = source
    .sql(
      `SELECT offset, time_ms AS timeMs, cause, data FROM record
         WHERE type IN ('ControllerChangeRecord', 'UnregisterBrokerRecord') ORDER BY offset DESC`,
    )
    .all() as (Omit<LoggedRecord, 'record'> & { readonly data: string })[];
  return rows.map(({ data, ...row }) => ({ ...row, record: JSON.parse(data) as ClusterRecord }));
}
