import { continuationPrompt } from '../../../features/waysIn/shell/promptSteps';
import type {
  Completer,
  LineHistory,
  Prompt,
  RepeatedWork,
  Screen,
  Terminal,
  TerminalQuestion,
} from '../../../host/interfaces/terminal';
import type { PageLink } from './pageLink';
import { askQuestion } from './questions';

const endingKeys: ReadonlySet<string> = new Set(['q', 'escape', 'ctrl-d']);

/** The host's terminal for the processes of one terminal in the page. */
export class PageTerminal implements Terminal {
  readonly hasGuide = true;
  readonly hasColours = true;

  constructor(private readonly link: PageLink) {}

  get columns(): number {
    return this.link.settings.columns;
  }

  get rows(): number {
    return this.link.settings.rows;
  }

  async readLine(prompt: string, meanwhile?: RepeatedWork): Promise<string | undefined> {
    const reply = await this.link.read({ kind: 'line', prompt }, { meanwhile });
    return typeof reply === 'object' ? reply.line : undefined;
  }

  async readKey(): Promise<'on' | 'end'> {
    const reply = await this.link.read({ kind: 'key' });
    return typeof reply === 'object' && !endingKeys.has(reply.line) ? 'on' : 'end';
  }

  async ask(questions: readonly TerminalQuestion[]): Promise<Record<string, unknown>> {
    const answers: Record<string, unknown> = {};
    for (const question of questions) answers[question.name] = await askQuestion(this.link, question);
    return answers;
  }

  openPrompt(history: LineHistory, completer: Completer): Prompt {
    /** The lines of the present command. Completion needs all of them. */
    let earlierLines = '';
    return {
      ask: async (prompt) => {
        const kind = prompt === continuationPrompt ? 'continuation' : 'command';
        if (kind === 'command') earlierLines = '';
        const reply = await this.link.read(
          { kind, prompt, history: history.lines },
          { completer: (line) => completer(earlierLines + line) },
        );
        if (this.link.isClosed) return undefined;
        if (typeof reply !== 'object') return reply;
        earlierLines += `${reply.line}\n`;
        history.add(reply.line);
        return reply;
      },
    };
  }

  openScreen(onEvent: () => void): Screen & { close(): void } {
    const { link } = this;
    const keys: string[] = [];
    link.onScreenEvent = (key) => {
      if (key !== undefined) keys.push(key);
      onEvent();
    };
    link.send({ type: 'draw', lines: [] });
    return {
      get columns() {
        return link.settings.columns;
      },
      get rows() {
        return link.settings.rows;
      },
      draw: (lines) => link.send({ type: 'draw', lines }),
      takeKeys: () => keys.splice(0),
      close: () => {
        link.onScreenEvent = undefined;
        link.send({ type: 'closeScreen' });
      },
    };
  }

  /** The terminal's scrollback is the pager. */
  pagerFor(): undefined {
    return undefined;
  }
}
