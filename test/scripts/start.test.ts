import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { projectFolder, Sandbox } from '../process/sandbox';

const sandbox = new Sandbox();
const server = '--bootstrap-server localhost:9092';
let installed: string;
beforeAll(() => {
  installed = sandbox.copyPackage();
  sandbox.run('kafka-lab init');
  sandbox.run(`kafka-topics ${server} --create --topic orders`);
  sandbox.shell(`ln -s '${join(installed, 'bin', 'kafka-lab.cjs')}' kafka-topics`);
});
afterAll(() => sandbox.remove());

// The start takes time in proportion to the loaded code. A module is loaded when one of its exports is first used, so
// a value in a table at the top level of a file loads it too. A getter or a small function delays that.
test.each([
  { action: 'list', maxModules: 142, maxKilobytes: 325 },
  { action: 'describe', maxModules: 178, maxKilobytes: 415 },
])('kafka-topics --$action loads at most $maxModules modules with $maxKilobytes kB', (budget) => {
  expect(sandbox.shell(`./kafka-topics ${server} --${budget.action}`).stdout).toContain('orders');
  // After the first run, the command's cache has one group with the source of all modules that it has loaded.
  const cache = readFileSync(join(installed, 'dist', 'cache', `kafka-topics-${budget.action}`), 'latin1');
  const [, , [[modules, sourceBytes]]] = JSON.parse(cache.slice(6, 6 + Number(cache.slice(0, 6))));
  expect(modules.length).toBeGreaterThan(budget.maxModules / 2);
  expect(modules.length).toBeLessThanOrEqual(budget.maxModules);
  expect(sourceBytes / 1000).toBeLessThanOrEqual(budget.maxKilobytes);
});

test('with KAFKA_LAB_DEBUG, a package without sources names the line of a bug', () => {
  writeFileSync(join(sandbox.folder, 'bug.cjs'), 'Array.prototype.flatMap = () => { throw new Error("planted"); };');
  const { stderr } = sandbox.shell(`KAFKA_LAB_DEBUG=1 NODE_OPTIONS='-r ./bug.cjs' ./kafka-topics ${server} --describe`);
  expect(stderr).toMatch(/^ +at (?:async )?runTool \(src\/entry\/runTool\.ts:\d+\)$/m);
  const [, path, line] = /(src\/\S+\.ts):(\d+)/.exec(stderr)!;
  expect(readFileSync(join(projectFolder, path), 'utf8').split('\n')[Number(line) - 1]).toContain('.flatMap(');
});
