import { bundledLab } from '../../../../src/features/course/labs/catalog/labCatalog';
import { questionsOf } from '../../../../src/features/course/labs/format/lab';
import { solutionOf } from '../../../../src/features/course/labs/running/solutions';
import { projectFolder } from '../../../process/sandbox';

// The class of docs/guide/trainers.md.

export const eveningLabs = [1, 4, 5, 9, 19];
export const preparingLabs = [2, 3, 6, 7];

/** For each step of a lab: the right choices, or any value, and then the solution. */
export function linesOfSteps(number: number): readonly (readonly string[])[] {
  const { steps, frontMatter } = bundledLab(projectFolder, String(number))!.lab;
  return steps.map((step) => [
    ...questionsOf(step).map(({ choices }) => {
      const right = choices.findIndex(({ isRight }) => isRight);
      return `kafka-lab lab answer ${Math.max(right, 0) + 1}`;
    }),
    ...solutionOf(step, { profile: frontMatter.profiles[0]!, variant: 0 }),
  ]);
}

/** Lab 45 with a wrong answer and three slips. Each line comes with the text that it must print. */
export function homeworkWithSlips(): readonly (readonly [line: string, printed?: string])[] {
  const [first, second, third, fourth, fifth] = linesOfSteps(45).map((lines) => lines.map((line) => [line] as const));
  const next = ['kafka-lab lab next'] as const;
  const restart = (id: number) => [
    [
      `kafka-server-stop --node-id=${id}; sleep 15; kafka-server-start -daemon broker-${id}.properties; sleep 60`,
    ] as const,
  ];
  return [
    ...[['kafka-lab lab answer 1'] as const, ...first!.slice(1), next, ...second!, next],
    ["echo 'auto.create.topics.enable=false' > broker-1.properties", 'has lost its settings'],
    ['kafka-lab lab reset', 'Your version is kept'],
    ...[...third!, next],
    ['kafka-server-start -daemon broker1.properties', 'The start with broker1.properties has failed'],
    ...[...fourth!, next],
    ["sed -i.bak 's/hours=7d/hours=7/' broker-2.properties"],
    ...restart(2),
    ['kafka-lab lab hint', 'change log.retention.hours=7 to 168'],
    ["sed -i.bak 's/hours=7$/hours=168/' broker-2.properties"],
    ...fifth!.slice(0, -1),
    [fifth!.at(-1)![0], 'Step 5 is done'],
  ];
}
