import type { Message } from '../../../base/text/phrase';
import type { ControllerPlan } from '../../../sim/model/clusterPlan';
import { isNodeId } from '../../../sim/model/nodeIds';
import { type EntryParser, idList, joinWrappedRow, type Output, patternParser, wordsOf } from './entryParser';
import type { SavedCluster } from './savedCluster';

/** A voter that has not fetched for this time (ms) is dead. A running voter fetches twice a second. */
const voterTimeoutMs = 10_000;

/** A voter lags if its log has been incomplete this long (ms): the default of controller.quorum.fetch.timeout.ms. */
const maxLagMs = 2000;
/** A voter also lags if it lacks more than this number of records. */
const maxLagRecords = 1000;

/** A voter of the KRaft quorum, as the quorum's leader sees it. */
export interface Voter {
  readonly id: number;
  /** When it last fetched, in ms on any clock. Undefined if it has never fetched from this leader. */
  readonly lastFetchMs: number | undefined;
}

/** Stores the voters of the quorum, its leader, and which voters are dead. */
export function setVoters(cluster: SavedCluster, voters: readonly Voter[], leaderId: number): void {
  const ids = voters.map(({ id }) => id).sort((one, other) => one - other);
  cluster.controllerPlan = { ...cluster.controllerPlan, voters: ids, activeId: leaderId };
  const latestMs = voters.reduce((latest, { lastFetchMs = latest }) => Math.max(latest, lastFetchMs), -Infinity);
  cluster.deadVoters.clear();
  for (const { id, lastFetchMs } of voters) {
    const isSilent = lastFetchMs === undefined || latestMs - lastFetchMs > voterTimeoutMs;
    if (isSilent && id !== leaderId) cluster.deadVoters.add(id);
  }
  cluster.hasVoterStates = true;
}

/** Parsers for the lines of `kafka-metadata-quorum describe`, with --status or --replication. */
export function quorumParsers(output: Output): readonly EntryParser[] {
  return [...statusParsers(output), ...replicationParsers(output)];
}

function statusParsers({ cluster, afterAllTexts }: Output): readonly EntryParser[] {
  const set = (fields: ControllerPlan) => {
    cluster.controllerPlan = { ...cluster.controllerPlan, ...fields };
  };
  const voters: EntryParser = {
    isFirstLine: (line) => /^\s*CurrentVoters:/.test(line),
    read(lines) {
      const list = /^\s*CurrentVoters:\s*\[(\d[\d, ]*|\{.*\})\]\s*$/.exec(lines.join(''))?.[1] ?? '';
      // Newer releases print an object for each voter.
      const ids = idList(list.startsWith('{') ? list.match(/(?<="id": ?)\d+/g)?.join() : list);
      if (!ids?.length) return undefined;
      const sorted = [...new Set(ids)].sort((one, other) => one - other);
      return () => {
        set({ voters: cluster.controllerPlan.voters ?? sorted });
        afterAllTexts.push(() => {
          // The table of --replication lacks a voter if it is cut off.
          if (sorted.every((id) => cluster.controllerPlan.voters?.includes(id))) return;
          set({ voters: sorted });
          cluster.hasVoterStates = false;
        });
      };
    },
  };
  const unusedName = /^\s*(?:HighWatermark|CurrentObservers):/;
  let lagRecords = Number.POSITIVE_INFINITY;
  return [
    voters,
    patternParser(/^\s*ClusterId:/, /^ClusterId:\s*(?:([\w-]{22})|\S{1,21})$/, ([clusterId]) => set({ clusterId })),
    patternParser(/^\s*LeaderId:/, /^LeaderId:\s*(\d{1,10})$/, ([id]) => set({ activeId: Number(id) })),
    patternParser(/^\s*LeaderEpoch:/, /^LeaderEpoch:\s*(\d{1,9})$/, ([epoch]) => set({ epoch: Number(epoch) })),
    patternParser(/^\s*MaxFollowerLag:/, /^MaxFollowerLag:\s*(-?\d+)$/, ([count]) => {
      lagRecords = Number(count);
    }),
    // The time is -1 if the slowest voter has never caught up.
    patternParser(/^\s*MaxFollowerLagTimeMs:/, /^MaxFollowerLagTimeMs:\s*(-?\d+)$/, ([ms]) => {
      cluster.areVotersCaughtUp = lagRecords <= maxLagRecords && Number(ms) >= 0 && Number(ms) <= maxLagMs;
    }),
    patternParser(unusedName, /^\w+:\s*(?:-?\d+|\[.*\])$/, () => undefined),
  ];
}

const columnName = /^(?:NodeId|DirectoryId|ReplicaUuid|LogEndOffset|Lag|Last(?:Fetch|CaughtUp)Timestamp|Status)$/;
const neededColumns = ['Lag', 'LastFetchTimestamp', 'LastCaughtUpTimestamp', 'Status'];

function replicationParsers({ cluster, command, atEnd }: Output): readonly EntryParser[] {
  let table: {
    columns: readonly string[];
    location: Message;
    voters: Map<number, Voter>;
    leaderId?: number;
  };
  const heading: EntryParser = {
    isFirstLine: (line) => /^\s*NodeId\s+[DLR]/.test(line),
    read(lines) {
      const isWhole = (names: readonly string[]) =>
        names.every((name) => columnName.test(name)) && neededColumns.every((name) => names.includes(name));
      const columns = joinWrappedRow(lines, isWhole);
      if (!columns) return undefined;
      return (location) => {
        const own: typeof table = { columns, location, voters: new Map() };
        table = own;
        atEnd.push(() => {
          // After a filter, voters may be missing.
          if (own.leaderId === undefined || command.filter !== undefined) cluster.unreadLines.push(location);
          else setVoters(cluster, [...own.voters.values()], own.leaderId);
        });
      };
    },
  };
  const row: EntryParser = {
    isFirstLine: (line) => table !== undefined && /^\s*\d{1,10}\s+[\w-]+\s+-?\d+\s+-?\d/.test(line),
    read(lines) {
      const isWhole = (cells: readonly string[]) =>
        cells.length === table.columns.length && /^(?:Leader|Follower|Observer)$/.test(cells.at(-1)!);
      // --human-readable prints "5 ms ago".
      const cells = joinWrappedRow(lines, isWhole, (line) => wordsOf(line.replaceAll(' ms ago', 'ago')));
      if (!cells || !isNodeId(cells[0]!)) return undefined;
      const cell = (column: string) => cells[table.columns.indexOf(column)];
      const fetched = cell('LastFetchTimestamp')!;
      const [caughtUp, lag] = [cell('LastCaughtUpTimestamp')!, cell('Lag')!];
      if (![fetched, caughtUp].every((time) => /^-?\d+(?:ago)?$/.test(time)) || !/^-?\d+$/.test(lag)) return undefined;
      const [id, status] = [Number(cells[0]), cells.at(-1)];
      return () => {
        if (status === 'Leader') table.leaderId = id;
        if (status !== 'Observer') table.voters.set(id, { id, lastFetchMs: timeOf(fetched) });
      };
    },
  };
  return [heading, row];
}

/** The time (ms) in a cell such as "1700000090000" or "5ago". Undefined for "-1", which means never. */
function timeOf(cell: string): number | undefined {
  if (cell === '-1') return undefined;
  return Number.parseInt(cell, 10) * (cell.endsWith('ago') ? -1 : 1);
}
