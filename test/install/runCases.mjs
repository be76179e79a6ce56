import { rmSync } from 'node:fs';

/**
 * Runs pairs of a name and a function, prints a line for each, and sets the exit code. A function throws if its case
 * fails, and may return the seconds of an installation. The folder `work` stays only after a failure.
 */
export function runCases(cases, work) {
  let [passed, failed] = [0, 0];
  for (const [index, [caseName, run]] of cases.entries()) {
    const name = `${index + 1} of ${cases.length}: ${caseName}`;
    try {
      const seconds = run();
      console.log(`ok      ${name}${seconds === undefined ? '' : ` (installed in ${seconds.toFixed(1)} s)`}`);
      passed++;
    } catch (error) {
      console.log(`FAILED  ${name}\n${error.message.replace(/^/gm, '        ')}`);
      failed++;
    }
  }
  if (failed === 0) rmSync(work, { recursive: true });
  else console.log(`The files of the failed cases are in ${work}`);
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed === 0 && passed > 0 ? 0 : 1;
}
