import { withoutScriptEnding } from '../../../../base/text/commandNames';
import type { ShellToken } from '../../../../base/text/typedWords';
import { toolNames } from '../../../../kafka/tools/registry';
import { tokensOf } from './literalCommand';

/**
 * A command that needs no shell. It calls one of the package's tools with `input` as standard input, or it writes a
 * text to a file.
 */
export type DirectCall =
  | { readonly name: string; readonly argv: readonly string[]; readonly input: string }
  | { readonly file: string; readonly text: string };

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '\\': '\\' };

/**
 * Parses commands like `kafka-topics --list`, `echo tea | kafka-console-producer ...` and `echo '{}' > plan.json`. Most
 * commands of labs have these forms, and they run several times faster without a shell.
 * @returns undefined if the command needs a shell
 */
export function parseDirectCall(command: string): DirectCall | undefined {
  const tokens = /<<|\d>(?!&1)/.test(command) ? undefined : tokensOf(command);
  if (!tokens) return undefined;
  const isWord = ({ kind }: ShellToken) => kind === 'word';
  const words = tokens.map(({ text }) => text);
  const operatorIndex = tokens.findIndex((token) => !isWord(token));
  if (operatorIndex < 0) return callOf(words, '');
  const text = echoOutput(words.slice(0, operatorIndex));
  if (text === undefined || !tokens.slice(operatorIndex + 1).every(isWord)) return undefined;
  const rest = words.slice(operatorIndex + 1);
  if (words[operatorIndex] === '|') return callOf(rest, text);
  return words[operatorIndex] === '>' && rest.length === 1 && /^\w[\w.-]*$/.test(rest[0]!)
    ? { file: rest[0]!, text }
    : undefined;
}

function callOf([name = '', ...argv]: readonly string[], input: string): DirectCall | undefined {
  const tool = withoutScriptEnding(name);
  return tool === 'kafka-lab' || toolNames.includes(tool) ? { name: tool, argv, input } : undefined;
}

/** The output of `echo` or `printf`; undefined if only a shell can compute it. */
function echoOutput([name, ...words]: readonly string[]): string | undefined {
  if (name === 'echo' && !words[0]?.startsWith('-')) return `${words.join(' ')}\n`;
  const [format = ''] = words;
  if (name !== 'printf' || words.length !== 1 || /%|\\[^nt\\]/.test(format)) return undefined;
  return format.replace(/\\(.)/g, (_, char: string) => escapes[char]!);
}
