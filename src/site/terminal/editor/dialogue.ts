import type { Reading, Reply, ToPage, ToWorker } from '../messages';
import { candidateLines, commonCompletion } from './completion';
import type { Display, EditedText } from './display';
import { type Key, parseKeys, pastedKeys, plainText } from './keys';
import { LineEditor } from './lineEditor';
import { Menu } from './menu';
import { safeText } from './safeOutput';
import { isTranscript, pastedCommands } from './transcript';

export type DialogueMessage = Extract<ToPage, { type: 'read' | 'stopReading' | 'completions' }>;

interface OpenReading {
  readonly id: number;
  readonly reading: Reading;
  readonly editor: LineEditor;
  readonly menu: Menu | undefined;
  /** Keys wait while the worker looks for completions, so that fast typing gives the same line as slow typing. */
  isCompleting: boolean;
}

/** What the user types in a terminal. It edits lines in the page, so typing also works while the worker is busy. */
export class Dialogue {
  private open: OpenReading | undefined;
  /** Keys that no reading has used yet. */
  private typedAhead: Key[] = [];
  /** Commands of other components. Each waits for a prompt. */
  private commands: { readonly text: string; readonly runs: boolean }[] = [];
  /** The history of the commands that have a prompt of their own. */
  private readonly typedLines: string[] = [];
  /** What the user had typed when a prompt was taken away. The next prompt begins with it. */
  private draft = '';
  /** The last command that a click has put at the prompt. Unless the user changes it, it is no draft. */
  private clickedCommand = '';
  /** The unsent text ends with a pasted block of whole lines. The next paste then begins a new line. */
  private endsWithBlock = false;

  /** @param onChange called after a reading may have begun or ended */
  constructor(
    private readonly display: Display,
    private readonly send: (message: ToWorker) => void,
    private readonly onChange: () => void,
  ) {}

  /** What the terminal waits for. Undefined while a command works. */
  get kind(): Reading['kind'] | undefined {
    return this.open?.reading.kind;
  }

  /** Whether the shell's prompt is open, and the user has typed nothing yet. */
  get isAtEmptyPrompt(): boolean {
    return this.kind === 'command' && this.open?.editor.text === '';
  }

  receive(message: DialogueMessage): void {
    if (message.type === 'completions') {
      if (message.id === this.open?.id) this.complete(this.open, message.candidates, message.replaced);
    } else {
      this.stop();
      if (message.type === 'read') this.begin(message.id, message.reading);
    }
    this.proceed();
  }

  /** Ends the reading without a reply. What the user has typed waits for the next one. */
  stop(): void {
    const text = this.open?.editor.text ?? '';
    if (this.open?.reading.kind === 'command') this.keepDraft(this.open);
    else if (text !== '') this.typedAhead.unshift({ name: 'text', text });
    this.close();
  }

  /** @param data what the terminal sends for the keyboard */
  type(data: string): void {
    this.endsWithBlock = false;
    for (const key of parseKeys(data)) {
      if (key.name === 'ctrl-c') this.interrupt();
      else if (this.display.hasScreen) this.send({ type: 'key', name: key.text ?? key.name });
      else this.typedAhead.push(key);
      this.proceed();
    }
  }

  /** The shell gets all lines as one text, which Enter runs. Other commands get each line at once. */
  paste(text: string): void {
    if (this.display.hasScreen) return;
    const plain = plainText(text);
    // While a command works, only the text shows whether it is meant for the next prompt.
    const isForPrompt = this.kind === 'command' || (this.kind === undefined && isTranscript(plain));
    const isForShell = isForPrompt || this.kind === 'continuation';
    const commands = isForPrompt ? pastedCommands(plain) : plain;
    const keys = isForShell ? [{ name: 'text', text: commands }] : pastedKeys(plain);
    // While a command works, the user sees no line that a second paste could continue.
    const isBlock = this.kind === undefined || (isForPrompt && plain.endsWith('\n'));
    if (this.endsWithBlock) this.typedAhead.push({ name: 'text', text: '\n' });
    this.typedAhead = this.typedAhead.concat(keys);
    this.endsWithBlock = isBlock && keys.at(-1)?.name === 'text';
    this.proceed();
  }

  /** Puts a command at the present or the next prompt. An open question is cancelled. */
  offer(command: string, { runs }: { readonly runs: boolean }): void {
    this.commands.push({ text: pastedCommands(plainText(command)), runs });
    if (this.kind === 'continuation' || this.kind === 'question' || this.kind === 'menu') this.cancel();
    this.proceed();
  }

  /** Removes and returns the offered commands that still wait for a prompt. */
  takeOffered(): readonly { readonly text: string; readonly runs: boolean }[] {
    return this.commands.splice(0);
  }

  /** Asks for a new prompt in place of the present one, whose text may be out of date. */
  renewPrompt(): void {
    if (this.open?.reading.kind !== 'command') return;
    this.keepDraft(this.open);
    this.reply({ line: '' });
  }

  /** The answer to a Tab would come too late for this prompt, so the next prompt asks again. */
  private keepDraft({ editor, isCompleting }: OpenReading): void {
    this.draft = editor.text;
    if (isCompleting) this.typedAhead.unshift({ name: 'tab' });
  }

  private begin(id: number, reading: Reading): void {
    const ownHistory = reading.kind === 'line' ? this.typedLines : [];
    const history = reading.kind === 'command' ? reading.history.map(plainText) : ownHistory;
    const menu =
      reading.kind === 'menu'
        ? new Menu(
            safeText(reading.title),
            reading.choices.map(({ name }) => safeText(name)),
            reading.selected,
          )
        : undefined;
    this.open = { id, reading, editor: new LineEditor(history), menu, isCompleting: false };
    if (reading.kind === 'command') {
      this.display.endLine();
      this.open.editor.replace(this.draft);
      this.draft = '';
    } else if (this.commands.length > 0 && (menu || reading.kind === 'question')) this.cancel();
    this.onChange();
  }

  /** Gives the waiting commands and keys to the open reading, and shows the result. */
  private proceed(): void {
    const command = this.kind === 'command' && this.commands.shift();
    if (command && this.open) {
      const { text } = this.open.editor;
      if (command.runs) this.draft = text === this.clickedCommand || text === command.text ? '' : text;
      else {
        this.clickedCommand = command.text;
        this.endsWithBlock = false;
      }
      this.open.editor.replace(command.text);
      if (command.runs) this.submit(this.open);
    }
    while (this.open && !this.open.isCompleting && this.typedAhead.length > 0)
      this.press(this.open, this.typedAhead.shift()!);
    this.display.edit(this.open && editedText(this.open));
  }

  private press(open: OpenReading, key: Key): void {
    const { reading, editor, menu } = open;
    if (reading.kind === 'key') this.reply({ line: key.text ?? key.name });
    else if (key.name === 'ctrl-l') this.display.clear({ keepsScrollback: true });
    else if (reading.kind === 'menu' && key.name === 'return')
      this.reply({ line: reading.choices[menu!.selected]!.value });
    else if (menu) menu.press(key);
    else if (key.name === 'return') this.submit(open);
    else if (key.name === 'ctrl-d' && editor.text === '') this.reply(undefined, this.echo(open, ''));
    else if (key.name === 'ctrl-d' && reading.kind === 'input' && editor.after === '') this.submit(open);
    else if (key.name === 'tab' && reading.kind !== 'input') this.requestCompletions(open);
    else editor.press(key);
  }

  private requestCompletions(open: OpenReading): void {
    if (open.reading.kind !== 'command' && open.reading.kind !== 'continuation') return;
    open.editor.press({ name: 'escape' });
    open.isCompleting = true;
    this.send({ type: 'complete', id: open.id, line: open.editor.before });
  }

  private complete(open: OpenReading, candidates: readonly string[], replaced: string): void {
    open.isCompleting = false;
    const text = commonCompletion(candidates, replaced);
    if (text !== '') open.editor.press({ name: 'text', text });
    else if (candidates.length > 1)
      this.display.print(`${this.echo(open, '')}${candidateLines(candidates, this.display.grid.columns).join('\n')}\n`);
  }

  private submit(open: OpenReading): void {
    const line = open.editor.text;
    if (open.reading.kind === 'line' && line !== '') this.typedLines.push(line);
    // The worker prints a question again, together with its answer.
    this.reply({ line }, open.reading.kind === 'question' ? '' : this.echo(open, ''));
  }

  private interrupt(): void {
    const { kind } = this;
    this.typedAhead = [];
    this.commands = [];
    if (kind !== undefined) this.cancel();
    else if (!this.display.hasScreen) this.display.print('^C\n');
    if (kind === undefined || kind === 'input') this.send({ type: 'interrupt' });
  }

  private cancel(): void {
    const open = this.open!;
    const { reading } = open;
    this.reply('interrupted', reading.kind === 'menu' ? `${reading.title} ^C\n` : this.echo(open, '^C'));
  }

  private echo({ reading, editor }: OpenReading, end: string): string {
    return `${promptOf(reading)}${editor.text}${end}\n`;
  }

  private reply(reply: Reply, echo = ''): void {
    const { id } = this.open!;
    this.close();
    this.display.print(echo);
    this.send({ type: 'reply', id, reply });
  }

  private close(): void {
    this.open = undefined;
    this.display.edit(undefined);
    this.onChange();
  }
}

const promptOf = (reading: Reading) => ('prompt' in reading ? safeText(reading.prompt) : '');

function editedText({ reading, editor, menu }: OpenReading): EditedText | undefined {
  if (reading.kind === 'key') return undefined;
  if (menu) return { before: menu.before, after: menu.after, followsOutput: false };
  const prompt = editor.searched === undefined ? promptOf(reading) : `(Ctrl-R) '${editor.searched}': `;
  const followsOutput = reading.kind === 'input' || reading.kind === 'line';
  return { before: prompt + editor.before, after: editor.after, followsOutput };
}
