import type { Terminal } from '../../interfaces/terminal';
import { pagerFor } from './pager';
import { isTerminal } from './processStreams';
import { ShellPrompt } from './shellPrompt';
import { readTerminalKey, readTerminalLine } from './terminalLines';
import { TerminalScreen } from './terminalScreen';

/** The terminal of this process. */
export const nodeTerminal: Terminal = {
  get columns() {
    return (isTerminal(1) && process.stdout.columns) || undefined;
  },
  readLine: (prompt, meanwhile) => {
    const timer = meanwhile && setInterval(meanwhile.run, meanwhile.intervalMs);
    return readTerminalLine(prompt).finally(() => clearInterval(timer));
  },
  readKey: () => readTerminalKey(),
  ask: async (questions) => (await import('inquirer')).default.prompt(questions),
  openPrompt: (history, completer) => new ShellPrompt(history, completer),
  openScreen: (onEvent) => {
    const screen = new TerminalScreen(onEvent);
    screen.open();
    return screen;
  },
  pagerFor: (argv) => pagerFor(argv),
};
