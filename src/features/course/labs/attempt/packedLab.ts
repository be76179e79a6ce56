import { type InferOutput, is, literal, minValue, number, object, pipe, record, string } from 'valibot';
import { equalBytes, toBytes, toText } from '../../../../base/bytes';
import { gunzip, gzip } from '../../../../base/gzip';
import type { Phrase } from '../../../../base/text/phrase';
import { unlessFailed } from '../../../../base/unlessFailed';
import { ClusterFileError, withFileErrors, withWriteErrors } from '../../../../host/files/fileErrors';
import { fileSystem } from '../../../../host/host';
import { dirname, join } from '../../../../host/paths';
import { draftName } from '../../../../storage/files/drafts';
import { drillLabId } from '../../../../storage/locations/drillFolder';
import { practiceLabId } from '../../../../storage/locations/practiceFolder';
import { firstBytes, pathExists } from '../../../../storage/store/clusterFile';
import { ownId } from '../catalog/ownId';
import { LabFolder } from './labFolder';

/** A lab in progress as one file: the files of its folder by name, in base64. */
const packedLabSchema = object({
  kind: literal('kafka-lab lab'),
  version: literal(1),
  id: string(),
  files: record(string(), string()),
});
type PackedLab = InferOutput<typeof packedLabSchema>;

/** The first bytes of a compressed file (RFC 1952). A cluster's file never begins like this. */
const gzipMagic = Uint8Array.of(0x1f, 0x8b);
/** The limit for the unpacked size. No real lab is larger, and without a limit a file could fill the memory. */
const maxBytes = 500e6;

/** Whether a file may be a lab in progress, by its first bytes. @throws ClusterFileError if it can't be read */
export function mayBePackedLab(path: string): boolean {
  return withFileErrors(path, 'read', () => {
    const isFile = fileSystem().statusIfExists(path)?.isFile() === true;
    return isFile && equalBytes(firstBytes(path, gzipMagic.length), gzipMagic);
  });
}

/**
 * Writes a lab in progress to one file: its cluster, Markdown text and progress, and the saved cluster of each step.
 * @param forceHint the same command with --force, for the error message; undefined if the user gave --force
 * @param home the folder of the learner's own cluster
 * @throws ClusterFileError if the file can't be written, or if it exists already. With --force, an existing file is
 * replaced if it is an exported lab
 */
export function packLab(home: string, id: string, path: string, forceHint: Phrase | undefined): void {
  if (withWriteErrors(path, () => pathExists(path))) {
    if (forceHint !== undefined)
      throw new ClusterFileError([
        'There is a file already: {0}. If it is an exported lab, replace it with: {1}',
        path,
        forceHint,
      ]);
    // Throws for any other file: --force replaces only an exported lab.
    readPackedLab(path);
  }
  const files = Object.entries(new LabFolder(home, id).exportFiles()).map(([name, bytes]) => [
    name,
    toText(bytes, 'base64'),
  ]);
  const packed: PackedLab = { kind: 'kafka-lab lab', version: 1, id, files: Object.fromEntries(files) };
  const tempFile = join(dirname(path), draftName());
  withWriteErrors(path, () => {
    try {
      fileSystem().write(tempFile, gzip(toBytes(JSON.stringify(packed))), { mode: 0o644, ifExists: 'fail' });
      if (forceHint === undefined) fileSystem().rename(tempFile, path);
      else fileSystem().placeNew(tempFile, path);
    } finally {
      fileSystem().removeIfExists(tempFile);
    }
  });
}

/**
 * Unpacks a lab beside the user's cluster, with the learner's progress. Nothing in it is run.
 * @param forceHint the same command with --force, for the error message; undefined if the user gave --force
 * @param beforeReplacing gets the lab's id while the attempt that was started here is still in its folder
 * @returns the lab's id
 * @throws ClusterFileError if the file is damaged, or if the same lab was started here and --force is missing
 */
export function unpackLab(
  path: string,
  home: string,
  forceHint: Phrase | undefined,
  beforeReplacing: (id: string) => void,
): string {
  const { id: packedId, files } = readPackedLab(path);
  const id = [drillLabId, practiceLabId].includes(packedId) ? ownId(packedId) : packedId;
  const folder = new LabFolder(home, id);
  if (forceHint !== undefined && folder.progress)
    throw new ClusterFileError(['The lab {0} was already started here. Replace it with: {1}', id, forceHint]);
  beforeReplacing(id);
  const bytes = Object.entries(files).map(([name, text]) => [name, toBytes(text, 'base64')] as const);
  if (!folder.importFiles(Object.fromEntries(bytes))) throw damagedLab(path);
  return id;
}

/** @throws ClusterFileError */
function readPackedLab(path: string): PackedLab {
  if (!mayBePackedLab(path)) throw damagedLab(path);
  const bytes = withFileErrors(path, 'read', () => fileSystem().read(path));
  const packed: unknown = unlessFailed(() => JSON.parse(toText(gunzip(bytes, maxBytes))));
  if (is(packedLabSchema, packed)) return packed;
  const isNewer = is(object({ kind: packedLabSchema.entries.kind, version: pipe(number(), minValue(2)) }), packed);
  throw isNewer
    ? new ClusterFileError(['{0} was made by a newer kafka-lab: update kafka-lab', path])
    : damagedLab(path);
}

function damagedLab(path: string): ClusterFileError {
  return new ClusterFileError(['{0} is not an exported lab, or it is damaged. It is not used', path]);
}
