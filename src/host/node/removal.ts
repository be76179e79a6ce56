import { sep } from 'node:path';
import { unlessMissing } from '../files/unlessMissing';
import type { SystemError } from '../interfaces/files';

// Some versions of Node 23 to 25 have two faults in rmSync. It skips a symbolic link without a target, such as our
// locks. On Windows, it removes nothing if the path has letters such as Korean ones.

const fs = process.getBuiltinModule('node:fs');

/** Removes a file or a symbolic link. */
export function removeIfExists(path: string): void {
  unlessMissing(() => fs.unlinkSync(path));
}

/** A job that outlives its script can add a file to a folder while we empty it. One that never stops ends our tries. */
const triesPerFolder = 20;

/** Removes a file, or a folder with its content, if it exists. Follows no symbolic link. */
export function removeTree(path: string | Buffer): void {
  unlessMissing(() => (fs.lstatSync(path).isDirectory() ? removeFolder(path) : fs.unlinkSync(path)));
}

function removeFolder(path: string | Buffer, triesLeft = triesPerFolder): void {
  // A script can create a name that is not valid UTF-8.
  for (const name of fs.readdirSync(path, 'buffer')) {
    removeTree(Buffer.concat([Buffer.from(path), Buffer.from(sep), name]));
  }
  try {
    fs.rmdirSync(path);
  } catch (error) {
    if ((error as SystemError).code !== 'ENOTEMPTY' || triesLeft === 1) throw error;
    removeFolder(path, triesLeft - 1);
  }
}
