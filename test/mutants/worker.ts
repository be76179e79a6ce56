// Vitest loads this file as a test file. It never finishes loading: it runs the tests that testProcess.ts asks for. So
// the sources are loaded once, and not once for each mutant.
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { type File, type Suite, startTests, type Task, type Test } from '@vitest/runner';
import { getTests } from '@vitest/runner/utils';
import { TestRunner } from 'vitest';
import type { Progress, Tests } from './testProcess';

const socket = connect(process.env.MUTANTS_SOCKET!);
const report = (progress: Progress) => new Promise((sent) => socket.write(`${JSON.stringify(progress)}\n`, sent));

let imports = 0;

/** Runs the selected tests of one file, until the first one fails. */
class Runner extends TestRunner {
  override trace = (_name, attributes, action) => (action ?? attributes)();
  private tests: readonly Test[] = [];
  private hasFailed = false;

  constructor(private readonly selected: Tests) {
    super({ ...globalThis.__vitest_worker__.config, setupFiles: [] });
  }

  override importFile(path: string): Promise<unknown> {
    // A new address makes the module run again.
    return import(`${path}?run=${imports++}`);
  }

  onCollected([file]: File[]): void {
    const { from, to = Number.POSITIVE_INFINITY, except } = this.selected;
    this.tests = getTests(file!);
    for (const [index, test] of this.tests.entries()) {
      if (index < from || index > to || except.includes(index)) test.mode = 'skip';
    }
  }

  override async onBeforeRunSuite(suite: Suite): Promise<void> {
    if (!(await this.reportFirstTest(suite))) suite.mode = 'skip';
    await super.onBeforeRunSuite(suite);
  }

  override async onBeforeRunTask(test: Task): Promise<void> {
    if (!(await this.reportFirstTest(test))) test.mode = 'skip';
    await super.onBeforeRunTask(test);
  }

  override async onAfterRunTask(test: Task): Promise<void> {
    super.onAfterRunTask(test);
    if (test.result?.state !== 'fail') return;
    // Concurrent tests may have begun since.
    await this.reportFirstTest(test);
    this.hasFailed = true;
  }

  override async onAfterRunSuite(suite: Suite): Promise<void> {
    await super.onAfterRunSuite(suite);
    this.hasFailed ||= suite.result?.state === 'fail';
  }

  /** Returns false if no test of the task is to run. */
  private async reportFirstTest(task: Task): Promise<boolean> {
    const test = getTests(task).find(({ mode }) => mode === 'run');
    if (!test || this.hasFailed) return false;
    await report({ test: { index: this.tests.indexOf(test), name: test.fullTestName } });
    return true;
  }
}

for await (const line of createInterface({ input: socket })) {
  const tests = JSON.parse(line) as Tests;
  const [file] = await startTests([tests.file], new Runner(tests));
  await report({ hasPassed: file!.result?.state !== 'fail' });
}
