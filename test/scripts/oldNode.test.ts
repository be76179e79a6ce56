import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'acorn';
import { expect, test } from 'vitest';
import { spawnSync } from '../childProcess.mjs';
import { projectFolder } from '../process/sandbox';

test.each([
  ['bin/kafka-lab.cjs', '18.20.8'],
  ['dist/bin/kafka-topics.cjs', '20.16.0'],
])('%s says in one line that Node %s is too old', (file, version) => {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const path = join(projectFolder, file);
  const { stderr, status } = spawnSync(process.execPath, ['--import', pretend, path], { encoding: 'utf8' });
  expect(stderr).toMatch(new RegExp(`^Node ${version} is too old .*Install Node 22.*\n$`));
  expect(status).toBe(1);
  // Node 12 knows the syntax of 2019.
  const code = readFileSync(path, 'utf8');
  expect(() => parse(code, { ecmaVersion: 2019, sourceType: 'module', allowHashBang: true })).not.toThrow();
});
