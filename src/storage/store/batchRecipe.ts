import { equalBytes, toBytes, toText } from '../../base/bytes';
import {
  fillWithLetters,
  forgetOldestValues,
  hasUnstoredValues,
  type LoadValue,
  oldestValues,
  takeValue,
} from '../../base/loadValues';
import { crc32c } from '../../base/protocol/crc32c';
import { BatchBuilder, type LogRecord, recordsBeforeDamage } from '../../base/protocol/records';
import { asTimestamp, datedMs } from '../../base/protocol/timestamp';
import { unlessFailed } from '../../base/unlessFailed';
import type { StoredBatch } from '../../sim/model/log';

// The column `batch.records` has the bytes of the records, or a text from which they can be calculated: a checksum of
// the batch's header and of the recipe, a space, and the recipe as JSON.

/** Records with the same timestamp and key, whose values follow each other in the generator. The key is ISO-8859-1. */
type Run = [count: number, state: number, timestampDelta: number, key: string | null];
type Recipe = readonly [valueBytes: number, ...runs: Run[]];

/** A larger batch is stored in full, so that no recipe can ask for a huge allocation. */
const maxBatchBytes = 16 << 20;
/** What a record has at least besides its key and value. */
const minRecordOverhead = 7;

/** The value for the column `records`. A recipe is used only if it has given the same bytes. */
export function storedFormOf(batch: StoredBatch): Uint8Array | string {
  const { records, compression } = batch;
  if (!hasUnstoredValues() || compression !== 0 || records.length > maxBatchBytes) return records;
  const recipe = recipeOfOldestValues(batch) ?? recipeOf(batch);
  if (!recipe) return records;
  const json = JSON.stringify(recipe);
  const text = `${sealOf(batch, json)} ${json}`;
  return text.length < records.length ? text : records;
}

/** The usual batch has the oldest values, without keys and with one timestamp. Trying that saves its decoding. */
function recipeOfOldestValues({ records, baseOffset, lastOffset }: StoredBatch): Recipe | undefined {
  const values = oldestValues(lastOffset - baseOffset + 1);
  const [first] = values;
  const last = values.at(-1)?.letters;
  // The last byte of a record is the number of its headers.
  if (!first || !last || !equalBytes(last, records.subarray(-1 - last.length, -1))) return undefined;
  const builder = newBuilder();
  let state = first.firstState;
  for (const { letters, firstState, lastState } of values) {
    if (firstState !== state || letters.length !== last.length) return undefined;
    builder.add(0, null, letters);
    state = lastState;
  }
  if (!equalBytes(builder.records(), records)) return undefined;
  forgetOldestValues(values.length);
  return [last.length, [values.length, first.firstState, 0, null]];
}

function recipeOf({ records, baseOffset, lastOffset }: StoredBatch): Recipe | undefined {
  const builder = newBuilder();
  const runs: Run[] = [];
  let previous: LoadValue | undefined;
  for (const record of recordsBeforeDamage({ records, baseOffset, lastOffset, baseTimestampMs: asTimestamp(0) })) {
    const { key, timestampMs } = record;
    const value = record.value && takeValue(record.value);
    if (!value || (previous && previous.letters.length !== value.letters.length)) return undefined;
    const run = runs.at(-1);
    if (run && value.firstState === previous?.lastState && continues(run, record)) run[0]++;
    else runs.push([1, value.firstState, datedMs(timestampMs), key && toText(key, 'latin1')]);
    builder.add(datedMs(timestampMs), key, value.letters);
    previous = value;
  }
  return previous && equalBytes(builder.records(), records) ? [previous.letters.length, ...runs] : undefined;
}

function continues([, , timestampDelta, runKey]: Run, { timestampMs, key }: LogRecord): boolean {
  return datedMs(timestampMs) === timestampDelta && (key && toText(key, 'latin1')) === runKey;
}

const newBuilder = (): BatchBuilder => new BatchBuilder(Number.POSITIVE_INFINITY, 0);

/** Undefined if the recipe is damaged. The batch's own checksum finds a recipe that gives other bytes. */
export function recordsOfRecipe(text: string): Uint8Array | undefined {
  const recipe = unlessFailed((): unknown => JSON.parse(jsonIn(text)));
  if (!isRecipe(recipe)) return undefined;
  const [valueBytes, ...runs] = recipe;
  const [builder, letters] = [newBuilder(), new Uint8Array(valueBytes)];
  for (const [count, firstState, timestampDelta, keyText] of runs) {
    const key = keyText === null ? null : toBytes(keyText, 'latin1');
    for (let index = 0, state = firstState; index < count; index++) {
      state = fillWithLetters(letters, state);
      builder.add(timestampDelta, key, letters);
    }
  }
  return builder.records();
}

/** Whether neither the recipe nor the batch's header has changed. That needs none of the records. */
export function isSealed(header: StoredBatch, text: string): boolean {
  return text.startsWith(`${sealOf(header, jsonIn(text))} `);
}

const jsonIn = (text: string): string => text.slice(text.indexOf(' ') + 1);

/** It covers the same fields as the batch's own checksum. */
function sealOf(batch: StoredBatch, json: string): number {
  const attributes = `${batch.compression} ${batch.hasAppendTime} ${batch.isTransactional} ${batch.control}`;
  const producer = `${batch.producerId} ${batch.producerEpoch} ${batch.baseSequence}`;
  const content = `${batch.recordCount} ${batch.baseTimestampMs} ${batch.maxTimestampMs} ${batch.checksum}`;
  return crc32c([toBytes(`${attributes} ${producer} ${content} ${json}`)]);
}

/** valibot would take longer than the letters do. */
function isRecipe(value: unknown): value is Recipe {
  if (!Array.isArray(value)) return false;
  const [valueBytes, ...runs] = value;
  if (!Number.isInteger(valueBytes) || valueBytes < 0 || runs.length === 0 || !runs.every(isRun)) return false;
  const bytesOf = ([count, , , key]: Run): number => count * (valueBytes + (key?.length ?? 0) + minRecordOverhead);
  return runs.reduce((sum, run) => sum + bytesOf(run), 0) <= maxBatchBytes;
}

function isRun(value: unknown): value is Run {
  if (!Array.isArray(value)) return false;
  const [count, state, timestampDelta, key] = value;
  return (
    [count, state, timestampDelta].every(Number.isSafeInteger) && count > 0 && (key === null || typeof key === 'string')
  );
}
