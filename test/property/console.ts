import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { toBytes } from '../../src/base/bytes';
import { runCaptured, serviceContext } from '../../src/entry/commands';
import type { CliContext } from '../../src/features/common/command/context';
import { readFileFromDisk } from '../../src/host/files/wholeText';
import type { Invocation } from '../../src/host/interfaces/processes';
import { currentCommand, innerInvocation, runWithInvocation } from '../../src/host/process/commandState';
import { Output } from '../../src/host/terminal/output';
import { capturingStreams } from '../../src/host/terminal/streams';
import type { ClusterSession } from '../../src/storage/sessions/clusterSession';
import { EndlessEventsGuard } from '../../src/storage/sessions/endlessEvents';
import { closeSessions, withSession } from '../../src/storage/sessions/openSessions';
import { KeptFile } from '../../src/storage/store/keptFile';
import { mustBeChecked } from '../uncheckedFailures';

const ignoredOutput = new Output(() => undefined);

/** The file stays open between other commands, which saves time. These may copy, measure or replace it. */
const needsClosedFile = /^kafka-lab(?! (?:broker|controller|fault|produce|clock) )|^docker|^\S*-server-/;

export interface Answer {
  readonly out: string;
  readonly err: string;
  readonly exitCode: number;
  /** Processor time in ms, because it does not depend on other processes. */
  readonly tookMs: number;
}

/**
 * Runs commands on a temporary cluster. They run in this process, so a test can run thousands in a minute. The test
 * controls the real-time clock that they see. A command that would wait ends as after Ctrl-C.
 */
export class Console {
  readonly home = mkdtempSync(join(tmpdir(), 'kafka-lab-console-'));
  readonly file = join(this.home, 'cluster.db');
  /** The real time that the commands see, ms. */
  wallMs = Date.UTC(2026, 5, 1);
  private readonly keptFile = new KeptFile(this.file);

  /**
   * @param virtualFile provides the text when a tool reads a path that starts with "plan:", so that no file is needed
   * @param longestMs maximum processor time of a command, ms; if it reads the clock or runs a timer later, it fails
   * @param tickMs how far the real-time clock moves whenever a command reads it, because some commands wait for it
   */
  constructor(
    private readonly virtualFile: (name: string) => string = () => '',
    private readonly longestMs = Number.POSITIVE_INFINITY,
    private readonly tickMs = 0,
  ) {}

  /**
   * Runs a command line with an optional standard input. Spaces separate the words, and there is no quoting: write ␠
   * for a space inside a word. Only one command may run at a time, because it replaces `Date.now`.
   */
  async run(line: string, input = ''): Promise<Answer> {
    const [name = '', ...argv] = line.split(' ').map((word) => word.replaceAll('␠', ' '));
    const startedMs = cpuMs();
    const restoreClock = this.replaceClock(line);
    const call = { name, argv, input: toBytes(input) };
    const { texts, exitCode } = await runCaptured(this.commandState(line), call).finally(restoreClock);
    const printed = { 1: '', 2: '' };
    for (const { stream, text } of texts) printed[stream] += text;
    return mustBeChecked(line, { out: printed[1], err: printed[2], exitCode, tookMs: cpuMs() - startedMs });
  }

  /** Runs a command, and checks its exit code. */
  async expectExit(exitCode: number, line: string, input?: string): Promise<Answer> {
    const answer = await this.run(line, input);
    expect(answer.exitCode, `${line}\n${answer.out}${answer.err}`).toBe(exitCode);
    expect(answer.err, line).not.toContain('bug in kafka-lab');
    return answer;
  }

  /** Runs commands that must succeed, and returns the standard output of the last one. */
  async ok(...lines: readonly string[]): Promise<string> {
    let out = '';
    for (const line of lines) ({ out } = await this.expectExit(0, line));
    return out;
  }

  /** Returns a command's standard output, followed by its standard error. Checks the exit code if one is given. */
  async outputOf(line: string, { input, exitCode }: { input?: string; exitCode?: number } = {}): Promise<string> {
    const { out, err } = await (exitCode === undefined
      ? this.run(line, input)
      : this.expectExit(exitCode, line, input));
    return out + err;
  }

  /** Opens the cluster as a command does, runs the action, and closes the cluster. */
  withSession<T>(action: (session: ClusterSession) => T): T {
    const restoreClock = this.replaceClock('withSession');
    try {
      return runWithInvocation(this.commandState(), () =>
        withSession(this.file, { invocation: currentCommand(), output: ignoredOutput }, action),
      );
    } finally {
      restoreClock();
    }
  }

  /** Runs a feature's function as a command of kafka-lab would. */
  withContext<T>(action: (context: CliContext) => Promise<T>): Promise<T> {
    return runWithInvocation(this.commandState('kafka-lab'), async () => {
      const streams = capturingStreams(new Uint8Array(), () => undefined);
      return action(await serviceContext(streams, ['kafka-lab'])).finally(() => closeSessions(currentCommand()));
    });
  }

  /** Runs `action` on a copy of the cluster, and removes the copy. */
  async withCopy<T>(action: (copy: Console) => Promise<T>): Promise<T> {
    const copy = new Console(this.virtualFile, this.longestMs, this.tickMs);
    this.keptFile.close();
    copyFileSync(this.file, copy.file);
    return action(copy).finally(() => copy.remove());
  }

  /** The bytes of the cluster's file, for `restore`. */
  save(): Buffer {
    this.keptFile.close();
    return readFileSync(this.file);
  }

  restore(bytes: Buffer): void {
    this.keptFile.close();
    writeFileSync(this.file, bytes);
  }

  remove(): void {
    this.keptFile.close();
    rmSync(this.home, { recursive: true, force: true });
  }

  private commandState(line = ''): Invocation {
    // With KAFKA_LAB_DEBUG, the report of a bug has a stack trace.
    const environment = { KAFKA_LAB_HOME: this.home, XDG_DATA_HOME: join(this.home, 'user'), KAFKA_LAB_DEBUG: '1' };
    const state: Invocation = {
      ...innerInvocation({ folder: this.home, environment, ownsProcess: false }),
      readFile: (path) => (path.startsWith('plan:') ? toBytes(this.virtualFile(path)) : readFileFromDisk(path)),
    };
    if (needsClosedFile.test(line)) this.keptFile.close();
    else this.keptFile.keep();
    return state;
  }

  /** Lets `Date.now` return `wallMs`, and limits the command's time. Returns a function that undoes this. */
  private replaceClock(line: string): () => void {
    const { now } = Date;
    const { countEvent } = EndlessEventsGuard.prototype;
    const endMs = cpuMs() + this.longestMs;
    const throwIfLate = () => {
      if (Number.isFinite(endMs) && cpuMs() > endMs) throw new Error(`it goes on for too long: ${line}`);
    };
    Date.now = () => {
      throwIfLate();
      this.wallMs += this.tickMs;
      return this.wallMs;
    };
    // A command that only runs timers never reads the clock.
    EndlessEventsGuard.prototype.countEvent = function (...args) {
      throwIfLate();
      countEvent.apply(this, args);
    };
    return () => {
      Date.now = now;
      EndlessEventsGuard.prototype.countEvent = countEvent;
    };
  }
}

/** Processor time of this process, ms. */
function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}
