import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { newSandbox } from '../features/operations/clock/fourWays';
import { hasBats } from '../machine';
import type { Answer } from '../process/sandbox';
import { tokensOf } from './pageExamples';

const blocksIn = (wanted: string): string[] =>
  tokensOf('docs/guide/scripts.md')
    .filter(({ lang }) => lang === wanted)
    .map(({ text }) => `${text}\n`);

function runWith(files: Readonly<Record<string, string>>, line: string): Answer {
  const sandbox = newSandbox();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(sandbox.folder, name), text);
  return sandbox.shell(`hash kafka-lab; ${line}`, { TZ: 'America/Lima', TMPDIR: sandbox.folder });
}

test('the plain script of docs/guide/scripts.md sees the failover', () => {
  const answer = runWith({ 'crash.sh': blocksIn('sh')[0]! }, 'kafka-lab shell crash.sh');
  expect(answer).toEqual({ stdout: 'Created topic pay.\nBroker 2 has taken over.\n', stderr: '', exitCode: 0 });
});

test('the lab of docs/guide/scripts.md passes lint', () => {
  const answer = runWith({ 'crash.md': blocksIn('markdown')[0]! }, 'kafka-lab lab lint crash.md --yes --strict');
  expect(answer).toEqual({ stdout: 'ok crash.md\n', stderr: '', exitCode: 0 });
});

test.each(['scripts', 'testing', 'faq'])('the Korean guide %s has the same code', (name) => {
  const codeIn = (page) => tokensOf(`docs/guide/${page}`).flatMap(({ type, text }) => (type === 'code' ? [text] : []));
  expect(codeIn(`${name}.ko.md`)).toEqual(codeIn(`${name}.md`));
});

test('the snapshot test of docs/guide/scripts.md passes', () => {
  const [, script, line] = blocksIn('sh');
  const files = { 'failover.sh': script!, 'failover.golden': blocksIn('text')[0]! };
  expect(runWith(files, line!)).toEqual({ stdout: '', stderr: '', exitCode: 0 });
});

test.runIf(hasBats)('the bats file of docs/guide/scripts.md passes', () => {
  const answer = runWith({ 'failover.bats': blocksIn('bats')[0]! }, 'bats failover.bats');
  expect(answer).toEqual({ stdout: expect.stringMatching(/^1\.\.1\nok 1 /), stderr: '', exitCode: 0 });
});

test('the stand-in of docs/guide/scripts.md stops a broker', () => {
  const calls = "stand-ins/ssh kafka2 sudo systemctl stop kafka; kafka-lab assert 'broker 2 stopped'";
  const answer = runWith({}, `kafka-lab init --seed 7 --clock script --quiet; ${blocksIn('sh')[3]}${calls}`);
  expect(answer).toMatchObject({ stderr: '', exitCode: 0 });
});
