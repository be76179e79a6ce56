/** A line of a saved text, without what a terminal, an email or a remote shell has added to it. */
export interface SavedLine {
  /** Its number in the file, from 1. Several lines have the same number if the file has lost their line breaks. */
  readonly number: number;
  readonly text: string;
}

/** Colors, window titles, and characters without width. */
const invisible = /\u001b\[[\d;?]*[A-Za-z]|\u001b\][^\u0007\u001b]*\u0007|[\u200b-\u200d\u2060\ufeff\r]/g;
const otherSpaces = /[\u2000-\u200a\u202f\u3000]/g;
const htmlMarks = /<\/?(?:pre|code|br|p)\s?\/?>/g;
const quoteMarks = /^(?: {0,3}(?:>|&gt;) ?)+/;
const comment = /^\s*(?:#|\/\/)/;

const topicStart = /Topic: ?[\w.-]{1,249}\s*(?:TopicId|PartitionCount|Partition):/;
const beforeTopic = new RegExp(`(?=${topicStart.source})`);
/** Beginnings that only a tool prints. Whatever is in front of them was added later. */
const outputStart = new RegExp(
  [
    topicStart,
    /Metadata for \S+(?: topics)? \(from|partition \d+, leader /,
    /(?:(?:All|Dynamic|Default) c|C)onfigs for |(?<![\w.-])[a-z][\w.-]*=\S* sensitive=/,
    /(?:GROUP,?\s+)?TOPIC,?\s+PARTITION|ClusterId:|NodeId\s+[DL]/,
    /Querying brokers for|\{"(?:version|brokers)":|(?:Current|No) partition reassignments/,
  ]
    .map(({ source }) => source)
    .join('|'),
);
const maxPrefixLength = 200;

/** One part of a prefix: a time, a line number, "[pod/kafka-0]", "host:", "container |", or the mark of a list. */
const prefixPart = new RegExp(
  [
    /\s*(?:\[?(?:\d{4}-\d\d-\d\d[T ])?\d\d:\d\d:\d\d[\d.,:+Z]*\]?|\d+[-:\t ]|[|*+-](?=\s))/,
    /\s*(\[[^\]]{1,80}\]:?|[\w.@/-]+(?::| *\|))/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gy',
);

/** Splits a saved text into the lines that the tools have printed. */
export function savedLines(text: string): readonly SavedLine[] {
  const lines: SavedLine[] = [];
  for (const [index, raw] of text.split('\n').entries()) {
    const visible = raw.replaceAll(invisible, '').replaceAll(otherSpaces, ' ').replaceAll(htmlMarks, '');
    for (const each of unquoted(visible.replace(quoteMarks, ''))) lines.push({ number: index + 1, text: each });
  }
  return withoutPrefixes(lines).flatMap(splitAtTopics);
}

/** The lines in a JSON string, as Ansible prints them, or in Markdown's backticks. Any other line stays as it is. */
function unquoted(line: string): readonly string[] {
  const code = /^\s*`{1,3}([^`]{12,})`{1,3}\s*$/.exec(line)?.[1];
  if (code !== undefined) return [code];
  const string = /^\s*(?:"(?:[\w.]*stdout|msg)": )?("(?:[^"\\]|\\.)*"),?\s*$/.exec(line)?.[1];
  if (string === undefined) return [line];
  try {
    return (JSON.parse(string) as string).split('\n');
  } catch {
    return [line];
  }
}

/** Prefixes that differ only in their numbers have the same shape. grep -n ends a number with ":" or "-". */
function shapeOf(prefix: string): string {
  return prefix.replaceAll(/\d+[-:]?/g, '0').replaceAll(/\s/g, '');
}

/**
 * Removes the prefixes of ssh, docker, kubectl and grep. "host:" looks like "LeaderId:", so a prefix is removed only if
 * the text has it in front of a tool's line. Hosts that print at the same time mix their lines, so these are sorted.
 */
function withoutPrefixes(lines: readonly SavedLine[]): readonly SavedLine[] {
  const shapes = new Set<string>();
  for (const { text } of lines) {
    const start = text.slice(0, 2 * maxPrefixLength).search(outputStart);
    if (start > 0) shapes.add(shapeOf(text.slice(0, start)));
  }
  shapes.delete('');
  if (shapes.size === 0) return lines;
  const blocks: SavedLine[][] = [];
  const blockByHost = new Map<string, SavedLine[]>();
  for (const { number, text } of lines) {
    const { length, host } = prefixOf(text, shapes);
    if (length === 0) blockByHost.clear();
    let block = blockByHost.get(host);
    if (!block) {
      block = [];
      blocks.push(block);
    }
    if (length > 0) blockByHost.set(host, block);
    block.push({ number, text: length === 0 ? text : text.slice(length).replace(/^ /, '') });
  }
  return blocks.flat();
}

function prefixOf(line: string, shapes: ReadonlySet<string>): { readonly length: number; readonly host: string } {
  let prefix = { length: 0, host: '' };
  let host = '';
  for (const { 0: part, 1: name = '', index } of line.slice(0, maxPrefixLength).matchAll(prefixPart)) {
    host += name;
    const length = index + part.length;
    if (shapes.has(shapeOf(line.slice(0, length)))) prefix = { length, host };
  }
  return prefix;
}

/** A chat or a web page may join the lines of kafka-topics, and the command before them, into one line. */
function splitAtTopics(line: SavedLine): readonly SavedLine[] {
  if (comment.test(line.text)) return [line];
  const parts = line.text.split(beforeTopic).filter((part) => part.trim() !== '');
  return parts.length < 2 ? [line] : parts.map((text) => ({ number: line.number, text }));
}
