import { afterAll, describe, expect, it } from 'vitest';
import { configNames } from '../../../../../src/features/advice/explain/glossary/configFacts';
import { findName, findTerms, readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { ReplayShell } from '../../../../conformance/replayShell';
import { oneInTurn } from '../../../../long';
import { projectFolder } from '../../../../process/sandbox';
import { testedProfiles } from '../../../../testedProfiles';

/**
 * The glossary of `kafka-lab explain`. In an entry, `see` has example commands, and `shows` has texts that they print,
 * in this order. `also` has other names of the term, `more` has related names, and `ko` is the Korean version.
 */
const words = readTable(projectFolder, 'words');

const profilesOf = ({ profiles }, turn: number) =>
  oneInTurn(
    turn,
    testedProfiles.filter((each) => profiles?.includes(each) ?? true),
  );

describe.each(testedProfiles)('%s', (profile) => {
  const shell = new ReplayShell();
  afterAll(() => shell.remove());
  const run = async (command: string): Promise<string> => {
    const { out, err, exitCode } = await shell.run(command);
    expect(exitCode, [`$ ${command}`, ...out, ...err].join('\n')).toBe(0);
    return [...out, ...err].join('\n');
  };

  it.each(words.filter((each, turn) => profilesOf(each, turn).includes(profile)))(
    '$word: its example commands succeed, print the expected texts, and leave all brokers running',
    async ({ word, shows }) => {
      await run(`kafka-lab init --force --seed 7 --profile ${profile}`);
      const answer = JSON.parse(await run(`kafka-lab explain ${word} --format json`)) as {
        data: { word: { see: string[]; text: string } };
      };
      const { see, text } = answer.data.word;
      // All placeholders are filled in.
      expect(text).not.toMatch(/[{}]/);
      const printed: string[] = [];
      for (const command of see) printed.push(await run(command));
      const all = printed.join('\n');
      let from = 0;
      for (const claim of shows) {
        const at = all.indexOf(claim, from);
        expect(at, `"${claim}" in:\n${all.slice(from)}`).toBeGreaterThan(-1);
        from = at + claim.length;
      }
      expect(await run('kafka-lab broker list')).not.toMatch(/stopped|killed|paused/);
    },
  );
});

it('each term is found by all its names, and refers only to existing terms and configurations', () => {
  const configs = configNames('4.3-kraft');
  for (const { word, also = [], title, ko, more } of words) {
    for (const name of [
      word,
      word.toUpperCase(),
      `${word.replace(/s$/, '')}s`,
      title,
      ...also,
      ko.title,
      ...(ko.also ?? []),
    ])
      expect(findTerms(words, name)[0]?.word, name).toBe(word);
    for (const other of more) expect(findTerms(words, other)[0] ?? findName(configs, other), other).toBeDefined();
  }
});
