import { dirname } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { shellQuote } from '../../../src/base/text/shell';
import { type Printed, ReplayShell } from '../../conformance/replayShell';
import { BrowserShell, type Tab } from './browserShell';

/** The site's shell and bash with the command line. Their folders have the same path, so no output needs a mask. */
export class Twins {
  private constructor(
    readonly browser: BrowserShell,
    readonly commandLine: ReplayShell,
  ) {}

  /** Opens both shells until the end of the current test. */
  static async open(tab: Tab, { usesScriptClock = false } = {}): Promise<Twins> {
    const commandLine = new ReplayShell({ usesScriptClock });
    onTestFinished(() => commandLine.remove());
    const folder = outputOf(await commandLine.print('pwd')).trim();
    const browser = await BrowserShell.open(tab, folder);
    onTestFinished(() => browser.remove());
    // Finished labs and drills are remembered there.
    const dataFolder = `${dirname(folder)}/data`;
    vi.stubEnv('XDG_DATA_HOME', dataFolder);
    onTestFinished(() => void vi.unstubAllEnvs());
    outputOf(await browser.print(`export XDG_DATA_HOME=${shellQuote(dataFolder)}`));
    return new Twins(browser, commandLine);
  }

  /** Runs a command in both, and returns the browser's answer. The test fails at its end if the answers differ. */
  async print(command: string, stdin = ''): Promise<Printed> {
    const [inBrowser, expected] = await Promise.all([
      this.browser.print(command, stdin),
      this.commandLine.print(command, stdin),
    ]);
    expect.soft(inBrowser, command).toEqual(expected);
    return inBrowser;
  }

  /** Like `print`, for a command that must succeed. Returns its standard output. */
  async succeed(command: string): Promise<string> {
    return outputOf(await this.print(command), command);
  }
}

/** The standard output of a command that must have succeeded. */
export function outputOf({ stdout, stderr, exitCode }: Printed, command = ''): string {
  expect(exitCode, `${command}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}
