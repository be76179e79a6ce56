import '../../../../useNodeHost';
import { cpSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { runCommand } from '../../../../../src/entry/commands';
import { currentHost, useHost } from '../../../../../src/host/host';
import { portableShell } from '../../../../../src/host/portableShell';
import { innerInvocation, runWithInvocation } from '../../../../../src/host/process/commandState';
import { capturingStreams } from '../../../../../src/host/terminal/streams';

/** `kafka-lab shell` in this process, on a made-up terminal of 80 columns. It ends with the test. */
export class TypedShell {
  readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'kafka-lab-prompt-')));
  readonly home = join(this.folder, 'work', '.kafka-lab');
  /** The text of the prompt that waits. */
  prompt = '';
  printed = '';
  /** What the learner answers to each question. */
  answer = '';
  menuChoices: number[] = [];
  private onPrompt = () => {};
  private giveLine: (line: { line: string } | undefined) => void = () => {};
  private ended: Promise<unknown> = Promise.resolve();

  static async open(variables = {}, argv = ['shell']): Promise<TypedShell> {
    const shell = new TypedShell();
    await shell.start(variables, argv);
    return shell;
  }

  private start(variables: object, argv: string[]): Promise<void> {
    const host = currentHost();
    const ask = (prompt: string) =>
      new Promise((resolve) => {
        this.prompt = prompt;
        this.giveLine = resolve;
        this.onPrompt();
      });
    const terminal = {
      columns: 80,
      openPrompt: () => ({ ask }),
      ask: async () => ({ answer: this.answer, id: this.menuChoices.shift() }),
      readKey: async () => 'on',
      pagerFor: () => undefined,
    };
    useHost(Object.create(host, { terminal: { value: terminal }, shell: { value: portableShell() } }));
    onTestFinished(async () => {
      await this.close();
      useHost(host);
      rmSync(this.folder, { recursive: true });
    });
    host.files.makeFolder(join(this.folder, 'work'));
    const environment = { XDG_DATA_HOME: this.folder, NO_COLOR: '1', KAFKA_LAB_NO_HINTS: '1', KAFKA_LAB_DEBUG: '1' };
    const state = innerInvocation({
      folder: join(this.folder, 'work'),
      environment: { ...environment, ...variables },
      ownsProcess: false,
    });
    const captured = capturingStreams(new Uint8Array(), (_, text) => {
      this.printed += text;
    });
    const streams = { ...captured, isTerminal: () => true, shownColumns: 80 };
    return new Promise((resolve, reject) => {
      this.onPrompt = resolve;
      this.ended = runWithInvocation(state, () => runCommand('kafka-lab', argv, streams));
      this.ended.then(() => this.onEnd(), reject);
    });
  }

  private onEnd = () => {};

  async close(): Promise<void> {
    this.giveLine(undefined);
    await this.ended;
  }

  /** Returns what appears before the next prompt. */
  async type(command: string): Promise<string> {
    this.printed = '';
    for (const line of command.split('\n'))
      await new Promise<void>((resolve, reject) => {
        this.onPrompt = resolve;
        this.onEnd = () => reject(new Error(`the shell has ended: ${this.printed}`));
        this.giveLine({ line });
      });
    return this.printed;
  }

  async typeAll(...commands: readonly string[]): Promise<string> {
    let printed = '';
    for (const command of commands) printed = await this.type(command);
    return printed;
  }

  /** Returns a function that brings back the labs' folders of this moment. */
  checkpoint(): () => void {
    const [labs, copy] = [join(this.home, 'labs'), join(this.folder, 'copy')];
    const replace = (from: string, to: string) => {
      rmSync(to, { recursive: true, force: true });
      cpSync(from, to, { recursive: true });
    };
    replace(labs, copy);
    return () => replace(copy, labs);
  }
}

export const skips = (count: number) => Array.from({ length: count }, () => 'kafka-lab lab skip');
export const oneLine = (text: string) => text.replace(/ \\\n\s+/g, ' ').replace(/\s+/g, ' ');

/** A shell in a step of a built-in lab, after these commands. */
export async function shellIn(lab: number, step: number, ...commands: readonly string[]): Promise<TypedShell> {
  const shell = await TypedShell.open();
  await shell.typeAll(`kafka-lab lab start ${lab}`, ...skips(step - 1), ...commands);
  return shell;
}
