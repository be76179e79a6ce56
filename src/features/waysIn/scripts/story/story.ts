import type { Sandbox } from '../../../course/labs/running/sandbox';
import { shapeOfCommand } from '../../../course/labs/verdict/callShape';
import { type Moment, momentOf, outlineOfMoment } from './moment';
import { weights } from './question';
import { type Summary, summaryOf } from './summary';

export interface PlayedCommand {
  readonly text: string;
  readonly hasFailed: boolean;
  /** Cluster time. */
  readonly tookMs: number;
}

/** Commands that belong together, and what they have changed. */
export interface Part {
  readonly commands: readonly PlayedCommand[];
  readonly summary: Summary;
}

interface OpenPart extends Part {
  readonly start: Moment;
}

interface PartOptions {
  /** Runs whenever the latest part has begun or grown. The cluster is then at the end of that part. */
  readonly afterPart?: (index: number, part: Part) => Promise<void>;
  /** The commands stand below one comment, so they are parted only where one part could not teach them. */
  readonly belongTogether?: boolean;
}

/** Runs commands in a sandbox that has a cluster, and tells what they do to it. */
export class Story {
  private now: Moment;
  private readonly startMs: number;

  constructor(private readonly sandbox: Sandbox) {
    this.now = this.readMoment();
    this.startMs = this.now.state.nowMs;
  }

  /** Cluster time since the story began. */
  get elapsedMs(): number {
    return this.now.state.nowMs - this.startMs;
  }

  /** See `outlineOfMoment`. */
  get outline(): string {
    return outlineOfMoment(this.now);
  }

  /** Runs commands that their author has put together. */
  async playAsOnePart(commands: readonly string[]): Promise<Part> {
    const start = this.now;
    const played: PlayedCommand[] = [];
    for (const text of commands) played.push(await this.play(text));
    return { commands: played, summary: this.summarySince(start) };
  }

  /**
   * Each command that changes something begins a part, unless it belongs to the part before it. A command that only
   * shows something follows its part. Any other one, such as a wait without an effect, leads into the next part: after
   * a change, a wait could make up for it, and the part's checks would pass without it.
   */
  async playInParts(commands: readonly string[], { afterPart, belongTogether }: PartOptions): Promise<readonly Part[]> {
    const parts: OpenPart[] = [];
    const leadIn: PlayedCommand[] = [];
    let end = this.now;
    for (const text of commands) {
      const command = await this.play(text);
      leadIn.push(command);
      const last = parts.at(-1);
      const summary = this.summarySince(end);
      if (summary.checks.length > 0) {
        const joined =
          last && (this.joinedSummary(last, summary) ?? (belongTogether ? this.jointLesson(last, summary) : undefined));
        if (last && joined)
          parts[parts.length - 1] = { ...last, commands: [...last.commands, ...leadIn], summary: joined };
        else parts.push({ start: end, commands: [...leadIn], summary });
      } else if (last && command.onlyShows && leadIn.length === 1)
        parts[parts.length - 1] = { ...last, commands: [...last.commands, command] };
      else continue;
      leadIn.length = 0;
      end = this.now;
      await afterPart?.(parts.length - 1, parts.at(-1)!);
    }
    return leadIn.length > 0 ? [...parts, { commands: leadIn, summary: this.summarySince(end) }] : parts;
  }

  /** Those commands of a summary that can show it now without changing the story. */
  async looksAt({ shownBy }: Summary): Promise<readonly string[]> {
    const looks: string[] = [];
    for (const command of shownBy) if (await this.showsOnly(command)) looks.push(command);
    return looks;
  }

  /** Whether a command prints something, and changes nothing. One that waits for a dead broker would move the clock. */
  private async showsOnly(command: string): Promise<boolean> {
    const restore = this.sandbox.checkpoint('shown');
    const before = this.now;
    const { hasFailed, onlyShows } = await this.play(command);
    const { nowMs, nextOffset } = this.now.state;
    if (nowMs === before.state.nowMs && nextOffset === before.state.nextOffset) return onlyShows && !hasFailed;
    restore();
    this.now = before;
    return false;
  }

  /** Several writes belong together, and so do failures and the wait until Kafka notices them. */
  private joinedSummary({ start, summary }: OpenPart, next: Summary): Summary | undefined {
    if (summary.kindOfWrite !== undefined && summary.kindOfWrite === next.kindOfWrite) return this.summarySince(start);
    if (!summary.isUnnoticed || !(next.isUnnoticed || next.isWait)) return undefined;
    const joined = this.summarySince(start);
    // Another kind of failure needs a part of its own, and so does one that ends by itself.
    if (!next.isWait && !joined.hasOneCause) return undefined;
    return summary.failureChecks.every((check) => joined.checks.includes(check)) ? joined : undefined;
  }

  /** Failures of one kind can share a part, and so can changes that raise no question. No check may get lost. */
  private jointLesson({ start, summary }: OpenPart, next: Summary): Summary | undefined {
    const joined = this.summarySince(start);
    const keeps = (checks: readonly string[]) => checks.every((check) => joined.checks.includes(check));
    const both = [summary, next];
    if (joined.hasOneCause && both.every(({ failureChecks }) => failureChecks.length > 0 && keeps(failureChecks)))
      return joined;
    const isRoutine = both.every(({ questions }) => questions.every(({ weight }) => weight === weights.routine));
    return isRoutine && keeps(summary.checks) ? joined : undefined;
  }

  async play(text: string): Promise<PlayedCommand & { readonly onlyShows: boolean }> {
    const { sandbox, now: before } = this;
    sandbox.lastProblem = undefined;
    const { output, exitCode } = await sandbox.run(text);
    this.now = this.readMoment(before);
    const isConsumer = () => shapeOfCommand(text, sandbox.host.readCall).tool === 'kafka-console-consumer';
    const hasSameHistory = this.now.state.nextOffset === before.state.nextOffset;
    const hasError = exitCode !== 0 || sandbox.lastProblem !== undefined;
    return {
      text,
      hasFailed: exitCode !== 0,
      tookMs: this.now.state.nowMs - before.state.nowMs,
      onlyShows: output !== '' && (hasSameHistory || hasError || isConsumer()),
    };
  }

  private readMoment(before?: Moment): Moment {
    return this.sandbox.host.withCluster(this.sandbox.cluster, (session) => momentOf(session, before));
  }

  private summarySince(start: Moment): Summary {
    return this.sandbox.read((view) => summaryOf(view, start, this.now));
  }
}
