import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { completer } from '../../../../src/features/waysIn/shell/completer';
import { currentHost, useHost } from '../../../../src/host/host';
import { innerInvocation, runWithInvocation } from '../../../../src/host/process/commandState';
import { withTypedPaths } from '../../../../src/host/shell/typedPaths';
import { newFolder } from '../../../host/shell/testSession';

const host = currentHost();
afterEach(() => useHost(host));

function complete(line) {
  const folder = newFolder();
  mkdirSync(join(folder, 'plans/old'), { recursive: true });
  for (const name of ['move.json', '이동.json']) writeFileSync(join(folder, 'plans', name), '');
  const state = innerInvocation({ folder, environment: {}, ownsProcess: false });
  return runWithInvocation(state, () => completer(undefined, undefined)(line));
}

test.each([
  ['cat pl', ['plans/'], 'pl'],
  ['cat plans/m', ['plans/move.json '], 'plans/m'],
  ['cat plans/이', ['plans/이동.json '], 'plans/이'],
  ['cat plans\\m', [], 'plansm'],
])('Tab completes a file name after %s', async (line, candidates, replaced) => {
  expect(await complete(line)).toEqual([candidates, replaced]);
});

test.each([
  ['cat plans\\m', ['plans\\move.json '], 'plans\\m'],
  ['cat .\\plans\\', ['.\\plans\\move.json', '.\\plans\\old/', '.\\plans\\이동.json'], '.\\plans\\'],
  ['cat plans/m', ['plans/move.json '], 'plans/m'],
])('on Windows, Tab keeps the backslashes of %s', async (line, candidates, replaced) => {
  useHost({ ...host, shell: { ...host.shell, fromTyped: withTypedPaths } });
  expect(await complete(line)).toEqual([candidates, replaced]);
});
