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

/** The commands that a step is the first of the path to use without a word on them, or that it explains again. */
function faultsIn(labs: ReturnType<typeof coreLabs>): readonly string[] {
  const seen = new Set<string>();
  const faults: string[] = [];
  for (const { number, lab } of labs) {
    for (const step of lab.steps) {
      const text = [
        ...(step === lab.steps[0] ? lab.intro : []),
        ...step.parts,
        ...step.shownWhenDone,
        ...(step === lab.steps.at(-1) ? lab.closing : []),
      ];
      for (const command of new Set(explainedIn(text))) {
        if (seen.has(command)) faults.push(`${number}.${step.number} repeats ${command}`);
        seen.add(command);
      }
      const help = [...step.hints.flatMap(({ parts }) => parts), ...(step.solution ?? [])];
      // A hint for a slip may name the command that takes the slip back.
      const forSlips = step.hints.flatMap(({ triggerCommands, parts }) => (triggerCommands.length > 0 ? parts : []));
      for (const command of usedIn([...text, ...help.filter((part) => !forSlips.includes(part))])) {
        if (!seen.has(command)) faults.push(`${number}.${step.number} lacks ${command}`);
        seen.add(command);
      }
    }
  }
  return faults;
}

describe.each(['en', 'ko'])('in %s', (language) => {
  test('the search finds a missing line and a repeated one', () => {
    const withoutLines = coreLabs(language, (text) => text.replaceAll(new RegExp(realCluster, 'g'), 'lab'));
    expect(faultsIn(withoutLines)).toEqual(
      expect.arrayContaining(['1.3 lacks kafka-lab broker stop', '4.1 lacks kafka-lab clock']),
    );
    const labs = coreLabs(language);
    expect(faultsIn([...labs, labs[0]!])).toContain('1.3 repeats kafka-lab broker stop');
  });

  test('the core path says once, at its first use, what a command of kafka-lab stands for on a real cluster', () => {
    expect(faultsIn(coreLabs(language))).toEqual([]);
  });
});
