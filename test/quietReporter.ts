import { appendFileSync } from 'node:fs';
import { DefaultReporter, type TestCase, type TestModule, type TestSpecification } from 'vitest/node';
import { storeDurations } from './durations.mts';
import { isLong } from './long';
import { WorkUnit } from './workUnit.mts';

/** Without a terminal, a run reports its progress this many times. */
const progressLines = 10;
const filesPerPiece = 3;

/** `.ci/run` prints this list at its end. A skipped suite stands for all its tests. */
function listSkippedTests(module: TestModule): void {
  const file = process.env.SKIPPED_TESTS_FILE;
  if (!file) return;
  for (const { parent, fullName } of module.children.allTests('skipped')) {
    const name = parent.type === 'suite' && parent.state() === 'skipped' ? parent.fullName : fullName;
    appendFileSync(file, `${module.relativeModuleId}: ${name}\n`);
  }
}

/** `.ci/run` sums up the rows of COSTS_FILE. With DURATIONS_FILE, the costs are stored for later runs. */
function recordCosts(modules: readonly TestModule[], unit: WorkUnit): void {
  const { COSTS_FILE, DURATIONS_FILE } = process.env;
  if (!COSTS_FILE && !DURATIONS_FILE) return;
  const { seconds } = unit;
  const unitsOf = (module: TestModule) => (module.meta().processorSeconds ?? 0) / seconds;
  if (COSTS_FILE) {
    const rows = modules.map((module) => `${unitsOf(module).toFixed(1)} ${module.relativeModuleId}\n`);
    appendFileSync(COSTS_FILE, rows.join(''));
    console.log(`A unit of work took ${seconds.toFixed(2)} s.`);
  }
  if (DURATIONS_FILE) {
    // A file that fails may have ended early.
    const passed = modules.filter((module) => module.state() === 'passed');
    storeDurations(DURATIONS_FILE, Object.fromEntries(passed.map((each) => [each.relativeModuleId, unitsOf(each)])));
  }
}

/** Prints the progress and the summary of a run, and details only for the tests that fail. */
export default class QuietReporter extends DefaultReporter {
  private files = 0;
  private endedFiles = 0;
  private readonly unit = new WorkUnit();

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.files = specifications.length;
    this.endedFiles = 0;
  }

  override onTestModuleEnd(module: TestModule): void {
    super.onTestModuleEnd(module);
    this.endedFiles++;
    listSkippedTests(module);
    if (this.endedFiles % filesPerPiece === 0) this.unit.measurePiece();
    // On a terminal, the default reporter keeps its own counters up to date.
    if (this.isTTY || this.files < progressLines) return;
    if (this.endedFiles % Math.ceil(this.files / progressLines) === 0) {
      this.log(`${this.endedFiles} of ${this.files} test files have run`);
    }
  }

  override onTestRunEnd(...result: Parameters<DefaultReporter['onTestRunEnd']>): void {
    super.onTestRunEnd(...result);
    recordCosts(result[0], this.unit);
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
