/** How a program may work on an input that is still growing. */
export interface Filter {
  /**
   * 'alone': each line gives its output whatever came before it. 'in order': more input only adds to the output, so the
   * program can run again on all input so far.
   */
  readonly lines: 'alone' | 'in order';
  /** Whether more input can no longer change the output. */
  readonly isDone?: (output: Uint8Array, exitCode: number) => boolean;
}

const alone: Filter = { lines: 'alone' };
const inOrder: Filter = { lines: 'in order' };

const lineCount = (output: Uint8Array): number => output.reduce((count, byte) => count + Number(byte === 0x0a), 0);

function grepFilter(args: readonly string[]): Filter | undefined {
  const has = (letters: string, longNames: string) =>
    args.some((word) => new RegExp(`^(?:-[a-zA-Z]*[${letters}]|--(?:${longNames}))`).test(word));
  if (has('cLz', 'count|files-without|null-data')) return undefined;
  if (has('ql', 'quiet|silent|files-with')) return { ...alone, isDone: (_, exitCode) => exitCode === 0 };
  if (has('ABC0-9', 'after|before|context') && !has('m', 'max-count')) return inOrder;
  const maxCount = /(?:^| )(?:-[a-zA-Z]*m ?|--max-count[= ])(\d+)/.exec(args.join(' '))?.[1];
  if (maxCount === undefined) return has('nb', 'line-number|byte-offset') ? inOrder : alone;
  if (has('ABC', 'after|before|context')) return inOrder;
  return { ...inOrder, isDone: (output) => lineCount(output) >= Number(maxCount) };
}

function sedFilter(args: readonly string[]): Filter | undefined {
  const withoutPatterns = args
    .filter((word) => !/^(?:-[nEreu]+|--[a-z-]+)$/.test(word))
    .join(';')
    .replace(/s([^\w\s\\])(?:\\.|(?!\1).)*\1(?:\\.|(?!\1).)*\1[gpiI\d]*|\/(?:\\.|[^/])*\//gs, '');
  if (/^[\s;!dp{}]*$/.test(withoutPatterns)) return alone;
  // The address $ and the command N behave differently in the last line, and w writes files.
  return /[$NnwWez]/.test(withoutPatterns) ? undefined : inOrder;
}

function awkFilter(args: readonly string[]): Filter | undefined {
  const program = args.join(' ');
  const hasOtherOutput = /\bprintf?\b[^;}]*[>|]/.test(program.replace(/"(?:\\.|[^"])*"/g, '""'));
  const isUnrepeatable = /\b(?:END|RS|getline|system|s?rand|systime|strftime)\b|(?:^| )-f/.test(program);
  return hasOtherOutput || isUnrepeatable ? undefined : inOrder;
}

const filters: Readonly<Record<string, (args: readonly string[]) => Filter | undefined>> = {
  awk: awkFilter,
  cat: () => inOrder,
  cut: () => alone,
  egrep: grepFilter,
  expand: () => alone,
  fgrep: grepFilter,
  fold: () => alone,
  grep: grepFilter,
  nl: () => inOrder,
  rev: () => alone,
  sed: sedFilter,
  tail: (args) => (/^(?:-n ?)?\+\d+$/.test(args.join(' ')) ? inOrder : undefined),
  tr: (args) => (args.some((word) => /^-\w*s|^--squeeze/.test(word)) ? inOrder : alone),
  uniq: (args) => (args.length === 0 ? inOrder : undefined),
};

/** Undefined if the program needs the end of its input first, as `sort` does. */
export function filterOf(name: string, args: readonly string[]): Filter | undefined {
  return filters[name]?.(args);
}
