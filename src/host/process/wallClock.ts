/** The real time, ms since the epoch. */
export const wallClock = (): number => Date.now();

/** The real time at which this process started, ms since the epoch. */
export const processStartMs = (): number => performance.timeOrigin;

/** For the length of a wait, ms. Unlike the wall clock, it never jumps. */
export const stopwatchMs = (): number => performance.now();
