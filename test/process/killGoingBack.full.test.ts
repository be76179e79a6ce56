import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { SeededRandom } from '../../src/storage/sessions/seededRandom';
import { isLong, printFigure } from '../long';
import { Sandbox } from './sandbox';

const kills = isLong ? 200 : 10;
/** Checking the whole cluster takes longer than a kill, so it is done once for several kills. */
const killsPerCheck = 5;
const brokers = '--bootstrap-server localhost:9092';
const create = `kafka-topics ${brokers} --replica-assignment 1:2:3 --create --topic`;

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  sandbox.remove();
});

/** The topics of a cluster, which identify its state. */
const topics = (environment = {}) =>
  sandbox.run(`kafka-topics ${brokers} --list`, environment).stdout.trim().split('\n').join();

const expectSuccess = (command: string, environment = {}) =>
  expect(sandbox.run(command, environment), command).toMatchObject({ stderr: '', exitCode: 0 });

/** The command to kill, a command to run first (empty for none), and the topics before and after the killed command. */
const steps: readonly (readonly [command: string, first: string, before: string, after: string])[] = [
  ['kafka-lab undo', '', 'one,two', 'one'],
  ['kafka-lab redo', 'kafka-lab undo', 'one', 'one,two'],
  ['kafka-lab snapshot restore s', '', 'one,two', 'one'],
  ['kafka-lab snapshot save --force t', '', 'one,two', 'one,two'],
  ['kafka-lab import --force three.klab', '', 'one,two', 'one,three'],
  ['kafka-lab export --force out.klab', '', 'one,two', 'one,two'],
  ['kafka-lab undo 2', '', 'one,two', ''],
];

test(
  `${kills} kills of undo, restore and similar commands: each happens completely or not at all`,
  async () => {
    const chance = SeededRandom.fromSeed(11n);
    const other = { KAFKA_LAB_HOME: join(sandbox.folder, 'other') };
    expectSuccess('kafka-lab init --seed 1');
    sandbox.run(`${create} one --config min.insync.replicas=2`);
    expectSuccess('kafka-lab snapshot save s');
    sandbox.run(`${create} three`);
    expectSuccess('kafka-lab export three.klab');
    expectSuccess('kafka-lab undo');
    sandbox.run(`${create} two`);
    expectSuccess('kafka-lab export two.klab');
    expectSuccess('kafka-lab export out.klab');
    /** The last duration of each step, ms. It is measured again each time, because the machine's speed changes. */
    const tookMs: number[] = [];
    let killed = 0;
    const doneSteps = new Set<number>();
    for (let n = 0; killed < kills; n++) {
      const [command, first, before, after] = steps[n % steps.length]!;
      expectSuccess('kafka-lab import --force two.klab');
      if (first !== '') expectSuccess(first);
      const begun = performance.now();
      const { child, answer } = sandbox.start(command);
      const lastMs = tookMs[n % steps.length];
      const timer =
        lastMs === undefined
          ? undefined
          : setTimeout(() => child.kill('SIGKILL'), lastMs * 0.2 + chance.nextInt(Math.ceil(lastMs * 0.9)));
      const { exitCode } = await answer;
      clearTimeout(timer);
      if (exitCode === 0) tookMs[n % steps.length] = performance.now() - begun;
      expect(exitCode === 0 ? [after] : [before, after], command).toContain(topics());
      if (exitCode === 0) doneSteps.add(n % steps.length);
      // A killed process has no exit code.
      if (exitCode !== null) continue;
      killed++;
      const known =
        /^(?:cluster\.db(?:-wal|-shm)?|\.new-\w+(?:-journal)?|snapshots|(?:s|t|imported|_before-restore-\d+)\.db)$/;
      // The only extra files that a kill may leave are temporary ones (.new-N). The next command that writes to their
      // folder deletes them.
      const left = [...readdirSync(sandbox.home), ...readdirSync(join(sandbox.home, 'snapshots'))];
      expect(left.filter((name) => !known.test(name))).toEqual([]);
      if (killed % killsPerCheck === 0) expectSuccess('kafka-lab verify');
      if (command.includes('export')) {
        expectSuccess('kafka-lab import --force out.klab', other);
        expect(topics(other)).toBe('one,two');
      }
      if (command.includes('snapshot save')) {
        expectSuccess('kafka-lab snapshot restore t');
        expect(topics()).toBe('one,two');
      }
    }
    expect(doneSteps.size).toBe(steps.length);
    expectSuccess('kafka-lab verify');
    printFigure(`${killed} kills of commands that go back: the cluster as before or as after`);
  },
  180_000 + kills * 10_000,
);
