import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { storyEnd, storySteps } from '../../src/site/lesson/story';
import { SiteTerminal } from './terminal';

/** A user of the site, with the guide, the terminal and the dialogs. */
export class Visitor {
  readonly terminal: SiteTerminal;
  readonly guide: Locator;
  /** The dialog that is on top. */
  readonly dialog: Locator;

  constructor(readonly page: Page) {
    this.terminal = new SiteTerminal(page);
    this.guide = page.locator('.site-guide');
    this.dialog = page.locator('dialog').last();
  }

  async press(name: string | RegExp, scope: Locator | Page = this.page): Promise<void> {
    await scope.getByRole('button', { name, exact: true }).first().click();
  }

  /** Chooses an entry of the header's menu. */
  async choose(name: string): Promise<void> {
    await this.press('Menu');
    await this.press(name);
  }

  async waitForText(scope: Locator, text: string | RegExp): Promise<void> {
    await expect.poll(() => scope.textContent()).toMatch(text);
  }

  /** The lesson as the engine has it. The guide may still show an earlier state. */
  async lesson() {
    const answer = await this.page.evaluate(() => kafkaLabEngine().lessons.current(undefined));
    return answer.ok ? answer.value : undefined;
  }

  /** Clicks the button of each step of the first visit's story. */
  async playStory(): Promise<void> {
    for (const { title } of storySteps) {
      await this.guide.getByRole('heading', { name: title[0] }).waitFor();
      await this.guide.locator('.site-story-button').click();
    }
    await this.guide.getByRole('heading', { name: storyEnd.title[0] }).waitFor();
    await this.terminal.waitFor('prompt');
  }

  /** Runs the next command of a lab's step with the guide's button, and waits for its tick. */
  async runNext(label = 'Run'): Promise<void> {
    const ticks = this.guide.locator('[data-state="finished"], [data-state="failed"]');
    const count = await ticks.count();
    if (await this.guide.locator('[data-state="next"] > .site-own-command').isVisible()) {
      await this.press(/^(?:Which tool\?|도구 힌트)$/);
      await this.press(/^(?:Show the command|명령 보기)$/);
    }
    await this.press(label);
    await ticks.nth(count).waitFor();
  }

  /** Clicks a command in the guide, and presses Enter at the prompt. */
  async runCommand(button: Locator): Promise<void> {
    await this.terminal.waitFor('prompt', 'reading');
    const lastWord = (await button.textContent())!.split(/\s/).at(-1)!;
    await button.click();
    await expect.poll(() => this.terminal.lastLine()).toContain(lastWord);
    await this.page.keyboard.press('Enter');
    await this.terminal.waitForText(/\$ ?$/);
  }

  async download(name: string | RegExp, scope?: Locator): Promise<{ name: string; buffer: Buffer }> {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.press(name, scope)]);
    return { name: download.suggestedFilename(), buffer: readFileSync(await download.path()) };
  }

  /** Drops a file on the page, and waits until the dialog lists it. */
  async drop(name: string, content: Buffer | string): Promise<void> {
    await this.page.evaluate(
      ([fileName, base64]) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (each) => each.charCodeAt(0))], fileName));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      },
      [name, Buffer.from(content).toString('base64')] as const,
    );
    await this.waitForText(this.dialog, new RegExp(`Added: ${name.split('.')[0]}`));
  }
}
