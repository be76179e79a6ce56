import type { Waiting } from '../../base/waiting';
import type { ConsumerClient } from '../clients/consumer/consumerClient';
import type { ConsumedRecord } from '../clients/consumer/fetcher';
import type { ToolCluster, ToolPace } from './tool';

/** The cluster's own timers wake no sleeper. So the consumer looks after this time, and later less often. */
const firstPauseMs = 500;

/**
 * A poll with the pauses that a link of kafka-lab 1.9.0 or earlier expects of a consumer beside other jobs.
 * @returns the next record, undefined after the timeout, or the exit code after a signal
 */
export function* pollOfOldLink(
  { environment: { clock }, pauseInScript }: ToolCluster & ToolPace,
  consumer: ConsumerClient,
  timeoutMs: number,
): Waiting<ConsumedRecord | number | undefined> {
  const startMs = clock.nowMs;
  for (;;) {
    const record = yield* consumer.poll(0);
    const waitedMs = clock.nowMs - startMs;
    if (record || waitedMs >= timeoutMs) return record;
    const ms = Math.min(timeoutMs - waitedMs, Math.max(firstPauseMs, Math.floor(waitedMs / 4)));
    const exitCode = yield* pauseInScript(ms, { endsAtChange: true });
    if (exitCode !== undefined) return exitCode;
  }
}
