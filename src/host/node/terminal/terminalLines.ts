import { createInterface } from 'node:readline';
import type { Key, KeyOptions } from '../../interfaces/terminal';
import { endAtCtrlZ } from './windowsConsole';

/** Lines entered so far, for the arrow keys. */
let typedLines: string[] = [];

/** Shows the prompt and reads a line from the terminal; undefined at the end of input. */
export function readTerminalLine(prompt: string): Promise<string | undefined> {
  const lines = createInterface({
    input: process.stdin,
    output: process.stdout,
    history: [...typedLines],
    historySize: 1000,
  });
  if (process.platform === 'win32') endAtCtrlZ(lines, process.stdin);
  lines.on('history', (entries: string[]) => (typedLines = [...entries]));
  return new Promise((resolve) => {
    lines.once('close', () => resolve(undefined));
    lines.question(prompt, (line) => {
      resolve(line);
      lines.close();
    });
  });
}

/** Waits for a key press. Returns 'end' for q, Escape, Ctrl-C and Ctrl-D, and 'on' (continue) for other keys. */
export function readTerminalKey({ keepsText }: KeyOptions = {}): Promise<Key> {
  const { stdin } = process;
  stdin.setRawMode(true);
  return new Promise((resolve) => {
    stdin.once('data', (bytes: Buffer) => {
      stdin.setRawMode(false);
      stdin.pause();
      const typed = bytes.toString();
      if (/^(?:q|\u001b|\u0003|\u0004)$/.test(typed)) return resolve('end');
      if (!keepsText || !/^\s*[!-~]/.test(typed)) return resolve('on');
      stdin.unshift(bytes);
      return resolve('text');
    });
    stdin.resume();
  });
}
