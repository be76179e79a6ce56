import { currentPlatform } from '../../base/platform';
import { isStrayFile } from '../../base/strayFiles';

// The rows of a file in fixtures/logs:
//   [passage] subject                    begins a passage
//   WARN Logger message !! exception     a line. The exception is optional. WARN* marks an important line
//   include passage                      inserts the lines of another passage
//   logger Name class prefix             a short name for a logger class, and the prefix of its messages
//   text name words                      a text that other rows insert with {name}
// A row can begin with conditions: `3.9+` or `<4.0` (release), `zk` or `kraft` (mode), `?value` (it is set, and not
// false, 0 or empty) and `?!value` (the opposite). A value is optional if only one mode or only rows with `?value`
// print it. In a text, `\s` is a space, and a list is written as "1, 2, 3". See also `placeholderPattern`.
// A line's logger decides its file. `kafka-lab explain` uses the same rows to recognize a pasted line.

/** The levels of lines, the least severe first. */
export const logLevels = ['INFO', 'WARN', 'ERROR'] as const;
export type LogLevel = (typeof logLevels)[number];

/** A row of a file in fixtures/logs. */
export interface TextRow {
  /** The row applies only if all of these are true. Examples: "3.9+" (release), "zk" (mode), "?isLeader" (value). */
  readonly conditions: readonly string[];
  /** A level means a log line. 'logger' and 'text' define a name. 'include' inserts another passage. */
  readonly kind: LogLevel | 'logger' | 'text' | 'include';
  /** `kafka-lab watch` and the web page show the line. */
  readonly isImportant: boolean;
  /** The logger of a line, the passage to include, or the name that the row defines. */
  readonly name: string;
  readonly text: string;
}

/** Lines that a node writes together. */
interface Passage {
  /** The name of the entry in fixtures/explain/logs.yaml that explains these lines. */
  readonly subject: string;
  readonly rows: TextRow[];
}

/** The templates of all log lines, for all releases. */
export interface LogTexts {
  readonly passages: ReadonlyMap<string, Passage>;
  /** The `logger` and `text` rows by name. Of the rows with one name, the last whose conditions are true is used. */
  readonly definitions: ReadonlyMap<string, readonly TextRow[]>;
}

/**
 * `{name}` inserts a value. `{list,}` and `{list }` join the items of a list with a comma or a space. `{peer:id}`
 * inserts `{id}` of the object `peer`. If `peer` is a list, it inserts `{id}` of each item.
 */
export const placeholderPattern = /\{([a-z]\w*(?::\w+)?[, ]?)\}/;

/** The groups are: conditions, kind, the star of an important line, name, and text. */
const rowPattern = /^(.*?)\b(INFO|WARN|ERROR|logger|text|include)(\*?) (\S+) ?(.*)$/;

/** Reads the templates from fixtures/logs. `packageFolder` is the folder of the installed kafka-lab package. */
export function readLogTexts(packageFolder: string, files = currentPlatform().files): LogTexts {
  const folder = `${packageFolder}/fixtures/logs`;
  const passages = new Map<string, Passage>();
  const definitions = new Map<string, TextRow[]>();
  let rows: TextRow[] = [];
  for (const file of files
    .list(folder)
    .filter((name) => name.endsWith('.txt') && !isStrayFile(name))
    .sort())
    for (const line of files.readText(`${folder}/${file}`).split(/\r?\n/)) {
      if (line === '' || line.startsWith('#')) continue;
      // A line "[name] subject" begins a passage.
      if (line.startsWith('[')) {
        const [name = '', subject = ''] = line.slice(1).split('] ');
        rows = [];
        passages.set(name, { subject, rows });
        continue;
      }
      const [, conditions = '', kind, star, name = '', text = ''] = rowPattern.exec(line)!;
      const row: TextRow = {
        conditions: conditions.split(' ').slice(0, -1),
        kind: kind as TextRow['kind'],
        isImportant: star !== '',
        name,
        // In the files, \n stands for a line break and \s for a space.
        text: text.replaceAll('\\n', '\n').replaceAll('\\s', ' '),
      };
      if (kind === 'logger' || kind === 'text') definitions.set(name, [...(definitions.get(name) ?? []), row]);
      else rows.push(row);
    }
  return { passages, definitions };
}
