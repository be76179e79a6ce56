import { transfer } from 'comlink';
import { onEngineStart, type RemoteEngine, restartEngine } from '../../page/engineClient';
import { Observable } from '../../page/observable';
import { isDark, language, rememberedChoice, translate } from '../../page/preferences';
import { Dialogue } from '../editor/dialogue';
import { Display } from '../editor/display';
import { OutputQueue } from '../editor/outputQueue';
import type { CommandEnd, EditedFile, TerminalPlace, TerminalSettings, ToPage, ToWorker } from '../messages';
import { scrollByTouch, shareKeysWithBrowser } from './browserKeys';
import { forgetTextInput, forwardTextInput } from './textInput';
import { createXterm, pageTheme, textOf } from './xterm';

/** The engine is restarted if it has not even noticed Ctrl-C after this time, ms. */
const noticeGraceMs = 3000;
/** The same, if it has noticed Ctrl-C but the command goes on. */
const endGraceMs = 15_000;

/** In this mode a terminal also has its rows as text, and announces new output. It makes output slower. */
export const screenReaderMode = rememberedChoice('screenReader', ['off', 'on'], 'off');

/** What a terminal does: it shows a prompt, its command waits for typed text, or its command runs. */
export type TerminalState = 'starting' | 'prompt' | 'reading' | 'running';

export interface TerminalEvents {
  onFocus(): void;
  onPlace(): void;
  onCommandEnd(end: CommandEnd): void;
  /** A command has been waiting for a while, like a consumer. */
  onCommandWaits(): void;
  /** A command opens a file in the editor, and waits until `finish` is called. */
  onEdit(file: EditedFile, finish: () => void): void;
  /** The user typed `exit` or Ctrl-D. */
  onExit(): void;
  /** Returns true if another component takes a text that is pasted at an empty prompt. */
  takesPaste(text: string): boolean;
}

/** One terminal in the page. It keeps its text when the engine restarts. */
export class TerminalView {
  readonly element = document.createElement('div');
  readonly state = new Observable<TerminalState>('starting');
  readonly dialogue: Dialogue;
  /** Whether the running command has been waiting for a while. */
  isTaken = false;
  private readonly xterm = createXterm();
  private readonly queue = new OutputQueue(this.xterm.terminal, () => translate(['[Some output is left out here.]']));
  private readonly display = new Display(this.queue, this.xterm.grid);
  private readonly cleanUps: (() => void)[];
  private port: MessagePort | undefined;
  /** A button has started the command, so the keyboard may be elsewhere. */
  private runsOffered = false;
  private restartTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    public place: TerminalPlace | undefined,
    private readonly events: TerminalEvents,
  ) {
    const { terminal } = this.xterm;
    this.element.className = 'site-terminal-screen';
    this.element.dataset.state = 'starting';
    this.dialogue = new Dialogue(
      this.display,
      (message) => this.send(message),
      () => this.updateState(),
    );
    terminal.onData((data) => this.dialogue.type(data));
    this.cleanUps = [
      this.state.subscribe((state) => (this.element.dataset.state = state)),
      isDark.subscribe(() => this.applyPreferences()),
      screenReaderMode.subscribe(() => this.applyPreferences()),
      language.subscribe(() => {
        this.send({ type: 'settings', settings: this.settings() });
        this.dialogue.renewPrompt();
      }),
      onEngineStart((engine) => this.connect(engine)),
    ];
  }

  mount(parent: HTMLElement): void {
    const { terminal } = this.xterm;
    const { element } = this;
    parent.append(element);
    if (terminal.element) return;
    terminal.open(element);
    this.applyPreferences();
    shareKeysWithBrowser(terminal);
    forwardTextInput(terminal, element);
    scrollByTouch(terminal, element);
    element.addEventListener('focusin', () => this.events.onFocus());
    element.addEventListener('paste', (event) => this.paste(event), { capture: true });
    const sizes = new ResizeObserver(() => this.fit());
    sizes.observe(element);
    this.cleanUps.push(() => sizes.disconnect());
  }

  /** Names the terminal for screen readers. */
  describe(label: string, descriptionId: string): void {
    this.xterm.terminal.textarea?.setAttribute('aria-label', label);
    this.xterm.terminal.textarea?.setAttribute('aria-describedby', descriptionId);
  }

  focus(): void {
    this.xterm.terminal.focus();
  }

  /** Acts like the keyboard. */
  press(data: string): void {
    forgetTextInput(this.xterm.terminal);
    this.xterm.terminal.input(data);
  }

  /** Puts a command at the present or the next prompt. */
  offer(command: string, options: { readonly runs: boolean }): void {
    forgetTextInput(this.xterm.terminal);
    this.xterm.terminal.scrollToBottom();
    this.dialogue.offer(command, options);
    this.runsOffered = options.runs;
  }

  /** Prints a line of the page itself. */
  say(text: string): void {
    this.display.endLine();
    this.display.print(`\u001b[33m${text}\u001b[39m\n`);
  }

  /** The terminal's text, when all that it has received is written. */
  text(): Promise<string> {
    return new Promise((resolve) => this.queue.control('', () => resolve(textOf(this.xterm.terminal))));
  }

  close(): void {
    this.send({ type: 'close' });
    this.port?.close();
    clearTimeout(this.restartTimer);
    for (const cleanUp of this.cleanUps) cleanUp();
    this.xterm.terminal.dispose();
  }

  private connect(engine: RemoteEngine): void {
    if (this.port) this.reportRestart();
    this.port?.close();
    const { port1, port2 } = new MessageChannel();
    this.port = port1;
    port1.onmessage = ({ data }) => this.receive(data as ToPage);
    engine.terminals.open(transfer(port2, [port2]), this.settings(), this.place);
  }

  private reportRestart(): void {
    const wasRunning = this.state.value === 'running' || this.state.value === 'reading';
    const wasInterrupted = this.restartTimer !== undefined;
    this.cancelRestart();
    this.display.closeScreen();
    this.dialogue.stop();
    this.state.set('starting');
    if (wasInterrupted)
      this.say(
        translate(['Ctrl-C had no effect, so all running commands were killed. What earlier commands did is kept.']),
      );
    else if (wasRunning) this.say(translate(['All running commands were killed, also this one.']));
  }

  private send(message: ToWorker): void {
    this.port?.postMessage(message);
    if (message.type !== 'interrupt') return;
    this.queue.skipAhead();
    if (this.state.value !== 'starting') this.restartTimer ??= setTimeout(restartEngine, noticeGraceMs);
  }

  private cancelRestart(): void {
    clearTimeout(this.restartTimer);
    this.restartTimer = undefined;
  }

  private receive(message: ToPage): void {
    switch (message.type) {
      case 'output':
        return this.display.print(message.text);
      case 'read':
        if (message.reading.kind !== 'input') this.cancelRestart();
        if (message.reading.kind === 'command') this.isTaken = false;
        return this.dialogue.receive(message);
      case 'stopReading':
      case 'completions':
        return this.dialogue.receive(message);
      case 'draw':
        return this.display.drawScreen(message.lines);
      case 'closeScreen':
        return this.display.closeScreen();
      case 'clear':
        return this.display.clear(message);
      case 'edit':
        return this.events.onEdit(message.file, () => this.send({ type: 'editorClosed' }));
      case 'interruptSeen':
        if (this.restartTimer === undefined) return;
        this.cancelRestart();
        this.restartTimer = setTimeout(restartEngine, endGraceMs);
        return;
      case 'commandWaits':
        this.isTaken = true;
        return this.events.onCommandWaits();
      case 'commandEnd':
        return this.events.onCommandEnd(message.end);
      case 'place':
        this.place = message.place;
        return this.events.onPlace();
      case 'exit':
        return this.events.onExit();
    }
  }

  private updateState(): void {
    const { kind } = this.dialogue;
    if (kind === 'command') this.runsOffered = false;
    else if (this.runsOffered && (kind === 'question' || kind === 'menu')) this.focus();
    if (kind !== undefined) this.state.set(kind === 'command' ? 'prompt' : 'reading');
    else if (this.state.value !== 'starting') this.state.set('running');
  }

  private paste(event: ClipboardEvent): void {
    event.preventDefault();
    event.stopPropagation();
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (this.dialogue.isAtEmptyPrompt && this.events.takesPaste(text)) return;
    forgetTextInput(this.xterm.terminal);
    this.xterm.terminal.scrollToBottom();
    this.dialogue.paste(text);
  }

  private fit(): void {
    const { terminal } = this.xterm;
    const size = this.xterm.fittingSize();
    if (!size || (size.cols === terminal.cols && size.rows === terminal.rows)) return;
    this.display.resize(() => {
      const { cols, rows } = this.xterm.fittingSize() ?? size;
      // xterm.js fills new rows from the scrollback only if no empty row is below the cursor.
      const { type, cursorY, baseY } = terminal.buffer.active;
      if (type === 'normal' && baseY > 0 && rows > terminal.rows) terminal.resize(terminal.cols, cursorY + 1);
      terminal.resize(cols, rows);
      this.send({ type: 'settings', settings: this.settings() });
    });
  }

  private settings(): TerminalSettings {
    const { columns, rows } = this.xterm.grid;
    return { columns, rows, language: language.value };
  }

  private applyPreferences(): void {
    const { options } = this.xterm.terminal;
    options.theme = pageTheme(isDark.value);
    options.screenReaderMode = screenReaderMode.value === 'on';
  }
}
