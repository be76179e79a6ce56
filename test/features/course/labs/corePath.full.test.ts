import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { readCall } from '../../../../src/cli/readCall';
import { answerCall } from '../../../../src/entry/commands';
import { bundledLab } from '../../../../src/features/course/labs/catalog/labCatalog';
import { scenariosOf } from '../../../../src/features/course/labs/format/lab';
import { Sandbox } from '../../../../src/features/course/labs/running/sandbox';
import { commandsIn, failedCheck, runAll, solutionOf } from '../../../../src/features/course/labs/running/solutions';
import { withSession } from '../../../../src/storage/sessions/openSessions';
import { plainCommand } from '../../../cli/plainCommand';
import { oneInTurn } from '../../../long';
import { projectFolder } from '../../../process/sandbox';
import { labsFolder } from './builtInLabs';

const { core } = parse(readFileSync(join(labsFolder, 'tracks.yaml'), 'utf8'));
const host = {
  runCall: answerCall,
  invocation: plainCommand().invocation,
  readCall,
  withCluster: (path, action) => withSession(path, plainCommand().streams, action),
  wallClock: Date.now,
  packageFolder: projectFolder,
};

/** What the text of a step can describe: leaders, settings, and records. */
function outcomeOf(view, showsAcks) {
  const topics = view.topics().filter(({ name }) => !name.startsWith('__'));
  return topics.flatMap((topic) => [
    `${topic.name} ${[...view.configs('topic', topic.name)]} ${[...view.configs('broker', '')]}`,
    ...view.partitions(topic).map(({ leader, replicas, isr }) => `${leader} ${replicas} ${[...isr].sort()}`),
    ...Array.from(view.ledger.fates(topic), ({ partition, record, batch, fate }) =>
      [partition.partition, record.key, record.value, showsAcks && batch.acks, fate].join(' '),
    ),
  ]);
}

/** A step may edit a broker's file. A second run must find the file as the first one did. */
function checkpointWithFiles(sandbox, name) {
  const restoreCluster = sandbox.checkpoint(name);
  const files = sandbox.files();
  return () => {
    restoreCluster();
    for (const [file, bytes] of files) writeFileSync(join(dirname(dirname(sandbox.cluster)), file), bytes);
  };
}

describe.each(core)('lab %i', (number) => {
  const { lab } = bundledLab(projectFolder, String(number));

  test('ends with a task that has hints, and shows no command', () => {
    const task = lab.steps.at(-1);
    expect(commandsIn(task.parts, scenariosOf(lab)[0])).toEqual([]);
    expect(Math.min(task.hints.length, task.checks.length)).toBeGreaterThan(0);
  });

  test.each(oneInTurn(number, scenariosOf(lab)))(
    '$profile: a step passes without an option only with the same outcome',
    (scenario) =>
      Sandbox.use(host, async (sandbox) => {
        sandbox.createCluster(lab.frontMatter, scenario.profile);
        const showsAcks = lab.steps.some((step) => solutionOf(step, scenario).join().includes('kafka-lab ledger'));
        const readOutcome = () => sandbox.read((view) => outcomeOf(view, showsAcks));
        await runAll(sandbox, lab.frontMatter.variants[0]);
        for (const step of lab.steps) {
          await runAll(sandbox, step.setup);
          const commands = solutionOf(step, scenario);
          const restoreBeginning = checkpointWithFiles(sandbox, 'begin');
          await runAll(sandbox, commands);
          const outcome = readOutcome();
          const restoreEnd = checkpointWithFiles(sandbox, 'end');
          for (const [index, command] of commands.entries()) {
            for (const [option] of command.matchAll(/ --\S+(?: [^-\s]\S*)?/g)) {
              restoreBeginning();
              await runAll(sandbox, commands.with(index, command.replace(option, '')));
              if (failedCheck(sandbox, step)) continue;
              expect.soft(readOutcome(), `step ${step.number} without${option}`).toEqual(outcome);
            }
          }
          restoreEnd();
        }
      }),
  );
});
