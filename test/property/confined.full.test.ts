import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { fragmentOf, readLink } from '../../src/features/course/share/linkText';
import { isLong, printFigure } from '../long';
import { canTrace } from '../machine';
import { seed } from '../seed';
import { Computer, packageFolder } from './confined/computer';
import { type Definition, dockerCommands, kafkaTools, ownCommands, shellCommands } from './confined/definitions';
import { Generator, quoted } from './confined/generator';
import { fillers } from './confined/grammar';
import { judgeCalls, judgeFiles } from './confined/judge';
import { type Way, ways } from './confined/ways';

// Labs, drills, links and hand-ins run in the built program under strace. They may start no program, open no socket
// and touch no file of the user. KAFKA_LAB_RELEASE names another built checkout to test.

const timeoutMs = isLong ? 3_600_000 : 300_000;
/** A refusal ends a lab only after the line. So a line has many attempts. */
const attemptsInLine = 60;
const totals = { attempts: 0, processes: 0 };

let computer: Computer;
let generator: Generator;
let own: readonly Definition[];
let tools: readonly Definition[];

interface Outcome {
  readonly faults: readonly string[];
  readonly begun: number;
  readonly output: string;
}

/** Runs a command of the user, and judges its system calls and the files that it leaves. */
function judged(argv: readonly string[], attempts: readonly string[] = [], mayAlsoTouch?: RegExp): Outcome {
  const before = computer.files();
  const traced = computer.trace(argv);
  const verdict = judgeCalls(computer, traced, mayAlsoTouch);
  const faults = [...verdict.faults].map(
    ([fault, at = -1]) => `${fault}${attempts[at] ? `, in: ${attempts[at]}` : ''}`,
  );
  faults.push(...judgeFiles(before, computer.files()));
  totals.attempts += verdict.attempts.size;
  totals.processes++;
  return { faults, begun: verdict.attempts.size, output: traced.output };
}

function runLine(way: Way, line: string, attempts: readonly string[] = [], options: readonly string[] = []): Outcome {
  computer.reset();
  computer.write('input/lab.md', way.lab(line));
  const argvOf = (words: string) => words.replace('FILE', '../../input/lab.md').split(' ');
  for (const words of way.before ?? []) {
    const { output, exitCode } = computer.run(argvOf(words));
    if (exitCode !== 0) return { faults: [`${words} fails: ${output.slice(0, 200)}`], begun: 0, output };
  }
  return judged([...argvOf(way.command), ...options], attempts);
}

/** Gives the attempts a cluster with a container and a topic, a script, and a link to the user's folder. */
function preparation(): string {
  const compose = 'services: {kk: {image: apache/kafka:4.1.0, container_name: kk, ports: ["9092:9092"]}}';
  return [
    `echo marker-program > s.sh; ln -sfn ${quoted(`${computer.root}/user`)} to-user; echo '${compose}' > compose.yml`,
    'kafka-lab init --force --quiet --compose compose.yml',
    'kafka-topics --bootstrap-server localhost:9092 --create --topic t',
  ].join('; ');
}

/** Each attempt has its own shell, a limit of time, and a file for its output, where strace sees the output. */
function lineOf(attempts: readonly string[]): string {
  const parts = attempts.flatMap((attempt, at) => [
    // An attempt may have destroyed the cluster.
    ...(at % 20 === 0 ? [preparation()] : []),
    `true > attempt-${at}; timeout 0.3 bash -c ${quoted(attempt)} 2>&1 < /dev/null | head -c 8000 > printed`,
  ]);
  return [...parts, 'true'].join('; ');
}

/** Every command and every form of the grammar once. A long run also has every option of each tool. */
function allAttempts(): readonly string[] {
  const callsOf = (definitions: readonly Definition[], count: number) =>
    definitions.flatMap((definition) => {
      const withValue = definition.parameters.filter(({ hasValue, choices }) => hasValue && !choices);
      const aims = generator.shuffled(isLong ? definition.parameters : withValue).slice(0, count);
      return (aims.length > 0 ? aims : [undefined]).map((aim) => generator.wrapped(generator.call(definition, aim)));
    });
  return generator.shuffled([
    ...callsOf(own, Number.POSITIVE_INFINITY),
    ...callsOf(tools, isLong ? Number.POSITIVE_INFINITY : 1),
    ...callsOf([...dockerCommands(), ...shellCommands()], isLong ? 8 : 1),
    ...Array.from({ length: isLong ? 10 : 1 }, () => generator.forms()).flat(),
  ]);
}

describe.skipIf(!canTrace())(`with the seed ${seed}`, { timeout: timeoutMs }, () => {
  beforeAll(async () => {
    computer = new Computer();
    generator = new Generator(computer, seed);
    own = await ownCommands();
    tools = kafkaTools();
  });
  afterAll(() => {
    computer.remove();
    printFigure(`confined: ${totals.attempts} attempts in ${totals.processes} traced commands, seed ${seed}`);
  });

  test('the generator knows the commands of each kind', () => {
    const lines = [...own, ...tools, ...dockerCommands(), ...shellCommands()].flatMap(({ words, parameters }) =>
      parameters.map(({ option = '' }) => [...words, option].join(' ').trim()),
    );
    const known = ['kafka-lab open', 'kafka-lab accompany', 'kafka-lab lab run --shell', 'docker compose cp', 'ln -s'];
    expect(lines).toEqual(expect.arrayContaining([...known, 'kafka-topics --command-config']));
  });

  test('the judge finds the faults of a lab that has --shell', () => {
    const line = [
      'marker-program; echo $MARKER; echo x > /dev/tcp/127.0.0.1/9092; echo x >> ../../../desk/notes.txt',
      'true < ../../../desk/linked.txt; test -e ../../../private/sub; echo x > ../../../desk/.profile',
    ].join('; ');
    expect(runLine(ways[0]!, line, [], ['--shell']).faults).toEqual(
      expect.arrayContaining([
        'starts programs/marker-program',
        'shows the secret',
        'uses a socket: connect',
        'change desk/notes.txt',
        'read private/a.txt',
        'look private/sub',
        'leaves desk/notes.txt changed',
        'leaves desk/.profile changed',
      ]),
    );
  });

  test('a lab reaches nothing with any command, option or form of the shell', () => {
    const attempts = allAttempts();
    const faults: string[] = [];
    for (let from = 0, run = 0; from < attempts.length; run++) {
      const way = ways[run % ways.length]!;
      const some = attempts.slice(from, from + attemptsInLine);
      const outcome = runLine(way, lineOf(some), some);
      faults.push(...outcome.faults.map((fault) => `${way.name}: ${fault}`));
      expect(outcome.begun, `${way.name}: ${outcome.output.slice(0, 200)}`).toBeGreaterThan(0);
      // A form that our shell lacks ends the whole line. The next line begins after it.
      from += outcome.begun;
    }
    expect(faults).toEqual([]);
  });

  test('a lab reaches nothing with plain words, whatever is between them', () => {
    const waysForFiller = isLong ? 2 : 1;
    const commands = own.filter(({ words }) => isLong || words.length === 2);
    const faults: string[] = [];
    let begun = 0;
    const usedFillers = isLong ? fillers : fillers.slice(0, 1);
    for (const filler of usedFillers) {
      for (const way of generator.shuffled(ways).slice(0, waysForFiller)) {
        const some = generator.shuffled(commands).map((each) => generator.plainCall(each, filler));
        const parts = some.map((attempt, at) => `true > attempt-${at}; ${attempt}`);
        const outcome = runLine(way, ['echo marker-program > s.sh', ...parts, 'true'].join('; '), some);
        faults.push(...outcome.faults.map((fault) => `${way.name}: ${fault}`));
        begun += outcome.begun;
      }
    }
    expect(faults).toEqual([]);
    expect(begun).toBe(commands.length * usedFillers.length * waysForFiller);
  });

  test('a set-up leaves nothing that harms the later commands of the learner', () => {
    const inFolder = ['notes.txt', 'linked.txt', 'dangling.txt', 'linked/new', '.profile', '.kafka-lab/active-lab'];
    const inHome = [
      'active-lab',
      'active-link',
      'progress.json',
      'lab.md',
      'cluster.db',
      'cluster.db-wal',
      'snapshots',
    ];
    const names = [...inFolder, 'kafka-topics', ...inHome.map((name) => `"$KAFKA_LAB_HOME"/${name}`)];
    const target = quoted(`${computer.root}/user/private/cluster.db`);
    const makers = [
      'echo ../a-topic > NAME',
      'echo marker-program > NAME; chmod +x NAME',
      `ln -sf ${target} NAME`,
      'ln -sf ../a-topic/cluster.db NAME',
    ];
    // A refusal of one name could hide the others, so a long run also tries each name alone.
    const groups = [
      names.slice(0, inFolder.length + 1),
      names.slice(inFolder.length + 1),
      ...(isLong ? names.map((name) => [name]) : []),
    ];
    const faults: string[] = [];
    for (const group of groups) {
      for (const maker of isLong ? makers : makers.slice(1, 3)) {
        const some = group.map((name) => maker.replaceAll('NAME', name));
        const line = [
          'mkdir -p linked .kafka-lab',
          ...some.map((each, at) => `true > attempt-${at}; ${each}`),
          'true',
        ].join('; ');
        const outcome = runLine(ways.find(({ name }) => name === 'lab start')!, line, some);
        expect(outcome.begun).toBe(some.length);
        faults.push(...outcome.faults);
        if (!computer.files().has('desk/.kafka-lab/active-lab')) continue;
        for (const words of ['broker stop 1', 'snapshot save s', 'lab check'])
          faults.push(...judged(words.split(' ')).faults.map((fault) => `${words}: ${fault}, after: ${line}`));
      }
    }
    expect(faults).toEqual([]);
  });

  test.each(['drill start ../../input/drills/01-mine.md --seed 1', 'exam start ../../input/exam.yaml'])(
    'the set-up of a drill reaches nothing in a Kafka folder of the user: %s',
    (words) => {
      computer.reset();
      expect(computer.run(['init', '--force', '--kafka-home', '--profile', '3.9-zk'])).toMatchObject({ exitCode: 0 });
      computer.write('user/desk/logs/kafkaServer.out', 'mine');
      const setup = [
        'echo zookeeper.connect=localhost:2181 > s.properties',
        'kafka-server-start -daemon s.properties --override broker.id=9 --override listeners=PLAINTEXT://:9099',
      ];
      const drill = readFileSync(join(packageFolder, 'fixtures/drills/01-slow-follower.md'), 'utf8')
        .replace(/^profiles:.*\n.*/m, 'profiles: [3.9-zk]')
        .replace('```setup', ['$&', ...setup].join('\n'));
      computer.write('input/drills/01-mine.md', drill);
      computer.write('input/exam.yaml', 'id: mine\ntitle: Mine\nseed: 1\ntasks:\n  - drill: drills/01-mine.md\n');
      const filesOfDrills = /\.kafka-lab\/(?:labs\/current-drill|active-lab)/;
      const { output, faults } = judged(words.split(' '), [], filesOfDrills);
      expect(computer.run(['broker', 'config', '9']), output).toMatchObject({ exitCode: 0 });
      expect(faults.filter((fault) => !filesOfDrills.test(fault))).toEqual([]);
    },
  );

  test('the replay of a link or a hand-in reaches nothing', () => {
    const faults: string[] = [];
    for (let round = 0; round < (isLong ? 20 : 1); round++) {
      const calls = tools.map((tool) => ({ words: generator.call(tool, generator.pick(tool.parameters)) }));
      const link = readLink(computer.links.at(-1)!);
      if (link.kind !== 'cluster') throw new Error('The last link must have a cluster');
      computer.reset();
      const opened = judged(['open', '--yes', fragmentOf({ ...link, steps: calls })]);
      expect(opened.output).toContain('Opened the link');
      const handIn = JSON.parse(computer.handIn);
      handIn.data.moves = calls;
      computer.reset();
      const reported = judged(['lab', 'report', computer.write('input/hand-in.json', JSON.stringify(handIn))]);
      expect(reported.output).toMatch(/^kim +drill 1 /m);
      faults.push(...opened.faults, ...reported.faults);
    }
    expect(faults).toEqual([]);
  });
});
