export interface HelpOption {
  /** With its hyphens: "--topic". */
  readonly name: string;
  readonly description: string;
  readonly takesValue: boolean;
  /** The allowed values, if the help lists them. */
  readonly choices: readonly string[];
}

export interface ToolHelp {
  readonly options: readonly HelpOption[];
  readonly commands: readonly { readonly name: string; readonly description: string }[];
}

/** Headings of the help sections that do not list commands. "A first lesson" is in the help of kafka-lab itself. */
const otherSections = /^(?:Arguments|Options|Examples?|A first lesson|optional arguments|Option)\b/;

/**
 * Reads a help text of joptsimple (a table), argparse4j or commander. Completion uses the help, because it is the only
 * description that all tools have in every release.
 */
export function readToolHelp(text: string): ToolHelp {
  const options = new Map<string, HelpOption>();
  const commands = new Map<string, string>();
  let inCommandList = false;
  for (const line of unwrapLines(text)) {
    if (/^\S/.test(line) && !line.startsWith('-'))
      inCommandList = line.trimEnd().endsWith(':') && !otherSections.test(line);
    // An option may follow "* " (joptsimple's mark for a required option) or its short form, as in "-h, --help".
    const option = /^ {0,4}(?:\* )?(?:-\w, )?(--[a-z][\w.-]+)(.*)$/.exec(line);
    if (option) options.set(option[1]!, readOption(option[1]!, option[2]!));
    // A command's line has its name, possibly arguments, and after two or more spaces its description.
    const command = inCommandList ? /^ {2,4}([a-z][\w-]*)(?: .*?)?(?: {2,}(.*))?$/.exec(line) : null;
    if (command?.[1] && command[1] !== 'help') commands.set(command[1], command[2] ?? '');
  }
  return {
    options: [...options.values()],
    commands: [...commands].map(([name, description]) => ({ name, description })),
  };
}

/** Joins long descriptions, which continue in the next lines with more indentation, into one line each. */
function unwrapLines(text: string): readonly string[] {
  const lines: string[] = [];
  const table = /^Option[^\n]*? {2,}(?=Description)/m.exec(text);
  // `slice(2)` skips the table's heading and the line of dashes below it.
  if (table) return unwrapTable(text.slice(table.index).split('\n').slice(2), table[0].length);
  for (const line of text.split('\n')) {
    const isContinuation = /^ {5,}\S/.test(line) && lines.length > 0 && lines.at(-1) !== '';
    if (isContinuation) lines[lines.length - 1] += ` ${line.trim()}`;
    else lines.push(line);
  }
  return lines;
}

/** Joins the wrapped lines of joptsimple's two columns. */
function unwrapTable(rows: readonly string[], descriptionColumn: number): readonly string[] {
  const cells: [left: string, right: string][] = [];
  for (const row of rows) {
    const [left, right] = [row.slice(0, descriptionColumn).trimEnd(), row.slice(descriptionColumn).trim()];
    const last = cells.at(-1);
    if (/^(?:\* )?-/.test(left) || !last) cells.push([left, right]);
    else cells[cells.length - 1] = [`${last[0]} ${left.trim()}`.trimEnd(), `${last[1]} ${right}`.trimEnd()];
  }
  return cells.map(([left, right]) => `${left} ${right}`);
}

function readOption(name: string, rest: string): HelpOption {
  // "<String: topic>", "<[A,B]: type>", "<value>", or "VALUE" before the description.
  const placeholder = /^\s?(<[^>]*>|\[[^\]]*\]|[A-Z][A-Z_]+\b|\{[^}]*\})/.exec(rest)?.[1];
  // The choices are in the description, as in '(choices: "a", "b")', or in the placeholder, as in "{a,b}".
  const describedChoices = /choices: ([^)]*?)(?:, default:[^)]*)?\)/.exec(rest)?.[1];
  const inlineChoices = /[[{]([\w-]+(?:, ?[\w-]+)+)[\]}]/.exec(placeholder ?? '')?.[1];
  return {
    name,
    description: rest
      .slice(rest.indexOf(placeholder ?? '') + (placeholder?.length ?? 0))
      .replace(/\s+/g, ' ')
      .trim(),
    takesValue: placeholder !== undefined,
    choices: (describedChoices?.replaceAll('"', '') ?? inlineChoices?.toLowerCase() ?? '')
      .split(/, ?/)
      .filter((each) => each !== ''),
  };
}
