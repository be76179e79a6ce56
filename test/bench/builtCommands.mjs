import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

function argumentsOf(checkout, line) {
  const [name, ...argv] = line.split(' ');
  return [resolve(checkout, `dist/bin/${name}.cjs`), ...argv];
}

/** Runs the built commands in a new folder. The words of a command need no quotes. */
export function builtCommands(checkout = join(import.meta.dirname, '../..')) {
  const cwd = mkdtempSync(join(tmpdir(), 'kafka-lab-bench-'));
  return {
    run: (line) =>
      execFileSync(process.execPath, argumentsOf(checkout, line), { cwd, encoding: 'utf8', stdio: 'pipe' }),
    start: (line, stdout = 'ignore') =>
      spawn(process.execPath, argumentsOf(checkout, line), { cwd, stdio: ['ignore', stdout, 'ignore'] }),
    write: (name, text) => writeFileSync(join(cwd, name), text),
    remove: () => rmSync(cwd, { recursive: true }),
  };
}
