import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { readCall } from '../../../../src/cli/readCall';
import { bundledLab } from '../../../../src/features/course/labs/catalog/labCatalog';
import { readLab } from '../../../../src/features/course/labs/format/readLab';
import { translationProblems } from '../../../../src/features/course/labs/format/translation';
import { hiddenBeforeShown } from '../../../../src/features/course/labs/lint/hiddenCommands';
import { missingAtPrompt } from '../../../../src/features/course/labs/lint/setupUse';
import { projectFolder, Sandbox } from '../../../process/sandbox';
import { originals } from './builtInLabs';
import { oneLine, TypedShell } from './verdict/prompt';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const server = '--bootstrap-server localhost:9092';
const alter = `kafka-configs ${server} --alter --topic pay --add-config min.insync.replicas=2`;
const look = `kafka-topics ${server} --describe --topic pay`;

const labWith = (step: string) => `---
id: mine
title: Mine
minutes: 1
profiles: [4.3-kraft]
setup:
  - kafka-topics ${server} --create --topic pay --replica-assignment 1:2:3
  - echo {} > plan.json
---

## 1. One

${step}
`;
const block = (info: string, ...lines: string[]) => `~~~${info}\n${lines.join('\n')}\n~~~\n\n`;

const asking = labWith(
  `Ask for two replicas in sync.\n\n${block('console hidden', `$ ${alter}`, 'Completed')}` +
    `Look at the topic.\n\n${block('console hidden', `$ ${look}`, 'Topic: pay')}` +
    `The first line has the setting.\n\n${block('check', 'topic pay config min.insync.replicas 2')}`,
);

async function shellWith(text: string) {
  const shell = await TypedShell.open();
  writeFileSync(join(shell.folder, 'work', 'mine.md'), text);
  const type = async (line: string) => oneLine(await shell.type(line));
  const inPipe = (line: string) => sandbox.run(line, { KAFKA_LAB_HOME: shell.home }).stdout;
  return { type, inPipe, firstScreen: await type('kafka-lab lab start mine.md --yes') };
}

describe('a hidden block', () => {
  test('is shown only by --full, and by the second hint, which costs no point', async () => {
    const { type, inPipe, firstScreen } = await shellWith(asking);
    expect(firstScreen).toMatch(/in sync\. \$ … \(write this command yourself\) Look at/);
    expect(inPipe('kafka-lab lab status')).toMatch(/in sync\.\s+\$ … .*\s+Look at/);
    expect(await type('kafka-lab lab status --full')).toContain(alter);
    expect(await type('hint')).toMatch(
      /kafka-configs\W+with\W+--bootstrap-server\W+--alter\W+--topic\W+--add-config[^=]*$/,
    );
    expect(await type('hint')).toContain(`${alter} Still stuck?`);
    expect(await type('kafka-lab lab status')).toContain(`${alter} Look at the topic. $ …`);
    await type(alter);
    expect(await type(look)).toContain('Score: 100%');
  });

  test('is named when it remains, and has hints after the checks pass', async () => {
    const { type } = await shellWith(asking);
    expect(await type(alter)).toContain('Still to run: $ kafka-topics … (write it yourself');
    expect(await type('ls')).not.toContain('Still to run');
    expect(await type('hint')).toMatch(/Use \W?kafka-topics/);
    expect(await type('hint')).toContain(look);
  });

  test('gets a remark on a slip, without the command', async () => {
    const { type } = await shellWith(asking);
    expect(await type(alter.replace('pay', 'pai'))).toMatch(/✗ .*needs --topic pay\. .* \$ kafka-configs …/);
    expect(await type(alter.replace('=2', '=3'))).toMatch(/✗ You typed .*=3, .* undo \$ kafka-configs …/);
  });

  test.each(['--unavailable-partitions', '--exclude-internal'])(
    'does not take %s for its own filter',
    async (other) => {
      const all = `kafka-topics ${server} --describe`;
      const { type } = await shellWith(labWith(block('console hidden', `$ ${all} --under-replicated-partitions`)));
      expect(await type(`${all} ${other}`)).toContain(`✗ ${other} leaves out what the step asks for.`);
      expect(await type(all)).toContain('Step 1 is done.');
    },
  );

  test.each([
    ['ls', true],
    ['kafka-lab status', false],
  ])('after %s, the conclusion says that its output was not seen: %s', async (command, isSaid) => {
    const { type } = await shellWith(asking);
    await type(`${alter}; ${command}`);
    expect((await type('check')).includes(`did not run: $ ${look} Step 1 is done`)).toBe(isSaid);
  });

  test('needs a tool and options that the learner has seen', () => {
    const warnings = (shown: string) =>
      hiddenBeforeShown(readLab(asking).lab, [readLab(labWith(shown)).lab], readCall).map(({ message }) => message[1]);
    const longAlter = alter.replace('--topic', '--entity-type topics --entity-name');
    expect(warnings(block('console', `$ ${longAlter}`, `$ ${look}`))).toEqual([]);
    expect(warnings(block('console', `$ kafka-topics ${server} --describe`))).toEqual([
      'kafka-configs',
      'kafka-topics --topic',
    ]);
    expect(warnings(`### Solution\n\n${block('console', `$ ${alter}`)}`)).toContain('kafka-configs');
  });

  test('is hidden in a translation too', () => {
    const problems = translationProblems(readLab(asking).lab, readLab(asking.replace(' hidden', '')).lab);
    expect(problems.map(({ message }) => english(message))).toEqual(['console blocks are not those of the original']);
  });
});

describe('goals', () => {
  const goals = ['- One is down.', '  broker 3 stopped', '  pay-0 isr 1,2', '- All is kept.', '  no record lost'];

  test('answer for their checks. A hint has the details', async () => {
    const { type, inPipe, firstScreen } = await shellWith(labWith(block('check', ...goals)));
    expect(firstScreen).toMatch(/One is down\. . All is kept\./);
    expect(await type('check')).toMatch(/^✗ Not reached: One is down\. ✓ All is kept\. The step is not done/);
    expect(await type('hint')).toMatch(/^✗ Not reached: One is down\. .*broker 3.*pay-0/);
    expect(inPipe('kafka-lab lab check')).toMatch(/^✗ Not reached: One is down\.\n✓ All is kept/);
    expect(inPipe('kafka-lab lab hint')).toMatch(/^✗ Not reached: One is down\.\n.*broker 3.*pay-0/s);
    expect(await type('kafka-lab broker stop 3')).toContain('✓ One is down. ✓ All is kept. Step 1 is done.');
  });

  test.each([
    [goals.slice(1), 'put the checks above this goal under a goal too'],
    [goals.slice(0, -1), 'this goal has no check below it'],
  ])('and checks belong together: %j', (lines, problem) => {
    expect(readLab(labWith(block('check', ...lines))).problems.map(({ message }) => message[0])).toEqual([problem]);
  });
});

test.each([
  ['while kafka-reassign-partitions --reassignment-json-file plan.json --verify; do sleep 5; done', 0],
  ['if ! timeout 5 kafka-reassign-partitions --reassignment-json-file plan.json; then :; fi', 0],
  ['while cat plan.json; do kafka-topics --list; done', 1],
])("lint knows whether this finds the set-up's file: %s", (command, warnings) => {
  expect(missingAtPrompt(readLab(labWith(block('console', `$ ${command}`))).lab)).toHaveLength(warnings);
});

test('the learner writes commands in half of all steps, and in each lab but the quiz', () => {
  const labs = originals.map((name) => bundledLab(projectFolder, name.slice(0, 2)).lab);
  const asks = ({ parts, solution }) => solution !== undefined || parts.some(({ isHidden }) => isHidden);
  const steps = labs.flatMap((lab) => lab.steps);
  expect(steps.filter(asks).length).toBeGreaterThanOrEqual(steps.length / 2);
  expect(labs.filter((lab) => !lab.steps.some(asks)).map((lab) => lab.frontMatter.id)).toEqual(['true-or-false']);
});
