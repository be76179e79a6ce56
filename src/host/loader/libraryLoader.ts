import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import type { AddonLauncher } from './launcher';
import { compilerIfDebugging, loadMain } from './mainModule';

// The loader for a program that imports kafka-lab. It runs the same module table as the command line, but it writes no
// cache and never ends the process.

const moduleBundlePath = join(__dirname, 'modules.js');
const launcher: AddonLauncher = {
  moduleBundlePath,
  // The caller already runs this package's code, so a check of its owner would protect nothing.
  requireTrusted: () => undefined,
  fail: (message) => {
    throw new Error(message);
  },
};
const table = readFileSync(moduleBundlePath, 'latin1').split('\n// next module\n');

export const mainModule = loadMain(
  launcher,
  compilerIfDebugging(launcher) ?? { compile: (index) => runInThisContext(table[index]!, moduleBundlePath) },
);
