import { createHash } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { projectFolder, Sandbox } from '../../../process/sandbox';
import { namesIn } from '../../../projectFiles';
import { hasFailedToShow, showingCommands, statusCommand } from '../../../showing';

export const labsFolder = join(projectFolder, 'fixtures', 'labs');
const files = namesIn(labsFolder).filter((name) => name.endsWith('.md'));

export const translations = files.filter((name) => name.endsWith('.ko.md'));

export const originals = files.filter((name) => !translations.includes(name));

/** `npm test` lints these files, and `npm run test:full` the others. */
export const sampleFiles = ['06-falling-behind.md', '06-falling-behind.ko.md', '12-controller-in-zookeeper.md'];

/** Defines a test for each file. `lab lint` runs the lab, its checks and hints, and the detours. */
export function testLint(names: readonly string[], { showsEveryStep = false } = {}): void {
  const sandbox = new Sandbox();
  afterAll(() => sandbox.remove());

  test.each(names)('%s works as written, and its cluster can be shown', (name) => {
    const steps = join(sandbox.folder, name);
    const answer = sandbox.run(['kafka-lab', 'lab', 'lint', join(labsFolder, name)], { STEPS_FOLDER: steps });
    expect(answer).toMatchObject({ stderr: '', exitCode: 0 });
    if (translations.includes(name)) return;
    const scenarios = pathsIn(steps).slice(showsEveryStep ? 0 : -1);
    const homes = [...withDifferentClusters(scenarios.flatMap(pathsIn))];
    // A lab has most trouble in its middle. property/commands shows random clusters too.
    for (const home of showsEveryStep ? homes : [homes[homes.length >> 1]!]) expectToBeShown(sandbox, home);
    rmSync(steps, { recursive: true });
  });
}

const pathsIn = (folder: string): string[] => namesIn(folder).map((name) => join(folder, name));

/** A step that only looks leaves the same file as the step before it. */
function withDifferentClusters(homes: readonly string[]): Iterable<string> {
  const hashOf = (home: string) =>
    createHash('sha256')
      .update(readFileSync(join(home, 'cluster.db')))
      .digest('hex');
  return new Map(homes.map((home) => [hashOf(home), home])).values();
}

function expectToBeShown(sandbox: Sandbox, home: string): void {
  const run = (command: string) => sandbox.run(command, { KAFKA_LAB_HOME: home });
  for (const command of showingCommands(run(statusCommand).stdout, home)) {
    const { exitCode, stderr } = run(command);
    expect(hasFailedToShow(command, exitCode, stderr), `${home}: ${command}: ${stderr}`).toBe(false);
  }
}
