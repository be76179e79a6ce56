// Runs the examples of every command's help. Under wine, their output must be that of Linux.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { clusterLines, longRunning, profileOf, setupLines } from '../cli/exampleSetups';
import type { Computer } from './computer';
import { test } from './harness';
import { settings } from './settings';

/** Examples that run one after the other, in a folder of their own. */
interface Trial {
  /** The command whose help shows the examples. */
  readonly name: string;
  readonly folder: string;
  readonly lines: readonly string[];
}

/** These commands print lines for the user's shell. launch.cases.ts runs them. */
const shellCommands = ['env', 'completion'];
/** The help says this if its examples need the syntax of bash. */
const needsShellNote = 'Type them in: kafka-lab shell';
/** A line with only these characters has the same words in bash and in cmd. */
const plainLine = /^[\w ./:=-]*$/;

const commandsPage = readFileSync(join(settings.projectFolder, 'docs/reference/commands.md'), 'utf8');
for (const section of commandsPage.split("\n## Kafka's tools")[0]!.split('\n### ').slice(1)) {
  const listed = section.match(/(?<=^- `)[a-z][a-z-]*(?: [a-z][a-z-]*)*/gm);
  assert.ok(listed, `commands.md has a section without commands: ${section}`);
  const names = listed.filter((name) => ![...longRunning, ...shellCommands].includes(name));
  test(`the examples of "${section.split('\n')[0]}"`, (computer) => sweep(computer, names));
}

/** One `kafka-lab shell` runs all examples, because a process for each of them would take minutes under wine. */
async function sweep(computer: Computer, names: readonly string[]): Promise<void> {
  await runScript(computer, ['set -e', ...names.map((name) => `kafka-lab help ${name} > '${name}.txt'`)]);
  const trials = names.flatMap((name) => trialsOf(name, computer.read(`${name}.txt`)));

  await runScript(computer, scriptOf(trials, 'windows'));
  const problems = trials.map((trial) => outputOf(computer, 'windows', trial)).filter((text) => /^FAILED/m.test(text));
  if (settings.isWine) problems.push(...differencesFromLinux(computer, trials));
  assert.ok(problems.length === 0, problems.join('\n'));

  const needsQuotes = trials.filter(({ lines }) => !lines.every((line) => plainLine.test(line)));
  for (const name of new Set(needsQuotes.map((trial) => trial.name))) await typeIntoCmd(computer, name);
}

function trialsOf(name: string, help: string): Trial[] {
  const shown = help.split(/^Examples?:$/m)[1]!.match(/(?<=^ {2})[^\s#].*/gm)!;
  // Examples with --real need a real Kafka.
  const examples = shown.filter((line) => !line.includes(' --real ') && !line.includes(needsShellNote));
  const lines = examples.map((line) => line.replace(/ +# .*/, ''));
  // Each example of init needs its own folder.
  const groups = name === 'init' ? lines.map((line) => [line]) : [lines];
  return groups.map((each, index) => ({ name, folder: `${name.replace(' ', '-')}-${index}`, lines: each }));
}

/** A script that runs the trials below the folder `place`. It writes their output beside their folders. */
function scriptOf(trials: readonly Trial[], place: string): string[] {
  const linesOf = ({ name, folder, lines }: Trial) => [
    `mkdir -p "$top/${place}/${folder}"; cd "$top/${place}/${folder}"; pwd > ../${folder}.pwd`,
    `{ ${[...clusterLines(profileOf(name)), setupLines[name] ?? ':'].join('; ')}; } > /dev/null`,
    `: > ../${folder}.txt`,
    ...lines.map((line) => `{ ${line} || echo "FAILED in ${folder}"; } >> ../${folder}.txt 2>&1`),
  ];
  return ['top=$PWD', ...trials.flatMap(linesOf)];
}

async function runScript(computer: Computer, lines: readonly string[]): Promise<void> {
  const { stderr, exitCode } = await computer.run('kafka-lab shell', { input: lines.join('\n') });
  assert.deepEqual({ stderr, exitCode }, { stderr: '', exitCode: 0 });
}

/** The output of a trial, with a dot for its folder and with the slashes of Linux in paths, also in JSON. */
function outputOf(computer: Computer, place: string, { folder }: Trial): string {
  const output = computer.read(`${place}/${folder}.txt`).replaceAll(/(?<=[\p{L}\d.:])\\{1,2}(?=[\p{L}\d.])/gu, '/');
  return output.replaceAll(computer.read(`${place}/${folder}.pwd`).trimEnd(), '.');
}

function differencesFromLinux(computer: Computer, trials: readonly Trial[]): string[] {
  const runOnLinux = (place: string, selected: readonly Trial[]) =>
    computer.runOnLinux(`HOME="$PWD/${place}-home" kafka-lab shell`, { input: scriptOf(selected, place).join('\n') });
  const areEqual = (trial: Trial, places: readonly string[]) =>
    new Set(places.map((place) => outputOf(computer, place, trial))).size === 1;

  runOnLinux('linux', trials);
  // An exam shuffles its choices without a seed. There are so few that two runs on Linux can agree by chance.
  const different = trials.filter((trial) => !trial.name.startsWith('exam') && !areEqual(trial, ['windows', 'linux']));
  // Some examples choose a random seed, or print the time. Then two runs on Linux differ, too.
  runOnLinux('again', different);
  return different
    .filter((trial) => areEqual(trial, ['linux', 'again']))
    .map((trial) => {
      const [onWindows, onLinux] = ['windows', 'linux'].map((place) => outputOf(computer, place, trial).split('\n'));
      const at = onWindows!.findIndex((line, index) => line !== onLinux![index]);
      return `${trial.folder}.txt, line ${at + 1}:\n  Windows: ${onWindows![at]}\n  Linux:   ${onLinux![at]}`;
    });
}

/** Types the examples as the help shows them to a user of cmd. */
async function typeIntoCmd(computer: Computer, name: string): Promise<void> {
  const help = await computer.output(`kafka-lab help ${name}`);
  if (help.includes(needsShellNote)) return;
  const trials = trialsOf(name, help);
  const setups = trials.map((trial) => ({ ...trial, lines: [] }));
  await runScript(computer, scriptOf(setups, 'cmd'));
  for (const { folder, lines } of trials) {
    for (const line of lines) await computer.type(line, { folder: join('cmd', folder) });
  }
}
