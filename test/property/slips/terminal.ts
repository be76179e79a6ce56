import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { recordsOfRecipe } from '../../../src/storage/store/batchRecipe';
import { terminalFolder } from '../../features/advice/explain/terminalFolder';
import { dumpOf } from '../dump';
import { columns, type Outcome } from './judge';
import type { Call } from './scripts';

export type Terminal = ReturnType<typeof restorableTerminal>;

/** Earlier loads of this process decide whether the same records are stored as a recipe or in full. */
function batchesOf(db: Database.Database) {
  return db
    .prepare('SELECT * FROM batch')
    .all()
    .map(({ records, ...header }) => ({
      ...header,
      records: Buffer.from((typeof records === 'string' ? recordsOfRecipe(records) : records) ?? '').toString('base64'),
    }));
}

/** A terminal whose folder can go back to a saved state. */
export function restorableTerminal() {
  const { folder, run, write } = terminalFolder();
  const saved = terminalFolder().folder;
  const empty = terminalFolder().folder;
  const copy = (from: string, to: string) => {
    rmSync(to, { recursive: true });
    cpSync(from, to, { recursive: true });
  };
  const read = <T>(query: (db: Database.Database) => T): T => {
    const db = new Database(join(folder, '.kafka-lab', 'cluster.db'), { fileMustExist: true });
    try {
      return query(db);
    } finally {
      db.close();
    }
  };
  const outcomeOf = async ({ words, input }: Call): Promise<Outcome> => {
    const texts: string[] = [];
    // If standard output is a terminal too, a hint begins on a new line.
    const onText = (text: string) =>
      texts.push(text.startsWith('kafka-lab: ') && texts.at(-1)?.endsWith('\n') === false ? `\n${text}` : text);
    const { exitCode, out } = await run(words, { input, shownColumns: columns, onText });
    // These tables have the command's words, which a correction may spell in another way.
    const state = { ...read(dumpOf), batch: read(batchesOf), cause: '', event: '', meta: '' };
    const output = out.replace(/^.*deprecated.*\n/gim, '');
    return { exitCode, printed: texts.join(''), effect: JSON.stringify([output, state]) };
  };
  const nameQuery = 'SELECT name FROM topic UNION SELECT id FROM group_metadata';
  return {
    run,
    write,
    outcomeOf,
    names: () => new Set(read((db) => db.prepare<[], string>(nameQuery).pluck().all())),
    clear: () => copy(empty, folder),
    save: () => copy(folder, saved),
    restore: () => copy(saved, folder),
  };
}
