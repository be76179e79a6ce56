import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { clusterViolations } from '../../src/sim/cluster/invariants';
import { isLong, printFigure } from '../long';
import { hasFailedToShow, showingCommands, statusCommand } from '../showing';
import { expectWithinTimeLimit, maxStretch } from '../soon';
import { planText, type Walk, walks } from './commands';
import { Console } from './console';

/**
 * The number of walks, and the maximum number of random commands in each. A walk is a list of commands for a new
 * cluster. `npm run test:long` generates about 20,000 commands, and runs each of them twice.
 */
const [numRuns, length] = isLong ? [534, 50] : [16, 40];

/** Maximum time of a command, ms. Other processes may slow it down. */
const longestMs = isLong ? 10_000 : 5_000;
/**
 * The real-time clock moves by this time (ms) whenever a command reads it. A command that waits one real second for
 * other clients thus reads it ten times.
 */
const wallTickMs = 100;
/** In each second of cluster time, fewer timers than this may change the cluster. */
const timersPerSecondLimit = 30;

/** The number of commands so far. The second run of a walk does not count. */
let commands = 0;

/**
 * Runs a walk and returns the output. Checks the invariants after each command, and that kafka-lab reports no bug of
 * its own.
 */
async function runWalk({ init, steps }: Walk, { isFirstRun = false } = {}): Promise<string> {
  // The console ends a command only when no slowness of the machine can explain its time.
  const console = new Console(planText, longestMs * maxStretch.processor, wallTickMs);
  const printed: string[] = [];
  try {
    for (const { line, input, waitMs } of [{ line: init, input: '', waitMs: 0 }, ...steps]) {
      console.wallMs += waitMs;
      const answer = await console.run(line, input);
      // `kafka-lab init` refuses some combinations of random options with exit code 2.
      if (line === init && answer.exitCode === 2) return 'refused';
      expect(answer.err, line).not.toContain('bug in kafka-lab');
      expectWithinTimeLimit(answer.tookMs, longestMs, line);
      expect(
        console.withSession((session) => session.read((view) => [...clusterViolations(view)])),
        line,
      ).toEqual([]);
      printed.push(`$ ${line}\n${answer.out}${answer.err}= ${answer.exitCode}\n`);
    }
    // A cause of the kind 'due' is a timer that expired.
    const busiestSecond = console.withSession((session) =>
      session.read(
        ({ db }) =>
          db
            .prepare(
              `SELECT count(*) AS n FROM cause WHERE data ->> 'kind' = 'due'
                 GROUP BY time_ms / 1000 ORDER BY n DESC LIMIT 1`,
            )
            .get() as { n: number } | undefined,
      ),
    );
    expect(busiestSecond?.n ?? 0).toBeLessThan(timersPerSecondLimit);
    if (isFirstRun) await expectToBeShown(console);
    return printed.join('').replaceAll(console.home, 'HOME');
  } finally {
    console.remove();
  }
}

async function expectToBeShown(console: Console): Promise<void> {
  const status = await console.run(statusCommand);
  expect(status.exitCode, status.err).toBe(0);
  for (const command of showingCommands(status.out, console.home)) {
    const { exitCode, err, tookMs } = await console.run(command);
    expectWithinTimeLimit(tookMs, longestMs, command);
    expect(hasFailedToShow(command, exitCode, err), `${command}: ${err}`).toBe(false);
  }
}

describe('random commands', () => {
  it('end in time, keep the cluster consistent, and give the same results when they are repeated', async () => {
    await fc.assert(
      fc.asyncProperty(walks(length), async (walk) => {
        const first = await runWalk(walk, { isFirstRun: true });
        commands += walk.steps.length;
        expect(await runWalk(walk)).toBe(first);
      }),
      // Shrinking a long walk takes more than half an hour, and hides the failure until then.
      { numRuns, endOnFailure: true },
    );
    printFigure(`${commands} random commands, each done twice: the invariants after each, the same bytes again`);
  }, 7_200_000);
});
