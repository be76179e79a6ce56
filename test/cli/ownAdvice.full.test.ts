import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { simpleCommandsOf } from '../../src/base/text/typedWords';
import { wholeProgram } from '../../src/cli/cli';
import { suggestCommands } from '../../src/cli/suggestions';
import { Console } from '../property/console';

let user: Console;
beforeEach(() => {
  user = new Console();
});
afterEach(() => user.remove());

test.each(['en', 'ko'])("the first screen's examples work in their order (%s)", async (language) => {
  const [, , cluster, tools] = (await user.run(`kafka-lab --lang ${language}`)).err.split('\n\n');
  await user.ok(...cluster!.match(/kafka-lab(?: \S+)+/g)!);
  const [server] = /--bootstrap-server \w+:\d+/.exec(tools!)!;
  for (const line of [
    'kafka-topics --create --topic a',
    'kafka-topics --describe',
    'kafka-configs --alter --topic a --add-config retention.ms=1',
    'kafka-leader-election --election-type preferred --all-topic-partitions',
  ])
    expect(await user.run(`${line} ${server}`), line).toMatchObject({ err: '', exitCode: 0 });
});

test('every suggested command of kafka-lab parses, whatever options were typed', () =>
  user.withContext(async (context) => {
    const [program, parser] = [wholeProgram(context), wholeProgram(context)];
    const onlyParse = (command: Command) => {
      command.exitOverride().configureOutput({ writeOut: () => {}, writeErr: () => {} });
      command.outputHelp = () => {};
      if (command.commands.length === 0 || ['lab', 'drill', 'exam'].includes(command.name())) command.action(() => {});
      command.commands.forEach(onlyParse);
    };
    onlyParse(parser);
    const lines = new Set<string>();
    for (const parent of program.commands) {
      const flags = new Set(parent.commands.flatMap(({ options }) => options.map(({ long }) => long!)));
      const options = [...flags, '--unknown'].flatMap((flag) => [[flag], [flag, '5s'], [`${flag}=a=b c`]]);
      const rests = [
        [],
        ['3', 'x'],
        ['3', ...options.flat()],
        ...options.flatMap((each) => [
          ['3', ...each],
          [...each, '3'],
        ]),
      ];
      for (const verb of [...parent.commands.map((each) => each.name()), 'restart', 'status', 'broker'])
        for (const rest of rests)
          for (const line of [
            ...suggestCommands(verb, rest, program, context),
            ...suggestCommands(verb, [parent.name(), ...rest], program, context),
            ...suggestCommands(verb, rest, parent, context),
            ...suggestCommands('2', [verb, ...rest], parent, context),
          ])
            lines.add(line);
    }
    expect(lines.size).toBeGreaterThan(300);
    const refused = [...lines].flatMap(simpleCommandsOf).filter(([name, ...argv]) => {
      try {
        if (name === 'kafka-lab') parser.parse(argv, { from: 'user' });
        return false;
      } catch (error) {
        return (error as { exitCode?: number }).exitCode !== 0;
      }
    });
    expect(refused).toEqual([]);
  }));

test.each([
  ['restart 3 --broker-config num.io.threads=4', 'restart 3 --broker-config num.io.threads=4'],
  ['broker 3 restart --no-wait', 'broker restart 3'],
  ['restart 3 --after 5s', 'broker restart 3'],
  ['kill broker 3 --no-wait', 'kill 3'],
  ['stop broker', 'stop --help'],
  ['topics --list --format json', '9092 --list'],
])('the suggestion for "%s" runs', async (typed, end) => {
  await user.ok('kafka-lab init --seed 7');
  const [, line = ''] = /Did you mean (.*)\?\)/.exec((await user.run(`kafka-lab ${typed}`)).err)!;
  expect(line.slice(-end.length)).toBe(end);
  await user.ok(...line.split(' && '));
});

test('produce takes --acks -1 for all', async () => {
  await user.ok('kafka-lab init --seed 7');
  const expected = await user.withCopy((copy) => copy.ok('kafka-lab produce a x --acks all'));
  expect(await user.ok('kafka-lab produce a x --acks -1')).toBe(expected);
});

test.each([
  'KAFKA_ADVERTISED_PORT: 9092',
  "KAFKA_LISTENERS: 'PLAINTEXT://:9092', KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://_{HOSTNAME_COMMAND}:9092'",
])('HOSTNAME_COMMAND is no mistake, with %s', async (settings) => {
  const environment = `{HOSTNAME_COMMAND: route, KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', ${settings}}`;
  const kafka = `{image: wurstmeister/kafka, ports: ['9092:9092'], environment: ${environment}}`;
  writeFileSync(join(user.home, 'compose.yml'), `services: {zk: {image: zookeeper}, kafka: ${kafka}}`);
  await user.ok(
    'kafka-lab init --compose compose.yml',
    'kafka-topics --bootstrap-server localhost:9092 --create --topic a',
  );
  expect(JSON.parse(await user.ok('kafka-lab status --format json')).data.compose.mistakes).toEqual([]);
});
