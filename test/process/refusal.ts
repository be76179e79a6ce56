import { expect } from 'vitest';
import type { Answer } from './sandbox';

/** Checks that a command failed with exit code 1 and one error line that matches `message`, and reported no bug. */
export function expectRefusal(answer: Answer, message: RegExp): void {
  expect(answer.stderr.trimEnd()).toMatch(message);
  expect(answer.stderr.trimEnd().split('\n')).toHaveLength(1);
  expect(answer.stderr).not.toMatch(/^\s+at /m);
  expect(answer.stderr).not.toContain('bug in kafka-lab');
  expect(answer.exitCode).toBe(1);
}
