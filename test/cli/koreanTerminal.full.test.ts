import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../../src/entry/commands';
import { innerInvocation, runWithInvocation } from '../../src/host/process/commandState';
import { Progress } from '../../src/host/terminal/progress';
import { capturingStreams } from '../../src/host/terminal/streams';
import { oneLine, TypedShell } from '../features/course/labs/verdict/prompt';
import { koreanVariants } from '../koreanWords';

const server = '--bootstrap-server localhost:9092';

/** The sentences of Kafka and of the YAML library among the output of the commands below. */
const foreignText = [
  /Completed updating (?:default )?config for (?:topic|brokers in the cluster)/g,
  /(?:Default|Dynamic) configs for (?:topic \w+|brokers in the cluster) are/g,
  /Successfully completed leader election \(\w+\) for partitions/g,
  /Connection to node/g,
  /Flow sequence in block collection .*? with a \](?: at line \d+, column \d+)?/g,
];

/** Nearly every English sentence has one of these words between two others, and no command has. */
const smallWords = 'the|an?|is|are|was|has|have|no|not|of|to|in|for|with|and|or|cannot|your|this|at|by|on';
const prose = new RegExp(`(?<![\\w.-])[a-z]+,? (?:${smallWords}) [a-z\\d]+|\\b(?:usage|options|error): `, 'gi');

function englishIn(printed: string): readonly string[] {
  const own = foreignText.reduce((text, pattern) => text.replace(pattern, ''), oneLine(printed));
  return Array.from(own.matchAll(prose), ({ index }) => own.slice(Math.max(0, index - 20), index + 60));
}

/** Types the lines, and returns the English and the unwanted Korean words that each one prints. */
async function faultsOf(shell: TypedShell, lines: string): Promise<readonly string[]> {
  const faults: string[] = [];
  for (const line of lines.trim().split(/\s*\n\s*/)) {
    const printed = await shell.type(line);
    const variants = koreanVariants.flatMap(([pattern]) => pattern.exec(printed)?.[0] ?? []);
    faults.push(...[...englishIn(printed), ...variants].map((fault) => `${line}: ${fault}`));
  }
  return faults;
}

const koreanShell = () => TypedShell.open({ KAFKA_LAB_NO_HINTS: '' }, ['shell', '--lang', 'ko']);

test('the search finds our English sentences', async () => {
  const shell = await TypedShell.open();
  for (const line of ['kafka-lab status', 'kafka-lab lab start 1', 'hint', 'kafka-lab import missing.klab'])
    expect(await faultsOf(shell, line), line).not.toEqual([]);
});

test("a learner's terminal has no English of ours", async () => {
  const shell = await TypedShell.open({ KAFKA_LAB_NO_HINTS: '' }, ['learn', '--lang', 'ko']);
  expect(englishIn(shell.printed)).toEqual([]);
  const lines = `
    help
    hint
    check
    kafka-topics ${server} --create --topic orders --replica-assignment 1:2:3
    next
    answer 1
    solution
    undo
    reset
    skip
    kafka-lab lab list --all
    kafka-lab lab start 19
    kafka-configs ${server} --alter --entity-type brokers --entity-default --add-config log.retention.ms=86400000
    kafka-lab lab hand-in --name kim --out one.json
    kafka-lab practice count-partitions --seed 1
    hint
    answer 99
    solution
    quit
    kafka-lab drill start 7 --seed 1
    kafka-lab drill causes
    kafka-lab status
    kafka-lab drill finish --give-up --full
    kafka-lab exam start example
    answer 1
    next
    kafka-lab exam hand-in --name kim --out exam.json
    kafka-lab learn --summary`;
  expect(await faultsOf(shell, lines)).toEqual([]);
});

test("a trainer's terminal has no English of ours", async () => {
  const shell = await koreanShell();
  const lines = `
    kafka-lab status
    kafka-topics ${server} --list
    kafka-lab --help
    kafka-lab lab --help
    kafka-lab init --seed 7 --profile 2.8-zk
    kafka-topics ${server} --create --topic orders --replica-assignment 1:2:3
    kafka-lab produce orders paid --acks all
    kafka-console-consumer ${server} --topic orders --group billing --from-beginning --max-messages 1 2>/dev/null
    kafka-get-offsets --broker-list localhost:9092 --topic orders
    kafka-e2e-latency
    kafka-mirror-maker
    kafka-lab broker stop 1
    kafka-lab status
    kafka-lab explain
    kafka-lab explain orders-0
    kafka-lab broker start 1
    kafka-leader-election ${server} --election-type preferred --topic orders --partition 0
    kafka-lab events
    kafka-lab ledger orders
    kafka-lab metrics
    kafka-lab rehearse stop 2
    kafka-lab undo
    kafka-lab export class.klab
    kafka-lab export --script class.sh
    kafka-lab test class.sh --update
    kafka-lab test class.sh missing.sh
    kafka-lab test class.sh --seeds 2
    kafka-lab lab new class --from class.sh
    kafka-lab share
    kafka-lab lab start 1
    kafka-lab lab skip
    kafka-lab lab answer 1
    kafka-lab lab hand-in --all --name kim --out kim.json
    kafka-lab lab report kim.json
    kafka-lab lab report kim.json --by person
    kafka-lab lab report kim.json --by question
    kafka-lab lab report kim.json --out class.csv
    kafka-lab lab report kim.json --out class.html`;
  expect(await faultsOf(shell, lines)).toEqual([]);
});

test("errors about files and limits are Korean, also in Kafka's tools", async () => {
  const shell = await koreanShell();
  const folder = join(shell.folder, 'work');
  mkdirSync(join(folder, 'broken', 'cluster.db'), { recursive: true });
  writeFileSync(join(folder, 'notes.json'), '{"a":');
  writeFileSync(join(folder, 'notes.yaml'), 'a: [');
  writeFileSync(join(folder, 'marked.properties'), '\ufeffacks=all\n');
  const lines = `
    kafka-lab init --seed 7 --quiet
    kafka-lab import missing.klab --force
    kafka-lab import notes.json --force
    kafka-lab import broken --force
    kafka-lab export missing/class.klab
    kafka-lab export notes.json/class.klab
    kafka-lab export broken
    kafka-lab export notes.json
    kafka-lab open missing.txt
    kafka-lab shell missing.sh
    kafka-lab lab start missing.md
    kafka-lab lab lint notes.yaml
    kafka-lab lab lint broken
    kafka-lab exam start missing.yaml
    kafka-lab exam start notes.yaml
    kafka-lab lab report missing
    kafka-lab lab report notes.json
    kafka-lab lab report broken
    kafka-lab lab report notes.json --exam missing.yaml
    kafka-lab init --force --like missing.txt
    kafka-lab init --force --compose notes.yaml
    kafka-lab broker add --properties missing.properties
    kafka-lab timeline --out missing/film.html
    KAFKA_LAB_HOME=broken kafka-lab status
    KAFKA_LAB_HOME=broken kafka-topics ${server} --list
    KAFKA_LAB_HOME=missing kafka-topics ${server} --list
    kafka-topics ${server} --list --command-config marked.properties
    kafka-producer-perf-test ${server} --topic t --num-records 9000000000 --record-size 1 --throughput -1
    kafka-lab lab start 1
    kafka-lab lab hand-in --name kim --out missing/kim.json
    kafka-lab lab hand-in --name kim --out notes.json
    kafka-lab lab hand-in --name kim --out broken`;
  expect(await faultsOf(shell, lines)).toEqual([]);
});

test("the line of progress of Kafka's tools has the language of the lab", async () => {
  const shell = await koreanShell();
  await shell.type('kafka-lab lab start 19');
  const lines: string[] = [];
  const output = { printedBytes: 0, isAtLineStart: true, showStatus: (line) => lines.push(line), eraseStatus() {} };
  let nowMs = 0;
  const screen = { columns: () => 80, standardOutput: () => 'file' as const, nowMs: () => (nowMs += 1000) };
  const streams = { ...capturingStreams(new Uint8Array(), () => {}), isTerminal: (stream) => stream === 2 };
  const state = innerInvocation({ folder: join(shell.folder, 'work'), environment: {}, ownsProcess: false });
  const argv = `${server} --topic orders --num-records 10 --record-size 1 --throughput -1`.split(' ');
  const run = () =>
    runCommand('kafka-producer-perf-test', argv, { ...streams, progress: new Progress(output, screen) });
  expect((await runWithInvocation(state, run)).exitCode).toBe(0);
  expect(lines.join('\n')).toContain('보낸 레코드');
  expect(lines.join('\n')).not.toMatch(/[a-z]{2}/);
});
