import { appendFileSync } from 'node:fs';
import { DefaultReporter, type TestCase, type TestModule, type TestSpecification } from 'vitest/node';
import { storeDurations } from './durations.mts';
import { isLong } from './long';

/** Without a terminal, a run reports its progress this many times. */
const progressLines = 10;

/** `.ci/run` prints this list at its end. A skipped suite stands for all its tests. */
function listSkippedTests(module: TestModule): void {
  const file = process.env.SKIPPED_TESTS_FILE;
  if (!file) return;
  for (const { parent, fullName } of module.children.allTests('skipped')) {
    const name = parent.type === 'suite' && parent.state() === 'skipped' ? parent.fullName : fullName;
    appendFileSync(file, `${module.relativeModuleId}: ${name}\n`);
  }
}

/** With DURATIONS_FILE, a run stores how long its files took. A file that fails may have ended early. */
function recordDurations(modules: readonly TestModule[]): void {
  const file = process.env.DURATIONS_FILE;
  if (!file) return;
  const entries = modules
    .filter((module) => module.state() === 'passed')
    .map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return [module.relativeModuleId, (collectDuration + duration) / 1000];
    });
  storeDurations(file, Object.fromEntries(entries));
}

/** Prints the progress and the summary of a run, and details only for the tests that fail. */
export default class QuietReporter extends DefaultReporter {
  private files = 0;
  private endedFiles = 0;

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.files = specifications.length;
    this.endedFiles = 0;
  }

  override onTestModuleEnd(module: TestModule): void {
    super.onTestModuleEnd(module);
    this.endedFiles++;
    listSkippedTests(module);
    // On a terminal, the default reporter keeps its own counters up to date.
    if (this.isTTY || this.files < progressLines) return;
    if (this.endedFiles % Math.ceil(this.files / progressLines) === 0) {
      this.log(`${this.endedFiles} of ${this.files} test files have run`);
    }
  }

  override onTestRunEnd(...result: Parameters<DefaultReporter['onTestRunEnd']>): void {
    super.onTestRunEnd(...result);
    recordDurations(result[0]);
  }

  protected override printTestModule(module: TestModule): void {
    if (module.state() === 'failed') super.printTestModule(module);
  }

  protected override printTestCase(moduleState: ReturnType<TestModule['state']>, test: TestCase): void {
    if (test.result().state !== 'failed') return;
    super.printTestCase(moduleState, test);
    // The summary of a long run can be half an hour away.
    if (isLong) for (const { message, cause } of test.result().errors!) this.log(message, cause?.message ?? '');
  }
}
