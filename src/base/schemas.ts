import { custom, type GenericSchema, is, maxValue, minValue, number, object, pipe, safeInteger } from 'valibot';
import { unlessFailed } from './unlessFailed';

// Data from outside is checked with valibot. Only the commands that read such data load it.

/** A whole number from `min` to `max`. */
export function wholeNumber(min: number, max = Number.MAX_SAFE_INTEGER): GenericSchema<number> {
  return pipe(number(), safeInteger(), minValue(min), maxValue(max));
}

/** An object with any keys. valibot's `record` does not check the value of a key such as "constructor". */
export function withValues(schema: GenericSchema): GenericSchema {
  return custom(
    (all) => typeof all === 'object' && all !== null && Object.values(all).every((each) => is(schema, each)),
  );
}

/** The value of a JSON text, for a schema to check. Undefined if the text is no JSON. */
export function jsonValueOf(text: string): unknown {
  return unlessFailed(() => JSON.parse(text));
}

/** See `Deadline`. */
export const deadlineSchema = object({ atMs: wholeNumber(0, Number.MAX_SAFE_INTEGER), signal: wholeNumber(1, 255) });
