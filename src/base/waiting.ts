// Code that may wait for the cluster's clock is a generator, and its caller writes `yield*` where it would write
// `await`. docs/contributing/ARCHITECTURE.md gives the reason, and storage/sessions/waits has the rule.

/** What the work waits for. The `yield` returns the result of `begin`. */
export interface Wait {
  readonly begin: () => Promise<unknown>;
  readonly isOptional?: true;
}

/** Work that may wait, and then returns a T. Nothing happens without `yield*`, `runWaiting` or `atOnce`. */
export type Waiting<T> = Generator<Wait, T, unknown>;

/** What a function returns when it has waited. */
export type ResultOf<Work> = Work extends (...args: never[]) => Waiting<infer T> ? T : never;

/** Runs the work of a command. Between two waits, no other code runs. */
export async function runWaiting<T>(work: Waiting<T>): Promise<T> {
  let step = work.next();
  while (!step.done) {
    const [result] = await Promise.allSettled([step.value.begin()]);
    step = result.status === 'fulfilled' ? work.next(result.value) : work.throw(result.reason);
  }
  return step.value;
}

/** Runs work that no other job can disturb, such as a trial on a copy. */
export function atOnce<T>(work: Waiting<T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
    if (!value.isOptional) throw new Error('This work must run in runWaiting');
  }
}

/** `await` inside of waiting work. */
export function* awaited<T>(promise: Promise<T>): Waiting<T> {
  return (yield { begin: () => promise }) as T;
}

/** A wait that only lets other jobs work. Its result is undefined in `atOnce`. */
export function* optionalWait<T>(begin: () => Promise<T>): Waiting<T | undefined> {
  return (yield { begin, isOptional: true }) as T | undefined;
}

/** `map` with work that may wait. One item comes after the other. */
export function* mapWaiting<Item, T>(items: Iterable<Item>, work: (item: Item) => Waiting<T>): Waiting<T[]> {
  const results: T[] = [];
  for (const item of items) results.push(yield* work(item));
  return results;
}

/** `some` with a test that may wait. */
export function* someWaiting<Item>(items: Iterable<Item>, test: (item: Item) => Waiting<boolean>): Waiting<boolean> {
  for (const item of items) if (yield* test(item)) return true;
  return false;
}

/** A result that is there already, where an interface asks for work that may wait. */
// biome-ignore lint/correctness/useYield: nothing is to wait for
export function* withoutWait<T>(result: T): Waiting<T> {
  return result;
}
