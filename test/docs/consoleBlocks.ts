import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, type Sandbox } from '../process/sandbox';

/** `npm test` runs the examples of these pages, and `test:full` those of the others. */
export const coreGuides = ['clusters', 'faults', 'leaders-and-settings'].map((name) => `docs/guide/${name}.md`);

export function testConsoleBlocks(sandbox: Sandbox, pages: readonly string[]): void {
  test.each(pages)(
    'the console blocks of %s show the real output (lab run --yes --shell --update writes it)',
    (page) => {
      const answer = sandbox.run([
        'kafka-lab',
        'lab',
        'run',
        join(projectFolder, page),
        '--yes',
        '--shell',
        '--strict',
      ]);
      expect(answer, answer.stdout).toMatchObject({ stderr: '', exitCode: 0 });
    },
  );
}
