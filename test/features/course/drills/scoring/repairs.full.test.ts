import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { english } from '../../../../../src/base/text/phrase';
import { readCall } from '../../../../../src/cli/readCall';
import { DrillCatalog } from '../../../../../src/features/course/drills/format/catalog';
import { causeOfDrill } from '../../../../../src/features/course/drills/format/drill';
import { fill, scenarioOf } from '../../../../../src/features/course/drills/incident/scenario';
import { movesOf, moveText } from '../../../../../src/features/course/drills/playing/moves';
import { Stage } from '../../../../../src/features/course/drills/scoring/replay';
import { scoreOf, seriousHarm } from '../../../../../src/features/course/drills/scoring/score';
import { isLong } from '../../../../long';
import { projectFolder, Sandbox } from '../../../../process/sandbox';
import { games, moreGames } from '../games';
import { quietContext } from '../quietContext';

const catalog = new DrillCatalog(projectFolder);

test.each(Object.entries({ ...games, ...(isLong && moreGames) }))('drill %s', async (key, ofDrill) => {
  const [name, seed, level, profile] = key.split(' ');
  const file = catalog.files.find((each) => each.name === name)!;
  const scenario = scenarioOf(catalog, file, Number(seed), Number(level), { profile });
  await Stage.use(await quietContext(), scenario, async (stage) => {
    const causes = scenario.incidents.map(
      ({ file: { drill }, values }) => `${causeOfDrill(drill)}:${fill(drill.where[0]!, values)}`,
    );
    for (const [game, commands, expected] of ofDrill) {
      const lines = [...commands, `kafka-lab drill diagnose ${causes.join(' ')}`];
      const outcome = await stage.play(
        movesOf(
          lines.map((line) => fill(line, scenario.incidents[0].values)),
          readCall,
        ),
      );
      const score = scoreOf(scenario, outcome, await stage.playSolution());
      const reasons = [...outcome.problems, ...outcome.weaknesses.map(({ problem }) => problem)].map(english);
      reasons.push(...seriousHarm(outcome, await stage.playSolution()).map(english));
      if (score.avoidableLoss > 0) reasons.push('avoidable loss');
      const failed = outcome.steps.filter(({ hasFailed }) => hasFailed).map(({ move }) => moveText(move));
      const leftovers = outcome.leftovers.map(({ problem }) => english(problem));
      const about = `${game}: ${JSON.stringify({ score, reasons, leftovers })}`;
      expect.soft(failed, game).toEqual([]);
      expect.soft(score.passed, about).toBe(typeof expected === 'number');
      if (typeof expected === 'number') expect.soft(score.total, about).toBe(expected);
      else expect.soft(reasons.join('\n'), game).toContain(expected);
    }
  });
});

function newSandbox() {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const run = (command: string) => sandbox.run(command, { XDG_DATA_HOME: join(sandbox.folder, 'data') }).stdout;
  return { folder: sandbox.folder, run };
}

test('the debriefing names what is left behind, and what the next failure would do', () => {
  const { run } = newSandbox();
  run('kafka-lab drill start 1 --seed 3');
  run('kafka-lab drill repair disk 1');
  run('kafka-configs --bootstrap-server localhost:9092 --alter --topic bookings --add-config min.insync.replicas=1');
  expect(run('kafka-lab drill finish --give-up --full')).toMatch(
    /✗ min.insync.replicas of bookings is 1 instead of 2\s+What the next failure would do\s+If followers fail/,
  );
});

test('the debriefing names an emptied broker that still has its fault', () => {
  const { folder, run } = newSandbox();
  const server = '--bootstrap-server localhost:9093';
  run('kafka-lab drill start 1 --seed 3');
  run('kafka-lab broker add');
  const topics = run(`kafka-topics ${server} --list`).trim().split('\n');
  const partitions = topics.flatMap((topic) =>
    [0, 1, 2].map((partition) => ({ topic, partition, replicas: [2, 3, 4] })),
  );
  writeFileSync(join(folder, 'plan.json'), JSON.stringify({ version: 1, partitions }));
  run(`kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json`);
  run('kafka-lab drill diagnose slow-follower:1');
  expect(JSON.parse(run('kafka-lab drill finish --format json')).data.nextFailure.slice(2)).toEqual([
    'Broker 1 still has its fault, and a new topic can get replicas there. Repair or stop it.',
  ]);
});

const servers = '--bootstrap-server localhost:9092,localhost:9093,localhost:9094';
const finish = (run) => JSON.parse(run('kafka-lab drill finish --give-up --format json')).data;

test('the debriefing names a throttle rate that is left', () => {
  const { run } = newSandbox();
  const lists = 'leader.replication.throttled.replicas,follower.replication.throttled.replicas';
  run('kafka-lab drill start 11 --seed 5');
  run(`kafka-configs ${servers} --alter --topic payments --delete-config ${lists}`);
  expect(finish(run).nextFailure.at(-1)).toMatch(/^These brokers still have a throttle rate: 1, 2, 3\./);
});

test('the debriefing names an application with one bootstrap server', () => {
  const { run } = newSandbox();
  run('kafka-lab drill start 9 --seed 5');
  run('kafka-lab drill repair link 2 controllers');
  expect(finish(run).nextFailure.slice(2)).toEqual([
    'But cashier has only one bootstrap server, so it cannot connect if that broker fails.',
  ]);
});

test("a console consumer that takes the records of an application's group does harm", () => {
  const { run } = newSandbox();
  run('kafka-lab drill start 15 --seed 5');
  run(`kafka-console-consumer ${servers} --topic payments --group onlooker --from-beginning --timeout-ms 10000`);
  run(`kafka-console-consumer ${servers} --topic payments --group billing --from-beginning --timeout-ms 10000`);
  const { score, steps } = finish(run);
  expect(steps.map(({ changes }) => changes)).toEqual([0, 1]);
  expect(score.harmfulSteps).toBe(1);
});

test.each([
  [1, 'No log has a connection error, so'],
  [2, 'The connection errors in the logs are from the earlier crash'],
])('drill 1 at level %i says what the logs have', (level, sentence) => {
  const { run } = newSandbox();
  run(`kafka-lab drill start 1 --seed 5 --level ${level}`);
  expect(run('kafka-lab drill finish --give-up --full').replaceAll(/\s+/g, ' ')).toContain(sentence);
});

test('each group that has lost its coordinator is a right place', () => {
  const { run } = newSandbox();
  run('kafka-lab drill start --seed 278 --level 2');
  run('kafka-lab drill diagnose offsets-topic-one-replica:billing,accounting');
  expect(finish(run).score.points.diagnosis).toBe(30);
});

test('lab lint warns of a shortcut that passes', () => {
  const { folder, run } = newSandbox();
  const original = readFileSync(catalog.findById('min-isr-too-high')!.path, 'utf8');
  const lenient = original
    .replace('id: min-isr-too-high', 'id: mine')
    .replace('--add-config min.insync.replicas=2', '--delete-config min.insync.replicas');
  writeFileSync(join(folder, 'mine.md'), lenient);
  expect(run('kafka-lab lab lint mine.md')).toBe(
    'mine.md:1: warning: lowering min.insync.replicas passes this drill\nok mine.md\n',
  );
});
