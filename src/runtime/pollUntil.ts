/** Polling interval, ms. */
const stepMs = 10;
const waitBuffer = new Int32Array(new SharedArrayBuffer(4));

/** Polls `condition` for at most `wallMs` of real time. Returns whether it became true. */
export function pollUntil(condition: () => boolean, wallMs: number, wallClock: () => number): boolean {
  const untilMs = wallClock() + wallMs;
  while (!condition()) {
    if (wallClock() >= untilMs) return false;
    Atomics.wait(waitBuffer, 0, 0, stepMs);
  }
  return true;
}
