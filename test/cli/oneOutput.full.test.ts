import { cpSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { everyNth } from '../long';
import { hasScript } from '../machine';
import { Sandbox } from '../process/sandbox';
import { clusterLines, longRunning, profileOf, setupLines } from './exampleSetups';
import { commands, helps, sections } from './helpTexts';

const server = '--bootstrap-server localhost:9094';

/** `env` prints code for a shell, and the other ones have no end. */
const compared = commands.filter((name) => name !== 'env' && !longRunning.includes(name));

/** Without a seed, these commands choose by chance. */
const needsSeed = /^kafka-lab (?:drill start|lab start|share --drill|practice(?! (?:list|status|check|answer|hint)))/;
const isOfRound = /^kafka-lab practice (?:solution|next|skip|reset|quit)/;
const seeded = (line: string) =>
  needsSeed.test(line) && !isOfRound.test(line) && !line.includes('--seed') ? `${line} --seed 1` : line;

/** A terminal gets this text as a formatted page, and a pipe gets its Markdown. */
const isDocument = (line: string) => /learn --(?:summary|real-cluster)/.test(line);

function examplesOf(name: string): readonly string[] {
  const [, shown = []] = [...sections(helps.get(name)!)].find(([heading]) => /^Examples?:/.test(heading)) ?? [];
  return shown.map((line) => line.trim()).filter((line) => !line.includes(' --real ') && !isDocument(line));
}

/** `kafka-lab test` prints how long each script, and all of them, took on this computer. */
const withoutRunTimes = (text: string) => text.replaceAll(/(?<=^ok +\S+\.sh .*|\d failed in )\d+\.\d s\b/gm, 'TIME');

/** Where a line ends, and the backslash that continues a command there, depend on the width. */
const wordsOf = (text: string) =>
  withoutRunTimes(text)
    .split(/\s+/)
    .filter((word) => word !== '' && word !== '\\');

/** Runs lines on a terminal that is large enough for everything, and again from the same state into a pipe. */
async function expectSameWords(setUp: readonly string[], lines: readonly string[], locale = 'en_US.UTF-8') {
  const [sandbox, saved] = [new Sandbox(), new Sandbox()];
  onTestFinished(() => {
    for (const each of [sandbox, saved]) each.remove();
  });
  const environment = {
    NO_COLOR: '1',
    PAGER: '',
    LC_ALL: '',
    LANG: locale,
    XDG_DATA_HOME: join(sandbox.folder, 'data'),
  };
  // Without input, a command asks no question. Hints and reports go to standard error.
  const commands = lines.map((line) => `${line}\necho "exit code $?"`).join('\n');
  const script = `{ ${commands}\n} </dev/null 2>/dev/null`;
  // Only the commands under test need a process of their own.
  writeFileSync(join(sandbox.folder, 'setUp.sh'), setUp.join('\n'));
  sandbox.shell('kafka-lab shell setUp.sh </dev/null; true # kafka-topics kafka-consumer-groups', environment);
  const names = () => readdirSync(sandbox.folder).filter((name) => name !== 'path');
  const kept = names();
  for (const name of kept) cpSync(join(sandbox.folder, name), join(saved.folder, name), { recursive: true });
  const piped = sandbox.shell(script, environment).stdout;
  for (const name of names()) rmSync(join(sandbox.folder, name), { recursive: true });
  for (const name of kept) cpSync(join(saved.folder, name), join(sandbox.folder, name), { recursive: true });
  const shown = await sandbox.onTerminal(`stty cols 400 rows 3000; ${script}`, [], environment);
  // Each sitting of an exam has its own order of choices.
  const order = lines.some((line) => line.includes('exam start')) ? (words) => words.toSorted() : (words) => words;
  expect(order(wordsOf(shown)).join('\n')).toBe(order(wordsOf(piped)).join('\n'));
  return piped;
}

describe.runIf(hasScript)('a pipe gets the words of a large terminal', () => {
  // helpExamples runs all examples. The views below are the commands that lay their text out for a terminal.
  test.each(everyNth(8, compared))('from the examples of %s', async (name) => {
    const examples = examplesOf(name).map(seeded);
    await expectSameWords([...clusterLines(profileOf(name)), setupLines[name] ?? ''], examples);
  });

  test.each([
    ['4.3-kraft', 'en_US.UTF-8', 0],
    ['2.8-zk', 'ko_KR.UTF-8', 1],
  ])('from the views of a cluster of %s that has lost records, with %s', async (profile, locale, turn) => {
    const accident = [
      ...clusterLines(profile),
      `kafka-topics ${server} --create --topic wide --partitions 5 --replication-factor 3`,
      'kafka-lab produce orders paid shipped --acks all',
      `kafka-console-consumer ${server} --topic orders --group billing --from-beginning --max-messages 1`,
      'kafka-lab broker stop 3; kafka-lab produce orders refund --acks all; kafka-lab broker stop 2 1',
      'kafka-lab broker start 3',
      `kafka-leader-election ${server} --election-type unclean --topic orders --partition 0`,
    ];
    const views = [
      ...['status', 'status wide', 'events', 'timeline', 'ledger', 'metrics', 'log 3', 'metadata log', 'verify'],
      ...['replication show orders-0', 'replication show wide', 'explain', 'explain payments'],
      ...['explain payments-0', 'explain broker 1', 'explain billing', 'rehearse lose 3', 'rehearse restart'],
      ...[
        "assert 'no record lost' 'happened outage none'",
        'tolerance orders',
        '--help',
        'help --all',
        'help broker stop',
      ],
    ];
    const piped = await expectSameWords(
      accident,
      ['explain orders', ...everyNth(2, views, turn)].map((view) => `kafka-lab ${view}`),
      locale,
    );
    expect(piped).toContain('[refund]');
    expect(piped).not.toContain('exit code 2');
  });
});
