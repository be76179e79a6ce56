import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { namesIn } from '../../projectFiles';

// Learners repeat a solution in production, where a start and a reassignment take time.

function missingLooks(commands: readonly string[]): string[] {
  return commands.filter((command, at) => {
    const later = commands.slice(at + 1);
    if (/--reset-offsets.*--execute/.test(command)) return !commands[at - 1]?.includes('--dry-run');
    if (command.includes('--execute')) return !later.some((each) => each.includes('--verify'));
    if (!command.includes('broker start')) return false;
    const next = later.find((each) => /--describe|--list|broker stop|election|--alter/.test(each));
    return !/--describe|--list/.test(next ?? '');
  });
}

test.each([
  [['broker start 1', 'broker stop 2', '--describe']],
  [['--verify', '--execute']],
  [['--reset-offsets --execute']],
])('the search finds the haste in %j', (commands) => expect(missingLooks(commands)).toHaveLength(1));

test.each(['labs', 'drills'])('each solution of the %s checks its work', (kind) => {
  const folder = join(import.meta.dirname, '../../../fixtures', kind);
  const solutions = namesIn(folder)
    .flatMap((name) => readFileSync(join(folder, name), 'utf8').split(/^#+ /m))
    .filter((section) => /^(?:Solution|Prevention)\n/.test(section));
  expect(solutions.length).toBeGreaterThan(16);
  expect(solutions.flatMap((text) => missingLooks(text.match(/^\$ .*/gm) ?? []))).toEqual([]);
});
