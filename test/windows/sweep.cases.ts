// Types the examples of every command's help into cmd. Under wine, the output must be that of Linux.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { clusterLines, longRunning, profileOf, setupLines } from '../cli/exampleSetups';
import { Computer } from './computer';
import { test } from './harness';
import { settings } from './settings';

/** Examples that run one after the other. */
interface Trial {
  /** A line for bash that prepares the cluster. */
  readonly setup: string | undefined;
  readonly lines: readonly string[];
  /** The help asks the user to type the lines into `kafka-lab shell`. */
  readonly needsShell: boolean;
}

const clusterFile = join('.kafka-lab', 'cluster.db');
const needsShellNote = 'Type them in: kafka-lab shell';
/** These commands print lines for the user's shell. launch.cases.ts runs them. */
const shellCommands = ['env', 'completion'];

const commandsPage = readFileSync(join(settings.projectFolder, 'docs', 'commands.md'), 'utf8');
const names = commandsPage.split("\n## Kafka's tools")[0]!.match(/(?<=^\| `)[a-z -]+(?=`)/gm)!;
const profiles = [...new Set(names.map(profileOf))];

let clusters: Promise<Computer> | undefined;

for (const name of names.filter((each) => ![...longRunning, ...shellCommands].includes(each))) {
  test(name, async (computer) => {
    clusters ??= createClusters();
    const source = await clusters;
    const shown = (await computer.output(`kafka-lab help ${name}`)).split(/^Examples?:$/m)[1]!;
    const needsShell = shown.includes(needsShellNote);
    const examples = examplesIn(shown);
    assert.ok(examples.length > 0);
    // Each example of init needs its own folder.
    const groups = name === 'init' ? examples.map((line) => [line]) : [examples];
    for (const [index, lines] of groups.entries()) {
      const newFolder = (system: string) => {
        computer.write(
          join(`${system}-${index}`, clusterFile),
          readFileSync(source.path(join(profileOf(name), clusterFile))),
        );
        return `${system}-${index}`;
      };
      const trial = { setup: setupLines[name], lines, needsShell };
      const onWindows = await runOnWindows(computer, newFolder('windows'), trial);
      if (!settings.isWine) continue;
      const onLinux = (run: number) => runOnLinux(computer, newFolder(`linux${run}`), trial);
      const expected = onLinux(1);
      // Some examples choose a random seed. Then two runs on Linux differ, too.
      if (onWindows !== expected && onLinux(2) === expected) assert.equal(onWindows, expected);
    }
  });
}

/** Creates a cluster of each profile, in a folder with the profile's name. */
async function createClusters(): Promise<Computer> {
  const computer = new Computer();
  const lines = profiles.flatMap((profile) => [`mkdir ${profile}`, `cd ${profile}`, ...clusterLines(profile), 'cd ..']);
  await computer.output('kafka-lab shell', { input: ['set -e', ...lines].join('\n') });
  return computer;
}

/** The commands among the examples of a help text. Those with --real need a real Kafka. */
function examplesIn(shown: string): string[] {
  const isCommand = (line: string) => !line.startsWith('#') && !line.includes(needsShellNote);
  return shown.match(/(?<=^ {2})\S.*/gm)!.filter((line) => isCommand(line) && !line.includes(' --real '));
}

/** Returns the output of all lines. Each line must succeed. */
async function runOnWindows(computer: Computer, folder: string, { setup, lines, needsShell }: Trial): Promise<string> {
  if (setup) await computer.output('kafka-lab shell', { folder, input: `set -e\n${setup}\n` });
  let output = '';
  for (const line of lines) {
    const typed = needsShell
      ? computer.cmd('kafka-lab shell', { folder, input: line })
      : computer.cmd(line, { folder });
    const { stdout, stderr, exitCode } = await typed;
    assert.equal(exitCode, 0, `${line} ended with ${exitCode}:\n${stdout}${stderr}`);
    output += `$ ${line}\n${stdout}${stderr}`;
  }
  return comparable(output, computer.path(folder));
}

function runOnLinux(computer: Computer, folder: string, { setup, lines }: Trial): string {
  // Each run has its own progress in the labs.
  const run = (line: string) => computer.runOnLinux(`export HOME="$PWD-home"; ${line}`, { folder });
  if (setup) run(setup);
  const outputs = lines.map((line) => {
    const { stdout, stderr } = run(line);
    return `$ ${line}\n${stdout}${stderr}`;
  });
  return comparable(outputs.join(''), run('pwd').stdout.trimEnd());
}

/** Removes what must differ: the working folder, the slashes in paths, and the quotes and line breaks of commands. */
function comparable(output: string, folder: string): string {
  return output
    .replaceAll(folder, '.')
    .replaceAll(/(?<=[\w.])\\(?=[\w.])/g, '/')
    .replaceAll(/ \\\n +/g, ' ')
    .replaceAll(/(?:kafka|zookeeper)-[a-z-]+ .*/g, (command) => command.replaceAll(/['"]/g, ''));
}
