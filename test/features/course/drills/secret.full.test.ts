import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readCall } from '../../../../src/cli/readCall';
import { kindOf, openCommands } from '../../../../src/features/course/drills/playing/moves';
import { everyNth, oneInTurn } from '../../../long';
import { projectFolder } from '../../../process/sandbox';
import { namesIn } from '../../../projectFiles';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const drillNumbers = namesIn(join(projectFolder, 'fixtures/drills'))
  .filter((name) => /^\d+-[\w-]+\.md$/.test(name))
  .map((name) => Number.parseInt(name, 10));

const server = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const forEachNode = (...commands: string[]) => [1, 2, 3].flatMap((id) => commands.map((each) => `${each} ${id}`));

/** The commands that only look come first, so that they see the planted fault. */
const ownCommands = [
  ...['broker list', 'broker list --format json', 'controller list', 'controller list --format json', 'clock show'],
  ...['log 1', 'metrics 1', 'broker config 1', 'controller config 101', 'env', 'drill app stop nobody'],
  ...['broker start 1 2 3', 'broker start 9', 'broker remove 1', 'broker start --all'],
  ...forEachNode('broker stop', 'broker start'),
  ...['broker restart 3', 'broker kill 2', 'clock advance 1m', 'broker start 2', 'broker add', 'broker remove 4'],
  ...['controller stop 101', 'controller start 101', 'controller kill 102', 'controller start 102', 'controller add'],
  ...['broker list', 'drill repair disk 1'],
].map((line) => `kafka-lab ${line}`);

const toolCommands = [
  `kafka-topics ${server} --describe`,
  `kafka-topics ${server} --create --topic probe --replica-assignment 1:2:3,2:3:1,3:1:2`,
  `kafka-configs ${server} --alter --topic probe --add-config min.insync.replicas=3`,
  `kafka-console-producer ${server} --topic probe`,
  `kafka-console-consumer ${server} --topic probe --from-beginning --timeout-ms 2000`,
  `kafka-leader-election ${server} --election-type preferred --all-topic-partitions`,
  `kafka-consumer-groups ${server} --describe --all-groups`,
];

/** They show nothing of a cluster, or only what the learner has typed. */
const withoutCluster = ['exam', 'shell', 'completion', 'complete', 'learn', 'share', 'open', 'drill diagnose'];

/** An operator sees these too. */
const isKafkasView = (line: string) => /^kafka-(?!lab)|^kafka-lab (?:log|metrics|env|\w+ config)\b/.test(line);

const faultWords =
  /fault(?<!default)|\bslow|\bcut\b|\bfull\b|frozen|lost.disk|disk (?:is|has|failed)|throttl|wrong address/i;
/** A row of the drawing in a report. */
const drawnReplica = /^ +broker \d+ {2,}\w/m;

/** What gives the cause away: our words for a fault, a report, or the offer of a command that the drill refuses. */
function leaksIn(line: string, { out, err }: { out: string; err: string }): string[] {
  const hints = err.split('\n').filter((each) => each.startsWith('kafka-lab: '));
  // In JSON, the names of fields are always there.
  const values = out.replaceAll(/"\w+":/g, '');
  const ownText = isKafkasView(line) ? hints.join('\n') : values + err;
  const offers = ownText.match(/kafka-lab(?: [a-z][\w-]*){1,2}/g) ?? [];
  return [
    ...ownText.split('\n').filter((each) => faultWords.test(each)),
    ...(drawnReplica.exec(err) ?? []),
    ...offers.filter((offer) => kindOf(offer.split(' '), readCall) === 'closed'),
  ].map((leak) => `${line}: ${leak}`);
}

const onTerminal = { showsOutput: true, input: 'one\n', variables: { KAFKA_LAB_REPORT: '', NO_COLOR: '1' } };
const onRequest = { isTerminal: false, input: 'one\n', variables: { KAFKA_LAB_REPORT: 'always' } };

test('the search finds the cause that free play names', async () => {
  const { run, succeed } = terminalFolder();
  await succeed('kafka-lab init --seed 1');
  await succeed(toolCommands[1]!);
  await succeed('kafka-lab fault slow-follower 2');
  for (const options of [onTerminal, onRequest]) {
    await succeed('kafka-lab broker stop 1');
    expect(leaksIn('kafka-lab broker start 1', await run('kafka-lab broker start 1', options))).not.toEqual([]);
  }
});

test('each open command is tried', () => {
  const isTried = (command: string) => ownCommands.some((line) => line.startsWith(`kafka-lab ${command}`));
  expect([...openCommands.keys()].filter((command) => !isTried(command))).toEqual(withoutCluster);
});

/** @param start begins the drill in an empty folder */
async function leaksAfter(
  turn: number,
  start: (folder: ReturnType<typeof terminalFolder>) => Promise<unknown>,
): Promise<string[]> {
  const leaks: string[] = [];
  for (const options of oneInTurn(turn, [onTerminal, onRequest])) {
    const folder = terminalFolder();
    await start(folder);
    for (const line of [...toolCommands, ...ownCommands]) leaks.push(...leaksIn(line, await folder.run(line, options)));
  }
  return leaks;
}

test.each(everyNth(3, drillNumbers))('no open command names the cause of drill %i', async (number) => {
  expect(await leaksAfter(number, ({ succeed }) => succeed(`kafka-lab drill start ${number} --seed 5`))).toEqual([]);
});

test('no open command names the slow follower of a drill in an exam', async () => {
  const leaks = await leaksAfter(0, async ({ write, succeed }) => {
    write('exam.yaml', 'id: own', 'title: An exam', 'seed: 5', 'tasks:', '  - drill: 1');
    await succeed('kafka-lab exam start exam.yaml');
    await succeed('kafka-lab drill apps');
  });
  expect(leaks).toEqual([]);
});
