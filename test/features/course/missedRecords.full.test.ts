import '../../useNodeHost';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scenariosOf } from '../../../src/features/course/labs/format/lab';
import { readLab } from '../../../src/features/course/labs/format/readLab';
import { Sandbox } from '../../../src/features/course/labs/running/sandbox';
import { setupAndSolution } from '../../../src/features/course/labs/running/solutions';
import { exercisesNamed } from '../../../src/features/course/practice/format/catalog';
import { filled, variationOf } from '../../../src/features/course/practice/format/variation';
import { setUp } from '../../../src/features/course/practice/round/setUp';
import { isCatchingUp } from '../../../src/sim/model/catchUp';
import { isInternalTopic } from '../../../src/sim/model/topicNames';
import { projectFolder } from '../../process/sandbox';
import { namesIn } from '../../projectFiles';
import { labsFolder, originals } from './labs/builtInLabs';
import { host } from './labs/verdict/learner';

// Kafka admits a follower at once if it has missed no record. `replication catch-up` keeps it out of the ISR anyway, so
// a lesson with that command must write to each of the broker's partitions while it is away.

const usesCatchUp = (text: string): boolean => text.includes('replication catch-up');
const textOf = (name: string): string => readFileSync(join(labsFolder, name), 'utf8');

/** Runs commands, and lists the replicas that wait outside the ISR although they have all of the leader's records. */
async function waitingForNothing(sandbox: Sandbox, commands: readonly string[]): Promise<readonly string[]> {
  const found = new Set<string>();
  for (const command of commands) {
    await sandbox.runSilently(command);
    sandbox.read((view) => {
      for (const topic of view.topics().filter(({ name }) => !isInternalTopic(name)))
        for (const partition of view.partitions(topic)) {
          const endOf = (id: number) => view.replicaLogs(partition).get(id)?.endOffset ?? 0;
          const longest = Math.max(...partition.replicas.map(endOf));
          for (const id of partition.replicas)
            if (isCatchingUp(view, partition, id) && endOf(id) === longest)
              found.add(`${topic.name}-${partition.partition} on broker ${id}`);
        }
    });
  }
  return [...found];
}

async function faultsOfLab(text: string): Promise<readonly string[]> {
  const lab = readLab(text).lab!;
  const faults: string[] = [];
  for (const scenario of scenariosOf(lab))
    await Sandbox.use(host, async (sandbox) => {
      sandbox.createCluster(lab.frontMatter, scenario.profile);
      const inSteps = lab.steps.flatMap((step) => setupAndSolution(step, scenario));
      const found = await waitingForNothing(sandbox, [...lab.frontMatter.variants[scenario.variant]!, ...inSteps]);
      faults.push(...found.map((replica) => `${scenario.profile}: ${replica}`));
    });
  return faults;
}

test('the search finds a partition that got no record', async () => {
  const text = textOf('05-it-comes-back.md').replace(/^kafka-lab produce .* --partition 1 .*\n/m, '');
  expect(await faultsOfLab(text)).toEqual(['2.8-zk: payments-1 on broker 2', '4.3-kraft: payments-1 on broker 2']);
});

test.each(originals.filter((name) => usesCatchUp(textOf(name))))(
  'in %s, a broker that catches up has missed records',
  async (name) => expect(await faultsOfLab(textOf(name))).toEqual([]),
);

test.each(exercisesNamed(projectFolder, []).filter(({ text }) => usesCatchUp(text)))(
  'in $id, a broker that catches up has missed records',
  async ({ exercise }) => {
    for (const profile of [exercise.profiles[0]!, exercise.profiles.at(-1)!])
      for (const seed of exercise.values.keys()) {
        const played = filled(exercise, variationOf(exercise, seed, profile).values);
        for (const way of [played.solution, played.other])
          await Sandbox.use(host, async (sandbox) => {
            await setUp(sandbox, { ...played, setup: [] }, profile);
            expect(await waitingForNothing(sandbox, [...played.setup, ...way]), `${profile}: ${way}`).toEqual([]);
          });
      }
  },
);

test('no drill has a time to catch up, so none needs this search', () => {
  const folder = join(projectFolder, 'fixtures', 'drills');
  expect(namesIn(folder).filter((name) => usesCatchUp(readFileSync(join(folder, name), 'utf8')))).toEqual([]);
});
