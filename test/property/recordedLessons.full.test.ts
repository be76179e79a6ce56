import fc from 'fast-check';
import { expect, test } from 'vitest';
import { evaluateCheck, parseCheck } from '../../src/features/common/checks/check';
import { questionsOf, scenariosOf } from '../../src/features/course/labs/format/lab';
import { readLab } from '../../src/features/course/labs/format/readLab';
import { Sandbox } from '../../src/features/course/labs/running/sandbox';
import { runAll, solutionOf } from '../../src/features/course/labs/running/solutions';
import { needlessCommands } from '../features/course/labs/needlessCommands';
import { host } from '../features/course/labs/verdict/learner';
import { createPay, Project } from '../features/waysIn/scripts/project';
import { isLong, printFigure } from '../long';
import { mayFail } from '../uncheckedFailures';

const [numRuns, length] = isLong ? [60, 12] : [2, 6];
const brokers = [1, 2, 3, 4];

/** What a trainer knows while typing. */
interface Typist {
  readonly project: Project;
  readonly down: Set<number>;
  readonly slow: Set<number>;
}

type Move = (typist: Typist, pick: number) => readonly string[];

const running = ({ down }: Typist) => brokers.filter((id) => !down.has(id));
const server = (typist: Typist) => `--bootstrap-server localhost:${9091 + running(typist)[0]!}`;
const among = <T>(items: readonly T[], pick: number): T => items[pick % items.length]!;

const failure =
  (command: string, ...waits: readonly string[]): Move =>
  (typist, pick) => {
    if (running(typist).length === 1) return [];
    const id = among(running(typist), pick);
    typist.down.add(id);
    return [`kafka-lab broker ${command} ${id}`, ...waits];
  };

const start: Move = ({ down }, pick) => {
  const id = among([...down], pick);
  return down.delete(id) ? [`kafka-lab broker start ${id}`] : [];
};

const moves: readonly Move[] = [
  failure('stop'),
  failure('stop'),
  failure('kill', 'kafka-lab clock advance 25s'),
  start,
  start,
  (typist, pick) => [`kafka-lab broker restart ${among(running(typist), pick)}`],
  (_, pick) => [`kafka-lab clock advance ${among(['2s', '50s', '6m'], pick)}`],
  (_, pick) => [`kafka-lab produce pay r${pick} --acks ${among(['all', '1'], pick)}`],
  (_, pick) => [`kafka-lab produce pay a${pick}`, `kafka-lab produce pay b${pick}`],
  (typist, pick) => {
    const id = among(running(typist), pick);
    if (typist.slow.has(id)) return [];
    typist.slow.add(id);
    return [`kafka-lab fault slow-follower ${id}`, 'kafka-lab produce pay s --acks 1'];
  },
  ({ slow }) => {
    slow.clear();
    return ['kafka-lab fault clear'];
  },
  (typist, pick) => {
    const type = among(['preferred', 'unclean'], pick);
    return [`kafka-leader-election ${server(typist)} --election-type ${type} --topic pay --partition 0`];
  },
  (typist, pick) => {
    const setting = among(
      ['min.insync.replicas=1', 'min.insync.replicas=2', 'unclean.leader.election.enable=true'],
      pick,
    );
    return [`kafka-configs ${server(typist)} --alter --entity-type topics --entity-name pay --add-config ${setting}`];
  },
  (typist, pick) => {
    const partitions = [
      {
        topic: 'pay',
        partition: 0,
        replicas: among(
          [
            [4, 2],
            [3, 2, 1],
            [2, 3, 4],
          ],
          pick,
        ),
      },
    ];
    typist.project.write('plan.json', JSON.stringify({ version: 1, partitions }));
    return [`kafka-reassign-partitions ${server(typist)} --execute --reassignment-json-file plan.json`];
  },
];

const stories = fc.record({
  profile: fc.constantFrom('2.8-zk', '3.9-zk', '4.3-kraft'),
  assignment: fc.constantFrom('1:2:3', '2:1', '1:2:3,2:3:4', '1:2,2:3,3:4,4:1,1:3'),
  picks: fc.array(fc.tuple(fc.nat(moves.length - 1), fc.nat(59)), { minLength: length, maxLength: length }),
});

/** The check that makes a choice true, for the questions that a check can answer. */
function checkOfChoice(question: string, choice: string): string | undefined {
  const [, led] = /Which broker leads (\S+) then/.exec(question) ?? [];
  if (led) return choice === 'none yet' ? `${led} offline` : `${led} leader ${choice.replace('broker ', '')}`;
  const [, counted] = /How many replicas of (\S+) are in the ISR/.exec(question) ?? [];
  if (counted) return `${counted} isr at least ${choice}\n${counted} isr at most ${choice}`;
  const [, listed] = /Which brokers are in the ISR of (\S+)/.exec(question) ?? [];
  if (listed) return `${listed} isr ${choice}`;
  const fate = /records of pay are (lost|committed)/.exec(question)?.[1];
  if (fate === 'committed') return `pay-0 high-watermark ${choice}`;
  return fate && `records pay lost ${choice}`;
}

/** The choices whose mark differs from what the cluster shows after their step. */
async function wrongChoices(text: string): Promise<readonly string[]> {
  const lab = readLab(text).lab!;
  const scenario = scenariosOf(lab)[0]!;
  const found: string[] = [];
  await Sandbox.use(host, async (sandbox) => {
    sandbox.createCluster(lab.frontMatter, scenario.profile);
    const passes = (line: string) => {
      const check = parseCheck(line);
      return check.ok && sandbox.read((view) => evaluateCheck(view, check.value).passed);
    };
    for (const step of lab.steps) {
      await runAll(sandbox, solutionOf(step, scenario));
      for (const { markdown, choices } of questionsOf(step))
        for (const { text: choice, isRight } of choices)
          if (checkOfChoice(markdown, choice)?.split('\n').every(passes) === !isRight)
            found.push(`${step.number}: the choice "${choice}"`);
    }
  });
  return found;
}

async function faultsOf(project: Project): Promise<readonly string[]> {
  const text = project.read('story.md');
  const { stdout, exitCode } = await project.run('kafka-lab lab lint story.md story.ko.md --yes');
  // A learner can always leave the story, as with a second restart. Such a dead end is advice for the trainer.
  const warnings = stdout.split('\n').filter((line) => / warning: (?!.* is impossible: )/.test(line));
  // A write that finds no leader fails, and only moves the clock. Lint finds a refused write that no check needs.
  const hasFailed = (found: string) => project.read('story.sh').includes(`\n! ${found.replace(/^\d+: /, '')}\n`);
  const needless = (await needlessCommands(text)).filter((found) => !hasFailed(found));
  return [...(exitCode === 0 ? warnings : [stdout]), ...needless, ...(await wrongChoices(text))];
}

test('a lab that checks only the last state is found, and so is a wrong answer', async () => {
  const failover = 'kafka-lab broker stop 1\nkafka-lab broker start 1\nkafka-lab clock advance 6m';
  const project = new Project({
    'a.sh': `# All\n${createPay}\n${failover}\nkafka-lab assert 'pay-0 leader 1'\nkafka-lab broker stop 1`,
  });
  await project.ok('kafka-lab lab new story --from a.sh');
  const text = project.read('story.md');
  project.write('story.md', text.replace('[x] broker 2', '[ ] broker 2').replace('[ ] broker 3', '[x] broker 3'));
  expect(await needlessCommands(text)).toEqual(['1: kafka-lab broker stop 1']);
  expect(await project.ok('kafka-lab lab lint story.md --yes')).toContain('step 1 without "kafka-lab broker stop 1"');
  expect(await wrongChoices(project.read('story.md'))).toEqual([
    '2: the choice "broker 2"',
    '2: the choice "broker 3"',
  ]);
});

test('the lab of a random story passes lint, needs each change, and has true answers', async () => {
  let [steps, questions] = [0, 0];
  const faults: string[] = [];
  for (const { profile, assignment, picks } of fc.sample(stories, { numRuns, seed: 7, unbiased: true })) {
    const typist: Typist = { project: new Project(), down: new Set(), slow: new Set() };
    const { project } = typist;
    await project.ok(`kafka-lab init --profile ${profile} --brokers 4 --seed 7 --clock manual`);
    await project.ok(createPay.replace('1:2:3', assignment));
    for (const [move, pick] of picks) for (const line of moves[move]!(typist, pick)) mayFail(await project.run(line));
    await project.ok('kafka-lab export --script story.sh', 'kafka-lab lab new story --from story.sh --translate ko');
    const found = await faultsOf(project);
    if (found.length > 0) faults.push([project.read('story.sh'), ...found].join('\n'));
    const lab = readLab(project.read('story.md')).lab!;
    steps += lab.steps.length;
    questions += lab.steps.flatMap(questionsOf).length;
  }
  printFigure(`${numRuns} recorded stories give labs with ${steps} steps and ${questions} questions`);
  expect(faults.join('\n\n')).toBe('');
  expect(questions).toBeGreaterThan(numRuns);
}, 3_600_000);
