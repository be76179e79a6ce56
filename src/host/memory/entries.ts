import { systemError } from './systemError';

/** A file remembers which of its blocks have changed, so that only these are saved. */
export const blockBytes = 32_768;
/** A browser may end a tab that takes much more memory. */
const maxFileBytes = 2 ** 30;

/** Gives each entry and each change a number of its own. */
let lastNumber = 0;

/** What files, folders and links have in common. */
abstract class BaseEntry {
  readonly ino = ++lastNumber;
  /** Grows with each change. */
  version = this.ino;
  mtimeMs = Date.now();
  /** Undefined for the root, and after the entry was removed. */
  parent: FolderEntry | undefined;
  isReadOnly = false;

  constructor(public mode: number) {}

  noteChange(): void {
    this.version = ++lastNumber;
    this.mtimeMs = Date.now();
    this.parent?.notifyWatchers();
  }
}

export class LinkEntry extends BaseEntry {
  readonly kind = 'link';

  constructor(readonly target: string) {
    super(0o777);
  }
}

/** A folder, with the watchers of its content. */
export class FolderEntry extends BaseEntry {
  readonly kind = 'folder';
  readonly children = new Map<string, Entry>();
  readonly watchers = new Set<{ readonly onChange: () => void; readonly isRecursive: boolean }>();

  /** Replaces an entry with the same name. */
  attach(name: string, entry: Entry): void {
    this.detach(name);
    this.children.set(name, entry);
    entry.parent = this;
    this.noteNewContent();
  }

  detach(name: string): void {
    const entry = this.children.get(name);
    if (!entry) return;
    this.children.delete(name);
    entry.parent = undefined;
    this.noteNewContent();
    if (entry.kind === 'folder') entry.notifyWatchers();
  }

  notifyWatchers(): void {
    for (let folder: FolderEntry | undefined = this; folder; folder = folder.parent) {
      if (folder.watchers.size === 0) continue;
      for (const { onChange, isRecursive } of folder.watchers) if (isRecursive || folder === this) onChange();
    }
  }

  private noteNewContent(): void {
    this.version = ++lastNumber;
    this.mtimeMs = Date.now();
    this.notifyWatchers();
  }
}

/** A regular file. It stays usable after it was removed from its folder. */
export class FileEntry extends BaseEntry {
  readonly kind = 'file';
  /** The indexes of the blocks that were written since the last `clear` of this set. */
  readonly changedBlocks = new Set<number>();
  /** It has spare room for appends. All bytes after `length` are zero. */
  private buffer: Uint8Array = new Uint8Array(0);
  private length = 0;

  /** @param load gives the content when it is first needed */
  constructor(
    mode: number,
    private load?: () => Uint8Array,
  ) {
    super(mode);
  }

  get size(): number {
    if (this.load) {
      this.buffer = this.load();
      this.length = this.buffer.length;
      this.load = undefined;
    }
    return this.length;
  }

  /** A part of the content, without a copy. It is valid until the next change. */
  view(start = 0, length = Number.POSITIVE_INFINITY): Uint8Array {
    const { size } = this;
    return this.buffer.subarray(Math.min(start, size), Math.min(start + length, size));
  }

  write(bytes: Uint8Array, position: number): void {
    if (bytes.length === 0) return;
    const end = position + bytes.length;
    if (end > this.size) this.grow(end);
    this.buffer.set(bytes, position);
    this.noteChangedBytes(position, end);
  }

  resize(size: number): void {
    if (size > this.size) {
      this.grow(size);
      return;
    }
    if (size < this.buffer.length / 4) this.buffer = this.buffer.slice(0, size);
    else this.buffer.fill(0, size, this.length);
    this.length = size;
    this.noteChangedBytes(size, size + 1);
  }

  private grow(size: number): void {
    if (size > maxFileBytes) throw systemError('ENOSPC', 'write');
    if (size > this.buffer.length) {
      const larger = allocate(Math.min(Math.max(size, this.buffer.length * 2), maxFileBytes));
      larger.set(this.view());
      this.buffer = larger;
    }
    this.noteChangedBytes(this.length, size);
    this.length = size;
  }

  private noteChangedBytes(start: number, end: number): void {
    for (let block = Math.floor(start / blockBytes); block * blockBytes < end; block++) this.changedBlocks.add(block);
    this.noteChange();
  }
}

export type Entry = FileEntry | FolderEntry | LinkEntry;

function allocate(length: number): Uint8Array {
  try {
    return new Uint8Array(length);
  } catch {
    throw systemError('ENOSPC', 'write');
  }
}
