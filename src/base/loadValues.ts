import { equalBytes } from './bytes';

// The random capital letters of kafka-producer-perf-test. A cluster's file stores only the generator's state for them,
// so the generator is a part of the file's format and must never change.

/** A linear congruential generator. */
export const nextState = (state: number): number => (Math.imul(state, 1664525) + 1013904223) | 0;

/** Returns the generator's state after the last letter. */
export function fillWithLetters(target: Uint8Array, firstState: number): number {
  // With constants of the module, or without `| 0`, this loop takes up to three times as long.
  const letterA = 65;
  const length = target.length | 0;
  let state = firstState | 0;
  for (let at = 0; at < length; at++) {
    state = nextState(state);
    target[at] = letterA + (((state >>> 8) % 26) | 0);
  }
  return state;
}

/** Letters with the generator's state before and after them. */
export interface LoadValue {
  readonly letters: Uint8Array;
  readonly firstState: number;
  readonly lastState: number;
}

/**
 * The values that this process has made and not stored yet. Their states cannot travel with the records, because
 * Kafka's protocol has no place for them, and finding a state from its letters takes milliseconds.
 * Most values are stored in the order in which they were made, so they wait in a queue.
 */
let queue: LoadValue[] = [];
let queueStart = 0;
/** The values that a later one has overtaken, by `keyOf`. */
const overtaken = new Map<number, LoadValue>();
let unstoredBytes = 0;

/** More than a producer holds back by default (buffer.memory). A value that is forgotten is stored in full. */
const maxUnstoredBytes = 48 << 20;
const bytesPerEntry = 200;

/** Small values share a block, because an allocation for each would take longer than filling it. */
const blockBytes = 8192;
let spareBytes = new Uint8Array();

export function makeValue(bytes: number, firstState: number): LoadValue {
  if (spareBytes.length < bytes) spareBytes = new Uint8Array(Math.max(bytes, blockBytes));
  const letters = spareBytes.subarray(0, bytes);
  spareBytes = spareBytes.subarray(bytes);
  const value = { letters, firstState, lastState: fillWithLetters(letters, firstState) };
  if (unstoredBytes > maxUnstoredBytes) forgetValues();
  queue.push(value);
  unstoredBytes += bytes + bytesPerEntry;
  return value;
}

function forgetValues(): void {
  [queue, queueStart] = [[], 0];
  overtaken.clear();
  unstoredBytes = 0;
}

export const hasUnstoredValues = (): boolean => queueStart < queue.length || overtaken.size > 0;

export const oldestValues = (count: number): readonly LoadValue[] => queue.slice(queueStart, queueStart + count);

export function forgetOldestValues(count: number): void {
  for (let index = 0; index < count; index++) unstoredBytes -= dequeue().letters.length + bytesPerEntry;
}

function dequeue(): LoadValue {
  const value = queue[queueStart++]!;
  if (2 * queueStart > queue.length) [queue, queueStart] = [queue.slice(queueStart), 0];
  return value;
}

/** Finds a result of `makeValue` by its letters, and forgets it. */
export function takeValue(letters: Uint8Array): LoadValue | undefined {
  const key = keyOf(letters);
  while (!overtaken.has(key) && queueStart < queue.length) {
    const oldest = dequeue();
    overtaken.set(keyOf(oldest.letters), oldest);
  }
  const value = overtaken.get(key);
  if (!value || !equalBytes(value.letters, letters)) return undefined;
  overtaken.delete(key);
  unstoredBytes -= letters.length + bytesPerEntry;
  return value;
}

/** Eight letters almost always tell two states apart. */
function keyOf(letters: Uint8Array): number {
  let key = 0;
  for (let at = 0; at < 8 && at < letters.length; at++) key = Math.imul(key, 31) + letters[at]!;
  return key | 0;
}
