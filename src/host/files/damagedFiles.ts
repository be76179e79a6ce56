import type { Message } from '../../base/text/phrase';
import { fileSystem } from '../host';
import { basename } from '../paths';
import { commandListener } from '../process/commandState';
import { withFileErrors } from './fileErrors';
import { journalSuffixes } from './ownership';

// A power failure or a full disk leaves a file empty, cut or full of zeros. kafka-lab never discards such a file.

/** Whether the first bytes of a file show that it is empty or full of zeros. */
export const isWiped = (start: Uint8Array): boolean => start.every((byte) => byte === 0);

/**
 * Gives a damaged file another name, with SQLite's journals if it has any.
 * @returns what to tell the user
 * @throws ClusterFileError
 */
export function keepDamaged(path: string): Message {
  let kept = `${path}.damaged`;
  for (let count = 2; fileSystem().exists(kept); count++) kept = `${path}.damaged-${count}`;
  const suffixes = [...journalSuffixes.filter((suffix) => fileSystem().exists(path + suffix)), ''];
  for (const suffix of suffixes)
    withFileErrors(path, 'written', () => fileSystem().rename(path + suffix, kept + suffix));
  return ['{0} is damaged. It is kept as {1}', path, basename(kept)];
}

/** Like `keepDamaged`, and tells the user at once. @throws ClusterFileError */
export function keepAndReport(path: string): void {
  const message = keepDamaged(path);
  commandListener()?.warn(message);
}
