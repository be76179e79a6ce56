import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { shellText } from '../../../src/base/text/shell';
import { newSandbox } from '../../features/operations/clock/fourWays';
import { isLong, oneInTurn, printFigure } from '../../long';
import { type Answer, projectFolder } from '../../process/sandbox';
import { seed } from '../../seed';
import { helperLine, labScripts } from './scripts';

// KAFKA_LAB_SCRIPTS sets the number of scripts. KAFKA_LAB_RELEASE names the folder of another build to test.
// KAFKA_LAB_WITHOUT_PROC=1 lets Linux stand in for macOS.

const count = Number(process.env.KAFKA_LAB_SCRIPTS ?? (isLong ? 300 : 1));
const build = resolve(process.env.KAFKA_LAB_RELEASE ?? projectFolder);
const { createCluster } = createRequire(join(build, 'package.json'))('kafka-lab');
const kafkaLab = shellText([process.execPath, join(build, 'bin', 'kafka-lab.cjs')]);

const shells = {
  'kafka-lab shell': `${kafkaLab} shell lab.sh`,
  'env --clock': `eval "$(${kafkaLab} env --clock)"; . ./lab.sh`,
};
const preload = (name: string) => `-r ${JSON.stringify(join(import.meta.dirname, name))}`;
const loads = process.env.KAFKA_LAB_WITHOUT_PROC
  ? { 'without /proc': preload('withoutProc.cjs') }
  : { idle: '', delayed: preload('delays.cjs') };
const note = /kafka-lab: .*(?:Another run may give other results|without waiting for it)/;
let runsWithNote = 0;

async function inOwnShell(script: string): Promise<Answer> {
  const cluster = await createCluster({ seed: 7, throwOnFailure: false });
  onTestFinished(cluster.close);
  const answer = await cluster.shell(script);
  const ledger = await cluster.run('kafka-lab ledger pay');
  const replay = await cluster.shell(
    'kafka-lab open "$(kafka-lab share | head -n 1)" --yes >&2 && kafka-lab ledger pay',
  );
  expect(replay.exitCode, `${script}\n${replay.stderr}`).toBe(0);
  expect(replay.stderr, script).not.toContain('in the history differ');
  expect(replay.stdout, `the link of:\n${script}\n`).toBe(ledger.stdout);
  return answer;
}

function inRealShell(script: string, line: string, NODE_OPTIONS: string): Answer {
  const sandbox = newSandbox();
  writeFileSync(join(sandbox.folder, 'lab.sh'), script);
  const init = `${kafkaLab} init --seed 7 --clock script --quiet`;
  return sandbox.shell(`${init}; ${line}`, { NODE_OPTIONS, LC_ALL: 'C', TMPDIR: sandbox.folder });
}

const scripts = fc.sample(labScripts, { numRuns: count, seed, unbiased: true });

test.each(scripts)(`script %# of seed ${seed} gives the same bytes in each shell`, async (script) => {
  const expected = await inOwnShell(script);
  expect(expected, script).toMatchObject({ stdout: expect.not.stringMatching(note), stderr: '', exitCode: 0 });
  for (const [turn, [shell, line]] of Object.entries(shells).entries())
    for (const [load, options] of oneInTurn(turn + 1, Object.entries(loads))) {
      const answer = inRealShell(script, line, options);
      if (script.includes(helperLine) && note.test(answer.stderr)) runsWithNote++;
      else expect(answer, `${shell}, ${load}:\n${script}\n`).toEqual(expected);
    }
});

afterAll(() => printFigure(`${count} scripts in each shell, ${runsWithNote} runs with a note`));
