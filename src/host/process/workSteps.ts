import { currentBudget, stepsPer } from '../../base/workBudget';

/** Reading the time is slow compared with one step, so the listener is called only after this many steps. */
const stepsPerCall = 256;

let steps = 0;
let listener: (() => void) | undefined;

/** Counts one small step of work, such as an SQL statement. It replaces a timer, which synchronous work blocks. */
export function countWorkStep(kind: 'storeAccess' | 'cachedRead' = 'storeAccess'): void {
  currentBudget()?.add(stepsPer[kind]);
  if (++steps < stepsPerCall) return;
  steps = 0;
  listener?.();
}

/** Sets the function that is called regularly while this process works on a cluster. */
export function listenToWork(newListener: () => void): void {
  listener = newListener;
}
