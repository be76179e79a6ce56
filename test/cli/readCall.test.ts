import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, test } from 'vitest';
import { profiles } from '../../src/base/profiles/profiles';
import { releases } from '../../src/base/profiles/releases';
import { wholeProgram } from '../../src/cli/cli';
import { readCall } from '../../src/cli/readCall';
import type { CliContext } from '../../src/features/common/command/context';
import { callOf } from '../../src/features/course/labs/verdict/callShape';
import { argumentName, argumentsOf } from '../../src/kafka/parsing/argparseParser';
import type { Grammar } from '../../src/kafka/parsing/reading';
import { toolSyntaxes } from '../../src/kafka/tools/readToolCall';
import { missingToolMessage, tools } from '../../src/kafka/tools/registry';
import { parseOnly } from '../../src/kafka/tools/withoutCluster';
import { versions as shellVersions } from '../../src/kafka/tools/zookeeper-shell/versions';
import { otherSpellings } from '../otherSpellings';
import { projectFolder } from '../process/sandbox';
import { pathsBelow } from '../projectFiles';

const read = (command: string) => readCall(callOf(command))!;

function summaryOf(command: string): string {
  const { action, targets, subject, changes } = read(command);
  const names = [
    ...targets.map(({ name, value }) => `${name}=${value}`),
    ...(subject ? [`${subject.kind}=${subject.names}`] : []),
  ];
  return `${action} [${names.join(' ')}] ${changes ? 'changes' : 'reads'}`;
}

test.each([
  ['kafka-lab broker stop --no-wait 2', 'kafka-lab broker stop [node=2] changes'],
  ['kafka-lab --lang ko broker kill --after 5s 2 3', 'kafka-lab broker kill [node=2,3] changes'],
  ['kafka-lab broker stop 2 --after', 'kafka-lab broker stop [node=2] changes'],
  ['kafka-lab broker stop 2 -h', 'kafka-lab broker stop --help [node=2] reads'],
  ['kafka-lab help broker stop', 'kafka-lab broker stop --help [] reads'],
  ['kafka-lab produce --key --help t a b', 'kafka-lab produce [topic=t] changes'],
  ['kafka-lab log -fn5 2', 'kafka-lab log [node=2] reads'],
  ['kafka-lab settle', 'kafka-lab settle [] changes'],
  ['kafka-lab snapshot restore one', 'kafka-lab snapshot restore [snapshot=one] changes'],
  ['kafka-lab brokr stop 2', 'kafka-lab [] reads'],
  ['kafka-leader-election -election-type PREFERRED', 'kafka-leader-election [election-type=preferred] changes'],
  ['bin/kafka-topics.sh --tpoic a -delete --topic=b', 'kafka-topics --delete [topic=b] changes'],
  ['kafka-topics --describe --topic --delete', 'kafka-topics --describe [topic=--delete] reads'],
  ['kafka-topics --list -- --delete', 'kafka-topics --list [] reads'],
  ['kafka-topics --zookeeper z:1 --delete -help', 'kafka-topics --delete --help [] reads'],
  ['kafka-run-class kafka.admin.TopicCommand --delete --topic t', 'kafka-topics --delete [topic=t] changes'],
  ['kafka-configs --entity-name 1 --alter --entity-type brokers', 'kafka-configs --alter [broker=1] changes'],
  ['kafka-consumer-groups --reset-offsets --group g', 'kafka-consumer-groups --reset-offsets [group=g] reads'],
  ['kafka-consumer-groups --reset-offsets -execute', 'kafka-consumer-groups --execute --reset-offsets [] changes'],
  ['kafka-console-consumer --topic t', 'kafka-console-consumer [topic=t] reads'],
  ['kafka-console-consumer --consumer-property group.id=g', 'kafka-console-consumer [] changes'],
  ['kafka-cluster unreg -b a:1 -i3', 'kafka-cluster unregister [id=3] changes'],
  ['kafka-transactions abort --partition $P --what --top t', 'kafka-transactions abort [partition=$P topic=t] changes'],
  ['kafka-features upgrade --dry', 'kafka-features upgrade [] reads'],
  ['kafka-features --upgrade-all', 'kafka-features --upgrade-all [] changes'],
  ['zookeeper-shell z:1 delete -v 1 /controller', 'zookeeper-shell delete [znode=/controller] changes'],
  ['zookeeper-shell z:1 get /controller', 'zookeeper-shell get [znode=/controller] reads'],
  ['zookeeper-shell z:1', 'zookeeper-shell [] changes'],
  ['kafka-server-stop --node-id=2 --help', 'kafka-server-stop [node-id=2] changes'],
  ['trogdor agent', 'trogdor [] reads'],
])('%s is %s', (command, expected) => expect(summaryOf(command)).toBe(expected));

describe('a declaration', () => {
  const commandsIn = (grammar: Grammar) => ('arguments' in grammar && grammar.commands?.parsers) || [];
  const optionsIn = (grammar: Grammar): readonly string[] =>
    'arguments' in grammar
      ? [...argumentsOf(grammar).map(argumentName), ...commandsIn(grammar).flatMap(optionsIn)]
      : grammar.map(({ name }) => name);

  test('exists for each tool', () => {
    expect([...Object.keys(toolSyntaxes), 'kafka-run-class'].sort()).toEqual(Object.keys(tools).sort());
  });

  test.each(Object.keys(toolSyntaxes))('of %s has its real grammar, and all its subcommands', async (name) => {
    const { grammar, actions = {}, targets = [], synonyms = {}, trialOption = [] } = toolSyntaxes[name]!();
    if (!grammar || name === 'kafka-server-start') return expect(name).toMatch(/-server-|zookeeper-shell/);
    for (const profile of Object.values(profiles).filter((each) => !missingToolMessage(name, each))) {
      const parsed = await parseOnly(await tools[name]!(), { argv: ['--help'], profile, readFile: () => '' });
      expect(optionsIn(grammar(profile.toolVersion))).toEqual(optionsIn(parsed!.reading!.grammar));
    }
    const grammars = releases.map(grammar);
    const commands = grammars.flatMap(commandsIn).map((each) => each.name);
    expect(commands.filter((each) => !(each in actions))).toEqual([]);
    const known = [...commands, ...grammars.flatMap(optionsIn)];
    const declared = [Object.keys(actions), targets, Object.keys(synonyms), trialOption].flat();
    expect(declared.filter((each) => !known.includes(each))).toEqual([]);
  });

  test('of zookeeper-shell has all its commands', () => {
    const names = new Set(releases.flatMap((release) => Object.keys(shellVersions[release].commands)));
    expect(Object.keys(toolSyntaxes['zookeeper-shell']!().actions!).sort()).toEqual([...names].sort());
  });

  test('exists for each command of kafka-lab that does something', () => {
    const undeclared = (command: Command): readonly string[] => [
      ...(Reflect.get(command, '_actionHandler') && !command.declaredPurpose ? [command.name()] : []),
      ...command.commands.flatMap(undeclared),
    ];
    const program = wholeProgram({} as CliContext);
    program.command('x-ray').action(() => undefined);
    expect(undeclared(program)).toEqual(['x-ray']);
  });
});

describe('other spellings', () => {
  test.each([
    ['kafka-lab broker stop 2 --no-wait', 'kafka-lab broker stop --no-wait 2'],
    ["echo a | kafka-console-producer --topic 'a b' > log", "echo a | kafka-console-producer --topic='a b' > log"],
    ['kafka-topics --list --topic t', 'kafka-topics -list -topic t'],
    ['kafka-topics --list', 'kafka-topics.sh --list'],
    ['kafka-metadata-quorum describe --status', 'kafka-metadata-quorum describ --statu'],
  ])('of %s include %s', (command, spelling) => expect(otherSpellings(command)).toContain(spelling));

  const folder = join(projectFolder, 'fixtures/labs');
  const texts = pathsBelow(folder).map((path) => readFileSync(join(folder, path), 'utf8').replaceAll('\\\n', ''));
  const commands = [...new Set(texts.flatMap((text) => text.match(/(?<=^\$ ).*/gm) ?? []))];
  const pairs = commands.flatMap((command) => otherSpellings(command).map((other) => [command, other] as const));

  test("of the labs' commands read alike", () => {
    const meaningOf = (command: string) => {
      const { options, targets, ...rest } = read(command);
      const sorted = (some: typeof options) => some.map(({ name, value }) => `${name} ${value}`).sort();
      return { ...rest, options: sorted(options), targets: sorted(targets) };
    };
    expect(pairs.length).toBeGreaterThan(commands.length);
    for (const [command, other] of pairs) expect(meaningOf(other), other).toEqual(meaningOf(command));
  });

  test('give a tool the same options', async () => {
    const optionsOf = async (command: string, profile: (typeof profiles)[keyof typeof profiles]) => {
      const [name, ...argv] = callOf(command);
      const parsed = await parseOnly(await tools[name!]!(), { argv, profile, readFile: () => '' });
      return parsed?.kind === 'ok' ? parsed.options : parsed?.kind;
    };
    for (const [command, other] of pairs) {
      const name = callOf(other)[0]!;
      if (!toolSyntaxes[name]?.().grammar || name === 'kafka-server-start') continue;
      const profile = [profiles['4.3-kraft'], profiles['2.8-zk']].find((each) => !missingToolMessage(name, each))!;
      const [expected, found] = [await optionsOf(command, profile), await optionsOf(other, profile)];
      expect(JSON.stringify(found, withoutBigInt), other).toBe(JSON.stringify(expected, withoutBigInt));
    }
  });

  const withoutBigInt = (_: string, value: unknown) => (typeof value === 'bigint' ? String(value) : value);
});
