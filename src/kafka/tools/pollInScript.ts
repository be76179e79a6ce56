import type { ConsumerClient } from '../clients/consumer/consumerClient';
import type { ConsumedRecord } from '../clients/consumer/fetcher';
import type { PausingWork } from './pausingWork';
import type { ScriptSleep, ToolContext } from './tool';

/** The cluster's own timers wake no sleeper. So the consumer looks after this time, and later less often. */
const firstPauseMs = 500;

/** Joins the script if it can disturb the consumer, which waits once for its first record and once after its last. */
export function joinScriptToPoll(context: ToolContext, timeoutMs: number): ScriptSleep | undefined {
  return context.joinScript?.(2 * timeoutMs);
}

/**
 * A poll that waits beside the other parts of a script.
 * @returns the next record, undefined after the timeout, or the exit code after a signal
 */
export function* pollInScript(
  { environment: { clock } }: ToolContext,
  consumer: ConsumerClient,
  timeoutMs: number,
  sleep: ScriptSleep,
): PausingWork<ConsumedRecord | number | undefined> {
  const startMs = clock.nowMs;
  for (;;) {
    const record = consumer.poll(0);
    const waitedMs = clock.nowMs - startMs;
    if (record || waitedMs >= timeoutMs) return record;
    const ms = Math.min(timeoutMs - waitedMs, Math.max(firstPauseMs, Math.floor(waitedMs / 4)));
    const exitCode = yield { ms, sleep };
    if (exitCode !== undefined) return exitCode;
  }
}
