import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder } from './sandbox';

// The launcher reads a bundle as Latin-1. The bundler escapes other characters in strings, but not in regular
// expressions, which then never match. Write them as \uXXXX there.
test.each(['cli.cjs', 'tools.cjs'])('the bundle %s contains only ASCII', (name) => {
  expect(readFileSync(join(projectFolder, 'dist', name), 'utf8').match(/\P{ASCII}+/gu)).toBeNull();
});
