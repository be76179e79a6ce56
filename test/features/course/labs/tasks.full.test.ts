import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { parse } from 'yaml';
import { readLab } from '../../../../src/features/course/labs/format/readLab';
import { parseDirectCall } from '../../../../src/features/course/labs/running/directCall';
import { solutionOf } from '../../../../src/features/course/labs/running/solutions';
import { Sandbox } from '../../../process/sandbox';
import { namesIn } from '../../../projectFiles';
import { mayFail } from '../../../uncheckedFailures';
import { labsFolder } from './builtInLabs';
import { nearMisses, rightWays, type Way } from './taskWays';

const { tracks } = parse(readFileSync(join(labsFolder, 'tracks.yaml'), 'utf8'));
let sandbox: Sandbox | undefined;
afterEach(() => sandbox?.remove());

function textOf(lab: number): string {
  const name = namesIn(labsFolder).find((each) => new RegExp(`^${lab}-[\\w-]+\\.md$`).test(each))!;
  return readFileSync(join(labsFolder, name), 'utf8');
}

test('each track ends with a task that shows commands only in its solutions', () => {
  for (const { id, labs } of tracks) {
    const sections = textOf(labs.at(-1)).split(/^(?=##)/m);
    const headings = sections.filter((each) => each.includes('```console')).map((each) => each.split('\n')[0]);
    expect(new Set(headings), id).toEqual(new Set(['### Solution']));
  }
});

test('"True or false?" has about as many true claims as false ones', () => {
  const answers = textOf(34).match(/(?<=^- \[x\] ).*/gm)!;
  expect(answers.filter((answer) => answer === 'True').length / answers.length).toBeCloseTo(0.5, 1);
});

const stepsOf = (lab: number) => readLab(textOf(lab)).lab!.steps;

test('each goal of each task has a near miss', () => {
  const goals = tracks.flatMap(({ labs }) =>
    stepsOf(labs.at(-1)).flatMap((step) => {
      expect(step.goals, step.title).not.toEqual([]);
      expect(
        step.checks.map(({ text }) => text),
        step.title,
      ).toContainEqual(expect.stringMatching(/^cluster unwritable of \S+ none$/));
      return step.goals.map((_, index) => `${labs.at(-1)}.${step.number} goal ${index + 1}`);
    }),
  );
  expect(new Set(nearMisses.map(([step, goal]) => `${step} goal ${goal}`))).toEqual(new Set(goals));
});

/** Each command must work, so that a typing error cannot be the reason why a goal fails. */
function run(command: string): void {
  const call = parseDirectCall(command);
  const isPlain = call && 'name' in call && call.input === '';
  const { exitCode, stdout, stderr } = isPlain ? sandbox!.run([call.name, ...call.argv]) : sandbox!.shell(command);
  expect(exitCode, `${command}\n${stdout}${stderr}`).toBe(0);
}

/** The numbers of the goals that are not reached after this way through a step such as "35.2". */
function failedGoals(place: string, way: Way): readonly number[] {
  const [lab, number] = place.split('.').map(Number) as [number, number];
  const steps = stepsOf(lab).slice(0, number);
  sandbox = new Sandbox();
  run(`kafka-lab lab start ${lab}`);
  for (const step of steps) {
    const solution = solutionOf(step, { profile: '4.3-kraft', variant: 0 }).join('\n');
    const script = step.number === number ? way(solution) : `${solution}\nkafka-lab lab next`;
    expect(script).not.toBe(solution);
    for (const command of script.split('\n').filter(Boolean)) run(command);
  }
  return steps.at(-1)!.goals.flatMap(({ checks }, index) => {
    const { stdout } = mayFail(
      sandbox!.run(['kafka-lab', 'assert', ...checks.map(({ text }) => text), '--format', 'json']),
    );
    return JSON.parse(stdout).data.every(({ holds }) => holds) ? [] : [index + 1];
  });
}

test.each(nearMisses.map(([step, goal, name, way, others = []]) => [step, goal, name, way, others] as const))(
  'step %s fails at goal %i with %s',
  (step, goal, _name, way, others) => {
    expect(failedGoals(step, way)).toEqual([goal, ...others].sort());
  },
);

test.each(rightWays)('step %s is done with %s', (step, _name, way) => {
  expect(failedGoals(step, way)).toEqual([]);
  // The goals alone do not show harm that the solution does not do.
  run('kafka-lab lab check');
});
