import { chmodSync, existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';

/**
 * Writes a file of dist in one step, because a running command may still use the old file. Only the owner may write
 * to the file, because bin/kafka-lab.cjs refuses code that other users can change.
 * @param {string} path @param {string | Buffer} content
 */
export function replaceFile(path, content) {
  const isUnchanged = existsSync(path) && readFileSync(path).equals(Buffer.from(content));
  if (!isUnchanged) {
    writeFileSync(`${path}.new`, content);
    renameSync(`${path}.new`, path);
  }
  chmodSync(path, 0o644);
}
