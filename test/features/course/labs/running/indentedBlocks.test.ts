import { expect, test } from 'vitest';
import { terminalFolder } from '../../../advice/explain/terminalFolder';

test('lab run names the indented console blocks on a terminal', async () => {
  const { succeed, write } = terminalFolder();
  const block = (indent: string) => ['```console', '$ true', '```', ''].map((line) => indent + line);
  write('notes.md', ...block(''), ...block('    '), '1. Item', ...block('   '), '````md', ...block(''), '````');
  const { hints } = await succeed('kafka-lab lab run notes.md --yes');
  expect(hints.map((hint) => hint.split(' ')[1])).toEqual(['notes.md:5:', 'notes.md:10:']);
  expect((await succeed('kafka-lab lab run notes.md --yes', { isTerminal: false })).err).toBe('');
});
