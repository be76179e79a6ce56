// Types the examples of every command's help into cmd. Under wine, the output must be that of Linux.
import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { clusterLines, longRunning, profileOf, setupLines } from '../cli/exampleSetups';
import { Computer } from './computer';
import { test } from './harness';
import { settings } from './settings';

/** These commands print lines for the user's shell. launch.cases.ts runs them. */
const shellCommands = ['env', 'completion'];

const commandsPage = readFileSync(join(settings.projectFolder, 'docs', 'commands.md'), 'utf8');
const names = commandsPage.split("\n## Kafka's tools")[0]!.match(/(?<=^\| `)[a-z -]+(?=`)/gm)!;
const profiles = [...new Set(names.map(profileOf))];

let prepared: Promise<Computer> | undefined;

for (const name of names.filter((each) => ![...longRunning, ...shellCommands].includes(each))) {
  test(name, async (computer) => {
    prepared ??= prepare();
    const source = await prepared;
    const examples = examplesIn(source.read(`${name}.txt`));
    assert.ok(examples.length > 0);
    // Each example of init needs its own folder.
    const groups = name === 'init' ? examples.map((line) => [line]) : [examples];
    for (const [index, lines] of groups.entries()) {
      const newFolder = (system: string) => {
        cpSync(source.path(profileOf(name)), computer.path(`${system}-${index}`), { recursive: true });
        return `${system}-${index}`;
      };
      const onWindows = await runOnWindows(computer, newFolder('windows'), setupLines[name], lines);
      if (!settings.isWine) continue;
      const onLinux = (run: number) => runOnLinux(computer, newFolder(`linux${run}`), setupLines[name], lines);
      const expected = onLinux(1);
      // Some examples choose a random seed. Then two runs on Linux differ, too.
      if (onWindows !== expected && onLinux(2) === expected) assert.equal(onWindows, expected);
    }
  });
}

/** Writes the help of each command into a file, and creates a cluster of each profile. */
async function prepare(): Promise<Computer> {
  const computer = new Computer();
  const helps = names.map((name) => `kafka-lab help ${name} > '${name}.txt'`);
  const clusters = profiles.flatMap((profile) => [
    `mkdir ${profile}`,
    `cd ${profile}`,
    ...clusterLines(profile),
    'cd ..',
  ]);
  await computer.output('kafka-lab shell', { input: ['set -e', ...helps, ...clusters].join('\n') });
  return computer;
}

/** The examples at the end of a help text, without their comments. Those with --real need a real Kafka. */
function examplesIn(help: string): string[] {
  const lines = help.split(/^Examples?:$/m)[1]!.match(/(?<=^ {2})\S.*/gm)!;
  return lines.filter((line) => !line.includes(' --real ')).map((line) => line.replace(/ +# .*/, ''));
}

/** Returns the output of all lines. Each line must succeed. */
async function runOnWindows(computer: Computer, folder: string, setup: string | undefined, lines: string[]) {
  if (setup) await computer.output('kafka-lab shell', { folder, input: `set -e\n${setup}\n` });
  let output = '';
  for (const line of lines) {
    const { stdout, stderr, exitCode } = await computer.cmd(line, { folder });
    assert.equal(exitCode, 0, `${line} ended with ${exitCode}:\n${stdout}${stderr}`);
    output += `$ ${line}\n${stdout}${stderr}`;
  }
  return withPlainPaths(output, computer.path(folder));
}

function runOnLinux(computer: Computer, folder: string, setup: string | undefined, lines: string[]): string {
  // Each run has its own progress in the labs.
  const run = (line: string) => computer.runOnLinux(`export HOME="$PWD-home"; ${line}`, { folder });
  if (setup) run(setup);
  const outputs = lines.map((line) => {
    const { stdout, stderr } = run(line);
    return `$ ${line}\n${stdout}${stderr}`;
  });
  return withPlainPaths(outputs.join(''), run('pwd').stdout.trimEnd());
}

/** Replaces the working folder by a dot, and the backslashes between names by slashes. */
function withPlainPaths(output: string, folder: string): string {
  return output.replaceAll(folder, '.').replaceAll(/(?<=[\w.])\\(?=[\w.])/g, '/');
}
