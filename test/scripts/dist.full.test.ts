import { readFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import type { Load } from '../../src/host/loader/codeCache';
import { loadMain } from '../../src/host/loader/mainModule';
import { tools } from '../../src/kafka/tools/registry';
import { isSkipped } from '../conformance/compare';
import { needsScriptClock, replayWith } from '../conformance/replay';
import { ReplayShell } from '../conformance/replayShell';
import { isByHand } from '../conformance/sample';
import { readTranscript, recordings, type Step } from '../conformance/transcript';
import { projectFolder } from '../process/sandbox';
import { pathsBelow } from '../projectFiles';

const dist = join(projectFolder, 'dist');
const moduleBundlePath = join(dist, 'modules.js');
const table = readFileSync(moduleBundlePath, 'latin1').split('\n// next module\n');

test('every module of the table loads, and its exports are defined', () => {
  let load: Load;
  const launcher = { moduleBundlePath, requireTrusted: () => undefined, fail: expect.unreachable };
  loadMain(launcher, {
    compile: (index) => (module, require, fileName, folder) => {
      load = require;
      runInThisContext(table[index]!)(module, require, fileName, folder);
    },
  });
  // The loader has the index 0.
  const indices = [...table.keys()].slice(1);
  const incomplete = indices.filter((index) => Object.values(load(index) as object).includes(undefined));
  expect(indices.length).toBeGreaterThan(1000);
  expect(incomplete.map((index) => table[index]!.slice(-200))).toEqual([]);
});

test('the dependencies are the packages that dist loads, and the four of the command line', () => {
  const required = new Set<string>();
  for (const name of pathsBelow(dist)) {
    if (!/\.c?js$/.test(name) || /^(?:cache|path)\b/.test(name)) continue;
    // After a quote, the call is in a string. After a dot, it is a method.
    for (const [, id] of readFileSync(join(dist, name), 'utf8').matchAll(/(?<![.\w'`])require\("([^"]+)"\)/g))
      required.add(id!);
  }
  // The loader itself answers for 'bindings'.
  const packages = [...required].filter((id) => !isBuiltin(id) && !id.startsWith('.') && id !== 'bindings');
  const loadedByPath = ['@bokuweb/zstd-wasm'].filter((name) => table.some((code) => code.includes(`"${name}"`)));
  const bundledToo = ['chalk', 'cli-table3', 'commander', 'inquirer'];
  const { dependencies } = JSON.parse(readFileSync(join(projectFolder, 'package.json'), 'utf8'));
  expect(Object.keys(dependencies).sort()).toEqual([...packages, ...loadedByPath, ...bundledToo].sort());
});

const shortestFirst = recordings()
  .filter((recording) => !isByHand(recording))
  .map((recording) => ({ recording, steps: readTranscript(recording.path).steps }))
  .sort((a, b) => a.steps.length - b.steps.length);

/** The shortest recording that compares an answer of the tool. */
function recordingOf(tool: string) {
  const call = new RegExp(`(?:^|\\| )${tool}(?:\\.sh)? `);
  const isCall = (step: Step) => step.kind === 'command' && !isSkipped(step) && call.test(step.text);
  return shortestFirst.find(({ steps }) => steps.some(isCall))?.recording;
}

const { mainModule } = createRequire(import.meta.url)(join(dist, 'libraryLoader.cjs'));
const builtAnswerCall = mainModule.loadAnswerCall();
const toolsByRecording = new Map();
for (const tool of Object.keys(tools)) {
  const recording = recordingOf(tool);
  toolsByRecording.set(recording, [...(toolsByRecording.get(recording) ?? []), tool]);
}

for (const [recording, names] of toolsByRecording) {
  if (!recording) continue;
  test(`the built ${names.join(', ')} answers as in ${recording.profile}/${recording.name}`, async () => {
    const shell = new ReplayShell({
      answer: builtAnswerCall,
      usesScriptClock: needsScriptClock(readTranscript(recording.path)),
    });
    try {
      expect((await replayWith(recording, (command, stdin) => shell.run(command, stdin))).differences).toEqual([]);
    } finally {
      shell.remove();
    }
  });
}

test('a built tool that has no recording answers --help like its sources', async () => {
  const shells = [new ReplayShell({ answer: builtAnswerCall }), new ReplayShell()];
  try {
    for (const shell of shells) await shell.run('kafka-lab init --seed 1');
    for (const command of toolsByRecording.get(undefined).map((name) => `${name} --help`))
      expect(await shells[0]!.print(command), command).toEqual(await shells[1]!.print(command));
  } finally {
    for (const shell of shells) shell.remove();
  }
});
