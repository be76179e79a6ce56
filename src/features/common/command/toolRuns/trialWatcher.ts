import type { Exchange } from '../../../../sim/broker/commandNetwork';
import type { CommandStreams } from '../context';
import { RequestTrace } from './requestTrace';
import { type NoteSearches, type ToolRun, ToolWatcher } from './toolWatcher';

/** Ends a client whose trial has shown enough. */
export class TrialOver extends Error {}

/** It ends a client that gets no answers, as with acks=0, or that repeats a refused write. */
const maxClientRequests = 1000;

/** One fetch can bring far more records. */
const maxPrintedRecords = 500;

/** Only the usual end of a consumer with --timeout-ms has no message of its own after this text. */
const idleConsumerError = 'Error processing message, terminating consumer process: ';

const problemLine = /^\[.*?\] (?:WARN|ERROR) (?:\[.*?\] )?(.*?)(?: \([\w.$]+\))?$/;

const noNote = async (): Promise<undefined> => undefined;
const noSearches: NoteSearches = { slip: noNote, notice: noNote, hint: noNote, repetition: async (error) => error };

/**
 * Follows a tool that runs on a copy of the cluster, and prints nothing. It stops a producer or a consumer after its
 * first error, or when that goes on to its second write or read at a broker.
 */
export class TrialWatcher extends ToolWatcher {
  override readonly trace = new RequestTrace((exchange) => this.beforeRequest(exchange));
  private readonly clientRequests: Exchange[] = [];
  private printedRecords = 0;
  private lastLine = '';
  private lastProblem: string | undefined;

  constructor(
    words: ToolRun['words'],
    streams: CommandStreams,
    private readonly isClient: boolean,
  ) {
    super(words, streams, noSearches);
  }

  override noteLine(stream: 1 | 2, line: string): void {
    this.lastLine = line;
    if (stream === 2) this.lastProblem = problemLine.exec(line)?.[1] ?? this.lastProblem;
  }

  /** @throws TrialOver */
  override noteRecord(): void {
    if (this.isClient && ++this.printedRecords > maxPrintedRecords) throw new TrialOver();
  }

  /** Kafka's error, if the tool has failed. */
  errorAfter(exitCode: number): string | undefined {
    this.exitCode = exitCode;
    if (this.hasFailed) return this.lastError ?? this.lastProblem ?? this.lastLine;
    // A producer may still retry, so it has reported no problem yet.
    const writeErrors = this.clientRequests.flatMap(errorCodesOfWrite);
    return writeErrors.includes('NONE') ? undefined : writeErrors.at(-1);
  }

  protected override get lastError(): string | undefined {
    const error = super.lastError;
    return error === idleConsumerError && this.exitCode !== undefined ? undefined : error;
  }

  /** @throws TrialOver */
  private beforeRequest(next: Exchange): void {
    if (!this.isClient) return;
    const { clientRequests } = this;
    const hasWorked = (earlier: Exchange) =>
      earlier.apiKey === next.apiKey && earlier.nodeId === next.nodeId && hasMovedRecords(earlier);
    if (this.lastError !== undefined || clientRequests.length >= maxClientRequests || clientRequests.some(hasWorked))
      throw new TrialOver();
    clientRequests.push(next);
  }
}

function errorCodesOfWrite({ apiKey, response }: Exchange): readonly string[] {
  if (apiKey !== 'Produce' || !response) return [];
  return response.responses.flatMap(({ partitionResponses }) => partitionResponses.map(({ errorCode }) => errorCode));
}

const hasMovedRecords = (exchange: Exchange): boolean =>
  exchange.apiKey === 'Fetch' ? exchange.response !== undefined : errorCodesOfWrite(exchange).includes('NONE');
