import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isLong, printFigure } from '../long';
import { planText, walks as randomCommandLists, type Step } from './commands';
import { Console } from './console';
import { dumpOf } from './dump';

const [numRuns, length] = isLong ? [100, 50] : [8, 30];

/**
 * The real-time clock moves by this time (ms) whenever a command reads it. A command that waits one real second for
 * other clients thus reads it ten times.
 */
const wallTickMs = 100;
/** Replaces live clocks and long waits in a command, because everything runs twice and must give the same result. */
const repeatable = (text: string) =>
  text
    .replace(' --clock live', '')
    .replace('clock live', 'clock manual')
    .replace('timeout-ms 2147483647', 'timeout-ms 9');

const noTimeLimit = Number.POSITIVE_INFINITY;
const usageErrorCode = 2;

/** Runs commands on one cluster, and reads its database. */
class Walker {
  // `planText` provides the content of the reassignment files that the random commands name.
  readonly console = new Console(planText, noTimeLimit, wallTickMs);

  /** The content of the database, in a form that can be compared. */
  dump(): Readonly<Record<string, string>> {
    return this.console.withSession((session) => session.read(({ db }) => dumpOf(db)));
  }

  /**
   * For each command that can be undone: the stored state before it, which the test uses as the command's id. A very
   * large change cannot be undone, nor can the commands before it.
   */
  starts(): readonly string[] {
    return this.console.withSession((session) =>
      session.read(
        ({ db }) => db.prepare('SELECT start FROM command WHERE changes = 1 ORDER BY id').pluck().all() as string[],
      ),
    );
  }

  /** Runs a command, which may fail. Returns its output and exit code as one text. */
  async runStep({ line, input }: Step): Promise<string> {
    const { out, err, exitCode } = await this.console.run(line, input);
    expect(err, line).not.toContain('bug in kafka-lab');
    return `${out}${err}= ${exitCode}`;
  }

  /** Runs a command, and expects that it succeeds. */
  async expectSuccess(line: string): Promise<void> {
    expect(await this.console.run(line), line).toMatchObject({ err: '', exitCode: 0 });
  }
}

interface Change {
  readonly start: string;
  /** The index of the step that made the change. */
  readonly step: number;
  /** The content of the database before the change. */
  readonly before: Readonly<Record<string, string>>;
}

describe('random commands', () => {
  it('can be undone, redone and repeated with the same bytes', async () => {
    await fc.assert(
      fc.asyncProperty(randomCommandLists(length), fc.nat(), async ({ init, steps: typed }, choice) => {
        const steps = typed.map((step) => ({ ...step, line: repeatable(step.line) }));
        const walker = new Walker();
        try {
          if ((await walker.console.run(repeatable(init))).exitCode === usageErrorCode) return;
          let changes: Change[] = [];
          const answers: string[] = [];
          for (const [index, step] of steps.entries()) {
            const before = walker.dump();
            answers.push(await walker.runStep(step));
            const known = new Map(changes.map((change) => [change.start, change]));
            changes = walker.starts().map((start) => known.get(start) ?? { start, step: index, before });
            expect(changes.filter((change) => change.step === index).length, step.line).toBeLessThan(2);
          }
          const end = walker.dump();
          for (const { step, before } of [...changes].reverse()) {
            await walker.expectSuccess('kafka-lab undo');
            expect(walker.dump(), `undo ${steps[step]!.line}`).toEqual(before);
          }
          expect((await walker.console.run('kafka-lab undo')).err).toBe('There is nothing to take back\n');
          for (const [index, { step }] of changes.entries()) {
            await walker.expectSuccess('kafka-lab redo');
            expect(walker.dump(), `redo ${steps[step]!.line}`).toEqual(changes[index + 1]?.before ?? end);
          }
          await walker.expectSuccess('kafka-lab verify');
          if (changes.length === 0) return;
          // Repeat all commands from a random one on.
          const from = choice % changes.length;
          await walker.expectSuccess(`kafka-lab undo ${changes.length - from}`);
          await walker.expectSuccess('kafka-lab verify');
          const { step } = changes[from]!;
          for (const [index, each] of steps.slice(step).entries())
            expect(await walker.runStep(each), each.line).toBe(answers[step + index]);
          expect(walker.dump()).toEqual(end);
        } finally {
          walker.console.remove();
        }
      }),
      { numRuns, endOnFailure: true },
    );
    printFigure(`${numRuns} walks of ${length} random commands at most: taken back, brought back and done again`);
  }, 7_200_000);
});
