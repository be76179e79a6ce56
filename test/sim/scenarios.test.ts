import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testComments, testScenarios, titlesWithoutComment } from '../scenarioFiles';
import { ClusterPlayer } from './clusterPlayer';

const folder = join(import.meta.dirname, 'scenarios');

testScenarios(folder, () => new ClusterPlayer());
testComments(folder);

test('a comment counts only directly above a command of its own scenario', () => {
  const text = '# File\n== none\n> a\n\n== above\n# Why\n> a\n\n== below\n> a\n# Why\n';
  expect(titlesWithoutComment(text)).toEqual(['none', 'below']);
});
