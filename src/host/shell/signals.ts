import { CommandError } from './errors';

/** The signals of Linux. The index is the number. */
export const signalNames: readonly string[] = (
  'EXIT HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU ' +
  'URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'
).split(' ');

/** All that can have a trap. */
export const trapNames: readonly string[] = [...signalNames, 'DEBUG', 'ERR', 'RETURN'];

/** The name in `trapNames` for a text such as term, SIGINT or 9. @throws CommandError */
export function signalNamed(text: string, exitCode = 1): string {
  const name = /^\s*\d+\s*$/.test(text) ? signalNames[Number(text)] : text.toUpperCase().replace(/^SIG/, '');
  if (name !== undefined && trapNames.includes(name)) return name;
  throw new CommandError(`${text}: invalid signal specification`, exitCode);
}

/** The exit code of a command that this signal has ended. */
export const exitCodeFor = (name: string): number => 128 + signalNames.indexOf(name);
