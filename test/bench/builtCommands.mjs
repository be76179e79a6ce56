import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

function argumentsOf(line) {
  const [name, ...argv] = line.split(' ');
  return [join(import.meta.dirname, `../../dist/bin/${name}.cjs`), ...argv];
}

/** Runs the built commands in a new folder. The words of a command need no quotes. */
export function builtCommands() {
  const cwd = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
  return {
    run: (line) => execFileSync(process.execPath, argumentsOf(line), { cwd, encoding: 'utf8', stdio: 'pipe' }),
    start: (line, stdout = 'ignore') =>
      spawn(process.execPath, argumentsOf(line), { cwd, stdio: ['ignore', stdout, 'ignore'] }),
    remove: () => rmSync(cwd, { recursive: true }),
  };
}
