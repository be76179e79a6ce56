/**
 * The pause before a client's next attempt, ms (ExponentialBackoff, without jitter).
 * @param firstMs retry.backoff.ms
 * @param longestMs retry.backoff.max.ms
 * @param retries the number of earlier retries
 */
export function exponentialBackoffMs(firstMs: number, longestMs: number, retries: number): number {
  // Limits the exponent, because a double would become infinite, and 0 times infinity is NaN.
  return Math.min(longestMs, firstMs * 2 ** Math.min(retries, 1000));
}
