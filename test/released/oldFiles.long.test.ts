import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { execFileSync } from '../childProcess.mjs';
import { User } from '../features/course/share/user';
import { isLong, printFigure } from '../long';
import { planText, type Step, walks } from '../property/commands';
import { runnerOfRelease } from './runners';

/** The commit of release 4.0.0. */
const lastRelease = '00f0df749';
const walkCount = Number(process.env.KAFKA_LAB_WALKS ?? (isLong ? 60 : 10));
const hourMs = 3_600_000;

const root = mkdtempSync(join(tmpdir(), 'kafka-lab-old-'));
const releaseFolder = resolve(process.env.KAFKA_LAB_RELEASE ?? mkdtempSync(join(root, 'release-')));

beforeAll(() => {
  if (process.env.KAFKA_LAB_RELEASE) return;
  const archive = join(root, 'release.tar');
  execFileSync('git', ['archive', '--output', archive, lastRelease], { cwd: join(import.meta.dirname, '../..') });
  execFileSync('tar', ['-xf', archive], { cwd: releaseFolder });
  // `npm run` passes on our .npmrc, but some libraries of the release ask for Node 22.
  execFileSync('npm', ['ci', '--engine-strict=false'], { cwd: releaseFolder });
}, hourMs);
afterAll(() => rmSync(root, { recursive: true }));

/** A user of the last release. */
class OldUser {
  readonly folder = mkdtempSync(join(root, 'user-'));
  private readonly runner = runnerOfRelease(releaseFolder);

  run(line: string, input = '') {
    const [name, ...argv] = line.split(' ');
    for (const plan of argv.filter((word) => word.startsWith('plan:')))
      writeFileSync(join(this.folder, plan), planText(plan));
    return this.runner({ folder: this.folder, name: name!, argv, input, language: 'en' });
  }
}

/** With a live clock, the commands would wait in real time. */
const withManualClock = (line: string) => line.replace('clock live', 'clock manual');

/** The walks have no power failure of their own. */
const withPowerFailure = (line: string) => line.replace('broker kill', 'fault power-off');

test(
  "a link of the last release gives its sender's cluster",
  async () => {
    let linkCount = 0;
    const property = fc.asyncProperty(walks(30), fc.boolean(), async ({ init, steps }, losesPower) => {
      const sender = new OldUser();
      sender.run(`${init.replace(' --clock live', '')} --clock manual`);
      for (const { line, input } of steps)
        sender.run(withManualClock(losesPower ? withPowerFailure(line) : line), input);
      const { stdout: link, exitCode } = sender.run('kafka-lab share');
      if (exitCode !== 0) return;
      linkCount++;
      const receiver = new User();
      expect(await receiver.run('kafka-lab open - --yes', { input: link })).toMatchObject({ stderr: '', exitCode: 0 });
      expect(await receiver.run('kafka-lab share')).toMatchObject({ exitCode: 0 });
    });
    await fc.assert(property, { numRuns: walkCount, endOnFailure: true });
    expect(linkCount).toBeGreaterThanOrEqual(walkCount / 2);
    printFigure(`${linkCount} random links of the last release give their sender's cluster`);
  },
  hourMs,
);

test(
  'a hand-in of the last release keeps its score',
  async () => {
    const drills = fc.record({
      drill: fc.integer({ min: 1, max: 17 }),
      seed: fc.integer({ min: 1, max: 1000 }),
      level: fc.integer({ min: 1, max: 3 }),
      walk: walks(12),
    });
    const property = fc.asyncProperty(drills, async ({ drill, seed, level, walk }) => {
      const learner = new OldUser();
      const start = `kafka-lab drill start ${drill} --seed ${seed} --level ${level}`;
      // Some drills have no third level.
      fc.pre(learner.run(start).exitCode === 0);
      const { solution, causes } = JSON.parse(
        learner.run('kafka-lab drill finish --give-up --format json').stdout,
      ).data;
      learner.run(start);
      const topic = /^[a-z]+$/m.exec(learner.run('kafka-topics --list --bootstrap-server localhost:9092').stdout)?.[0];
      const onTopic = ({ line, input }: Step) =>
        learner.run(withManualClock(line).replace(/(?<=[ :])a(?=[ :]|$)/g, topic ?? 'a'), input);
      walk.steps.slice(3).forEach(onTopic);
      // A cluster that is not repaired gets hardly any points, so it would hide differences.
      for (const id of [1, 2, 3, 4]) learner.run(`kafka-lab broker start ${id}`);
      for (const line of solution.filter((each: string) => !/['|>]/.test(each))) learner.run(line);
      learner.run(`kafka-lab drill diagnose ${causes[0].cause}`);
      const finished = learner.run('kafka-lab drill finish --give-up --format json');
      expect(finished).toMatchObject({ stderr: '' });
      const { score } = JSON.parse(finished.stdout).data;
      learner.run('kafka-lab drill hand-in --name kim --out kim.json');
      const trainer = new User();
      trainer.write('kim.json', readFileSync(join(learner.folder, 'kim.json'), 'utf8'));
      const [report] = JSON.parse(await trainer.ok('kafka-lab lab report kim.json --format json')).data;
      expect(report.drills[0].score).toEqual(score);
    });
    const numRuns = Math.ceil(walkCount / 2);
    await fc.assert(property, { numRuns, endOnFailure: true });
    printFigure(`${numRuns} random hand-ins of the last release keep their scores`);
  },
  hourMs,
);
