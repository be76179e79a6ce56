import * as fs from 'node:fs';
import { basename, join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { shellText } from '../../src/base/text/shell';
import { isLong, printFigure } from '../long';
import { Sandbox } from '../process/sandbox';
import { pathsBelow } from '../projectFiles';
import '../seed';

// KAFKA_LAB_RELEASE names another built checkout to test.
const release = process.env.KAFKA_LAB_RELEASE;
const sandbox = new Sandbox();
afterAll(() => sandbox.remove());
const at = (...names: string[]): string => join(sandbox.folder, ...names);

/** The only line that the author did not write. */
const staleOutput = 'stale';

function labLines(name: string, id: string): readonly string[] {
  const block = (word: string) => `\`\`\`console\n$ echo ${word}\n${staleOutput}\n$ echo ${word} again\n\`\`\``;
  const step = (number: number) =>
    `## ${number}. Step\n\nBefore ${number} in ${name}.\n\n${block(`a${number}`)}\n\n설명 ${number}.\n\n` +
    `${block(`b${number}`)}\n\n\`\`\`check\nbroker ${number} stopped\n\`\`\`\n`;
  const front = `---\nid: ${id}\ntitle: Mine\nminutes: 1\nprofiles: [4.3-kraft]\n---\n`;
  return [front, step(1), step(2), '## After\n\nThe end.\n'].join('\n').split('\n');
}

const slips = {
  forget: () => [],
  repeat: (line) => [line, line],
  tab: (line) => [`${line}\t`],
  indent: (line) => [` ${line}`],
  indentAsCode: (line) => [`    ${line}`],
  quote: (line) => [`> ${line}`],
  loseFirstCharacter: (line) => [line.slice(1)],
  losePrompt: (line) => [line.replace('$ ', '')],
  loseSpace: (line) => [line.replace(' ', '')],
  tildes: (line) => [line.replaceAll('`', '~')],
  longerFence: (line) => [line.replace('`', '``')],
  backslash: (line) => [`${line} \\`],
  remark: (line) => [line, 'A remark.'],
  ownCommand: (line) => [line, '$ echo mine'],
  repeatedLink: (line) => [line, '', '[a]: /b', '', '[a]: /c', ''],
} satisfies Record<string, (line: string) => readonly string[]>;

const damage = fc.record({
  slip: fc.constantFrom(...(Object.keys(slips) as (keyof typeof slips)[])),
  kindOfLine: fc.constantFrom(/^```$/, /^```/, /^\$ /, /^(?!stale)/),
  position: fc.nat(99),
});
const generatedFile = (name: string, id = 'mine') =>
  fc
    .tuple(
      fc.array(damage, { maxLength: 3 }),
      fc.constantFrom('\n', '\r\n'),
      fc.constantFrom<BufferEncoding>('utf8', 'utf16le'),
    )
    .map(([damages, lineEnd, encoding]) => {
      const lines = [...labLines(name, id)];
      for (const { slip, kindOfLine, position } of damages) {
        const places = lines.flatMap((line, index) => (kindOfLine.test(line) ? [index] : []));
        const place = places[position % places.length]!;
        lines.splice(place, 1, ...slips[slip](lines[place]!));
      }
      return { name, encoding, text: (encoding === 'utf8' ? '' : '\ufeff') + lines.join(lineEnd) };
    });

function lostLines(before: string, textsAfter: readonly string[]): readonly string[] {
  const kept = new Set([staleOutput, ...textsAfter.flatMap((text) => text.split(/\r?\n/))]);
  return before.split(/\r?\n/).filter((line) => !kept.has(line));
}

test('the judge finds a lost line', () => {
  expect(lostLines('a\r\nstale\r\nb\r\nc', ['a', 'c'])).toEqual(['b']);
});

test("after --update, each of the author's lines is in the file or in its backup", { timeout: 1_200_000 }, () => {
  const outcomes = { updated: 0, refused: 0 };
  const words = ['lab', 'run', 'mine.md', '--yes', '--update'];
  const environment = { XDG_DATA_HOME: at('data') };
  const labs = fc.tuple(generatedFile('mine.md'), generatedFile('mine.ko.md'), generatedFile('mine.zk.md', 'other'));
  const property = fc.property(labs, (files) => {
    sandbox.remove();
    fs.mkdirSync(at('data'), { recursive: true });
    for (const { name, text, encoding } of files) fs.writeFileSync(at(name), text, encoding);
    const { exitCode, stderr } = release
      ? sandbox.shell(shellText([process.execPath, join(release, 'bin/kafka-lab.cjs'), ...words]), environment)
      : sandbox.run(['kafka-lab', ...words], environment);
    outcomes[exitCode === 0 ? 'updated' : 'refused']++;
    expect(stderr).not.toContain('bug in kafka-lab');
    for (const { name, text, encoding } of files) {
      const backups = pathsBelow(at('data')).filter((path) => basename(path) === name);
      const texts = [at(name), ...backups.map((path) => at('data', path))].map((path) =>
        fs.readFileSync(path, encoding),
      );
      expect(lostLines(text, texts), name).toEqual([]);
      if (exitCode !== 0) expect(texts, name).toEqual([text]);
    }
  });
  fc.assert(property, { numRuns: isLong ? 1500 : 25, endOnFailure: true });
  expect(Math.min(outcomes.updated, outcomes.refused)).toBeGreaterThan(0);
  printFigure(`damaged labs: ${outcomes.updated} updated, ${outcomes.refused} refused`);
});
