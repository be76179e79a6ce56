import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { runCommand } from '../../../../src/entry/commands';
import { innerInvocation, runWithInvocation } from '../../../../src/host/process/commandState';
import { capturingStreams } from '../../../../src/host/terminal/streams';

/** The count of folded warnings is no hint. */
const foldNote = /repeated warnings left out|반복되는 경고/;

/**
 * A folder for one test, whose commands have a terminal at standard error. Ctrl-C ends their first wait.
 * They print only hints there, unless `variables` has another KAFKA_LAB_REPORT.
 */
export function terminalFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-lab-terminal-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const run = async (
    line: string | readonly string[],
    {
      isTerminal = true,
      showsOutput = false,
      input = '',
      shownColumns = undefined as number | undefined,
      variables = {},
      language = 'en',
      sleep = async (ms: number): Promise<number | undefined> => (ms > 0 ? 130 : undefined),
      onText = undefined as ((text: string) => void) | undefined,
    } = {},
  ) => {
    // JSON keeps its quotes.
    const [name = '', ...argv] =
      typeof line !== 'string'
        ? line
        : line.match(/"[^"]*"|\S+/g)!.map((word) => (word.startsWith('{') ? word : word.replaceAll('"', '')));
    const printed = { 1: '', 2: '' };
    const streams = capturingStreams(new TextEncoder().encode(input), (stream, text) => {
      printed[stream] += text;
      onText?.(text);
    });
    const environment = { HOME: folder, KAFKA_LAB_DEBUG: '1', KAFKA_LAB_REPORT: 'never', ...variables };
    const state = {
      ...innerInvocation({ folder, environment, ownsProcess: false }),
      environment,
      sleep,
    };
    const terminal = isTerminal && { isTerminal: (stream) => stream === 2 || (stream === 1 && showsOutput) };
    const { exitCode } = await runWithInvocation(state, () =>
      runCommand(name, argv, { ...streams, language, shownColumns, ...terminal }),
    );
    streams.output.flush();
    const hints = printed[2].split('\n').filter((each) => each.startsWith('kafka-lab: ') && !foldNote.test(each));
    return { exitCode, out: printed[1], err: printed[2], hints };
  };
  const succeed = async (line: string, options = {}) => {
    const result = await run(line, options);
    expect(result.exitCode, `${line}\n${result.out}${result.err}`).toBe(0);
    return result;
  };
  return {
    folder,
    run,
    succeed,
    data: async (line: string) => JSON.parse((await succeed(`${line} --format json`)).out).data,
    write: (name: string, ...lines: string[]) => writeFileSync(join(folder, name), `${lines.join('\n')}\n`),
  };
}
