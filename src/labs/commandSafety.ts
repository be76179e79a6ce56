import type { Message } from '../text/phrase';
import { tools } from '../tools/registry';

/** Commands that can feed a tool's standard input, and that start no other program. */
const inputCommands: ReadonlySet<string> = new Set(['echo', 'printf', 'cat', 'true', 'false']);
/** Characters without a meaning for a shell. All others must be quoted. */
const plainChar = /[\w@%+=:,./-]/;
const plainName = /^\w[\w.-]*$/;
/** The slashes in NAME://host:port are not part of a path. */
const listenerScheme = /(?<=^(?:advertised\.)?listeners=.*\w):\/\//g;
const commandSeparators = ['&&', '||', '|', ';', '\n'];

/**
 * Why a command may run only if the user allows all programs with the option --shell. It is a phrase without a subject,
 * such as "connects to a real cluster".
 */
export type UnsafeReason = Message;

/** A part of a command, as a shell reads it. */
export type Token = { readonly kind: 'word' | 'separator' | 'redirection'; readonly text: string };

/**
 * Checks a command before anything runs. It may only call Kafka Lab's own tools (and echo, printf, cat to feed them),
 * and only write files of the working directory. It must contain nothing that the shell expands, so that exactly the
 * checked text runs.
 * @returns the reason if the command does not pass
 */
export function whyUnsafe(command: string): UnsafeReason | undefined {
  const tokens = tokensOf(command);
  if ('objection' in tokens) return tokens.objection;
  let words: string[] = [];
  for (let at = 0; at <= tokens.length; at++) {
    const token = tokens[at];
    if (token?.kind === 'word') words.push(token.text);
    else if (token?.kind === 'redirection') {
      const target = tokens[++at];
      if (target?.kind !== 'word') return ['has a redirection without a target'];
      const isFile = token.text !== '<<<'; // After <<< comes the input text itself.
      if (isFile && target.text !== '/dev/null' && !plainName.test(target.text))
        return ['redirects to {0}, which is not a plain file name', target.text];
    } else {
      const reason = words.length === 0 ? undefined : whyCallIsUnsafe(words);
      if (reason !== undefined) return reason;
      words = [];
    }
  }
  return undefined;
}

function whyCallIsUnsafe([name = '', ...args]: readonly string[]): UnsafeReason | undefined {
  // KAFKA_LAB_FROM only selects where the simulated client runs, so it is safe.
  if (/^KAFKA_LAB_FROM=[a-z]+$/.test(name) && args.length > 0) return whyCallIsUnsafe(args);
  const tool = name.replace(/\.sh$/, '');
  // `printf -v NAME` and the format %n set a shell variable. That could change PATH. It could also run a program,
  // because bash evaluates the array index in a name such as 'a[$(program)]'.
  if (name === 'printf' && (args[0]?.startsWith('-v') || args.some((each) => /%[-+ #'\d.*hjlLtz]*n/.test(each))))
    return ['sets a variable of the shell'];
  if (inputCommands.has(name)) {
    const file = name === 'cat' ? args.find((each) => !plainName.test(each)) : undefined;
    return file === undefined ? undefined : ['reads {0}, which is not a plain file name', file];
  }
  if (tool !== 'kafka-lab')
    return Object.hasOwn(tools, tool) ? undefined : ['calls {0}, which is not one of these tools', name];
  if (args[0] === 'lab') return ['calls kafka-lab lab, which only the user may call'];
  // With host:port, --like copies the state of a running Kafka cluster.
  if (args.some((each) => each.startsWith('--like')) && args.some((each) => /:\d/.test(each)))
    return ['connects to a real cluster'];
  const path = args.find((each) => each.replaceAll(listenerScheme, '').includes('/') || each.includes('..'));
  return path === undefined ? undefined : ['gives kafka-lab the path {0}', path];
}

/** Names of the package's tools that occur anywhere in a command. */
export function toolsIn(command: string): readonly string[] {
  const names = [...command.matchAll(/(?<![\w./-])(?:kafka|zookeeper)-[a-z-]+/g)].map(([name]) => name);
  return [...new Set(names.filter((name) => Object.hasOwn(tools, name)))];
}

/** The words, separators and redirections of a command. Returns the reason if only a shell can parse the command. */
export function tokensOf(command: string): readonly Token[] | { readonly objection: UnsafeReason } {
  const tokens: Token[] = [];
  let word: string | undefined;
  const finishWord = () => {
    if (word !== undefined) tokens.push({ kind: 'word', text: word });
    word = undefined;
  };
  const { text, objection } = withoutHereDocument(command);
  if (objection !== undefined) return { objection };
  for (let at = 0; at < text.length; ) {
    const rest = text.slice(at);
    const [skipped] = (word === undefined ? /^(?:[ \t]+|\\\n|#[^\n]*)/ : /^(?:[ \t]+|\\\n)/).exec(rest) ?? [];
    const [quoted, single, double] = /^(?:'([^']*)'|"([^"$`\\]*)")/.exec(rest) ?? [];
    const [redirection] = /^(?:2>&1|<<<|2?>>?|<)/.exec(rest) ?? [];
    const separator = commandSeparators.find((each) => rest.startsWith(each));
    if (skipped !== undefined) {
      finishWord();
      at += skipped.length;
    } else if (quoted !== undefined) {
      word = (word ?? '') + (single ?? double ?? '');
      at += quoted.length;
    } else if (redirection !== undefined && (word === undefined || !redirection.startsWith('2'))) {
      finishWord();
      if (redirection !== '2>&1') tokens.push({ kind: 'redirection', text: redirection });
      at += redirection.length;
    } else if (separator !== undefined) {
      finishWord();
      tokens.push({ kind: 'separator', text: separator });
      at += separator.length;
    } else if (plainChar.test(text[at]!)) {
      // NAME=value before a command would change the command's environment. A lab may set only KAFKA_LAB_FROM.
      if (text[at] === '=' && word !== undefined && word !== 'KAFKA_LAB_FROM' && isAtCommandStart(tokens))
        return { objection: ['sets {0} in the environment', word] };
      word = (word ?? '') + text[at]!;
      at++;
    } else return { objection: ['has a {0}, which the shell may interpret', JSON.stringify(text[at])] };
  }
  finishWord();
  return tokens;
}

function isAtCommandStart(tokens: readonly Token[]): boolean {
  const last = tokens.at(-1);
  return last === undefined || last.kind === 'separator';
}

/** Removes a here-document (`<<EOF`) from a command. It is only data, unless the shell would expand a part of it. */
function withoutHereDocument(command: string): { readonly text: string; readonly objection?: UnsafeReason } {
  const match = /<<\s*(?:'(\w+)'|(\w+))([^\n]*)\n([\s\S]*)$/.exec(command);
  if (!match || command.includes('<<<')) return { text: command };
  const [whole, quotedDelimiter, plainDelimiter, restOfLine = '', body = ''] = match;
  const lines = body.split('\n');
  const endsAt = lines.indexOf(quotedDelimiter ?? plainDelimiter!);
  if (endsAt < 0 || endsAt < lines.length - 1) return { text: '', objection: ['does not end with its here-document'] };
  if (plainDelimiter !== undefined && /[$`\\]/.test(body))
    return { text: '', objection: ['has a here-document that the shell would expand'] };
  return { text: command.slice(0, command.length - whole.length) + restOfLine };
}
