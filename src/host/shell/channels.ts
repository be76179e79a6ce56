import { concatBytes } from '../../base/bytes';
import { succeeds } from '../../base/unlessFailed';
import { maxInputBytes } from '../files/wholeText';
import type { FileSystem } from '../interfaces/files';
import type { InputChunk, Streams } from '../terminal/streams';
import { FatalError, onFile, Unsupported } from './errors';

/** Where a command reads. */
export interface Source {
  /** Whether `take` has bytes or the end. */
  isReady(): boolean;
  take(): InputChunk;
  /** Gives back bytes that belong to the next reader. */
  putBack(bytes: Uint8Array): void;
}

/** Where a command writes. */
export interface Sink {
  /** The sink keeps the bytes, so the caller must not change them. */
  write(bytes: Uint8Array): void;
  /** The writer should wait for the reader. */
  readonly isFull?: boolean;
  readonly isReaderGone?: boolean;
}

/** An open file descriptor. */
export interface Channel {
  readonly source?: Source;
  readonly sink?: Sink;
}

/** The open file descriptors by number. */
export type Channels = Map<number, Channel>;

export function freeDescriptor(channels: Channels, lowest: number): number {
  return channels.has(lowest) ? freeDescriptor(channels, lowest + 1) : lowest;
}

export const writesTo = (channels: Channels, sink: Sink): boolean =>
  [...channels.values()].some((each) => each.sink === sink);

/** Small, so that `yes | sed ... | head -1` does little useless work. */
const pipeBytes = 1 << 13;
/** The C library collects this much output for a pipe before it writes. */
const filterBufferBytes = 4096;
const maxCollectedMegabytes = 128;

/** Bytes on their way from a writer to a reader. */
export class Pipe implements Source, Sink {
  isWriterDone = false;
  /** Its data comes from a writer that sleeps on a simulated clock. */
  isPaced = false;
  /** Its writer is a tool that has waited for other commands, as a consumer does. It may never end. */
  isEndless = false;
  /** The input of its writer, if that is a filter such as grep. */
  private filterInput: Source | undefined;
  private isClosed = false;
  private writtenBytes = 0;
  private chunks: Uint8Array[] = [];
  private size = 0;

  /**
   * A real filter writes a short output at once, at the end of its input, so `grep | head -1` gives it no SIGPIPE. Ours
   * write as they go. So they learn of a closed pipe only after that much output, or if their input may never end.
   */
  get isReaderGone(): boolean {
    return this.isClosed && (!this.filterInput || this.writtenBytes > filterBufferBytes || this.mayNeverEnd);
  }

  set isReaderGone(isGone: boolean) {
    this.isClosed = isGone;
  }

  get isFull(): boolean {
    return this.size >= pipeBytes && !this.isClosed;
  }

  private get mayNeverEnd(): boolean {
    const input = this.filterInput;
    return this.isPaced || this.isEndless || (input instanceof Pipe ? input.mayNeverEnd : input !== undefined);
  }

  /** Call it when a filter begins to write to this pipe. */
  noteFilter(input: Source): void {
    this.filterInput = this.isClosed ? undefined : input;
  }

  write(bytes: Uint8Array): void {
    this.writtenBytes += bytes.length;
    if (bytes.length === 0 || this.isClosed) return;
    this.chunks.push(bytes);
    this.size += bytes.length;
  }

  isReady(): boolean {
    return this.size > 0 || this.isWriterDone;
  }

  take(): InputChunk {
    if (this.size === 0) return this.isWriterDone ? 'end' : 'nothing';
    const { chunks } = this;
    this.chunks = [];
    this.size = 0;
    return chunks.length === 1 ? chunks[0]! : concatBytes(chunks);
  }

  putBack(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    this.chunks.unshift(bytes);
    this.size += bytes.length;
  }
}

/** A source with a fixed content. */
export function sourceOf(bytes: Uint8Array): Source {
  const pipe = new Pipe();
  pipe.write(bytes);
  pipe.isWriterDone = true;
  return pipe;
}

/** Keeps all bytes in memory. */
export class Collector implements Sink {
  size = 0;
  private readonly chunks: Uint8Array[] = [];

  /** @throws Unsupported if an endless command would fill the memory */
  write(bytes: Uint8Array): void {
    this.size += bytes.length;
    if (this.size > maxCollectedMegabytes * 2 ** 20) {
      throw new Unsupported(`more than ${maxCollectedMegabytes} MB of text in memory`);
    }
    this.chunks.push(bytes);
  }

  bytes(): Uint8Array {
    return concatBytes(this.chunks);
  }
}

export const nullChannel: Channel = { source: sourceOf(new Uint8Array()), sink: { write: () => undefined } };

/** A source without an end, such as /dev/zero. */
export function endlessSource(nextByte: () => number): Source {
  return {
    isReady: () => true,
    take: () => new Uint8Array(pipeBytes).map(nextByte),
    putBack: () => undefined,
  };
}

/** Reads a file. A device is refused, because it may have no end. @throws SystemError, FatalError */
export function readWholeFile(files: FileSystem, path: string): Uint8Array {
  const status = files.status(path);
  if (status.size > maxInputBytes) throw new FatalError(`${path}: this shell cannot read more than 200 MB`);
  if (status.isFile() || status.isDirectory()) return files.read(path);
  throw Object.assign(new Error('this command cannot read a device'), { code: 'ENODEV' });
}

/**
 * Appends to a file of `files`, also if a command of another shell writes to the sink. It keeps no handle, so that
 * Windows can remove the file at any time.
 */
export function fileSink(files: FileSystem, path: string, name: string): Sink {
  return { write: (bytes) => onFile(name, () => files.write(path, bytes, { ifExists: 'append' })) };
}

/** The standard input that the shell itself has got. */
export class OwnInput implements Source {
  private peeked: InputChunk = 'nothing';

  constructor(public streams: Streams) {}

  /** Forgets the input that no command of the last line has read. */
  use(streams: Streams): void {
    this.streams = streams;
    this.peeked = 'nothing';
  }

  isReady(): boolean {
    if (this.peeked === 'nothing') this.peeked = this.streams.takeInput();
    return this.peeked !== 'nothing';
  }

  take(): InputChunk {
    this.isReady();
    const chunk = this.peeked;
    this.peeked = 'nothing';
    return chunk;
  }

  putBack(bytes: Uint8Array): void {
    if (bytes.length > 0) this.peeked = bytes;
  }

  readAll(): Uint8Array {
    const { peeked } = this;
    this.peeked = 'nothing';
    const rest = this.streams.readInput();
    return typeof peeked === 'string' ? rest : concatBytes([peeked, rest]);
  }
}

/** The standard output or standard error that the shell itself has got. */
export class OwnOutput implements Sink {
  constructor(
    private readonly own: { readonly streams: Streams },
    readonly stream: 1 | 2,
  ) {}

  get streams(): Streams {
    return this.own.streams;
  }

  get isReaderGone(): boolean {
    return this.stream === 1 && !succeeds(() => this.streams.output.requireReader());
  }

  write(bytes: Uint8Array): void {
    const { output } = this.streams;
    output.write(this.stream, bytes);
    output.flush();
  }
}

/** Whether standard output or standard error still is the shell's own, without a redirection or a pipe. */
export function isOwnOutput(channels: Channels, stream: 1 | 2): boolean {
  const sink = channels.get(stream)?.sink;
  return sink instanceof OwnOutput && sink.stream === stream;
}

/** Whether a descriptor is the user's terminal. */
export function isTerminal(channel: Channel | undefined): boolean {
  if (channel?.source instanceof OwnInput) return channel.source.streams.isTerminal(0);
  return channel?.sink instanceof OwnOutput && channel.sink.streams.isTerminal(1);
}
