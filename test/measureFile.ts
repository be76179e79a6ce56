import { afterAll, afterEach } from 'vitest';
import { usedProcessorSeconds } from './processorTime';

// Vitest runs this before it loads each test file. test/quietReporter.ts reads the result.

/** A look at all processes takes some milliseconds, and many tests take less. */
const minPauseMs = 1000;

let seconds = 0;
let last = { seconds: usedProcessorSeconds(), atMs: performance.now() };

/** A browser that closes takes the time of its processes with it, so the sum is kept from test to test. */
function addUsedTime(): void {
  const now = { seconds: usedProcessorSeconds(), atMs: performance.now() };
  seconds += Math.max(0, now.seconds - last.seconds);
  last = now;
}

afterEach(() => {
  if (performance.now() - last.atMs > minPauseMs) addUsedTime();
});

// biome-ignore lint/correctness/noEmptyPattern: Vitest demands this pattern for the first parameter.
afterAll(({}, file) => {
  addUsedTime();
  file.meta.processorSeconds = seconds;
});
