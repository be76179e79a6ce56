import { CommandError } from '../errors';
import { exitCodeFor, signalNamed, signalNames } from '../signals';
import { durationMs, parseOptions } from './options';

/** The exit codes of GNU's `timeout`. */
const exitCodes = { timedOut: 124, wrongUse: 125 } as const;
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

export const nameOfSignal = (signal: number): string => signalNames.find((name) => exitCodeFor(name) === signal)!;

/** @throws CommandError */
export function parseTimeout(args: readonly string[]): TimeoutCall {
  try {
    const { options, operands } = parseOptions(args, 'fk:ps:v', longNames);
    const [limit = '', ...words] = operands;
    if (words.length === 0) throw new CommandError('missing operand');
    const lengthMs = (text: string) => (durationMs(text) > 0 ? Math.max(1, Math.round(durationMs(text))) : endlessMs);
    const first = { afterMs: lengthMs(limit), signal: exitCodeFor(signalNamed(options.get('s') ?? 'TERM')) };
    const kill = { afterMs: first.afterMs + lengthMs(options.get('k') ?? '0'), signal: exitCodeFor('KILL') };
    return {
      words,
      signals: [first, kill].filter(({ afterMs }) => afterMs < endlessMs),
      sparesChildren: options.has('f'),
      reportOf: (signal) =>
        options.has('v') ? `timeout: sending signal ${nameOfSignal(signal)} to command '${words[0]}'\n` : '',
      exitCodeAfter: (signal) => {
        if (signal === undefined || signal === kill.signal) return signal;
        return options.has('p') ? undefined : exitCodes.timedOut;
      },
    };
  } catch (error) {
    throw error instanceof CommandError ? new CommandError(error.message, exitCodes.wrongUse) : error;
  }
}
