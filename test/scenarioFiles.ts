// A scenario file lists commands, each with what it changes:
//
//     == The title of a scenario, which is one test
//     # A comment
//     > a command
//     a line for each fact that has changed
//
// A fact without a line must stay as it was. UPDATE_SCENARIOS=1 writes the actual lines into the files. Then read the
// diff: a line is right if Kafka would do that, and not because the program does.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { namesIn } from './projectFiles';

/** What the commands of one scenario act on. */
export interface Player {
  /** Returns the command's own output. */
  run(command: string): Promise<readonly string[]> | readonly string[];
  /** The present state, as a text for each subject. */
  facts(): ReadonlyMap<string, string>;
  remove?(): void;
}

/** Declares a test for each scenario of the folder's files. */
export function testScenarios(folder: string, newPlayer: () => Player): void {
  describe.each(namesIn(folder))('%s', (name) => {
    const path = join(folder, name);
    const parts = readFileSync(path, 'utf8').split(/^(?=== )/m);
    for (const [index, part] of parts.entries()) {
      if (!part.startsWith('== ')) continue;
      test(part.slice(3, part.indexOf('\n')), async () => {
        const player = newPlayer();
        const actual = await play(part, player).finally(() => player.remove?.());
        if (process.env.UPDATE_SCENARIOS !== '1') return expect(actual).toBe(part);
        parts[index] = actual;
        writeFileSync(path, parts.join(''));
      });
    }
  });
}

/** The titles of the scenarios that have no comment directly above a command. */
export function titlesWithoutComment(text: string): string[] {
  const scenarios = text.split(/^== /m).slice(1);
  return scenarios.filter((scenario) => !/^# \S.*\n> /m.test(scenario)).map((scenario) => scenario.split('\n')[0]!);
}

/** UPDATE_SCENARIOS=1 accepts any result. A comment lets a reader of the diff see that a new result is wrong. */
export function testComments(folder: string): void {
  test.each(namesIn(folder))('each scenario of %s says why its main result is right', (name) => {
    expect(titlesWithoutComment(readFileSync(join(folder, name), 'utf8'))).toEqual([]);
  });
}

async function play(scenario: string, player: Player): Promise<string> {
  const lines: string[] = [];
  let before: ReadonlyMap<string, string> = new Map();
  for (const line of scenario.split('\n').filter((each) => /^(?:== |# |> |$)/.test(each))) {
    lines.push(line);
    if (!line.startsWith('> ')) continue;
    lines.push(...(await player.run(line.slice(2))).filter((output) => output !== ''));
    const after = player.facts();
    for (const [subject, text] of after) if (text !== before.get(subject)) lines.push(`${subject}: ${text}`);
    for (const subject of before.keys()) if (!after.has(subject)) lines.push(`${subject}: none`);
    before = after;
  }
  return lines.join('\n');
}
