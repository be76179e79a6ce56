import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shellText } from '../../../../src/base/text/shell';
import { namesIn } from '../../../projectFiles';
import { Project } from './project';

const folder = join(import.meta.dirname, '../../../process/plainScripts');

// Another program's wait cannot move a simulated clock.
const scriptsIn = (kind: string): string[] =>
  namesIn(join(folder, kind))
    .filter((name) => name.endsWith('.sh') && !name.includes('perl'))
    .map((name) => join(kind, name));

test.each([
  ...scriptsIn('right').map((script) => [script, null] as const),
  ...scriptsIn('harmful').map((script) => [script, 'exits with 1'] as const),
])("%s has Kafka's result under kafka-lab test", async (script, reason) => {
  const results = await new Project().test(`${shellText([join(folder, script)])} --timeout 300`);
  expect(results).toMatchObject([{ reason, golden: null }]);
});
