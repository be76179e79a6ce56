import { describe, expect, test } from 'vitest';
import type { Part } from '../../../../src/features/course/labs/format/lab';
import { allCommandsIn, coreLabs, proseIn } from './coreLabs';

const realCluster = /real\s+cluster|실제\s+클러스터/;
/** These lead through the course, and do nothing to a cluster. */
const courseCommand = /^kafka-lab (?:lab|learn|env|shell|practice|drill)$/;

/** Only the verbs of `broker` differ in what they stand for. */
const commandsIn = (text: string): readonly string[] =>
  (text.replaceAll(/\s+/g, ' ').match(/kafka-lab (?:broker )?[a-z]+/g) ?? []).filter(
    (command) => !courseCommand.test(command),
  );

const usedIn = (parts: readonly Part[]) => commandsIn([proseIn(parts), ...allCommandsIn(parts)].join('\n'));

const explainedIn = (parts: readonly Part[]) =>
  proseIn(parts)
    .split('\n\n')
    .filter((paragraph) => realCluster.test(paragraph))
    .flatMap(commandsIn);

/** The commands that a step is the first of its lab to use, without a word on their real counterparts. */
function unexplained(labs: ReturnType<typeof coreLabs>): readonly string[] {
  return labs.flatMap(({ number, lab }) => {
    const seen = new Set<string>();
    return lab.steps.flatMap((step) => {
      const text = [
        ...(step === lab.steps[0] ? lab.intro : []),
        ...step.parts,
        ...step.shownWhenDone,
        ...(step === lab.steps.at(-1) ? lab.closing : []),
      ];
      for (const command of explainedIn(text)) seen.add(command);
      const help = [...step.hints.flatMap(({ parts }) => parts), ...(step.solution ?? [])];
      // A hint for a slip may name the command that takes the slip back.
      const forSlips = step.hints.flatMap(({ triggerCommands, parts }) => (triggerCommands.length > 0 ? parts : []));
      const used = usedIn([...text, ...help.filter((part) => !forSlips.includes(part))]);
      return used
        .filter((command) => !seen.has(command) && seen.add(command))
        .map((each) => `${number}.${step.number}: ${each}`);
    });
  });
}

describe.each(['en', 'ko'])('in %s', (language) => {
  test('the search finds a lab without such a line', () => {
    const withoutLines = coreLabs(language, (text) => text.replaceAll(new RegExp(realCluster, 'g'), 'lab'));
    expect(unexplained(withoutLines)).toEqual(
      expect.arrayContaining(['1.3: kafka-lab broker stop', '4.1: kafka-lab clock', '9.4: kafka-lab ledger']),
    );
  });

  test('each core lab says at its first use what a command of kafka-lab stands for on a real cluster', () => {
    expect(unexplained(coreLabs(language))).toEqual([]);
  });
});
