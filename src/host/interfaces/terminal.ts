/** The interface through which a full-screen command uses the terminal. */
export interface Screen {
  readonly columns: number;
  readonly rows: number;
  /** Shows these lines from the top. They must fit, and may only have control sequences for colours. */
  draw(lines: readonly string[]): void;
  /** The keys since the last call: a typed character, or a name such as "up", "pagedown", "return" or "ctrl-c". */
  takeKeys(): readonly string[];
}

/**
 * The completions for a line up to the cursor: candidates for the last word, and the part of the line that they
 * replace.
 */
export type Completer = (line: string) => Promise<readonly [candidates: string[], replaced: string]>;

/** The lines that the user has typed, oldest first. */
export interface LineHistory {
  readonly lines: readonly string[];
  add(line: string): void;
}

/** The prompt of `kafka-lab shell`. */
export interface Prompt {
  /** Shows the prompt and reads a line. Returns 'interrupted' after Ctrl-C, and undefined at the end of input. */
  ask(prompt: string): Promise<{ readonly line: string } | 'interrupted' | undefined>;
}

/** Collects a command's output. `end` shows it page by page, or passes it to `write`. */
export interface Pager {
  add(text: string): void;
  end(write: (text: string) => void): void;
}

/** A question whose answer is returned under `name`. */
export type TerminalQuestion = {
  readonly name: string;
  readonly message: string;
  /** The sign before the question, also after the answer. */
  readonly theme?: { readonly prefix?: string };
} & (
  | { readonly type: 'input'; readonly default?: string; readonly validate?: (text: string) => true | string }
  | {
      readonly type: 'select';
      /** Names the keys of the menu, in the language of the question. */
      readonly keysHelp: string;
      /** A menu with more entries may scroll. */
      readonly pageSize?: number;
      readonly default?: string;
      /** After the answer, `short` replaces the `name` of the chosen entry. */
      readonly choices: readonly { readonly value: string; readonly name: string; readonly short?: string }[];
    }
);

/** Work that a command repeats while it waits for a line. */
export interface RepeatedWork {
  readonly intervalMs: number;
  readonly run: () => void;
}

/** The user's terminal. A command uses it only if its `Streams` say that it has one. */
export interface Terminal {
  /** Undefined if the terminal does not report its width. */
  readonly columns: number | undefined;
  /** Undefined if the terminal does not report its height. */
  readonly rows?: number | undefined;
  readonly hasColours: boolean;
  /** A typed input ends with Ctrl-Z and Enter, not with Ctrl-D. */
  readonly endsInputWithCtrlZ?: boolean;
  /** The page's guide is beside the terminal. It shows the current lab, drill or exam. */
  readonly hasGuide?: boolean;
  /** Shows the prompt and reads a line; undefined at the end of input. */
  readLine(prompt: string, meanwhile?: RepeatedWork): Promise<string | undefined>;
  /** Waits for a key. Returns 'end' for q, Escape, Ctrl-C and Ctrl-D, and 'on' (continue) for other keys. */
  readKey(options?: KeyOptions): Promise<Key>;
  /** @throws an Error with the name ExitPromptError after Ctrl-C */
  ask(questions: readonly TerminalQuestion[]): Promise<Readonly<Record<string, unknown>>>;
  openPrompt(history: LineHistory, completer: Completer): Prompt;
  /** Takes the whole terminal until `close`. `onEvent` is called at each key, and when the size changes. */
  openScreen(onEvent: () => void): Screen & { close(): void };
  /** The pager for a command of kafka-lab; undefined if its output is printed directly. */
  pagerFor(argv: readonly string[]): Pager | undefined;
}

export type Key = 'on' | 'end' | 'text';

export interface KeyOptions {
  /** The beginning of a command gives 'text' instead of 'on', and stays in the input for the next reader. */
  readonly keepsText?: boolean;
}
