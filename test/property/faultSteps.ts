import { expect } from 'vitest';
import type { Console } from './console';

/**
 * Runs steps, which are arguments of `kafka-lab` and may be refused. The step `produce` writes a new value to the topic
 * `t`. Returns the acknowledged values.
 */
export async function runFaultSteps(
  shell: Console,
  acks: string,
  steps: readonly string[],
  afterStep?: (place: string) => void,
): Promise<readonly string[]> {
  const acknowledged: string[] = [];
  for (const [index, words] of steps.entries()) {
    const line = words === 'produce' ? `produce t v${index} --acks ${acks}` : words;
    const { exitCode, err } = await shell.run(`kafka-lab ${line}`);
    expect(err).not.toContain('bug in kafka-lab');
    if (words === 'produce' && exitCode === 0) acknowledged.push(`v${index}`);
    afterStep?.(`after step ${index}, ${words}`);
  }
  return acknowledged;
}
