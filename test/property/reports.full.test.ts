import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { profiles } from '../../src/base/profiles/profiles';
import { terminalFolder } from '../features/advice/explain/terminalFolder';
import { isLong } from '../long';
import { type Facts, faultsOf } from './reports/judge';

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const on = (...verbs: string[]) =>
  fc
    .tuple(fc.constantFrom(...verbs), fc.constantFrom('1', '2', '3', '1', '2', '3', '1 2'))
    .map((words) => words.join(' '));
const step = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom('a x --acks all', 'a y z --acks 1', 'b x').map((rest) => `produce ${rest}`) },
  { weight: 5, arbitrary: on('broker stop', 'broker stop', 'broker kill', 'fault pause', 'fault power-off') },
  { weight: 2, arbitrary: on('fault slow-follower', 'fault lose-disk', 'fault cut', 'fault fill-disk') },
  { weight: 6, arbitrary: on('broker start', 'broker start', 'broker start', 'fault resume', 'broker restart') },
  { weight: 5, arbitrary: fc.constantFrom('1s', '10s', '20s', '1m', '6m').map((time) => `clock advance ${time}`) },
  { weight: 4, arbitrary: fc.constantFrom('fault clear', 'undo', 'undo', 'redo', 'settle', 'broker start --all') },
  { weight: 1, arbitrary: fc.constantFrom('controller kill 101', 'zookeeper stop', 'zookeeper start') },
  { weight: 1, arbitrary: fc.constantFrom('broker kill 2 --after 5s', 'replication catch-up 30s') },
);
const plays = fc.record({
  profile: fc.constantFrom(...Object.keys(profiles)),
  partitions: fc.constantFrom(1, 1, 2, 7),
  config: fc.constantFrom('min.insync.replicas=2', 'unclean.leader.election.enable=true'),
  steps: fc.array(step, { minLength: 12, maxLength: 20 }),
});

/** What `--describe`, the ledger and `status` say. They run on a copy, because a client may move the clock. */
async function factsOf({ folder }, copy, profile): Promise<Facts & { isDescribed: boolean }> {
  rmSync(join(copy.folder, '.kafka-lab'), { recursive: true, force: true });
  cpSync(join(folder, '.kafka-lab'), join(copy.folder, '.kafka-lab'), { recursive: true });
  const status = await copy.data('kafka-lab status');
  const ledger = (await copy.succeed('kafka-lab ledger --summary', { isTerminal: false })).out;
  const isGone = (id) =>
    status.brokers.some((each) => each.id === id && (each.process !== 'running' || each.state === 'joining'));
  const partitions = status.partitions
    .map(({ topic, partition, leader: listedLeader, offline, replicas, isr, minIsr }) => {
      const leader = offline && isGone(listedLeader) ? null : listedLeader;
      const needed = profiles[profile].strictMinIsr ? Math.min(minIsr, replicas.length) : minIsr;
      return { name: `${topic}-${partition}`, leader, replicas, isr: isr.toSorted(), minIsr: needed };
    })
    .sort((one, other) => one.name.localeCompare(other.name));
  const nodes = [...status.brokers, ...status.controllers].map(({ id, process, state, address }) => ({
    id,
    process,
    state,
    address,
  }));
  // A broker behind a cut link or without a controller has old metadata.
  const broker = nodes.find(({ state }) => state === 'alive');
  const isDescribed =
    Boolean(broker) && status.controller.available && !status.faults.some(({ kind }) => kind === 'cut');
  if (isDescribed && !nodes.some(({ state }) => state === 'silent')) {
    const { out } = await copy.succeed(`kafka-topics --bootstrap-server ${broker!.address} --describe`, {
      isTerminal: false,
    });
    for (const each of partitions) {
      const [topic, number] = each.name.split('-');
      const [, leader, isr] = new RegExp(
        `Topic: ${topic}\tPartition: ${number}\tLeader: (\\w+)\t.*?Isr: ([\\d,]*)`,
      ).exec(out)!;
      each.leader = leader === 'none' ? null : Number(leader);
      each.isr = (isr!.match(/\d+/g) ?? []).map(Number).sort();
    }
  }
  const lost = [...ledger.matchAll(/acknowledged, (\d+) lost/g)].reduce((sum, [, count]) => sum + Number(count), 0);
  return { partitions, nodes, lost, isDescribed };
}

/** Plays the steps on a terminal and into a pipe. Returns each report with the facts around it. */
async function play({ profile, partitions, config, steps }) {
  const [terminal, pipe, copy] = [terminalFolder(), terminalFolder(), terminalFolder()];
  for (const each of [terminal, pipe])
    for (const line of [
      `kafka-lab init --seed 7 --quiet --profile ${profile}`,
      `kafka-topics ${servers} --create --topic a --partitions ${partitions} --replication-factor 3 --config ${config}`,
      `kafka-topics ${servers} --create --topic b --replica-assignment 2:3`,
    ])
      await each.succeed(line, { isTerminal: false });
  const reports = [];
  let before = await factsOf(terminal, copy, profile);
  for (const words of steps) {
    const piped = await pipe.run(`kafka-lab ${words}`, { isTerminal: false });
    const shown = await terminal.run(`kafka-lab ${words}`, {
      showsOutput: true,
      variables: { NO_COLOR: '1', KAFKA_LAB_REPORT: '' },
    });
    expect(shown.exitCode, `${words}\n${shown.err}`).toBe(piped.exitCode);
    const after = await factsOf(terminal, copy, profile);
    const ownRows = new Set(piped.err.split('\n'));
    const rows = shown.err.split('\n').filter((row) => !ownRows.has(row) && !row.startsWith('kafka-lab: '));
    reports.push({ words, rows, before, after });
    before = after;
  }
  const events = ({ succeed }) => succeed('kafka-lab events --format json', { isTerminal: false });
  expect((await events(terminal)).out, 'the report has changed the cluster').toBe((await events(pipe)).out);
  return reports;
}

test('the judge finds a false sentence, and a loss that is not told', async () => {
  const steps = ['broker stop 3', 'produce a x', 'broker stop 1 2', 'broker start 3'];
  const [stop, , , start] = await play({
    profile: '2.8-zk',
    partitions: 1,
    config: 'unclean.leader.election.enable=true',
    steps,
  });
  const faults = ({ rows, before, after }, change = (row) => row) => faultsOf(rows.map(change), before, after);
  expect([faults(stop), faults(start)]).toEqual([[], []]);
  expect(faults(stop, (row) => row.replace('2 of 3', '1 of 3'))).toEqual([expect.stringMatching(/^false: a-0/)]);
  expect(faults({ ...start, rows: start.rows.slice(1) })).toEqual(['missing: the loss, as the first line']);
});

test('the count of partitions without a leader includes one that has just lost it', async () => {
  const steps = ['broker stop 2', 'broker stop 3', 'broker start 2', 'fault power-off 1 2', 'broker restart 2'];
  const reports = await play({ profile: '4.4-kraft', partitions: 2, config: 'min.insync.replicas=2', steps });
  const { rows, before, after } = reports.at(-1)!;
  expect(rows.join('\n')).toMatch(/^a-1 has no leader.*\nWithout a leader: 3 partitions, such as b-0/m);
  expect(faultsOf(rows, before, after)).toEqual([]);
  const tooFew = rows.map((row) => row.replace('3 partitions, such as ', ''));
  expect(faultsOf(tooFew, before, after)).toEqual([expect.stringMatching(/^false: Without/)]);
});

test('each sentence of a report agrees with --describe and the ledger', { timeout: 3_600_000 }, async () => {
  const judged = new Set<string>();
  await fc.assert(
    fc.asyncProperty(plays, async (each) => {
      for (const { words, rows, before, after } of await play(each))
        expect(faultsOf(rows, before, after, judged), `${words}\n${rows.join('\n')}`).toEqual([]);
    }),
    { numRuns: isLong ? 600 : 30, endOnFailure: true },
  );
  expect(judged.size).toBeGreaterThanOrEqual(20);
});
