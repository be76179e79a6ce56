import { toolNames } from '../../tools/registry';

/** A command line that calls a Kafka tool, such as "$ bin/kafka-topics.sh --describe". */
const toolCommand = new RegExp(`(?:^|[\\s/\\\\"'>$#%])(?:${toolNames.join('|')})(?:\\.sh|\\.bat)?(?:\\s+-|\\s*\\\\?$)`);

/** Lines that people save together with the output: prompts and commands, log lines, and messages of the tools. */
const patterns: readonly RegExp[] = [
  toolCommand,
  // A prompt.
  /^\s*[$#%\u276f\u279c+](?:\s|$)/,
  /^\s*(?:\(\S+\)\s*)?(?:\[[^\]]*@[^\]]*\]|[\w.! -]*@[\w.-]+[^$#%>]{0,80})[$#%>](?:\s|$)/,
  /^\s*(?:(?:ba|z)?sh-[\d.]+|PS [^>]*|[A-Z]:\\[^>]*)[$#%>](?:\s|$)/,
  // The continuation of a command, or another shell command.
  /^\s*--?[a-z][\w-]*(?:[\s=]|$)/,
  /^\s*(?:exit|logout|docker|kubectl|ssh|sudo|cat|echo|cd|export)(?:\s|$)/,
  // Comments, and separator lines such as "-----".
  /^\s*(?:#|\/\/)/,
  /^[\s=*_~+.`|-]+$/,
  /^\s*(?:={2,}|-{2,}|\*{2,}).*(?:={2,}|-{2,}|\*{2,})\s*$/,
  // Log lines and stack traces.
  /^\s*\[?\d{4}[-/]\d\d[-/]\d\d[\sT]/,
  /^\s*\[?\d\d:\d\d:\d\d/,
  /^\s*\[?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b/,
  /^\s*(?:SLF4J|log4j|OpenJDK|Java HotSpot|Picked up|Note|NOTE|Warning|Error|Exception|Caused by|Defaulted)\b/,
  /^\s*(?:Last login|Script (?:started|done)|Unable to use a TTY|real|user|sys)\b/,
  /^\s*(?:at [\w.$/]+\(|\.\.\. \d+ more)/,
  /^\s*(?:[\w$]+\.)+\w*(?:Exception|Error)\b/,
  // Messages of the tools.
  /^\s*(?:Querying brokers for log|Received log directory information|Skip getting offsets)\s/,
  /^\s*Consumer group '.*' (?:has no active members|is rebalancing|does not exist)/,
  /^\s*(?:Current partition reassignments:|No partition reassignments found\.)\s*$/,
  /^\s*(?:Created topic|Completed updating|Quota configs for|SCRAM credential configs for)\s/,
];

/** Whether a line can be ignored, because it does not describe a cluster. */
export function isIgnoredLine(line: string): boolean {
  return patterns.some((pattern) => pattern.test(line));
}

/** A line with at least this length may be the first part of a line that a terminal or an email has wrapped. */
const minWrappedLength = 60;

/** Whether an ignored line may continue on the next line. \, ` and ^ continue a line in sh, PowerShell and cmd. */
export function mayContinue(line: string): boolean {
  return line.endsWith('\\') || line.endsWith('`') || line.endsWith('^') || line.length >= minWrappedLength;
}
