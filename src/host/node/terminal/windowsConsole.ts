import { fstatSync, writeSync } from 'node:fs';
import type { Interface, Key } from 'node:readline';
import { isatty } from 'node:tty';
import { unlessFailed } from '../../../base/unlessFailed';
import { ConsoleInput } from './consoleInput';

// How the standard streams of Windows differ from those of Unix.

const consoleStreams = new Map<number, boolean>();

/** Whether a standard stream is a console. The device NUL is none. */
export function isConsole(stream: 0 | 1 | 2): boolean {
  if (!consoleStreams.has(stream)) consoleStreams.set(stream, isatty(stream));
  return consoleStreams.get(stream)!;
}

/** What a standard stream is. `fstat` fails for some pipes, and for a stream that the parent has not opened. */
export function windowsStreamKind(stream: 0 | 1 | 2): 'file' | 'pipe' | 'device' {
  if (isConsole(stream)) return 'device';
  const status = unlessFailed(() => fstatSync(stream));
  if (status?.isFile()) return 'file';
  return status?.isCharacterDevice() ? 'device' : 'pipe';
}

/**
 * Writes all bytes. A console would read plain bytes in its code page, and may ignore escape sequences. Node's stream
 * converts both, and it writes to a console at once.
 */
export function writeOnWindows(stream: 1 | 2, bytes: Uint8Array): void {
  if (isConsole(stream)) {
    const tty = stream === 1 ? process.stdout : process.stderr;
    // Writing fails after the user has closed the window. Windows then ends the process.
    if (tty.listenerCount('error') === 0) tty.on('error', () => undefined);
    tty.write(Buffer.from(bytes));
    return;
  }
  try {
    for (let at = 0; at < bytes.length; ) at += writeSync(stream, bytes, at);
  } catch (error) {
    const failure = error as NodeJS.ErrnoException;
    // Some versions of libuv report a closed pipe with one of these codes.
    if (failure.code === 'EOF' || failure.code === 'EAGAIN') failure.code = 'EPIPE';
    throw failure;
  }
}

let input: ConsoleInput | undefined;

/** The typed lines. Undefined if standard input is no console. */
export function consoleInput(): ConsoleInput | undefined {
  if (isConsole(0)) input ??= new ConsoleInput(process.stdin);
  return input;
}

/** Stops the reading of lines that an earlier command of this process has begun. */
export function releaseConsole(): void {
  input?.release();
}

/** Lets Ctrl-Z on an empty line end the input, as Ctrl-D does. */
export function endAtCtrlZ(lines: Interface, keys: NodeJS.ReadableStream): void {
  const onKey = (_: unknown, { ctrl, name }: Key) => {
    if (ctrl && name === 'z' && lines.line === '') lines.close();
  };
  keys.on('keypress', onKey);
  lines.once('close', () => keys.off('keypress', onKey));
}

let language: string | undefined;

/** The language of the user's regional settings, such as "ko". */
export function systemLanguage(): string | undefined {
  language ??= new Intl.Collator().resolvedOptions().locale.split('-')[0];
  return language;
}
