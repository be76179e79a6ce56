import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { shellQuote } from '../../src/base/text/shell';
import { type Answer, ReplayShell } from '../conformance/replayShell';
import { projectFolder, Sandbox } from '../process/sandbox';
import { clusterLines, longRunning, profileOf, setupLines } from './exampleSetups';
import { commands, helps, sections } from './helpTexts';

/** The examples of `env` also need a checkout and an installed package. */
const allSetupLines: Readonly<Record<string, string>> = {
  ...setupLines,
  env: ['bin/kafka-lab.cjs', 'node_modules/.bin/kafka-lab']
    .map((path) => `mkdir -p ${dirname(path)}; ln -s ${shellQuote(join(projectFolder, 'bin/kafka-lab.cjs'))} ${path}`)
    .join('; '),
};

const sandboxes: Sandbox[] = [];
const sandbox = (): Sandbox => {
  sandboxes.push(new Sandbox());
  return sandboxes.at(-1)!;
};
const shell = new ReplayShell();
afterAll(() => {
  shell.remove();
  for (const each of sandboxes) each.remove();
});
/**
 * Runs lines with bash until one fails. The commands are shell functions, so that no process is started for each of
 * them.
 */
const run = (lines: readonly string[], { folder, home } = sandbox()): Promise<Answer> => {
  const begin = `set -e; cd ${shellQuote(folder)}; export KAFKA_LAB_HOME=${shellQuote(home)}`;
  return shell.run(`(${[begin, ...lines].join('\n')}\n)`);
};

/** One prepared cluster for each profile. Each test gets a copy. */
const templates = new Map<string, Sandbox>();
/** Creates a cluster of the profile with the topics that the examples use. */
const withTopics = async (profile: string): Promise<Sandbox> => {
  if (!templates.has(profile)) {
    const first = sandbox();
    expect(await run(clusterLines(profile), first)).toMatchObject({ err: [], exitCode: 0 });
    templates.set(profile, first);
  }
  const copy = sandbox();
  cpSync(templates.get(profile)!.home, copy.home, { recursive: true });
  return copy;
};

test('the first lesson works', async () => {
  const lesson = sections(helps.get('')!).get('A first lesson:')!;
  const lessonCommands = lesson.map((line) => line.trim().split('  ')[0]!);
  expect(lessonCommands.length).toBeGreaterThan(4);
  expect(await run(lessonCommands)).toMatchObject({ exitCode: 0 });
});

test.each(commands.filter((name) => !longRunning.includes(name)))('%s: its examples work', async (name) => {
  const [, shown = []] = [...sections(helps.get(name)!)].find(([heading]) => /^Examples?:/.test(heading)) ?? [];
  // Examples with --real need a real Kafka cluster, which only `npm run test:long -- real-labs` has.
  // A recording needs typed lines. See recordLab.test.ts.
  const examples = shown.filter((line) => !line.includes(' --real ') && !line.endsWith(' --record'));
  expect(examples.filter((line) => line.includes(`kafka-lab ${name}`) || name === 'env')).not.toEqual([]);
  // Each example of init needs its own folder.
  for (const lines of name === 'init' ? examples.map((line) => [line]) : [examples]) {
    const { err, exitCode } = await run([allSetupLines[name] ?? '', ...lines], await withTopics(profileOf(name)));
    expect(exitCode, [...lines, ...err].join('\n')).toBe(0);
    // An example that shows a refusal contains "||". `share` always warns of what its link contains.
    if (!lines.some((line) => /\|\||kafka-lab share/.test(line))) expect(err, lines.join('\n')).toEqual([]);
  }
});
