import { basename } from 'node:path';
import { openCodeCache } from './codeCache';
import type { Launcher } from './launcher';
import { compilerIfDebugging, loadMain } from './mainModule';

const usageExitCode = 2;
/** Each of these actions of Kafka's tools has its own cache, so that it does not read the code of the others. */
const commonActions = ['--list', '--describe', '--create', '--alter', '--delete'];

/** Runs main.ts. The modules come from the command's cache if possible. The cache is updated when the command ends. */
export function runProgram(launcher: Launcher): void {
  // The code cache is valid only for the options of V8 with which it was saved, so this comes first.
  avoidHangAtExit();
  const cache = compilerIfDebugging(launcher) ?? openCodeCache(launcher, commandName());
  const { main } = loadMain(launcher, cache) as { main(): void };
  process.on('exit', (exitCode) => {
    // A mistyped subcommand gets no cache.
    if (exitCode === usageExitCode) return;
    cache.save(exitCode === 0 ? process.argv.filter((word) => /^--[a-z.-]+$/.test(word)) : []);
  });
  main();
}

/**
 * Before Node 24, each way to end a process can wait for ever for a thread of Maglev, one of V8's compilers.
 * Node 20 and the later releases of Node 22 are built without it.
 */
function avoidHangAtExit(): void {
  if (!/^2[23]\./.test(process.versions.node)) return;
  const hasMaglev = Boolean(Reflect.get(process.config.variables, 'v8_enable_maglev'));
  if (hasMaglev) (require('node:v8') as typeof import('node:v8')).setFlagsFromString('--no-maglev');
}

/** The name of the cache, such as "kafka-topics-list" or "kafka-lab-status". */
function commandName(): string {
  const [, calledAs = '', firstWord = ''] = process.argv;
  const name = basename(calledAs).replace(/\.(?:cjs|sh|bat)$/, '');
  if (name === 'kafka-lab') return /^[a-z]+$/.test(firstWord) ? `${name}-${firstWord}` : name;
  const action = process.argv.find((word) => commonActions.includes(word));
  return name + (action?.slice(1) ?? '');
}
