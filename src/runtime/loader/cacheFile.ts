import {
  chmodSync,
  closeSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';

/** The data that lets one command start fast. */
export interface CommandCache {
  /** The source of the modules that the command has needed so far. It has only ASCII characters. */
  readonly source: string;
  /** V8's compiled code for the functions of `source` that have run so far. */
  readonly code: Buffer;
  /** The module ids and command-line options used so far. If a run uses a new one, `code` is saved again. */
  readonly uses: readonly string[];
}

type Header = readonly [buildId: string, uses: readonly string[], sourceBytes: number, codeBytes: number];

/** The file has its data twice. The second copy is read in parts of this size, because allocating memory is slow. */
const partBytes = 65_536;

/**
 * Reads a command's cache. Returns undefined if the file is damaged or from another build of kafka-lab. Throws if the
 * file is missing or its header is not JSON.
 *
 * The file has two copies of this data: a line with a `Header` as JSON, the source, and the code. V8 crashes on damaged
 * code, so we must detect damage. Comparing two copies is faster than loading a library for checksums.
 */
export function readCacheFile(path: string, buildId: string): CommandCache | undefined {
  const file = openSync(path, 'r');
  try {
    // `data` gets the first half of the file, which is the first copy.
    const data = Buffer.allocUnsafeSlow(fstatSync(file).size >> 1);
    if (readSync(file, data) < data.length) return undefined;
    const part = Buffer.allocUnsafeSlow(partBytes);
    for (let at = 0; at < data.length; at += partBytes)
      if (!part.subarray(0, readSync(file, part)).equals(data.subarray(at, at + partBytes))) return undefined;
    const sourceStart = data.indexOf('\n') + 1;
    const [id, uses, sourceBytes, codeBytes] = JSON.parse(data.toString('latin1', 0, sourceStart)) as Header;
    const codeStart = sourceStart + sourceBytes;
    if (id !== buildId || codeStart + codeBytes !== data.length) return undefined;
    return { uses, source: data.toString('latin1', sourceStart, codeStart), code: data.subarray(codeStart) };
  } finally {
    closeSync(file);
  }
}

/** Replaces the file in one step. Does nothing if its folder belongs to another user. */
export function writeCacheFile(path: string, buildId: string, { source, code, uses }: CommandCache): void {
  const header: Header = [buildId, uses, source.length, code.length];
  const data = [Buffer.from(`${JSON.stringify(header)}\n${source}`, 'latin1'), code];
  const tempPath = `${path}.new`;
  mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
  if (lstatSync(dirname(path)).uid !== process.geteuid?.()) return;
  chmodSync(dirname(path), 0o755);
  try {
    writeFileSync(tempPath, Buffer.concat([...data, ...data]), { mode: 0o644, flag: 'wx' });
    renameSync(tempPath, path);
  } finally {
    rmSync(tempPath, { force: true });
  }
}
