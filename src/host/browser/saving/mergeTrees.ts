import { changedPaths, type SavedEntry, type SavedTree, uniqueId, withoutJournalSuffix } from './savedTree';

export interface Merge {
  readonly tree: SavedTree;
  /** The new folder with the files that lost their place; undefined if there are none. */
  readonly rescueFolder: string | undefined;
}

/**
 * Joins this tab's unsaved changes with those that another tab has saved. If both have changed a file, the saved one
 * keeps its path, and ours moves into a new folder.
 * @param base the tree from which both began
 */
export function mergeTrees(base: SavedTree, ours: SavedTree, theirs: SavedTree): Merge {
  const ourChanges = new Set(changedPaths(base, ours).map(withoutJournalSuffix));
  const theirChanges = new Set(changedPaths(base, theirs).map(withoutJournalSuffix));
  const tree = new Map(theirs);
  const displaced = new Map<string, SavedEntry>();
  for (const path of new Set([...base.keys(), ...ours.keys()])) {
    if (!ourChanges.has(withoutJournalSuffix(path))) continue;
    const entry = ours.get(path);
    if (theirChanges.has(withoutJournalSuffix(path))) {
      if (entry && entry.facts.kind !== 'folder') displaced.set(path, entry);
    } else if (entry) tree.set(path, entry);
    else tree.delete(path);
  }
  addFolders(tree, displaced);
  if (displaced.size === 0) return { tree, rescueFolder: undefined };

  let number = 1;
  while (tree.has(`unsaved-${number}`)) number++;
  const rescueFolder = `unsaved-${number}`;
  for (const [path, entry] of displaced) {
    // Two entries must not share the id of a block, because each removes its blocks from the storage.
    const blocks = entry.blocks.map(({ bytes }) => ({ id: uniqueId(), bytes }));
    const freePath = isAboveAny(path, displaced) ? `${path}.${uniqueId()}` : path;
    tree.set(`${rescueFolder}/${freePath}`, { ...entry, version: uniqueId(), blocks });
  }
  addFolders(tree, displaced);
  return { tree, rescueFolder };
}

/** Gives each entry the folders above it. A file that is in the way moves to `displaced`. */
function addFolders(tree: Map<string, SavedEntry>, displaced: Map<string, SavedEntry>): void {
  for (const path of [...tree.keys()]) {
    for (let slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
      const folder = path.slice(0, slash);
      const present = tree.get(folder);
      if (present?.facts.kind === 'folder') continue;
      if (present) displaced.set(displaced.has(folder) ? `${folder}.${uniqueId()}` : folder, present);
      const facts = { kind: 'folder', identity: uniqueId(), mode: 0o755, mtimeMs: Date.now() } as const;
      tree.set(folder, { version: uniqueId(), facts, blocks: [] });
    }
  }
}

function isAboveAny(path: string, entries: SavedTree): boolean {
  return [...entries.keys()].some((other) => other.startsWith(`${path}/`));
}
