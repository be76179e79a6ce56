import { expect, test } from 'vitest';
import type { OutputLine } from '../../../src/kafka/parsing/parseOutcome';
import { type RecordedCommand, recordedCommands } from './recordings';
import { parsers, toolProfiles } from './tools';

// Runs the argument parsers on the recorded commands, and compares the results with the output of Kafka's real tools.

/** Shortens a usage text as the recordings do: to `<usage>`, followed by the option names for joptsimple. */
function condense(lines: readonly string[]): readonly string[] {
  const usage = lines.findIndex((line) => line.startsWith('usage: '));
  if (usage !== -1) {
    const error = lines.slice(usage).findIndex((line) => / error: /.test(line));
    // This is argparse4j's format. kafka-lab words the help differently, so "..." replaces it.
    return [...lines.slice(0, usage), '<usage> ', ...(error === -1 ? ['...'] : lines.slice(usage + error))];
  }
  const start = lines.findIndex((line) => /^Option +Description/.test(line));
  if (start === -1) return lines;
  const names = lines.slice(start).flatMap((line) => /^(--[a-z][\w.-]*)/.exec(line)?.[1] ?? []);
  return [...lines.slice(0, start), `<usage> ${names.sort().join(' ')}`];
}

const streamOf = (lines: readonly OutputLine[], stream: OutputLine['stream']): readonly string[] => {
  return condense(lines.filter((line) => line.stream === stream).flatMap((line) => line.text.split('\n')));
};

/** Replaces argparse4j's help text in a recording by "...", because kafka-lab words the help differently. */
const withoutHelp = (lines: readonly string[]): readonly string[] =>
  lines[0] === '<usage> ' ? ['<usage> ', '...'] : lines;

/** Sorts the states of groups, because a Java HashSet of enum constants has a random order. */
const statesInOrder = (text: string): string =>
  text.replace(/(?<=Valid states are: ).*/, (states) => states.split(', ').sort().join());

/** Removes the random hash that Java prints for an array. */
const withoutHashes = (text: string): string => text.replaceAll(/\[I@[0-9a-f]+/g, '[I@');

const wrongArguments = /<usage>|joptsimple\.|^usage: /;
/**
 * Errors that the parser does not find in this test. kafka-consumer-groups (with its usage text) and the console
 * consumer of 4.3 report some errors only when the command runs. Others need a properties file, which is empty here.
 */
const foundLater = new RegExp(
  [
    '^(?:Cannot shift offset for partition|Invalid negative offset|One of the reset scopes should be defined)',
    String.raw`^Option '\[reset-offsets\]' requires`,
    'ERROR Unknown error when running consumer',
    'The group ids provided in different places',
  ].join('|'),
);

function check(command: RecordedCommand): void {
  const outcome = parsers[command.tool]!(command.argv, toolProfiles[command.version], /* readFile */ () => '');
  const everything = [...command.stdout, ...command.stderr].join('\n');
  // kafka-consumer-groups of 2.8 prints an exception but returns 0.
  const failsWithExitCode0 = everything.includes('Error: Executing consumer group command failed');
  // The client's failure hides a later mistake. test/conformance compares that output.
  if (outcome.kind !== 'ok' && outcome.client && everything.includes('Failed to create new KafkaAdminClient')) return;
  switch (outcome.kind) {
    case 'usage':
      expect(streamOf(outcome.lines, 'stdout')).toEqual(withoutHelp(command.stdout));
      expect(streamOf(outcome.lines, 'stderr').map(statesInOrder)).toEqual(command.stderr.map(statesInOrder));
      expect(outcome.exitCode).toBe(command.exitCode);
      break;
    case 'error':
      expect(withoutHashes(everything)).toContain(withoutHashes(outcome.message ?? outcome.exception));
      expect(streamOf(outcome.lines, 'stdout')).toEqual(command.stdout.slice(0, outcome.lines.length));
      expect(command.exitCode).toBe(failsWithExitCode0 ? 0 : 1);
      break;
    case 'ok':
      if (!foundLater.test(everything)) expect(everything).not.toMatch(wrongArguments);
      expect(command.stdout).toEqual(expect.arrayContaining([...streamOf(outcome.lines, 'stdout')]));
      break;
  }
  if (
    command.exitCode === 0 &&
    !failsWithExitCode0 &&
    command.argv[0] !== '--version' &&
    !command.argv.includes('--help')
  )
    expect(outcome.kind).toBe('ok');
}

const commandNotFound = 127;
const commands = recordedCommands().filter(({ tool, exitCode }) => tool in parsers && exitCode !== commandNotFound);
const distinctCommands = new Map(
  commands.map((command) => [`${command.tool} ${command.version} ${command.argv.join(' ')}`, command]),
);

// A test for each of these thousands of commands would take longer than the checks.
test.each(Object.keys(parsers))('%s reads its recorded arguments like the real tool', (tool) => {
  const ofTool = [...distinctCommands].filter(([, command]) => command.tool === tool);
  expect(ofTool).not.toHaveLength(0);
  for (const [line, command] of ofTool) {
    try {
      check(command);
    } catch (cause) {
      throw new Error(`${command.place}: ${line}`, { cause });
    }
  }
});
