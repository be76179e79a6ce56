import { CliRefusal } from '../context';
import { configForms } from './configForms';
import type { Form } from './form';
import { groupTable } from './groupForms';
import { endOffsetForm, logDirsForm } from './logForms';
import { isOtherLine, mayGoOn } from './otherLines';
import { reassignmentForm } from './reassignmentForm';
import { emptySavedCluster, type SavedCluster } from './savedCluster';
import { topicForm } from './topicForm';

/** A text that the user saved. */
export interface SavedText {
  /** Its file, for messages. */
  readonly name: string;
  /** Lines end with `\n`. */
  readonly text: string;
}

/** Characters of an unreadable line that a message shows. */
const shownCharacters = 80;

const escapeSequence = /\u001b\[[\d;?]*[A-Za-z]/g;

/**
 * Reads saved output of Kafka's describing commands.
 * @throws CliRefusal that names the first line that cannot be read, and what was expected there
 */
export function readSaved(texts: readonly SavedText[]): SavedCluster {
  const cluster = emptySavedCluster();
  for (const text of texts) readText(text, cluster);
  return cluster;
}

const describing =
  'output of kafka-topics --describe, kafka-configs --describe, kafka-reassign-partitions --list, ' +
  'kafka-consumer-groups --describe, kafka-log-dirs --describe or kafka-get-offsets';

/** An entry whose lines are being collected. */
interface Open {
  readonly form: Form;
  readonly line: number;
  readonly lines: string[];
}

function readText({ name, text }: SavedText, cluster: SavedCluster): void {
  const table = groupTable();
  const forms = [topicForm, ...configForms(), reassignmentForm, logDirsForm, endOffsetForm, ...table.forms];
  const where = (line: number) => `${name}, line ${line}`;
  let open: Open | undefined;
  const finish = () => {
    if (!open) return;
    const { form, line, lines } = open;
    open = undefined;
    const take = form.read(lines);
    if (!take) throw unreadable(where, form, line, lines);
    take(cluster, where(line));
  };
  let isOtherBefore = false;
  for (const [index, raw] of text.split('\n').entries()) {
    // A mail quotes lines with ">".
    const line = raw.replaceAll(escapeSequence, '').replace(/^> ?/, '');
    const form = forms.find((each) => each.begins(line));
    if (form) {
      finish();
      open = { form, line: index + 1, lines: [line] };
      isOtherBefore = false;
    } else if (line.trim() === '') {
      finish();
      table.end();
      isOtherBefore = false;
    } else if (open && !open.form.read(open.lines)) open.lines.push(line);
    else if (isOtherLine(line)) {
      finish();
      isOtherBefore = mayGoOn(line);
    } else if (open) open.lines.push(line);
    else if (!isOtherBefore && !table.isElsewhere(line))
      throw new CliRefusal(
        `${where(index + 1)} cannot be read: ${shown(line)}. Expected ${describing}. ` +
          'If the line is no output, delete it or begin it with #',
      );
  }
  finish();
}

/** Names the line that breaks an entry: the first one, or one that follows a whole entry and does not belong to it. */
function unreadable(where: (line: number) => string, form: Form, line: number, lines: readonly string[]): CliRefusal {
  const whole = lines.findLastIndex((_, index) => index > 0 && form.read(lines.slice(0, index)) !== undefined);
  const at = Math.max(whole, 0);
  return new CliRefusal(`${where(line + at)} cannot be read: ${shown(lines[at]!)}. Expected ${form.expected}`);
}

function shown(line: string): string {
  const text = line.trim().replaceAll(/\s+/g, ' ');
  return `"${text.length > shownCharacters ? `${text.slice(0, shownCharacters)}...` : text}"`;
}
