import { concatBytes, toText } from '../../../base/bytes';
import { bytesOfContent } from '../../../base/content';
import type { Invocation } from '../../../host/interfaces/processes';
import { runWithInvocation } from '../../../host/process/commandState';
import { Output } from '../../../host/terminal/output';
import type { InputChunk, Streams } from '../../../host/terminal/streams';
import { closeSessions, openSessions } from '../../../storage/sessions/openSessions';
import type { RecordedJobs } from '../../../storage/sessions/replayControl';
import { type PaceMark, paceMarks, type Stretch } from '../../../storage/sessions/stretches';
import type { CliContext } from '../../common/command/context';
import type { ReplayWorld } from './replayWorld';

const lineBreak = 0x0a;

/**
 * A command of a link. It runs from wait to wait, with only the input and the files of its stretches. Its output
 * is thrown away.
 */
export class ReplayedCommand implements RecordedJobs {
  private readonly state: Invocation;
  private readonly files = new Map<string, Uint8Array>();
  private readonly marks = new Set<PaceMark>();
  private input: Uint8Array = new Uint8Array();
  private hasInputEnded = false;
  private times: Stretch['times'] = [];
  private transactions = 0;
  private gaveWay: Stretch['gaveWay'];
  private clockWaits = 0;
  /** Continues the command after its wait. Undefined unless it waits. */
  private endWait: ((signal: number | undefined) => void) | undefined;
  private endStretch: () => void = () => undefined;

  constructor(
    private readonly context: Pick<CliContext, 'runAsProgram'>,
    private readonly world: ReplayWorld,
    private readonly firstStretch: Stretch,
  ) {
    const command = {
      readFile: (path: string) => this.readFile(path),
      sleep: async (ms: number) => (ms > 0 ? this.wait() : void world.spend(1)),
    };
    this.state = world.newState(command, firstStretch, this.marks, () => this.beginTransaction(), this);
  }

  /** Runs the command until it waits or ends. */
  start(): Promise<void> {
    const [name, ...argv] = this.firstStretch.words!;
    return this.runStretch(this.firstStretch, () => {
      void this.context.runAsProgram(name!, argv, this.streams()).finally(() => this.endStretch());
    });
  }

  /** Ends the command's wait, and runs it until the next one. Does nothing if the command has ended. */
  async resume(stretch: Stretch): Promise<void> {
    const { endWait } = this;
    this.endWait = undefined;
    if (endWait) await this.runStretch(stretch, () => endWait(stretch.signal));
  }

  /** Never continues the command, as if its process was killed. */
  kill(): void {
    this.endWait = undefined;
    runWithInvocation(this.state, () => {
      for (const session of openSessions(this.state)) session.runningMembers.forgetOwnMembers();
      closeSessions(this.state);
    });
  }

  countClockWait(): void {
    this.clockWaits++;
  }

  get wakingMs(): number {
    return this.gaveWay?.[0] === this.clockWaits ? this.gaveWay[1] : Number.POSITIVE_INFINITY;
  }

  async letWork(): Promise<number | undefined> {
    const signal = await this.wait();
    // The wait goes on as the first one of the new stretch.
    this.countClockWait();
    return signal;
  }

  private runStretch(stretch: Stretch, run: () => void): Promise<void> {
    if (stretch.input !== undefined) this.input = concatBytes([this.input, bytesOfContent(stretch.input)]);
    this.hasInputEnded ||= stretch.end === true;
    for (const [path, content] of Object.entries(stretch.files ?? {})) this.files.set(path, bytesOfContent(content));
    for (const mark of paceMarks) if (stretch[mark]) this.marks.add(mark);
    this.times = stretch.times;
    this.transactions = 0;
    this.gaveWay = stretch.gaveWay;
    this.clockWaits = 0;
    const stretchEnd = new Promise<void>((resolve) => {
      this.endStretch = resolve;
    });
    // In a browser, the state applies only until this promise settles.
    return runWithInvocation(this.state, () => {
      run();
      return stretchEnd;
    });
  }

  private beginTransaction(): void {
    const time = this.times?.find(([transaction]) => transaction === this.transactions);
    this.transactions++;
    if (time) this.world.moveLiveClockTo(time[1]);
  }

  private wait(): Promise<number | undefined> {
    return new Promise((resolve) => {
      this.endWait = resolve;
      this.endStretch();
    });
  }

  private readFile(path: string): Uint8Array {
    const bytes = this.files.get(path);
    if (!bytes) throw Object.assign(new Error(`The link has no file ${path}`), { code: 'ENOENT' });
    return bytes;
  }

  private streams(): Streams {
    return {
      output: new Output(() => undefined),
      readInput: () => this.take(this.input.length),
      takeInput: (): InputChunk => {
        if (this.input.length > 0) return this.take(this.input.length);
        return this.hasInputEnded ? 'end' : 'nothing';
      },
      readLine: async () => {
        while (!this.input.includes(lineBreak) && !this.hasInputEnded) await this.wait();
        const line = this.take(this.input.indexOf(lineBreak) + 1);
        return line.length === 0 ? undefined : toText(line.subarray(0, -1));
      },
      isTerminal: () => this.firstStretch.terminal === true,
      language: undefined,
    };
  }

  private take(length: number): Uint8Array {
    const taken = this.input.subarray(0, length);
    this.input = this.input.subarray(length);
    return taken;
  }
}
