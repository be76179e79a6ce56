import { blockBytes, type Entry, FileEntry, FolderEntry, LinkEntry } from '../../memory/entries';
import type { MemoryFiles } from '../../memory/memoryFiles';
import { posixPaths } from '../../memory/posixPaths';
import type { MemoryVfs } from '../sqlite/memoryVfs';
import { type EntryChange, type EntryFacts, uniqueId, withoutJournalSuffix } from './savedTree';

/** An entry as the page last heard of it. */
interface KnownEntry {
  readonly entry: Entry;
  readonly version: number;
  readonly identity: string;
}

/** Finds the changes in a folder in memory, and applies those of other tabs. Call it only between calls of SQLite. */
export class TrackedFolder {
  private readonly known = new Map<string, KnownEntry>();
  private mayHaveChanged = true;

  /** @param onChange is called at the first change after `takeChanges`, in the middle of that change */
  constructor(
    private readonly files: MemoryFiles,
    private readonly vfs: MemoryVfs,
    private readonly folder: string,
    onChange: () => void,
  ) {
    // The folder itself may be removed and created again.
    files.root.watchers.add({
      isRecursive: true,
      onChange: () => {
        if (this.mayHaveChanged) return;
        this.mayHaveChanged = true;
        onChange();
      },
    });
  }

  /** The changes since the last call. */
  takeChanges(): EntryChange[] {
    if (!this.mayHaveChanged) return [];
    this.mayHaveChanged = false;
    const present = this.presentEntries();
    const changes: EntryChange[] = [];
    for (const path of this.known.keys()) {
      if (present.has(path)) continue;
      this.known.delete(path);
      changes.push({ path, facts: undefined, blocks: [] });
    }
    for (const [path, entry] of present) {
      const known = this.known.get(path);
      const isSameEntry = known?.entry === entry;
      // A folder's time changes with each journal, so even a command that only reads would have something to save.
      if (isSameEntry && (known.version === entry.version || entry.kind === 'folder')) continue;
      const identity = isSameEntry ? known.identity : uniqueId();
      const blocks = entry.kind === 'file' ? blocksOf(entry, isSameEntry ? 'changed' : 'all') : [];
      changes.push({ path, facts: factsOf(entry, identity), blocks });
      this.remember(path, entry, identity);
    }
    return changes;
  }

  /** @param changes from `changesBetween` */
  apply(changes: readonly EntryChange[]): void {
    // A journal here may be newer than the page knows. It does not belong to the new content of its database.
    const named = new Set(changes.map(({ path }) => path));
    for (const path of named) {
      if (!named.has(`${path}-wal`) && this.entryAt(`${path}-wal`)) this.remove(`${path}-wal`);
    }
    for (const { path, facts, blocks } of changes) {
      if (facts) this.put(path, facts, blocks as readonly Uint8Array[]);
      else this.remove(path);
    }
    for (const path of named) {
      const entry = this.entryAt(withoutJournalSuffix(path));
      if (entry?.kind === 'file') this.vfs.noteOutsideChange(entry);
    }
  }

  private put(path: string, facts: EntryFacts, blocks: readonly Uint8Array[]): void {
    let entry = this.entryAt(path);
    const known = this.known.get(path);
    const isSameFile = entry && known?.entry === entry && known.identity === facts.identity;
    const staysInPlace = isSameFile || this.isOpenJournal(path) || facts.kind === 'folder';
    if (!entry || entry.kind !== facts.kind || !staysInPlace) {
      if (entry) this.discard(path, entry);
      entry = newEntry(facts);
      this.folderAt(posixPaths.dirname(this.absolute(path))).attach(posixPaths.basename(path), entry);
    }
    if (entry.kind === 'file') {
      entry.resize(blocks.reduce((size, { length }) => size + length, 0));
      for (const [index, bytes] of blocks.entries()) entry.write(bytes, index * blockBytes);
    }
    entry.mode = facts.mode;
    entry.mtimeMs = facts.mtimeMs;
    this.remember(path, entry, facts.identity);
  }

  private remove(path: string): void {
    const entry = this.entryAt(path);
    this.known.delete(path);
    // The other tab was the last user of its own copy. The connections here still need their journal.
    if (entry?.kind === 'file' && this.isOpenJournal(path)) entry.resize(0);
    else if (entry) this.discard(path, entry);
  }

  private discard(path: string, entry: Entry): void {
    if (entry.kind === 'folder') for (const [name, child] of entry.children) this.discard(`${path}/${name}`, child);
    if (entry.kind === 'file' && this.vfs.isOpen(entry)) this.vfs.noteOutsideRemoval(entry);
    entry.parent?.detach(posixPaths.basename(path));
  }

  /** Whether this is the journal of a database that is open and still in its place. */
  private isOpenJournal(path: string): boolean {
    const isOpen = (entry: Entry | undefined) => entry?.kind === 'file' && this.vfs.isOpen(entry);
    const database = withoutJournalSuffix(path);
    return database !== path && isOpen(this.entryAt(path)) && isOpen(this.entryAt(database));
  }

  private remember(path: string, entry: Entry, identity: string): void {
    if (entry.kind === 'file') entry.changedBlocks.clear();
    this.known.set(path, { entry, version: entry.version, identity });
  }

  private presentEntries(): Map<string, Entry> {
    const found = new Map<string, Entry>();
    const visit = (folder: Entry | undefined, prefix: string) => {
      if (folder?.kind !== 'folder') return;
      for (const [name, entry] of folder.children) {
        const path = prefix + name;
        // Each reader creates an empty journal.
        if (entry.kind === 'file' && entry.size === 0 && this.isOpenJournal(path)) continue;
        found.set(path, entry);
        visit(entry, `${path}/`);
      }
    };
    visit(this.entryAt(''), '');
    return found;
  }

  private absolute(path: string): string {
    return `${this.folder}/${path}`;
  }

  /** It follows no link, so it stays in the tracked folder. */
  private entryAt(path: string): Entry | undefined {
    let entry: Entry | undefined = this.files.root;
    for (const name of this.absolute(path).split('/')) {
      if (name !== '') entry = entry?.kind === 'folder' ? entry.children.get(name) : undefined;
    }
    return entry;
  }

  /** Creates the folder if it is missing. */
  private folderAt(absolutePath: string): FolderEntry {
    let folder = this.files.root;
    for (const name of absolutePath.split('/').filter((each) => each !== '')) {
      if (folder.children.get(name)?.kind !== 'folder') folder.attach(name, new FolderEntry(0o755));
      folder = folder.children.get(name) as FolderEntry;
    }
    return folder;
  }
}

function newEntry({ kind, mode, target = '' }: EntryFacts): Entry {
  if (kind === 'link') return new LinkEntry(target);
  return kind === 'file' ? new FileEntry(mode) : new FolderEntry(mode);
}

function factsOf(entry: Entry, identity: string): EntryFacts {
  const { kind, mode, mtimeMs } = entry;
  return { kind, identity, mode, mtimeMs, ...(entry.kind === 'link' && { target: entry.target }) };
}

function blocksOf(file: FileEntry, wanted: 'all' | 'changed'): (Uint8Array | undefined)[] {
  return Array.from({ length: Math.ceil(file.size / blockBytes) }, (_, index) =>
    wanted === 'all' || file.changedBlocks.has(index) ? file.view(index * blockBytes, blockBytes).slice() : undefined,
  );
}
