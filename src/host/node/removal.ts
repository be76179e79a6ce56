import { sep } from 'node:path';
import { unlessMissing } from '../files/unlessMissing';

// Some versions of Node 23 to 25 have two faults in rmSync. It skips a symbolic link without a target, such as our
// locks. On Windows, it removes nothing if the path has letters such as Korean ones.

const fs = process.getBuiltinModule('node:fs');

/** Removes a file or a symbolic link. */
export function removeIfExists(path: string): void {
  unlessMissing(() => fs.unlinkSync(path));
}

/** Removes a file, or a folder with its content, if it exists. Follows no symbolic link. */
export function removeTree(path: string | Buffer): void {
  unlessMissing(() => {
    if (!fs.lstatSync(path).isDirectory()) return fs.unlinkSync(path);
    // A script can create a name that is not valid UTF-8.
    for (const name of fs.readdirSync(path, 'buffer')) {
      removeTree(Buffer.concat([Buffer.from(path), Buffer.from(sep), name]));
    }
    fs.rmdirSync(path);
  });
}
