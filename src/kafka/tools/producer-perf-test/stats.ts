/** ProducerPerformance.Stats, measured in the cluster's time. Only retries and faults cause latency. */
export class PerfStats {
  private readonly latencies = new Latencies();
  private windowLatencies = new Latencies();
  private bytes = 0;
  private windowBytes = 0;
  private windowStartMs: number;

  /** @param label printed after the record count: ' steady state' for the records after the warm-up */
  constructor(
    private readonly startMs: number,
    private readonly intervalMs: number,
    private readonly label = '',
  ) {
    this.windowStartMs = startMs;
  }

  addRecord(bytes: number, latencyMs: number): void {
    this.latencies.add(latencyMs);
    this.windowLatencies.add(latencyMs);
    this.bytes += bytes;
    this.windowBytes += bytes;
  }

  /**
   * Returns the report about the current interval (window), and starts the next interval. Returns undefined if the
   * interval is not over yet, or if it has no records.
   */
  intervalLine(nowMs: number): string | undefined {
    const elapsedMs = nowMs - this.windowStartMs;
    const records = this.windowLatencies.count;
    if (elapsedMs < this.intervalMs || records === 0) return undefined;
    const line =
      `${records}${this.label} records sent, ${perSecond(records, elapsedMs).toFixed(1)} ` +
      `records/sec (${megabytesPerSecond(this.windowBytes, elapsedMs)} MB/sec), ` +
      `${this.windowLatencies.text(/* decimals */ 1)}.`;
    this.windowLatencies = new Latencies();
    this.windowBytes = 0;
    this.windowStartMs = nowMs;
    return line;
  }

  totalLine(nowMs: number, rateDecimals: number): string {
    const elapsedMs = Math.max(1, nowMs - this.startMs);
    const records = this.latencies.count;
    const latency = this.latencies.text(/* decimals */ 2);
    const percentiles = [50, 95, 99, 99.9].map((n) => `${this.latencies.percentile(n)} ms ${n}th`);
    return (
      `${records}${this.label} records sent, ${perSecond(records, elapsedMs).toFixed(rateDecimals)} records/sec ` +
      `(${megabytesPerSecond(this.bytes, elapsedMs)} MB/sec), ${latency}, ${percentiles.join(', ')}.`
    );
  }
}

/** Counts the records of each latency, so that a long load needs no more memory. */
class Latencies {
  count = 0;
  private sumMs = 0;
  private longestMs = 0;
  private readonly countsByMs = new Map<number, number>();

  add(ms: number): void {
    this.count++;
    this.sumMs += ms;
    this.longestMs = Math.max(this.longestMs, ms);
    this.countsByMs.set(ms | 0, (this.countsByMs.get(ms | 0) ?? 0) + 1);
  }

  percentile(percent: number): number {
    let rank = Math.floor((percent / 100) * this.count);
    for (const [ms, count] of [...this.countsByMs].sort(([one], [other]) => one - other)) {
      rank -= count;
      if (rank < 0) return ms;
    }
    return 0;
  }

  text(decimals: number): string {
    const [average, longest] = [this.sumMs / this.count, this.longestMs];
    return `${average.toFixed(decimals)} ms avg latency, ${longest.toFixed(decimals)} ms max latency`;
  }
}

function perSecond(count: number, elapsedMs: number): number {
  return (1000 * count) / elapsedMs;
}

function megabytesPerSecond(bytes: number, elapsedMs: number): string {
  return (perSecond(bytes, elapsedMs) / (1024 * 1024)).toFixed(2);
}
