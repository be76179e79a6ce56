import { toolNames } from '../../../kafka/tools/registry';

/** A command line in a saved text. It tells what the lines below it describe, and what they leave out. */
export interface SavedCommand {
  /** Such as "kafka-topics" or "kcat"; undefined for another program. */
  readonly tool: string | undefined;
  /** The tool's options by name, such as "--topic". An option without a value has the value ''. */
  readonly options: ReadonlyMap<string, string>;
  /** A program that may have removed lines, such as "grep". */
  readonly filter: string | undefined;
}

/** For lines that have no command above them. */
export const unknownCommand: SavedCommand = { tool: undefined, options: new Map(), filter: undefined };

const tools = [...toolNames, 'kcat', 'kafkacat', 'kafka-run-class', 'kafka-consumer-offset-checker'];
/** The call of a tool, such as "bin/kafka-topics.sh --describe". */
const toolCall = new RegExp(
  `(?:^|[\\s/\\\\"'\`>$#%])(${tools.join('|')})(?:\\.sh|\\.bat)?["']?` +
    `(?=\\s+(?:[-\u2013\u2014$]|describe\\b|kafka\\.)|\\s*[\\\\\`^]?$)`,
  'g',
);

const prompts: readonly RegExp[] = [
  /^\s*[$%\u276f\u279c\u03bb+](?:\s|$)/,
  /^\s*(?:\(\S+\)\s*)?(?:\[[^\]@]*@[^\]]*\]|[\w.! -]*@[\w.-]+[^$#%>]{0,80})[$#%>](?:\s|$|(?=[a-z./]))/,
  /^\s*(?:(?:ba|z)?sh-[\d.]+|PS [^>]*|[A-Z]:\\[^>]*|[~/][\w./-]* ?|[\w.-]+:[~/\w.-]*(?: \w+)? ?)[$#%>](?:\s|$)/,
  /^\s*(?:# )?(?=(?:docker|docker-compose|podman|kubectl|oc|ssh|sudo|ansible|cat|echo|cd|export|e?grep|head|tail) )/,
  /^\s*(?:exit|logout)\s*$/,
];

/** A prompt and the name of a tool are near the beginning. The limit keeps the patterns fast on a very long line. */
const maxSearchedLength = 1000;

/** Whether a line has a prompt, or calls a Kafka tool. */
export function isCommandLine(line: string): boolean {
  const start = line.slice(0, maxSearchedLength);
  return start.search(toolCall) >= 0 || prompts.some((prompt) => prompt.test(start));
}

/** Whether the shell or an email has broken a command between these lines. \, ` and ^ do so in sh, PowerShell, cmd. */
export function continuesCommand(line: string, next: string): boolean {
  const endsOpen = /(?:[\\^|]|\s`|\s--(?:bootstrap-server|zookeeper|command-config|topic|group|broker|entity-\w+))$/;
  return endsOpen.test(line.trimEnd()) || /^\s*(?:--?[a-z][\w-]*(?:[\s=]|$)|\| *[a-z])/.test(next);
}

/** Programs after which all lines are still there. */
const keepsAllLines =
  /^&?\s*(?:(?:cat|tee|less|more|column|sort|expand|tr|nl|pbcopy|xclip|clip|json_pp)\b|jq[\s.'"]*$|.*json\.tool)/;
const removesLines = /(?:^|[\s$#%>])(e?grep|rg|head|tail|awk|sed|findstr|Select-String)\s/;

/** Parses a command whose lines are already joined. */
export function parseCommand(line: string): SavedCommand {
  // Web pages turn "--" into a dash.
  const text = line.replaceAll(/(?<=\s)[\u2013\u2014]-?(?=[a-z])/g, '--');
  // In "docker run kcat -b HOST kcat -L", an image or a container has the name of a tool too.
  const call = [...text.matchAll(toolCall)].at(-1);
  const [ownPart = '', ...pipedParts] = text.slice(call ? call.index + call[0].length : 0).split(/(?<!\|)\|(?!\|)/);
  const filter = pipedParts.find((part) => !keepsAllLines.test(part))?.match(/[\w-]+/)?.[0];
  if (!call) return { ...unknownCommand, filter: removesLines.exec(ownPart)?.[1] ?? filter };
  const options = new Map<string, string>();
  for (const [, name, value = ''] of ownPart.matchAll(/\s(--?[a-zA-Z][\w-]*)(?:(?:=|\s+)(?!--?[a-zA-Z])(\S+))?/g)) {
    // Kafka's tools also accept a long option with one dash.
    options.set(name!.replace(/^-(?=\w{4})/, '--'), value.replaceAll(/["'`]/g, ''));
  }
  return { tool: call[1], options, filter };
}
