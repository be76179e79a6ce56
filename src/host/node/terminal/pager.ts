import { spawnSync } from 'node:child_process';
import type { Pager } from '../../interfaces/terminal';

/** The commands of kafka-lab whose output may be long. */
const pagedCommands: ReadonlySet<string> = new Set(['status', 'events', 'ledger', 'metadata']);

/**
 * Shows a command's output through the user's `$PAGER`. Prints it directly if it fits into the terminal, or if the
 * pager fails.
 * @param chunks the command's whole output, in the pieces in which it was written
 * @param write prints a text directly
 */
function show(chunks: readonly string[], pager: string, write: (text: string) => void): void {
  const text = chunks.join('');
  const height = text.split('\n').length;
  const isLong = height > (process.stdout.rows ?? Number.POSITIVE_INFINITY);
  // Options for the pager `less`. R shows colours, F ends it if the text fits, and X keeps the text on the screen.
  const env = { ...process.env, LESS: process.env.LESS ?? 'FRX' };
  // The `more` of Windows reads its input in the console's code page, and prints colour codes as text.
  const wouldGarble = process.platform === 'win32' && /\bmore(?:\.com)?\b/i.test(pager) && /[^\n\t -~]/.test(text);
  const isShown =
    isLong &&
    !wouldGarble &&
    spawnSync(pager, { shell: true, input: text, stdio: ['pipe', 'inherit', 'inherit'], env }).status === 0;
  if (!isShown) write(text);
}

/** Undefined without `$PAGER`, and for commands with short output. */
export function pagerFor(argv: readonly string[]): Pager | undefined {
  const { PAGER: pager } = process.env;
  if (!pager || !pagedCommands.has(argv[0] ?? '')) return undefined;
  const chunks: string[] = [];
  return { add: (text) => void chunks.push(text), end: (write) => show(chunks, pager, write) };
}
