import type { Message } from '../../../base/text/phrase';
import { CliRefusal } from '../../common/command/context';
import { configParsers } from './configParsers';
import type { AddEntry, EntryParser, Output } from './entryParser';
import { groupParsers } from './groupParsers';
import { jsonLineCount, readJson, startsJson } from './jsonParser';
import { kcatParsers } from './kcatParsers';
import { offsetParser } from './offsetParser';
import { quorumParsers } from './quorumParsers';
import { reassignmentParsers } from './reassignmentParser';
import { emptySavedCluster, type SavedCluster } from './savedCluster';
import { continuesCommand, isCommandLine, parseCommand, type SavedCommand, unknownCommand } from './savedCommand';
import { type SavedLine, savedLines } from './savedLines';
import { topicParsers } from './topicParser';

export interface SavedText {
  /** The name of the text's file, for messages. */
  readonly name: string;
  /** Lines end with `\n`. */
  readonly text: string;
}

const maxExcerptLength = 80;
/** A shorter line was not wrapped by a terminal or an email. */
const minWrappedLength = 60;
/** Up to this number of lines, every possible end of an entry is tried. The limit keeps reading linear. */
const maxTriedLines = 8;
/** Each line needs memory, however short it is. 100,000 partitions with their offsets and groups need half as many. */
const maxLines = 1_000_000;

/**
 * Reads saved output of Kafka's tools, such as `kafka-topics --describe`. Every line is used, recognized as harmless,
 * or listed in `unreadLines`.
 * @throws CliRefusal if a line begins like the line of a tool but is invalid, or if there are too many lines
 */
export function parseSavedOutput(texts: readonly SavedText[]): SavedCluster {
  requireFewLines(texts);
  const cluster = emptySavedCluster();
  const afterAllTexts: (() => void)[] = [];
  for (const text of texts) new TextReader(text, cluster, afterAllTexts).readAll();
  for (const action of afterAllTexts) action();
  if (cluster.completeLists.has('topics')) cluster.topicFilters.clear();
  return cluster;
}

function requireFewLines(texts: readonly SavedText[]): void {
  const counts = texts.map(({ text }) => lineCountOf(text));
  if (counts.reduce((sum, count) => sum + count, 0) <= maxLines) return;
  throw new CliRefusal([
    '{0} brings the files to more than {1} lines. Leave out each file that does not describe the cluster',
    texts[counts.indexOf(Math.max(...counts))]!.name,
    maxLines,
  ]);
}

function lineCountOf(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}

/** Reads one file. Each `read` method gets the index of a line, and returns the number of lines that it has read. */
class TextReader {
  private readonly name: string;
  private readonly lines: readonly SavedLine[];
  /** The length of the longest line. A terminal wraps all lines at this length. */
  private readonly width: number;
  private output!: Output;
  private parsers: readonly EntryParser[] = [];

  constructor(
    { name, text }: SavedText,
    private readonly cluster: SavedCluster,
    private readonly afterAllTexts: (() => void)[],
  ) {
    this.name = name;
    this.lines = savedLines(text);
    this.width = this.lines.reduce((width, line) => Math.max(width, line.text.length), 0);
    this.startOutput(unknownCommand);
  }

  readAll(): void {
    for (let at = 0; at < this.lines.length; ) at += this.readNext(at);
    this.endOutput();
  }

  private readNext(at: number): number {
    const line = this.textAt(at);
    if (line.trim() === '') return 1;
    const parser = this.parserOf(line);
    if (parser) return this.readEntry(at, parser);
    if (startsJson(line)) return this.readJson(at);
    if (isCommandLine(line)) return this.readCommand(at);
    if (isHarmless(line, this.output.command)) return 1;
    if (isToolError(line)) this.output.hasFailed = true;
    this.cluster.unreadLines.push(this.locationAt(at));
    return 1;
  }

  private startOutput(command: SavedCommand): void {
    const { cluster, afterAllTexts } = this;
    this.output = { cluster, command, hasFailed: false, atEnd: [], afterAllTexts };
    const kinds = [topicParsers, configParsers, kcatParsers, reassignmentParsers, quorumParsers, groupParsers];
    this.parsers = [offsetParser(this.output), ...kinds.flatMap((parsersOf) => parsersOf(this.output))];
  }

  private endOutput(): void {
    for (const action of this.output.atEnd) action();
  }

  private readCommand(at: number): number {
    this.endOutput();
    this.startOutput(unknownCommand);
    let text = this.textAt(at);
    let end = at + 1;
    for (; end < this.lines.length && !this.startsEntry(end); end++) {
      const [line, next] = [this.textAt(end - 1), this.textAt(end)];
      if (continuesCommand(line, next)) text += ` ${next}`;
      else if (this.isWrappedCommand(line, next)) text += next;
      else break;
    }
    this.startOutput(parseCommand(text.replaceAll(/ [\\`^](?= )/g, '')));
    return end - at;
  }

  /** A command is often the longest line, so its length alone does not show that it is wrapped. */
  private isWrappedCommand(line: string, next: string): boolean {
    const fillsWidth = line.length >= Math.max(minWrappedLength, this.width - 1);
    const isRestOfOption = /(?:^|\s)--?[a-z-]*$/.test(line) && /^-?[a-z-]+\s*$/.test(next);
    return fillsWidth && !isCommandLine(next) && (isRestOfOption || /\s(?:--[a-z]|\| )/.test(next));
  }

  private readEntry(at: number, parser: EntryParser): number {
    const lines = this.possibleLines(at, parser);
    const wrappedCount = lines.findIndex((line) => line.length < minWrappedLength) + 1;
    const counts = new Set([lines.length, wrappedCount]);
    for (let count = Math.min(lines.length, maxTriedLines); count > 0; count--) counts.add(count);
    for (const count of [...counts].sort((one, other) => other - one)) {
      const add: AddEntry | undefined = count > 0 ? parser.read(lines.slice(0, count)) : undefined;
      if (!add) continue;
      add(this.locationAt(at));
      return count;
    }
    if (parser.expected) throw this.refusal(at, parser.expected, parser.problemOf?.(lines[0]!));
    this.cluster.unreadLines.push(this.locationAt(at));
    return 1;
  }

  /** The first line of an entry, and the following lines that may be its wrapped rest. */
  private possibleLines(at: number, parser: EntryParser): readonly string[] {
    const lines = [this.textAt(at)];
    for (let next = at + 1; next < this.lines.length; next++) {
      const line = this.textAt(next);
      if (line.trim() === '' || this.startsEntry(next) || isCommandLine(line)) break;
      // A harmless line, such as "- - -", may also be the rest of an incomplete entry.
      if (isHarmless(line, this.output.command) && (lines.length >= maxTriedLines || parser.read(lines))) break;
      lines.push(line);
    }
    return lines;
  }

  private readJson(at: number): number {
    const count = jsonLineCount((offset) => {
      const line = this.lines[at + offset]?.text;
      return line === undefined || this.parserOf(line) || isCommandLine(line) ? undefined : line;
    });
    const lines = this.lines.slice(at, at + Math.max(count, 1));
    const text = lines.map((line) => line.text).join('');
    if (readJson(text, this.output, this.locationAt(at))) return lines.length;
    if (text.includes('"logDirs"')) throw this.refusal(at, ['the whole JSON text of kafka-log-dirs --describe']);
    for (const offset of lines.keys()) this.cluster.unreadLines.push(this.locationAt(at + offset));
    return lines.length;
  }

  private startsEntry(at: number): boolean {
    const line = this.textAt(at);
    return this.parserOf(line) !== undefined || /^\s*\{\s*(?:"(?:version|brokers|originating_broker)"|$)/.test(line);
  }

  private parserOf(line: string): EntryParser | undefined {
    return this.parsers.find((parser) => parser.isFirstLine(line));
  }

  private textAt(at: number): string {
    return this.lines[at]!.text;
  }

  private locationAt(at: number): Message {
    return ['{0}, line {1}', this.name, this.lines[at]!.number];
  }

  private refusal(at: number, expected: Message, problem?: Message): CliRefusal {
    const text = this.textAt(at).trim().replaceAll(/\s+/g, ' ');
    const excerpt = `"${text.length > maxExcerptLength ? `${text.slice(0, maxExcerptLength)}...` : text}"`;
    const location = this.locationAt(at);
    return new CliRefusal(
      problem
        ? ['{0}. {1}', ['{0} cannot be read: {1}', location, excerpt], problem]
        : ['{0} cannot be read: {1}. Expected {2}', location, excerpt, expected],
    );
  }
}

const comment = /^\s*(?:#|\/\/)/;

/** Words of the lines that describe a cluster. Such a line is never harmless, however it begins. */
const clusterFact = /sensitive=|\b(?:Isr|isrs|PartitionCount):|min\.insync\.replicas ?=/;

/** A person has removed lines here. */
const omission = /^[\s[(<]*(?:(?:\. ?){2,}|\u2026+)[\s\])>]*$|\b(?:snip|snipped|truncated|omitted)\b/i;

/** Lines that people save together with the output, and that say nothing about the cluster. */
const patterns: readonly RegExp[] = [
  // Separator lines such as "-----", titles between such marks, and the fences of Markdown and Jira.
  /^[\s=*_~+`|-]+$/,
  /^\s*(?:={2,}|-{2,}|\*{2,}).*(?:={2}|-{2}|\*{2})\s*$/,
  /^\s*(?:(?:```|~~~)[\w-]*|\{(?:code|noformat)[:\w]*\}|==> .* <==)\s*$/,
  // Log lines and stack traces.
  /^\s*\[?\d{4}[-/]\d\d[-/]\d\d[\sT]/,
  /^\s*\[?\d\d:\d\d:\d\d/,
  /^\s*(?:\[[\w -]+\] )?\[?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b|^%\d\|\d+\.\d+\|/,
  /^\s*(?:SLF4J|log4j|OpenJDK|Java HotSpot|Picked up|Caused by|Defaulted container|Defaulting container)\b/,
  /^\s*(?:at [\w.$/<>]+\(|\.\.\. \d+ more|\((?:kafka|org\.apache)\.[\w.$]+\)\s*$)/,
  // A notice of kafka-topics.
  /^\s*Only topic id will be used/,
  // Messages of shells, ssh, docker, kubectl and Ansible.
  /^\s*(?:Last login|Script (?:started|done)|Unable to use a TTY|Warning: Permanently added|(?:real|user|sys)\s+\d+m)/,
  /^\s*(?:Connection to \S+ closed|pod "\S+" deleted|If you don't see a command prompt|Use 'kubectl describe)/,
  /^\s*(?:kubectl exec \[POD\]|Pseudo-terminal will not|\[sudo\] password|\S+'s password:|\^C\s*$)/,
  /^\s*(?:\S+ \| (?:CHANGED|SUCCESS) (?:\| rc=0 >>|=> \{)|(?:ok|changed): \[\S+\]|(?:TASK|PLAY) .*\*{3})/,
  /^\s*(?:"(?:[\w.]*stdout_lines|msg)": \[|"changed": \w+,?|"rc": 0,?|[\]}],?)\s*$|^\S+\s+: ok=\d+ .*failed=0/,
  // Messages of the tools.
  /^\s*(?:Querying brokers for log|Received log directory information|Skip getting offsets)\s/,
  /^\s*(?:Error: |Warning: )?Consumer group ['`].*['`] (?:has no active members|is rebalancing|does not exist)/,
  /^\s*(?:Note: This will (?:only|not) show|Warning: --zookeeper is deprecated|Use --bootstrap-server instead)/,
  /^\s*(?:Created topic|Completed [uU]pdating|Quota configs for|SCRAM credential configs for)\s/,
  /^\s*(?:Current partition replica assignment|Proposed partition reassignment configuration)\s*$/,
  /^\s*(?:Save this to use as the --reassignment|Status of partition reassignment:|Clearing \w+-level throttles)/,
  /^\s*Reassignment of partition \S+ (?:is complete|completed successfully)/,
];

const toolError = /^\s*(?:Error\b|Exception in thread|(?:[\w$]+\.)+\w*(?:Exception|Error)\b)/;

/** The patterns need only the beginning of a line. The limit keeps them fast on a very long line. */
const maxSearchedLength = 500;

/** Whether a line can be ignored, because it neither describes the cluster nor shows that something is missing. */
function isHarmless(line: string, { tool, options }: SavedCommand): boolean {
  if (comment.test(line)) return true;
  const start = line.slice(0, maxSearchedLength);
  if (clusterFact.test(line) || omission.test(start)) return false;
  if (patterns.some((pattern) => pattern.test(start))) return true;
  if (isToolError(start)) return options.has('--create');
  return tool === 'kafka-consumer-groups' && options.has('--list') && /^\s*\S+\s*$/.test(start);
}

/** Whether a tool reports in this line that it has failed. Its output may then be incomplete. */
function isToolError(line: string): boolean {
  return toolError.test(line.slice(0, maxSearchedLength));
}
