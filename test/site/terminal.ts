import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';

declare global {
  /** The page offers the text of its terminals to tests. */
  function kafkaLabTerminalText(index: number): Promise<string>;
}

/** A terminal of the page, as a user works with it. */
export class SiteTerminal {
  readonly screen: Locator;

  /** @param index 0 for the first terminal, 1 for the second one */
  constructor(
    readonly page: Page,
    private readonly index = 0,
  ) {
    this.screen = page.locator('.site-terminal-screen').nth(index);
  }

  /** All text with the scrollback. Wrapped lines are joined, and tabs are spaces. */
  text(): Promise<string> {
    return this.page.evaluate((index) => kafkaLabTerminalText(index), this.index);
  }

  /** The last line, which is the prompt with the typed text while no command runs. */
  async lastLine(): Promise<string> {
    return (await this.text()).split('\n').at(-1)!;
  }

  async waitForText(expected: string | RegExp): Promise<void> {
    await expect.poll(() => this.text()).toMatch(expected);
  }

  /** Waits for the shell's prompt, or until a command waits for typed text or an answer ('reading'). */
  async waitFor(...states: readonly ('prompt' | 'reading' | 'running')[]): Promise<void> {
    const selector = states.map((state) => `[data-state="${state}"]`).join(',');
    await this.screen.and(this.page.locator(selector)).waitFor({ state: 'attached' });
  }

  /** Presses keys, such as 'Tab' or 'Control+c'. */
  async press(...keys: readonly string[]): Promise<void> {
    await this.screen.locator('textarea').focus();
    for (const key of keys) await this.page.keyboard.press(key);
  }

  /** Types a text key by key. */
  async type(text: string): Promise<void> {
    await this.press();
    await this.page.keyboard.type(text);
  }

  async paste(text: string): Promise<void> {
    await this.screen.locator('textarea').evaluate((field, pasted) => {
      const event = new Event('paste', { bubbles: true, cancelable: true });
      field.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => pasted } }));
    }, text);
  }

  /** Enters a command or an answer, and does not wait for its result. A command may have several lines. */
  async enter(line: string): Promise<void> {
    await this.waitFor('prompt', 'reading');
    await this.paste(line);
    await this.press('Enter');
  }

  /** Enters a command or an answer, and returns what is printed until the next prompt. It ends early at a question. */
  async run(line: string): Promise<string> {
    const earlier = (await this.textAtRest()).replace(/[^\n]*$/, '');
    await this.enter(line);
    const text = await this.textAtRest();
    // A full scrollback drops its oldest lines, so the command is no longer where the prompt was.
    const commandStart = text.startsWith(earlier) ? earlier.length : Math.max(0, text.lastIndexOf(`$ ${line}`));
    const lines = text.slice(commandStart).split('\n').slice(line.split('\n').length);
    return ((await this.isAtPrompt()) ? lines.slice(0, -1) : lines).join('\n');
  }

  private async isAtPrompt(): Promise<boolean> {
    return (await this.screen.getAttribute('data-state')) === 'prompt';
  }

  /** The text when the terminal waits for the user. A terminal hides its prompt while it changes its size. */
  private async textAtRest(): Promise<string> {
    await this.waitFor('prompt', 'reading');
    if (!(await this.isAtPrompt())) return this.text();
    let text = '';
    await expect.poll(async () => (text = await this.text())).toMatch(/(?:^|\s)\$(?: [^\n]*)?$/);
    return text;
  }
}
