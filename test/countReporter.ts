import type { Reporter, TestModule } from 'vitest/node';

/** Ends a run with the line "N passed, N failed". A run without a passed test fails, as when the browser is missing. */
export default class CountReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const count = (state: 'passed' | 'failed') => modules.flatMap((each) => [...each.children.allTests(state)]).length;
    const passed = count('passed');
    const hasRun = passed > 0 && unhandledErrors.length === 0 && modules.every((each) => each.ok());
    const failed = Math.max(count('failed'), hasRun ? 0 : 1);
    if (failed > 0) process.exitCode = 1;
    console.log(`${passed} passed, ${failed} failed`);
  }
}
