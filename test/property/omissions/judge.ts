// Finds what `status` and `explain` leave out. It sends three requests to each partition, lets a group read, lets time
// pass on a copy, and compares the results with the description. Then it looks for each part of that on the screens.

import { toBytes } from '../../../src/base/bytes';
import { partitionOfKey } from '../../../src/base/jvm/murmur2';
import { english } from '../../../src/base/text/phrase';
import { storedGroups } from '../../../src/features/common/findings/groups';
import { type Answers, answersOf, type PartitionEffect } from '../../../src/features/common/findings/partitionEffect';
import { describePartitions, partitionNames, usersTopics } from '../../../src/features/views/description/description';
import type { Forecast } from '../../../src/features/views/description/forecast';
import { forecastLines } from '../../../src/features/views/description/forecastText';
import type { StoredCluster } from '../../../src/sim/model/storedCluster';
import { offsetsTopic } from '../../../src/sim/model/topicNames';
import { servers } from '../claims/layouts';
import type { Probe, Status } from '../claims/probe';

/** All that kafka-lab says about the user's partitions. */
export interface Statement {
  readonly effects: ReadonlyMap<string, PartitionEffect>;
  readonly forecast: Forecast;
  readonly status: string;
  readonly explain: string;
}

function effectsIn(view: StoredCluster): ReadonlyMap<string, PartitionEffect> {
  const described = describePartitions(view).filter(({ topic }) => usersTopics.hasTopic(topic));
  return new Map(described.flatMap((each) => partitionNames([each]).map((name) => [name, each.effect] as const)));
}

export async function statementOf(cluster: Probe): Promise<Statement> {
  const [status, explain] = [await cluster.run('kafka-lab status'), await cluster.run('kafka-lab explain')];
  return {
    effects: cluster.read(effectsIn),
    forecast: await cluster.forecast(),
    status: status.out,
    explain: explain.out,
  };
}

const probeAt = (cluster: Probe, name: string): Probe =>
  cluster.at(name.replace(/-\d+$/, ''), Number(/\d+$/.exec(name)![0]));

/** A follower of a new leader, and a link with a small delay, need less time, ms. */
const patienceMs = 2000;
/** A new member waits for the others, ms. */
const groupPatienceMs = 5000;

/** The leader knows best what it leads. Without one, any broker will do. */
function targetOf(probe: Probe): string {
  return probe.state().leader < 0 ? `${servers} --topic ${probe.partition.topic}` : probe.target();
}

async function write(probe: Probe, acks: '1' | 'all'): Promise<Answers['acksAll']> {
  const { topic, partition } = probe.partition;
  const count = probe.read((view) => view.partitionCount(view.topic(topic)!));
  const key = [...'abcdefghijklm'].find((each) => partitionOfKey(toBytes(each), count) === partition)!;
  const limits = [`request.timeout.ms=${patienceMs}`, `max.block.ms=${patienceMs}`];
  const producer = `kafka-console-producer ${targetOf(probe)} --sync --timeout 0 --property parse.key=true`;
  const line = [producer, `acks=${acks}`, 'retries=0', 'enable.idempotence=false', ...limits].join(
    ' --producer-property ',
  );
  const { exitCode, err } = await probe.run(line, `${key}\tprobe\n`);
  if (exitCode === 0) return 'confirmed';
  return /NotEnoughReplicas|RecordTooLarge/.test(err) ? 'refused' : 'waits';
}

/** Undefined if the log has no record that would show whether a consumer waits. */
async function read(probe: Probe, isWritten: boolean): Promise<Answers['reader'] | undefined> {
  const { log } = probe.state();
  const options = `--partition ${probe.partition.partition} --offset earliest --timeout-ms ${patienceMs}`;
  const { out } = await probe.run(`kafka-console-consumer ${targetOf(probe)} ${options}`);
  if (isWritten) return out.includes('probe') ? 'all' : 'old';
  if (out !== '') return 'all';
  return log.highWatermark > log.startOffset ? 'waits' : undefined;
}

/** What the requests get. Undefined where the cluster changes before they have their answer. */
async function answersAt(cluster: Probe, name: string, changeMs: number): Promise<Partial<Answers>> {
  const inTime = <T>(copy: Probe, answer: T): T | undefined => (copy.nowMs < changeMs ? answer : undefined);
  const probe = probeAt(cluster, name);
  const acksAll = await probe.withCopy(async (copy) => inTime(copy, await write(copy, 'all')));
  return probe.withCopy(async (copy) => {
    const acksOne = inTime(copy, await write(copy, '1'));
    return { acksAll, acksOne, reader: acksOne && inTime(copy, await read(copy, acksOne === 'confirmed')) };
  });
}

interface Future {
  /** The next change of each partition's effect. */
  readonly changes: ReadonlyMap<string, { readonly atMs: number; readonly effect: PartitionEffect }>;
  /** When each partition next loses an acknowledged record. */
  readonly losses: ReadonlyMap<string, number>;
  /** When anything in the cluster changes next. */
  readonly firstChangeMs: number;
}

function lostKeys(view: StoredCluster, name: string): readonly string[] {
  const topic = view.topic(name.replace(/-\d+$/, ''));
  const lost = topic ? [...view.ledger.fates(topic)].filter(({ fate }) => fate === 'lost') : [];
  return lost
    .filter(({ partition }) => `${partition.topic}-${partition.partition}` === name)
    .map(({ batch, record }) => `${batch.leaderEpoch} ${record.offset}`);
}

function futureOf(cluster: Probe): Promise<Future> {
  return cluster.withCopy(async (copy) => {
    const now = copy.read(effectsIn);
    const lostNow = copy.read((view) => new Map([...now.keys()].map((name) => [name, lostKeys(view, name)])));
    const [changes, losses] = [new Map(), new Map()];
    let firstChangeMs = Infinity;
    copy.followChanges((view) => {
      firstChangeMs = Math.min(firstChangeMs, view.nowMs);
      for (const [name, effect] of effectsIn(view)) {
        if (!now.has(name)) continue;
        if (effect !== now.get(name) && !changes.has(name)) changes.set(name, { atMs: view.nowMs, effect });
        if (!losses.has(name) && lostKeys(view, name).some((key) => !lostNow.get(name)!.includes(key)))
          losses.set(name, view.nowMs);
      }
    });
    return { changes, losses, firstChangeMs };
  });
}

async function* wrongEffects(cluster: Probe, effects: Statement['effects'], future: Future): AsyncIterable<string> {
  const { staleLeaders = [], faults } = await cluster.status();
  for (const [name, effect] of effects) {
    // A client that asks such a broker has old metadata. After a lost response, a producer that tries again succeeds.
    if (staleLeaders.some(({ topic, partition }) => `${topic}-${partition}` === name)) continue;
    if (faults.some(({ kind }) => kind === 'lose-ack')) continue;
    const answers = await answersAt(cluster, name, future.changes.get(name)?.atMs ?? Infinity);
    for (const [request, answer] of Object.entries(answers)) {
      if (answer && answer !== answersOf[effect][request])
        yield `effect: ${name} is ${effect}, but ${request} is ${answer}`;
    }
  }
}

function* missedChanges(
  { changes, knownUntilMs = Infinity }: Forecast,
  future: Future,
  nowMs: number,
): Iterable<string> {
  const told = (name: string) => changes.filter((each) => partitionNames([each])[0] === name);
  for (const [name, { atMs, effect }] of future.changes) {
    const next = told(name).find(({ newEffect }) => newEffect);
    if (atMs <= knownUntilMs && (next?.atMs !== atMs || next.newEffect !== effect))
      yield `forecast: ${name} is ${effect} after ${atMs - nowMs} ms`;
  }
  for (const [name, atMs] of future.losses) {
    if (atMs <= knownUntilMs && told(name).find(({ lostRecords }) => lostRecords > 0)?.atMs !== atMs)
      yield `forecast: ${name} loses records after ${atMs - nowMs} ms`;
  }
}

/** The first line names the partitions, or counts them: "14 of 41 partitions", "All 3 partitions", "17 more". */
function countIn(line: string): number {
  const counts = [...line.matchAll(/(\d+)(?: of \d+)? (?:partitions|more)/g)].map(([, count]) => Number(count));
  return counts.reduce((sum, count) => sum + count, line.match(/\b\w+-\d+/g)?.length ?? 0);
}

function* missedLines({ effects, forecast, status, explain }: Statement, nowMs: number): Iterable<string> {
  const [first] = status.split('\n');
  if (!explain.startsWith(first!)) yield `first line: explain does not begin with "${first}"`;
  const failing = [...effects.values()].filter((effect) => answersOf[effect].acksAll !== 'confirmed').length;
  if (failing > 0 && countIn(first!.split(' Also, ')[0]!) !== failing) yield `first line: ${failing} partitions fail`;
  for (const { text, atMs } of forecastLines(forecast, nowMs, usersTopics)) {
    if (atMs !== undefined && ![status, explain].every((screen) => screen.includes(english(text))))
      yield `screen: ${english(text)}`;
  }
}

/** A group that the walk has used must join and commit. If there is none, a new one must read. */
async function* missedGroups(cluster: Probe, { effects, status }: Statement, future: Future): AsyncIterable<string> {
  const { staleLeaders = [], faults } = await cluster.status();
  const readable = [...effects].filter(([name, effect]) => effect === 'healthy' && !future.changes.has(name));
  const hasRecords = ([name]: readonly [string, unknown]) => {
    const { log } = probeAt(cluster, name).state();
    return log.highWatermark > log.startOffset;
  };
  const name = readable.find(hasRecords)?.[0];
  // A link can make one client fail and spare the next one.
  if (!name || staleLeaders.length + faults.length > 0) return;
  const group = cluster.read((view) => storedGroups(view)[0]?.group.id) ?? 'probe';
  const hasOffsetsTopic = cluster.read((view) => view.topic(offsetsTopic) !== undefined);
  if (group === 'probe' && hasOffsetsTopic) return;
  const { out, endMs } = await probeAt(cluster, name).withCopy(async (copy) => {
    await copy.write('1', copy.state().leader);
    const options = `--group ${group} --from-beginning --max-messages 1 --timeout-ms ${groupPatienceMs}`;
    return { ...(await copy.run(`kafka-console-consumer ${copy.target()} ${options}`)), endMs: copy.nowMs };
  });
  const [first] = status.split('\n');
  const isToldToFail =
    /consumer groups cannot read|may be unable to read|cannot join or commit|no controller is active/.test(first!);
  if (future.firstChangeMs <= endMs) return;
  if (out === '' && !isToldToFail) yield `first line: group ${group} cannot read`;
  if (out !== '' && /consumer groups cannot read/.test(first!)) yield `first line: group ${group} can read`;
}

const faultWords = { 'slow-follower': 'slow', 'full-disk': 'full disk', cut: 'cut off', delay: 'slow link' };

/** A row of the drawing has the process of its broker, its faults and a lost disk. */
async function* missedStates(cluster: Probe, explain: string, { brokers, faults }: Status): AsyncIterable<string> {
  const events = await cluster.json('events --all');
  for (const [row, id] of explain.matchAll(/^ {4}broker (\d+) {2}.*/gm)) {
    const broker = brokers.find((each) => each.id === Number(id));
    const last = events.findLast(({ kind, node }) => ['node', 'loss'].includes(kind) && node === Number(id));
    const words = [
      broker?.process !== 'running' && (broker?.hasExited ? 'exited' : broker?.process),
      ...faults.map(({ kind, target }) => target.split(' ')[0] === id && faultWords[kind]),
      last?.what.startsWith('its disk is empty') && 'empty disk',
    ];
    for (const word of words) if (word && !row.includes(word)) yield `replica: broker ${id} is "${word}"`;
  }
}

/** Each node that a fix starts, resumes or clears appears outside the commands. */
function* unexplainedSteps(explain: string, { faults }: Status): Iterable<string> {
  const prose = explain.replaceAll(/^ +\$ .*/gm, '');
  for (const [command, ids] of explain.matchAll(/kafka-lab (?:\w+ start|fault resume|fault clear)((?: \d+)*)$/gm)) {
    const clearsAll = command.endsWith('clear');
    const touched = clearsAll ? faults.filter(({ kind }) => kind in faultWords).map(({ target }) => target) : [ids!];
    for (const id of touched.flatMap((text) => (clearsAll ? text.match(/^\d+/) : text.match(/\d+/g)) ?? [])) {
      if (!new RegExp(`(?:broker|controller)s? (?:\\d+, )*${id}\\b`, 'i').test(prose))
        yield `fix: nothing explains ${id} in "${command}"`;
    }
  }
}

/** Empty if the statement is true and complete. */
export async function omissionsOf(cluster: Probe, statement: Statement): Promise<readonly string[]> {
  const [future, status, { nowMs }] = [await futureOf(cluster), await cluster.status(), cluster];
  const found = [...missedChanges(statement.forecast, future, nowMs), ...missedLines(statement, nowMs)];
  for await (const each of wrongEffects(cluster, statement.effects, future)) found.push(each);
  for await (const each of missedGroups(cluster, statement, future)) found.push(each);
  for await (const each of missedStates(cluster, statement.explain, status)) found.push(each);
  return [...found, ...unexplainedSteps(statement.explain, status)];
}
