import { DefaultReporter, type TestCase, type TestModule, type TestSpecification } from 'vitest/node';
import { isLong } from './long';

/** Without a terminal, a run reports its progress this many times. */
const progressLines = 10;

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
    // On a terminal, the default reporter keeps its own counters up to date.
    if (this.isTTY || this.files < progressLines) return;
    if (this.endedFiles % Math.ceil(this.files / progressLines) === 0) {
      this.log(`${this.endedFiles} of ${this.files} test files have run`);
    }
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
