import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { unlessFailed } from '../../base/unlessFailed';

/** A text that identifies a process, for `isRunning`. The process id alone may be reused. */
export function processIdentity(pid: number): string {
  return `${pid} ${readProcessStat(pid)?.startTime ?? ''}`;
}

/** Whether the process with this identity runs. By default, zombies and suspended processes do not count. */
export function isRunning(identity: string, orSuspended = false): boolean {
  const [pid, startTime = ''] = identity.split(' ');
  if (existsSync('/proc/self/stat')) {
    const found = readProcessStat(Number(pid));
    // The states T and t mean suspended, Z means zombie, and X means dead.
    return found?.startTime === startTime && !(orSuspended ? /[ZX]/ : /[TtZX]/).test(found.state);
  }
  try {
    process.kill(Number(pid), 0); // Signal 0 does not stop the process. It only tests whether the process exists.
    return orSuspended || Number(pid) === process.pid || !/^\s*[TtZ]/.test(stateFromPs(Number(pid)));
  } catch {
    return false;
  }
}

/** Each timer asks about each consumer, and a start of `ps` takes milliseconds. So a command keeps its answers. */
const knownStates = new Map<number, { readonly state: string; readonly untilMs: number }>();
const stateLifetimeMs = 500;

/** A script may have suspended a process just before its next command. */
export const forgetProcessStates = (): void => knownStates.clear();

/** The state of a process on a system without /proc, such as macOS. It is empty if `ps` fails. */
function stateFromPs(pid: number): string {
  const known = knownStates.get(pid);
  if (known && performance.now() < known.untilMs) return known.state;
  const { spawnSync } = process.getBuiltinModule('node:child_process');
  const state = spawnSync('/bin/ps', ['-o', 'stat=', '-p', String(pid)], { encoding: 'utf8' }).stdout ?? '';
  knownStates.set(pid, { state, untilMs: performance.now() + stateLifetimeMs });
  return state;
}

/** A process's start time on Linux, in ticks since the machine started, and its state. */
function readProcessStat(pid: number): { readonly state: string; readonly startTime: string } | undefined {
  const stat = unlessFailed(() => readFileSync(`/proc/${pid}/stat`, 'latin1'));
  if (stat === undefined) return undefined;
  // Skip the process name, which may have spaces and parentheses. In proc(5), the state is field 3 (here index 0),
  // and the start time is field 22 (here index 19).
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { state: fields[0]!, startTime: fields[19]! };
}

/** See `Processes.namespace`. */
export function processNamespace(): string | undefined {
  return unlessFailed(() => /\d+/.exec(readlinkSync('/proc/self/ns/pid'))?.[0]);
}

export function processExists(pid: number): boolean {
  try {
    process.kill(pid, 0); // Signal 0 only checks that the process exists.
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ESRCH';
  }
}

const neverNotifiedBuffer = new Int32Array(new SharedArrayBuffer(4));

/** Blocks the whole process for this real time (ms). */
export function sleepSync(ms: number): void {
  Atomics.wait(neverNotifiedBuffer, 0, 0, ms);
}
