import { type Token, tokensOf } from './vetting';

/** A command that needs no shell: a call of one of the package's commands, or a text for a file. */
export type PlainCall =
  | { readonly name: string; readonly argv: readonly string[]; readonly input: string }
  | { readonly file: string; readonly text: string };

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', '\\': '\\' };

/**
 * Reads `kafka-topics --list`, `echo tea | kafka-console-producer ...` and `echo '{}' > plan.json`. Most commands of
 * labs are like these, and a shell takes several times as long to start them.
 * @returns undefined if the command needs a shell
 */
export function plainCall(command: string): PlainCall | undefined {
  const tokens = command.includes('<<') ? '' : tokensOf(command);
  if (typeof tokens === 'string') return undefined;
  const isWord = ({ kind }: Token) => kind === 'word';
  const words = tokens.map(({ text }) => text);
  const at = tokens.findIndex((token) => !isWord(token));
  if (at < 0) return callOf(words, '');
  const text = echoOutput(words.slice(0, at));
  if (text === undefined || !tokens.slice(at + 1).every(isWord)) return undefined;
  const rest = words.slice(at + 1);
  if (words[at] === '|') return callOf(rest, text);
  return words[at] === '>' && rest.length === 1 && rest[0] !== '/dev/null' ? { file: rest[0]!, text } : undefined;
}

function callOf([name = '', ...argv]: readonly string[], input: string): PlainCall | undefined {
  return /^(?:kafka|zookeeper)-/.test(name) ? { name: name.replace(/\.sh$/, ''), argv, input } : undefined;
}

/** The output of `echo` or `printf`; undefined if only a shell can compute it. */
function echoOutput([name, ...words]: readonly string[]): string | undefined {
  if (name === 'echo' && !words[0]?.startsWith('-')) return `${words.join(' ')}\n`;
  const [format = ''] = words;
  if (name !== 'printf' || words.length !== 1 || /%|\\[^nt\\]/.test(format)) return undefined;
  return format.replace(/\\(.)/g, (_, char: string) => escapes[char]!);
}
