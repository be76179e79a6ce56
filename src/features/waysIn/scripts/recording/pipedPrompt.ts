import { concatBytes } from '../../../../base/bytes';
import { userText } from '../../../../base/text/userText';
import type { Prompt } from '../../../../host/interfaces/terminal';
import type { CliContext } from '../../../common/command/context';
import { localized } from '../../../common/command/language';
import { continuationPrompt } from '../../shell/promptSteps';

const pollMs = 20;

/** Gives each line of standard input as soon as it has come, so that it is saved before the input ends. */
export class PipedPrompt implements Prompt {
  private bytes: Uint8Array = new Uint8Array();
  private hasEnded = false;
  private lines: readonly string[] = [];
  private nextLine = 0;
  private commandStart = 0;

  constructor(private readonly context: CliContext) {}

  async ask(prompt: string): Promise<{ readonly line: string } | 'interrupted' | undefined> {
    if (prompt !== continuationPrompt) this.commandStart = this.nextLine;
    while (this.nextLine >= this.lines.length && !this.hasEnded) await this.read();
    const line = this.lines[this.nextLine];
    if (line === undefined) return prompt === continuationPrompt ? this.skipOpenLine() : undefined;
    this.nextLine++;
    return { line };
  }

  /** A quote or a loop without its end is a typing error, and must not take the rest of the lesson with it. */
  private skipOpenLine(): 'interrupted' {
    this.nextLine = this.commandStart + 1;
    const note = localized(this.context, [
      'The lesson leaves line {0} out, because its command has no end.',
      this.nextLine,
    ]);
    this.context.err(`kafka-lab: ${note}`);
    return 'interrupted';
  }

  private async read(): Promise<void> {
    const { context } = this;
    await context.streams.waitForInput?.('takeInput');
    const chunk = context.streams.takeInput();
    if (typeof chunk !== 'string') this.bytes = concatBytes([this.bytes, chunk]);
    else this.hasEnded = chunk === 'end' || (await context.pause(pollMs)) === 'interrupted';
    if (chunk === 'nothing') return;
    const lines = userText(this.bytes, '-').split('\n');
    this.lines = this.hasEnded && lines.at(-1) !== '' ? lines : lines.slice(0, -1);
  }
}
