import { TranslatedCommandError } from '../../base/text/translatedCommandError';
import { awaited, type Waiting } from '../../base/waiting';
import { spendWork, workUnitsPer } from '../../base/workBudget';
import type { Pacing } from '../../sim/model/time';
import { exponentialBackoffMs } from '../clients/backoff';
import { type Properties, readText } from '../clients/configDef';
import type { ProducerClient } from '../clients/producer/producerClient';
import { pauseForInterval } from './pausingWork';
import type { ToolCluster, ToolPace } from './tool';

/** The most that one run of a load tool writes. */
export interface LoadLimits {
  readonly records: number;
  readonly bytes: number;
  readonly recordsText: string;
  readonly bytesText: string;
}

export const loadLimits: LoadLimits = { records: 1e6, bytes: 1e9, recordsText: '1,000,000', bytesText: '1 GB' };

/** A real tool needs time to start. So `sleep 20` in a script sees at most the records of 20 seconds. */
const startUpMs = 300;
/** The records of this time go into one request. Each request is a transaction of SQLite, and a step of a link. */
const tickMs = 100;
/** The pause while a request waits for its answer. It is the precision of a latency. */
const answerPollMs = 20;
const longestPauseMs = 1000;
const defaultDeliveryTimeoutMs = 120_000;
/** A tool that is behind its rate prints and looks for a signal after this many records. */
const recordsPerStopCheck = 5000;

/** With a rate of 0, the real tools send this many records, and then wait until a signal ends them. */
export const recordsAtRateZero = 2;

/** Chooses how a tool keeps its rate. The producer's linger.ms shows only at an even rate. */
export function* choosePacing(context: ToolPace, properties: Properties, plannedMs: number): Waiting<Pacing> {
  const isCutShort = context.timeLimitMs !== undefined && context.timeLimitMs < plannedMs;
  const retriesMs = Number(readText(properties, 'delivery.timeout.ms') ?? defaultDeliveryTimeoutMs);
  const isInScript =
    isCutShort || (context.isClockManual && (yield* context.isDisturbedByScript(plannedMs + retriesMs)));
  const pacing = context.beginPacing(isInScript || Number(readText(properties, 'linger.ms')) > 0);
  return isInScript ? 'script-time' : pacing;
}

/** From this rate on, a real leader gets the next record before its followers have fetched the last one. */
const fastRecordsPerSecond = 1000;

/**
 * Runs a tool's writes. If they are fast, and something can happen between them, followers stay a little behind.
 * @param throughput records/s; negative for no limit. Such a load takes time only on a live clock
 */
export function* asLoad<T>(
  context: ToolCluster & ToolPace,
  throughput: number,
  isPaced: boolean,
  write: () => Waiting<T>,
): Waiting<T> {
  const isFast = isPaced
    ? throughput < 0 || throughput >= fastRecordsPerSecond
    : throughput < 0 && !context.isClockManual;
  const endLoad = isFast ? context.environment.network.beginFastLoad() : undefined;
  const result = yield* write();
  endLoad?.();
  return result;
}

/** Whether a signal can end the tool, so that it may plan more records than `loadLimits`. */
export function canBeStopped(pacing: Pacing | undefined): boolean {
  return pacing === 'real-time' || pacing === 'script-time';
}

/** The wait of the pacing 'each-second': writes the records, and moves the clock to the time that `endMs` returns. */
export function* finishSecond(producer: ProducerClient, endMs: (nowMs: number) => number): Waiting<void> {
  const { clock } = producer.environment;
  yield* producer.flush();
  yield* clock.sleep(Math.max(0, endMs(clock.ownMs) - clock.ownMs));
}

/** The wait of a tool with a rate of 0. Returns the exit code. */
export function* waitForSignal(context: ToolPace, producer: ProducerClient): Waiting<number> {
  yield* producer.flush();
  for (;;) {
    const exitCode = yield* pauseForInterval(context, longestPauseMs);
    if (exitCode !== undefined) return exitCode;
  }
}

/**
 * The waits of a tool that keeps an even rate (org.apache.kafka.server.util.ThroughputThrottler). The producer
 * works in each pause, like its own thread in Java. So records queue up while their partition has no leader.
 */
export class PacedLoad {
  /** Set when a signal has come. Then no method waits any more. */
  exitCode: number | undefined;
  limits = loadLimits;
  private records = 0;
  private bytes = 0;
  private startMs = 0;
  /** Until this time, jumps of the clock do not abort the open transaction. */
  private protection: { readonly untilMs: number; readonly end: () => void } | undefined;

  private constructor(
    private readonly context: ToolCluster & ToolPace,
    private readonly producer: ProducerClient,
    private readonly recordsPerSecond: number,
    private readonly movesClock: boolean,
    private readonly isInScript: boolean,
  ) {}

  /** Returns undefined for the pacing 'each-second'. */
  static *start(
    context: ToolCluster & ToolPace,
    producer: ProducerClient,
    recordsPerSecond: number,
    pacing: Pacing,
  ): Waiting<PacedLoad | undefined> {
    if (pacing === 'each-second') return undefined;
    const load = new PacedLoad(context, producer, recordsPerSecond, pacing !== 'real-time', pacing === 'script-time');
    producer.paceAt(recordsPerSecond);
    context.waitsInRealTime = !load.movesClock;
    if (!load.movesClock) yield* load.pause(startUpMs);
    load.startMs = load.nowMs;
    return load;
  }

  /**
   * Waits until the next record is due, and the producer can take it. Returns false after a signal.
   * @throws LimitReached after the earlier records are finished
   */
  *waitToSend(topic: string, bytes: number): Waiting<boolean> {
    this.bytes += bytes;
    if (this.isAtLimit) {
      if (!(yield* this.flush())) return false;
      const { recordsText, bytesText } = this.limits;
      throw new TranslatedCommandError([
        'The producer has stopped, because one run can write at most {0} records or {1}',
        recordsText,
        bytesText,
      ]);
    }
    if (!this.movesClock || this.isInScript) spendWork(workUnitsPer.record + bytes * workUnitsPer.byte);
    if (!this.movesClock && this.records % recordsPerStopCheck === 0) yield* this.pause(1);
    yield* this.waitForRate();
    yield* this.waitForMetadata(topic);
    while (this.exitCode === undefined && this.producer.isBlocked) yield* this.pauseAndPoll();
    this.records++;
    return this.exitCode === undefined;
  }

  get isAtLimit(): boolean {
    return this.records >= this.limits.records || this.bytes > this.limits.bytes;
  }

  /** The producer cannot work while another command moves a live clock. So only its own time ends a transaction. */
  beginTransaction(): void {
    const { transactionalId, transactionTimeoutMs } = this.producer.settings;
    if (this.movesClock) return;
    const end = this.context.environment.network.keepTransactionsAlive(transactionalId!);
    this.protection = { untilMs: this.nowMs + transactionTimeoutMs, end };
  }

  /** Call it before a commit, whose waits are the producer's own time. */
  endProtection(): void {
    this.protection?.end();
    this.protection = undefined;
  }

  /** Waits for the result of every record. Returns false after a signal. */
  *flush(): Waiting<boolean> {
    while (this.exitCode === undefined && !(yield* this.producer.poll(false))) yield* this.pauseAndPoll();
    return this.exitCode === undefined;
  }

  /** Waits until the run is complete, unless a signal has come. Later waits move the cluster's clock. */
  *end(): Waiting<void> {
    yield* this.flush();
    yield* this.waitForRate();
    this.context.waitsInRealTime = false;
  }

  private *waitForRate(): Waiting<void> {
    const dueMs = this.startMs + (1000 * this.records) / this.recordsPerSecond;
    while (this.exitCode === undefined && this.nowMs < dueMs) {
      const isIdle = yield* this.poll();
      yield* this.pause(isIdle ? Math.min(longestPauseMs, Math.max(tickMs, dueMs - this.nowMs)) : this.pollMs);
    }
  }

  /** KafkaProducer.waitOnMetadata. After max.block.ms, `send` fails the record. */
  private *waitForMetadata(topic: string): Waiting<void> {
    const untilMs = this.nowMs + this.producer.settings.maxBlockMs;
    for (let retries = 0; this.exitCode === undefined && this.nowMs < untilMs; retries++) {
      if (!(yield* this.producer.metadata.isMissing(topic))) return;
      yield* this.pause(Math.min(untilMs - this.nowMs, exponentialBackoffMs(tickMs, longestPauseMs, retries)));
    }
  }

  private *pauseAndPoll(): Waiting<void> {
    yield* this.pause(this.pollMs);
    yield* this.poll();
  }

  private poll(): Waiting<boolean> {
    return this.producer.poll(this.producer.settings.lingers);
  }

  private get nowMs(): number {
    return this.context.environment.clock.ownMs;
  }

  private get pollMs(): number {
    const pauseMs = this.producer.isAwaitingAnswer && !this.movesClock ? answerPollMs : tickMs;
    return Math.max(1, Math.min(pauseMs, this.producer.timeUntilDueMs));
  }

  private *pause(ms: number): Waiting<void> {
    if (this.protection && this.nowMs + ms >= this.protection.untilMs) this.endProtection();
    if (this.isInScript) this.exitCode ??= yield* this.context.pauseInScript(Math.ceil(ms), { endsAtChange: false });
    else if (this.movesClock) yield* this.context.environment.clock.sleep(Math.ceil(ms));
    else this.exitCode ??= yield* awaited(this.context.pause(ms));
  }
}
