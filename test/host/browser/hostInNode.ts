import { onTestFinished } from 'vitest';
import { runCommand } from '../../../src/entry/commands';
import { browserAlgorithms } from '../../../src/host/browser/browserAlgorithms';
import { browserHost, homeFolder } from '../../../src/host/browser/browserHost';
import { runProcess } from '../../../src/host/browser/scheduler';
import { currentHost, useHost } from '../../../src/host/host';
import { capturingStreams } from '../../../src/host/terminal/streams';
import { mustBeChecked } from '../../uncheckedFailures';
import { memoryStorage } from '../contract/hosts';

/** Installs the browser's host, with empty files, until the test ends. It has no zstd and no fixtures. */
export async function useBrowserHost(): Promise<void> {
  const before = currentHost();
  onTestFinished(() => useHost(before));
  const { files, databases } = await memoryStorage();
  const algorithms = browserAlgorithms(() => {
    throw new Error('This test has no zstd');
  });
  useHost(browserHost({ files, databases, algorithms }));
}

/** A command in a process of its own, as in a terminal. */
export class StartedCommand {
  output = '';
  readonly exitCode: Promise<number>;
  private readonly ctrlC = new AbortController();

  /** The words of the line contain no spaces. SERVER stands for the option with a broker's address. */
  constructor(line: string, { input = '', language }: { input?: string; language?: string } = {}) {
    const [name, ...argv] = line.replace('SERVER', '--bootstrap-server localhost:9092').split(' ');
    const streams = capturingStreams(new TextEncoder().encode(input), (_, text) => {
      this.output += text;
    });
    this.exitCode = runProcess({ folder: homeFolder, environment: {}, signal: this.ctrlC.signal }, () =>
      runCommand(name!, argv, { ...streams, language }).finally(() => streams.output.flush()),
    ).then(({ exitCode }) => exitCode);
    onTestFinished(async () => void (await this.interrupt()));
  }

  interrupt(): Promise<number> {
    this.ctrlC.abort();
    return this.exitCode;
  }
}

/** Runs a command to its end. */
export async function run(...call: ConstructorParameters<typeof StartedCommand>) {
  const command = new StartedCommand(...call);
  const exitCode = await command.exitCode;
  return mustBeChecked(call[0], { output: command.output, exitCode });
}
