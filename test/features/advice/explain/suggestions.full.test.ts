import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readTable } from '../../../../src/features/advice/explain/glossary/entries';
import { projectFolder } from '../../../process/sandbox';
import { terminalFolder } from './terminalFolder';

const init = 'kafka-lab init --seed 1';
const start = 'kafka-server-start -daemon config/server.properties';
const kafkaHome = [
  `${init} --kafka-home`,
  'kafka-storage format --standalone -c config/server.properties -t MkU3OEVBNTcwNTJENDM2Qg',
  start,
];
const atPort9192 = ['', 'advertised.']
  .map((kind) => `--broker-config ${kind}listeners=PLAINTEXT://localhost:9192`)
  .join(' ');
const inContainers = [
  'listeners=IN://kafka-{id}:29092,OUT://0.0.0.0:3909{id}',
  'advertised.listeners=IN://kafka-{id}:29092,OUT://localhost:3909{id}',
  'inter.broker.listener.name=IN',
  'listener.security.protocol.map=IN:PLAINTEXT,OUT:PLAINTEXT,CONTROLLER:PLAINTEXT',
].join(' --broker-config ');
const shapes = {
  'one broker at another port': [`${init} --brokers 1 ${atPort9192}`],
  'ZooKeeper with other ids': [`${init} --profile 2.8-zk --brokers 2 --first-id 1001`],
  'combined nodes, the first one stopped': [`${init} --combined`, 'kafka-lab broker stop 1'],
  "Kafka's folder": kafkaHome,
  'compose with ZooKeeper': [`${init} --compose cp-zk-three.yml`],
};

async function clusterOf(commands: readonly string[]) {
  const terminal = terminalFolder();
  for (const command of commands) {
    const file = /\S+\.yml/.exec(command)?.[0];
    if (file)
      copyFileSync(join(projectFolder, 'test/features/otherClusters/compose/files', file), join(terminal.folder, file));
    await terminal.succeed(command);
  }
  /** Kafka's tools may end with 0 after a failed connection, so their warnings count too. */
  const paste = async (command: string) =>
    expect((await terminal.succeed(command)).err, command).not.toMatch(/WARN|ERROR|Exception/);
  return { ...terminal, paste };
}

const lastCommand = (text: string) => text.slice(text.lastIndexOf(': ') + 2).trim();

it.each(Object.entries(shapes))('%s: the suggested commands work', async (_, commands) => {
  const { run, succeed, paste, data } = await clusterOf(commands);
  await paste(lastCommand((await run('kafka-lab ledger missing')).err));
  await paste(/kafka-topics .*\n.*/.exec((await succeed('kafka-lab status')).out)![0].replace('\\\n', ''));

  await paste(/kafka-leader-election [^?]*/.exec((await run('kafka-lab elect')).err)![0]);

  const suggested = new Set<string>();
  for (const { word } of readTable(projectFolder, 'words').filter(({ word }) => !word.includes(' '))) {
    const { see = [] } = (await data(`kafka-lab explain ${word}`)).word ?? {};
    // explainWords.full.test.ts runs the demonstrations that get a new cluster.
    if (see[0] !== 'mkdir kafka-example') for (const command of see) suggested.add(command);
  }
  expect(suggested.size).toBeGreaterThan(2);
  for (const line of linesWithAdvice()) {
    for (const command of (await data(`kafka-lab explain --line "${line}"`)).error.way) suggested.add(command);
  }
  for (const command of suggested) await paste(command);
});

const withZooKeeper = `${init} --profile 2.8-zk --brokers 3 --first-id 1001`;

it.each([
  ['an old session', withZooKeeper, 1002, ['broker kill 1002'], /ephemeral/],
  ['a full disk', init, 2, ['fault fill-disk 2', 'clock advance 1m'], /unsafe memory/],
  ['a broken disk', init, 2, ['fault lose-disk 2 --dir /var/kafka/data-2', 'clock advance 1m'], /Error while reading/],
])('the repair for %s starts the broker that has failed, and no other', async (_, first, id, faults, sign) => {
  const { run, succeed, paste, data } = await clusterOf([first]);
  await succeed(`kafka-lab broker stop ${id - 1}`);
  for (const fault of faults) await succeed(`kafka-lab ${fault}`);
  expect((await run(`kafka-lab broker start ${id}`)).exitCode).toBe(1);
  const line = (await succeed(`kafka-lab log ${id}`)).out.split('\n').findLast((each) => sign.test(each));
  const suggested = async () => (await data(`kafka-lab explain --line "${line}"`)).error.way;
  const repair = await suggested();
  expect(repair.at(-1)).toBe(`kafka-lab broker start ${id}`);
  for (const command of repair) await paste(command);
  expect(await suggested()).toEqual(['kafka-lab status']);
});

/** A message for each different list of commands that `explain --line` suggests. */
function linesWithAdvice(): Iterable<string> {
  const lines = new Map<string, string>();
  for (const { says = [], way } of [...readTable(projectFolder, 'errors'), ...readTable(projectFolder, 'logs')]) {
    const plain = says
      .flatMap((pattern) => pattern.replace(/\(.*\)/, '*').split('|'))
      .find((text) => /^[\w ]+$/.test(text));
    if (way && plain) lines.set(way.join(), plain);
  }
  return lines.values();
}

it.each([
  ['a single node', kafkaHome, start],
  ['one of three voters', [`${init} --combined --dynamic-quorum`], 'kafka-lab broker start 1'],
])('%s starts again after the suggested format of its empty disk', async (_, commands, startCommand) => {
  const { run, succeed, paste, write } = await clusterOf(commands);
  await succeed('kafka-lab broker stop 1');
  await succeed('kafka-lab fault lose-disk 1 --unformatted');
  const { err } = await run(startCommand);
  write('server-1.properties', (await succeed('kafka-lab broker config 1')).out);
  await paste(/kafka-storage format .*/.exec(err)![0]);
  await succeed(startCommand);
  await succeed('kafka-lab clock advance 2m');
  await paste('kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1');
});

it('the suggested elections reach brokers whose host names work only in their containers', async () => {
  const { succeed, paste, data } = await clusterOf([`${init} --broker-config ${inContainers}`]);
  await paste('kafka-topics --bootstrap-server localhost:39091 --create --topic t --replica-assignment 1:2');
  for (const step of ['stop 1', 'start 1']) await succeed(`kafka-lab broker ${step}`);
  await paste((await data('kafka-lab explain t-0')).preferred.election.join(' '));
  for (const step of ['stop 2', 'stop 1', 'start 2']) await succeed(`kafka-lab broker ${step}`);
  const { waysOut } = await data('kafka-lab explain t-0');
  await paste(waysOut.find(({ command }) => command[0] === 'kafka-leader-election').command.join(' '));
});
