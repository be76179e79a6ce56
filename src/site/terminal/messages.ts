import type { Environment } from '../../host/interfaces/processes';

// The page edits lines, so typing works while the engine is busy. The engine asks for one line at a time. The worker
// cannot block, so a command awaits `Streams.waitForInput` before it reads.

/** An entry of a menu. */
export interface Choice {
  readonly value: string;
  readonly name: string;
}

/** What a terminal in the page waits for the user to enter. */
export type Reading =
  /** A command for the shell, or a further line of it. It has the shell's history and Tab completion. */
  | { readonly kind: 'command' | 'continuation'; readonly prompt: string; readonly history: readonly string[] }
  /** A line for a command that has a prompt of its own, or the answer to a question. */
  | { readonly kind: 'line' | 'question'; readonly prompt: string }
  /** A line of standard input. Ctrl-C goes to the running command. */
  | { readonly kind: 'input' }
  /** The reply is the key's name, or its text. */
  | { readonly kind: 'key' }
  /** The reply is the value of a choice. */
  | { readonly kind: 'menu'; readonly title: string; readonly choices: readonly Choice[]; readonly selected: number };

/** What the user has entered: a line, Ctrl-C, or undefined for Ctrl-D. */
export type Reply = { readonly line: string } | 'interrupted' | undefined;

/** What commands must know about the page. */
export interface TerminalSettings {
  readonly columns: number;
  readonly rows: number;
  readonly language: string;
}

/** Where the commands of a terminal run. */
export interface TerminalPlace {
  readonly folder: string;
  readonly environment: Environment;
}

export interface CommandEnd {
  readonly line: string;
  readonly exitCode: number;
}

/** A file that a command opens in the page's editor. It may not exist yet. */
export interface EditedFile {
  readonly name: string;
  readonly path: string;
  readonly text: string;
}

/** A message from the worker to a terminal in the page. */
export type ToPage =
  | { readonly type: 'output'; readonly text: string }
  | { readonly type: 'read'; readonly id: number; readonly reading: Reading }
  | { readonly type: 'stopReading' }
  | { readonly type: 'completions'; readonly id: number; readonly candidates: string[]; readonly replaced: string }
  | { readonly type: 'draw'; readonly lines: readonly string[] }
  | { readonly type: 'closeScreen' }
  | { readonly type: 'clear'; readonly keepsScrollback: boolean }
  | { readonly type: 'edit'; readonly file: EditedFile }
  | { readonly type: 'interruptSeen' }
  /** The command has been running for a while, and it waits, like a consumer. */
  | { readonly type: 'commandWaits' }
  | { readonly type: 'commandEnd'; readonly end: CommandEnd }
  | { readonly type: 'place'; readonly place: TerminalPlace }
  | { readonly type: 'exit' };

/** A message from a terminal in the page to the worker. */
export type ToWorker =
  | { readonly type: 'settings'; readonly settings: TerminalSettings }
  | { readonly type: 'reply'; readonly id: number; readonly reply: Reply }
  | { readonly type: 'complete'; readonly id: number; readonly line: string }
  | { readonly type: 'key'; readonly name: string }
  | { readonly type: 'interrupt' }
  | { readonly type: 'editorClosed' }
  | { readonly type: 'close' };

/** One end of a terminal's own MessageChannel. Its messages keep their order, and need no answers. */
export interface TerminalPort {
  postMessage(message: ToPage | ToWorker): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  start(): void;
  close(): void;
}

/** The engine's service `terminals`. */
export interface Terminals {
  /**
   * Starts the prompt for a terminal of the page.
   * @param place where it starts. Default: the user's folder
   */
  open(port: TerminalPort, settings: TerminalSettings, place: TerminalPlace | undefined): void;
}
