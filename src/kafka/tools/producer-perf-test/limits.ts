import type { Message } from '../../../base/text/phrase';
import { TranslatedCommandError } from '../../../base/text/translatedCommandError';
import { spendWork, workUnitsPer } from '../../../base/workBudget';
import { readText } from '../../clients/configDef';
import { type LoadLimits, loadLimits } from '../pacedLoad';
import type { ToolCluster } from '../tool';
import type { ProducerPerfTestOptions } from './options';

/** The longest run that moves the cluster's clock. */
const maxSeconds = 10_000;

/** The cluster's file stores only a recipe for uncompressed random letters. */
const recipeLimits: LoadLimits = { records: 2e7, bytes: 2e10, recordsText: '20,000,000', bytesText: '20 GB' };

export function limitsOf(context: ToolCluster, { payload, producerProperties }: ProducerPerfTestOptions): LoadLimits {
  const hasRecipe = payload.kind === 'size' && (readText(producerProperties, 'compression.type') ?? 'none') === 'none';
  const hasRoom = context.bytesOnDisk !== undefined && !context.environment.hasOldEffect?.('allLoadsHaveOneLimit');
  return hasRecipe && hasRoom ? recipeLimits : loadLimits;
}

/** @throws LimitReached */
export function checkLimits(
  { numRecords, throughput }: ProducerPerfTestOptions,
  recordBytes: number,
  limits: LoadLimits,
): void {
  const bytes = Math.round(numRecords * recordBytes);
  const seconds = throughput > 0 ? numRecords / throughput : 0;
  const refusal = (excess: Message) => new TranslatedCommandError(['This asks for {0}. Nothing was written.', excess]);
  if (numRecords > limits.records)
    throw refusal(['{0} records, but one run can write at most {1}', numRecords, limits.recordsText]);
  if (bytes > limits.bytes) throw refusal(['{0} bytes, but one run can write at most {1}', bytes, limits.bytesText]);
  if (seconds > maxSeconds) throw refusal(['{0} seconds, but one run can last at most 10,000', Math.round(seconds)]);
  if (numRecords > 0 && bytes >= 0) spendWork(numRecords * workUnitsPer.record + bytes * workUnitsPer.byte);
}

const maxGrowthBytes = 2e9;
const bytesPerCheck = 1e7;
/** About what the history needs for a batch. In the worst case, each record has its own. */
const historyBytes = 1000;

/**
 * A topic may compress or refuse the records, which are then stored in full. So a load beyond `loadLimits` must watch
 * the file. The tool calls the result before each record. It throws LimitReached.
 */
export function growthCheck({ bytesOnDisk }: ToolCluster): (index: number, bytes: number) => void {
  let [sentBytes, uncheckedBytes] = [0, 0];
  let firstSize: number | undefined;
  return (index, bytes) => {
    sentBytes += bytes;
    uncheckedBytes += bytes + historyBytes;
    if (!bytesOnDisk || uncheckedBytes < bytesPerCheck) return;
    uncheckedBytes = 0;
    const size = bytesOnDisk();
    firstSize ??= size;
    if (size - firstSize > maxGrowthBytes && (index >= loadLimits.records || sentBytes > loadLimits.bytes))
      throw new TranslatedCommandError([
        "The producer has stopped, because one run can add at most 2 GB to the cluster's file",
      ]);
  };
}
