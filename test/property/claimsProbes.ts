// The judge's ways to act on a cluster, and to see what is true in it.
import { toText } from '../../src/base/bytes';
import type { Solution } from '../../src/features/explain/solutions';
import type { Effect } from '../../src/features/overview/effects';
import type { ClusterOverview } from '../../src/features/overview/overview';
import { leaderLog } from '../../src/sim/log/read';
import { hasActiveLeader } from '../../src/sim/log/replication';
import type { Partition } from '../../src/sim/model/cluster';
import { findPartition } from '../../src/sim/model/findPartition';
import type { StoredCluster } from '../../src/sim/model/storedCluster';
import { brokerIds } from './claimsWalk';
import type { Console } from './console';

export type Status = ClusterOverview & { readonly effects?: readonly Effect[] };
export type Words = readonly string[];

export const read = <T>(lab: Console, action: (view: StoredCluster) => T): T =>
  lab.withSession((session) => session.read(action));
export const json = async (lab: Console, line: string) =>
  JSON.parse(await lab.ok(`kafka-lab ${line} --format json`)).data;
export const check = (lab: Console, text: string) => lab.run(`kafka-lab assert ${text.replaceAll(' ', '␠')}`);
export const advanceTo = (lab: Console, atMs: number) =>
  lab.withSession((session) => session.advance(Math.max(0, atMs - session.view.nowMs)));
export const wait = (lab: Console, ms = 12 * 60_000) => lab.withSession((session) => session.advance(ms));
export const brokersOf = (line: string) => line.split(' ').slice(3);
export const sorted = (values: readonly unknown[]) => values.toSorted().join();

export function stateOf(lab: Console, topic = 't') {
  return read(lab, (view) => {
    const partition = findPartition(view, { topic, partition: 0 })!;
    const isMoving = partition.addingReplicas.length + partition.removingReplicas.length > 0;
    const answers = hasActiveLeader(view, partition);
    return { ...partition, isMoving, answers, log: leaderLog(view, partition), logs: view.replicaLogs(partition) };
  });
}

/** The records of the topic t by value. A retry can write a value twice. Then the copy that is not lost counts. */
export function fatesOf(lab: Console) {
  const fates = read(lab, (view) => (view.topic('t') ? [...view.ledger.fates(view.topic('t')!)] : []));
  const lostFirst = fates.toSorted((one, other) => Number(!one.lostBy) - Number(!other.lostBy));
  return new Map(lostFirst.map((each) => [toText(each.record.value!), each]));
}

export async function play(lab: Console, lines: readonly string[], afterEach?: () => void): Promise<void> {
  for (const line of lines) {
    const { err } = await lab.run(line);
    if (err.includes('bug in kafka-lab')) throw new Error(`${line}\n${err}`);
    afterEach?.();
  }
}

export async function consume(lab: Console, isolation = 'read_uncommitted'): Promise<readonly string[]> {
  const address = `localhost:${9091 + stateOf(lab).leader}`;
  const options = `--topic t --partition 0 --offset earliest --timeout-ms 1000 --isolation-level ${isolation}`;
  return (
    (await lab.run(`kafka-console-consumer --bootstrap-server ${address} ${options}`)).out.match(/^[ab]\d+$/gm) ?? []
  );
}

/** Brings back all links, and the nodes that do not run. */
export async function restore(lab: Console, ids: readonly number[] = [101, 102, 103, ...brokerIds]): Promise<void> {
  await lab.run('kafka-lab fault clear');
  for (const { id, process, role } of read(lab, (view) => ids.flatMap((id) => view.node(id) ?? []))) {
    if (process === 'running') continue;
    wait(lab, 20_000);
    await lab.run(`kafka-lab ${process === 'paused' ? 'fault resume' : `${role} start`} ${id}`);
  }
  wait(lab, 45_000);
}

/** Whether the leader of t-0 confirms a write with acks=all at the first try. */
export async function confirmsWrite(lab: Console): Promise<boolean> {
  const options = '--topic t --max-messages 1 --acks -1 --producer.config plan:retries=0';
  const address = `localhost:${9091 + stateOf(lab).leader}`;
  const { out } = await lab.run(`kafka-verifiable-producer --bootstrap-server ${address} ${options}`);
  return out.includes('producer_send_success');
}

export type Expect = (kind: string, isTrue: boolean, details?: unknown) => void;

export async function runRepair(copy: Console, commands: readonly Words[], expect: Expect): Promise<void> {
  for (const words of commands) {
    const { exitCode, err } = await copy.run(words.join(' '));
    expect('a command of a repair succeeds', exitCode === 0, [words.join(' '), err]);
  }
}

/** Runs a fix for a partition without a leader, and waits for the promised one. */
export async function judgeFix(copy: Console, partition: Partition, solution: Solution, expect: Expect): Promise<void> {
  await runRepair(copy, [solution.command, ...(solution.then ?? [])], expect);
  copy.withSession((session) =>
    session.advanceUntil((view) => hasActiveLeader(view, findPartition(view, partition)!), 720_000),
  );
  // A first leader that fails at once, for example on a full disk, does not count.
  const isElected = (view) => findPartition(view, partition)!.leader === solution.leader;
  copy.withSession((session) => session.advanceUntil(isElected, 60_000));
  const { leader, answers } = stateOf(copy, partition.topic);
  expect('a fix elects its leader', answers && leader === solution.leader, { leader, solution });
}
