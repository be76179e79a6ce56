import { timeoutFailedExitCode } from '../../process/exitCodes';
import { CommandError } from '../errors';
import { exitCodeFor, signalNames } from '../signals';
import { durationMs, parseOptions, withBeginnings } from './options';

/** The exit code of GNU's `timeout` after its time limit. */
const timedOutExitCode = 124;
const longNames = { signal: 's', 'kill-after': 'k', 'preserve-status': 'p', foreground: 'f', verbose: 'v' };
/** No cluster's clock gets this far, ms. */
const endlessMs = 1e15;

/** The arguments of `timeout`, for our shell and for a real one. A signal is given as its exit code. */
export interface TimeoutCall {
  readonly words: readonly string[];
  /** The times count from the start. Empty if there is no limit. */
  readonly signals: readonly { readonly afterMs: number; readonly signal: number }[];
  readonly sparesChildren: boolean;
  /** The text for standard error. */
  reportOf(signal: number): string;
  /** Undefined if the command's own exit code applies. */
  exitCodeAfter(lastSignal: number | undefined): number | undefined;
}

const noSignal = exitCodeFor('EXIT');
const [firstRealTime, lastRealTime] = [34, 64];
const otherNames: Readonly<Record<string, string>> = { IOT: 'ABRT', CLD: 'CHLD', POLL: 'IO' };

/** A real-time signal has only its number. */
export const nameOfSignal = (signal: number): string => signalNames[signal - noSignal] ?? `${signal - noSignal}`;

/** GNU's `timeout` knows more names than bash, and takes an exit code such as 143 for its signal. */
function signalOf(text: string): number {
  const name = text.toUpperCase().replace(/^SIG/, '');
  const [, end, distance = 0] = /^RT(MIN(?!-)|MAX(?!\+))([-+]?\d+)?$/.exec(name) ?? [];
  let number = /^\d+$/.test(name) ? Number(name) % noSignal : signalNames.indexOf(otherNames[name] ?? name);
  if (end) number = (end === 'MIN' ? firstRealTime : lastRealTime) + Number(distance);
  if ((!end && number in signalNames) || (number >= firstRealTime && number <= lastRealTime)) return noSignal + number;
  throw new CommandError(`${text}: invalid signal specification`);
}

/** @throws CommandError */
export function parseTimeout(args: readonly string[]): TimeoutCall {
  try {
    const { options, operands } = parseOptions(args, 'fk:ps:v', withBeginnings(longNames));
    const [limit = '', ...words] = operands;
    if (words.length === 0) throw new CommandError('missing operand');
    const lengthMs = (text: string) => (durationMs(text) > 0 ? Math.max(1, Math.round(durationMs(text))) : endlessMs);
    const first = { afterMs: lengthMs(limit), signal: signalOf(options.get('s') ?? 'TERM') };
    const kill = { afterMs: first.afterMs + lengthMs(options.get('k') ?? '0'), signal: exitCodeFor('KILL') };
    return {
      words,
      signals: [first, kill].filter(({ afterMs }) => afterMs < endlessMs),
      sparesChildren: options.has('f'),
      reportOf: (signal) =>
        options.has('v') ? `timeout: sending signal ${nameOfSignal(signal)} to command '${words[0]}'\n` : '',
      exitCodeAfter: (signal) => {
        if (signal === undefined || signal === kill.signal) return signal;
        return options.has('p') ? undefined : timedOutExitCode;
      },
    };
  } catch (error) {
    throw error instanceof CommandError ? new CommandError(error.message, timeoutFailedExitCode) : error;
  }
}
