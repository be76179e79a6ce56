import { supportsColor, supportsColorStderr } from 'chalk';
import type { Terminal, TerminalQuestion } from '../../interfaces/terminal';
import { wrappedQuestion } from '../../terminal/wrappedQuestion';
import { pagerFor } from './pager';
import { isTerminal } from './processStreams';
import { ShellPrompt } from './shellPrompt';
import { readTerminalKey, readTerminalLine } from './terminalLines';
import { TerminalScreen } from './terminalScreen';
import { releaseConsole } from './windowsConsole';

const isWindows = process.platform === 'win32';

/** On Windows, an earlier command of this process may still read lines from the console. */
function takeKeyboard(): void {
  if (isWindows) releaseConsole();
}

/** The library's own help is always English. */
function withKeysHelp(question: TerminalQuestion): TerminalQuestion {
  if (question.type !== 'select') return question;
  const theme = { ...question.theme, style: { keysHelpTip: () => question.keysHelp } };
  return { ...question, theme };
}

export const nodeTerminal: Terminal = {
  get columns() {
    return (isTerminal(1) && process.stdout.columns) || undefined;
  },
  get rows() {
    return (isTerminal(1) && process.stdout.rows) || undefined;
  },
  get hasColours() {
    return (isTerminal(1) ? supportsColor : supportsColorStderr) !== false;
  },
  endsInputWithCtrlZ: isWindows,
  readLine: (prompt, meanwhile) => {
    takeKeyboard();
    const timer = meanwhile && setInterval(meanwhile.run, meanwhile.intervalMs);
    return readTerminalLine(prompt).finally(() => clearInterval(timer));
  },
  readKey: (options) => {
    takeKeyboard();
    return readTerminalKey(options);
  },
  ask: async (questions) => {
    takeKeyboard();
    const shown = questions.map((question) => withKeysHelp(wrappedQuestion(question, nodeTerminal.columns)));
    return (await import('inquirer')).default.prompt(shown);
  },
  openPrompt: (history, completer) => {
    const prompt = new ShellPrompt(history, completer);
    return {
      ask: (text) => {
        takeKeyboard();
        return prompt.ask(text);
      },
    };
  },
  openScreen: (onEvent) => {
    takeKeyboard();
    const screen = new TerminalScreen(onEvent);
    screen.open();
    return screen;
  },
  pagerFor: (argv) => pagerFor(argv),
};
