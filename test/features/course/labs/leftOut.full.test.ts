import '../../../useNodeHost';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scenariosOf } from '../../../../src/features/course/labs/format/lab';
import { readLab } from '../../../../src/features/course/labs/format/readLab';
import { Sandbox } from '../../../../src/features/course/labs/running/sandbox';
import {
  failedCheck,
  runAll,
  runAndListChanges,
  solutionOf,
  writesFile,
} from '../../../../src/features/course/labs/running/solutions';
import { labsFolder, originals } from './builtInLabs';
import { host } from './verdict/learner';

/** The conclusions are true without a wait that no check needs, and without a consumer that only looks. */
const needsNoCheck = /^sleep |^kafka-lab (?:clock advance|settle)|^kafka-console-consumer(?!.*--group)/s;

/** The other commands that a step passes without. `lab check` names them above the conclusion. */
const unchecked: Readonly<Record<string, RegExp>> = {
  // These fail on purpose, and leave nothing in the cluster.
  'finding-the-cluster 2': /--list/,
  'kraft 3': /refunds|coffee/,
  'connected-then-nothing 1': /--list/,
  // A first check would add a point to the lab's score.
  'high-watermark 4': /clock step/,
  // They only make the copy slow enough to watch. The conclusion is about its end.
  'moving-replicas 4': /perf-test|--execute(?!.*--additional)/s,
  // A later command of the step replaces their effect.
  'offsets-and-groups 4': /console-consumer/,
  'uneven-leaders 1': /broker stop [12]/,
  'stuck-reassignment 2': /--execute(?!.*--additional)/s,
};

const textOf = (name: string): string => readFileSync(join(labsFolder, name), 'utf8');

test('a write that no check sees is found', async () => {
  const text = textOf('44-zookeeper-down.md').replace('available\nrecords orders acks-all at least 2', 'available');
  expect(await needlessCommands(text)).toEqual(['4: kafka-lab produce orders tea --acks all']);
});

test.each(originals)('no step of %s passes without a change that its conclusion needs', async (name) => {
  expect(await needlessCommands(textOf(name))).toEqual([]);
});

async function needlessCommands(text: string): Promise<readonly string[]> {
  const lab = readLab(text).lab!;
  const found: string[] = [];
  const scenario = scenariosOf(lab)[0]!;
  await Sandbox.use(host, async (sandbox) => {
    sandbox.createCluster(lab.frontMatter, scenario.profile);
    await runAll(sandbox, lab.frontMatter.variants[scenario.variant]!);
    for (const step of lab.steps) {
      await runAll(sandbox, step.setup);
      const restoreBeginning = sandbox.checkpoint('begin');
      const changes = await runAndListChanges(sandbox, solutionOf(step, scenario));
      const restoreEnd = sandbox.checkpoint('end');
      for (const [at, command] of changes.entries()) {
        const isAccepted =
          needsNoCheck.test(command) || unchecked[`${lab.frontMatter.id} ${step.number}`]?.test(command);
        if (isAccepted || writesFile(command)) continue;
        restoreBeginning();
        await runAll(sandbox, changes.toSpliced(at, 1));
        if (!failedCheck(sandbox, step)) found.push(`${step.number}: ${command}`);
      }
      restoreEnd();
    }
  });
  return found;
}
