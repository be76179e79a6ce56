import { concatBytes, toBytes } from '../../base/bytes';
import { contentOf } from '../../base/content';
import type { Deadline } from '../../base/deadline';
import { storedFile, storedInput } from '../../base/secrets/storedFiles';
import { storedWords } from '../../base/secrets/storedWords';
import type { InputChunk, Streams } from '../../host/terminal/streams';
import type { ClusterStore } from '../../sim/model/store';
import { maxStretchesSize, type StoredStretch, stretchesMetaName, stretchTotals, tooManyStretches } from './stretches';

// A stretch has the input, the files and the times of a live clock that a command has read between two waits. The
// number of stretches is a row of `meta`, so undo needs no code for them. A cluster without that row stores none.

/** After this many times in one stretch, a replay lets the live clock stand still until the next stretch. */
const maxTimesPerStretch = 200;
/** A client needs up to this many polls to react to a change. Later polls that change nothing are not stored. */
export const pollsToReact = 3;
/** A command that only watches the cluster must not collect stretches for ever. */
const maxUnstoredStretches = 1000;

/** A stretch while it is recorded. */
class Draft {
  readonly input: Uint8Array[] = [];
  readonly files = new Map<string, Uint8Array>();
  readonly times: [transaction: number, nowMs: number][] = [];
  transactions = 0;
  clockWaits = 0;
  gaveWay: StoredStretch['gaveWay'];
  readonly marks: { realTime?: true; unawaited?: true } = {};
  hasInputEnded = false;
  signal: number | undefined;
  /** The number of stored stretches when this one ran. */
  position: number | undefined;
  /** Its row in the cluster's file. */
  row: { readonly id: number; readonly json: string } | undefined;
  isRowOutdated = true;

  constructor(readonly isFirst: boolean) {}

  get hasNews(): boolean {
    const hasRead = this.input.length > 0 || this.files.size > 0 || this.hasInputEnded;
    return this.isFirst || hasRead || !!this.signal || !!this.gaveWay || !!this.marks.realTime;
  }

  /** Takes over the next stretch if it only continues the input. So a pipe's many small chunks make no long link. */
  absorb(next: Draft): boolean {
    const hasOnlyInput = next.files.size === 0 && next.times.length === 0 && !next.hasInputEnded && !next.signal;
    const continuesInput = this.input.length > 0 && next.input.length > 0 && next.position === this.position;
    if (!hasOnlyInput || !continuesInput || this.gaveWay || next.gaveWay || next.marks.realTime) return false;
    for (const chunk of next.input) this.input.push(chunk);
    return true;
  }
}

/**
 * Records the stretches of one command for `kafka-lab share`. It writes them only in transactions that change the
 * cluster anyway, so a command that only reads leaves nothing.
 */
export class CommandRecorder {
  private draft = new Draft(true);
  private unstored: Draft[] = [];
  private readSize = 0;
  private hasInputEnded = false;
  private isPaced = false;
  private waitsInRealTime = false;
  private quietPolls = 0;
  private firstStretchId: number | undefined;
  private firstRandom: string | undefined;
  /** How many chunks of the current stretch's input are stored. */
  private storedChunks = 0;
  /** The row `stretchesMetaName` as this command has last seen it, and as it has last written it. */
  private seenMeta: string | undefined;
  private writtenMeta: string | undefined;

  constructor(
    private readonly words: readonly string[],
    private readonly place: {
      readonly from?: string | undefined;
      readonly isTerminal?: () => boolean;
      readonly deadline?: Deadline | undefined;
    } = {},
  ) {}

  /** The same streams, but this recorder sees their input. */
  listeningTo<Given extends Streams>(streams: Given): Given {
    const readInput = () => {
      const bytes = streams.readInput();
      this.noteInput(bytes);
      this.noteInput('end');
      return bytes;
    };
    const takeInput = () => {
      const chunk = streams.takeInput();
      this.noteInput(chunk);
      return chunk;
    };
    return { ...streams, readInput, takeInput };
  }

  /** @param line what the user has typed at a prompt; undefined at the end of the input */
  noteLine(line: string | undefined): void {
    this.noteInput(line === undefined ? 'end' : toBytes(`${line}\n`));
  }

  noteFile(path: string, bytes: Uint8Array): void {
    if (this.hasRoomFor(bytes)) this.draft.files.set(path, bytes);
    this.draft.isRowOutdated = true;
  }

  noteSignal(exitCode: number): void {
    this.draft.signal = exitCode;
  }

  /** A paced tool takes new records in each stretch, also if it cannot write them yet. */
  notePacing(): void {
    this.isPaced = true;
    this.draft.isRowOutdated = true;
  }

  /** Call it before each pause of a wait in real time. A replay needs them all, to repeat each retry. */
  noteRealTime(store: ClusterStore): void {
    this.quietPolls = 0;
    if (this.waitsInRealTime) return;
    this.waitsInRealTime = true;
    this.draft.marks.realTime = true;
    this.updateRow(store);
  }

  /** Call it before the script's change. */
  noteUnawaited(): void {
    this.draft.marks.unawaited = true;
    this.draft.isRowOutdated = true;
  }

  countClockWait(): void {
    this.draft.clockWaits++;
  }

  /** Ends the current stretch afterwards: other commands have run since its wait reached this cluster time. */
  noteGivingWay(store: ClusterStore, atMs: number): void {
    const { draft } = this;
    draft.gaveWay = [draft.clockWaits, atMs];
    this.updateRow(store);
    this.beginWait();
    this.countClockWait();
  }

  /** Ends the current stretch. */
  beginWait(): void {
    // The stretch's row lacks the input that came after its last change.
    if (this.draft.row && this.draft.input.length > this.storedChunks) this.continueInNewStretch();
    const { draft } = this;
    if (draft.hasNews || this.isPaced || this.place.deadline) this.quietPolls = 0;
    const isNeeded = draft.row === undefined && this.quietPolls < pollsToReact;
    const willBeStored = isNeeded && (this.unstored.length < maxUnstoredStretches || draft.input.length > 0);
    if (willBeStored && !this.unstored.at(-1)?.absorb(draft)) this.unstored.push(draft);
    this.quietPolls++;
    this.draft = new Draft(false);
    // The live clock may have moved in reads that no row has. The next stretch must begin at that time.
    const lastTime = draft.times.at(-1);
    if (lastTime && !willBeStored && draft.isRowOutdated) this.draft.times.push([0, lastTime[1]]);
  }

  /** @param liveMs the cluster time, if a live clock has moved since the last transaction */
  noteTransaction(store: ClusterStore, liveMs: number | undefined): void {
    const { draft } = this;
    if (liveMs !== undefined && draft.times.length < maxTimesPerStretch) {
      if (draft.transactions === 0) draft.times.length = 0;
      draft.times.push([draft.transactions, liveMs]);
      draft.isRowOutdated = true;
    }
    if (draft.transactions++ > 0) return;
    const meta = store.view.meta(stretchesMetaName);
    if (meta !== this.seenMeta) this.quietPolls = 0;
    this.seenMeta = meta;
    draft.position = stretchTotals(meta)?.count;
    for (const earlier of this.unstored) earlier.position ??= draft.position;
  }

  /**
   * Stores the stretches so far. Call it in a transaction that has changed the cluster.
   * @param random the state of the random generator at the beginning of the transaction
   */
  save(store: ClusterStore, random: string): void {
    const meta = store.view.meta(stretchesMetaName);
    const totals = stretchTotals(meta);
    if (!totals) return;
    if (this.draft.row && meta !== this.writtenMeta) this.continueInNewStretch();
    if (!this.draft.isRowOutdated) return;
    let { count, size } = totals;
    for (const draft of [...this.unstored, this.draft]) {
      const id = draft.row?.id ?? count++;
      if (draft.isFirst) this.firstStretchId = id;
      const json = JSON.stringify(this.stretchOf(draft, id, random));
      size += json.length - (draft.row?.json.length ?? 0);
      if (Math.max(size, this.readSize) > maxStretchesSize) {
        store.setMeta(stretchesMetaName, tooManyStretches);
        return;
      }
      store.putStretch(id, json);
      draft.row = { id, json };
    }
    this.unstored = [];
    this.draft.isRowOutdated = false;
    this.writtenMeta = `${count} ${size}`;
    this.seenMeta = this.writtenMeta;
    store.setMeta(stretchesMetaName, this.writtenMeta);
  }

  private updateRow(store: ClusterStore): void {
    const { draft } = this;
    // After an undo, the row may belong to another command.
    if (draft.row && store.hasStretch(draft.row.id, draft.row.json)) {
      store.putStretch(draft.row.id, JSON.stringify(this.stretchOf(draft, draft.row.id, this.firstRandom!)));
    }
  }

  /** Moves the unstored input into a new stretch. The stored part stays, because other commands may follow it. */
  private continueInNewStretch(): void {
    const stored = this.draft;
    this.draft = new Draft(false);
    this.draft.input.push(...stored.input.slice(this.storedChunks));
    this.draft.hasInputEnded = stored.hasInputEnded;
  }

  private stretchOf(draft: Draft, id: number, random: string): StoredStretch {
    const { from, isTerminal } = this.place;
    const { input, files, times, signal, position, gaveWay } = draft;
    this.firstRandom ??= random;
    this.storedChunks = input.length;
    const isEarlier = draft !== this.draft;
    return {
      ...(draft.isFirst
        ? {
            words: storedWords(this.words),
            ...(from && { from }),
            ...(isTerminal?.() && { terminal: true }),
            ...(this.isPaced && { paced: true }),
            ...(this.place.deadline && { deadline: this.place.deadline }),
            ...(!isEarlier && { random: this.firstRandom }),
          }
        : { of: this.firstStretchId ?? -1 }),
      ...(isEarlier && position !== undefined && position < id && { after: position }),
      ...(gaveWay && { gaveWay }),
      ...draft.marks,
      ...(signal !== undefined && { signal }),
      ...(input.length > 0 && { input: contentOf(storedInput(this.words, concatBytes(input))) }),
      ...(draft.hasInputEnded && { end: true }),
      ...(files.size > 0 && {
        files: Object.fromEntries(
          [...files].map(([path, bytes]) => [path, contentOf(storedFile(this.words, path, bytes))]),
        ),
      }),
      ...(times.length > 0 && { times }),
    };
  }

  private noteInput(chunk: InputChunk): void {
    if (chunk === 'nothing' || this.hasInputEnded) return;
    if (chunk === 'end') {
      this.hasInputEnded = true;
      this.draft.hasInputEnded = true;
    } else if (chunk.length > 0 && this.hasRoomFor(chunk)) {
      // The reader may use the chunk's memory again.
      this.draft.input.push(concatBytes([chunk]));
    }
    this.draft.isRowOutdated = true;
  }

  private hasRoomFor({ length }: Uint8Array): boolean {
    this.readSize += length;
    return this.readSize <= maxStretchesSize;
  }
}
