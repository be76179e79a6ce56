import type { Message } from '../text/phrase';
import { tools } from '../tools/registry';

/** Commands that can feed a tool's standard input, and that start no other program. */
const inputCommands: ReadonlySet<string> = new Set(['echo', 'printf', 'cat', 'true', 'false']);
/** Characters without a special meaning for a shell. In a word, all other characters must be in quotes. */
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
 * Checks a command before anything runs. The command may call only Kafka Lab's own tools and the `inputCommands`. It
 * may redirect only to /dev/null and to files of the working directory. It must contain nothing that the shell expands,
 * so that exactly the checked text runs.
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
  // `lab` and `shell` can run any program. The words "help" and "--" can stand before a subcommand.
  const isOnlyHelp = args[0] === 'help' && !args.some((each) => each.startsWith('-'));
  const subcommand = args.find((each) => each !== 'help' && each !== '--');
  if (!isOnlyHelp && (subcommand === 'lab' || subcommand === 'shell'))
    return ['calls kafka-lab {0}, which only the user may call', subcommand];
  // With host:port, --like copies the state of a running Kafka cluster.
  if (args.some((each) => each.startsWith('--like')) && args.some((each) => /:\d/.test(each)))
    return ['connects to a real cluster'];
  const path = args.find((each) => each.replaceAll(listenerScheme, '').includes('/') || each.includes('..'));
  return path === undefined ? undefined : ['gives kafka-lab the path {0}', path];
}

/** Names of the simulated tools, such as kafka-topics, that occur anywhere in a command. */
export function toolsIn(command: string): readonly string[] {
  const names = [...command.matchAll(/(?<![\w./-])(?:kafka|zookeeper)-[a-z-]+/g)].map(([name]) => name);
  return [...new Set(names.filter((name) => Object.hasOwn(tools, name)))];
}

/** The words, separators and redirections of a command. Returns the reason if only a shell can parse the command. */
export function tokensOf(text: string): readonly Token[] | { readonly objection: UnsafeReason } {
  const tokens: Token[] = [];
  let word: string | undefined;
  const finishWord = () => {
    if (word !== undefined) tokens.push({ kind: 'word', text: word });
    word = undefined;
  };
  let hereDocument: RegExpExecArray | null = null;
  let at = 0;
  // The text of a here-document begins on the next line.
  while (at < text.length && !(hereDocument && text[at] === '\n')) {
    const rest = text.slice(at);
    const [blankOrComment] = (word === undefined ? /^(?:[ \t]+|#[^\n]*)/ : /^[ \t]+/).exec(rest) ?? [];
    const [quoted, inSingleQuotes, inDoubleQuotes] = /^(?:'([^']*)'|"([^"$`\\]*)")/.exec(rest) ?? [];
    const [redirection] = /^(?:2>&1(?![^ \t\n|;&<>])|<<<|2?>>?|<)/.exec(rest) ?? [];
    const hereDocumentStart = /^<<[ \t]*(?:'(\w+)'|(\w+))(?![^ \t\n|;&<>])/.exec(rest);
    const separator = commandSeparators.find((each) => rest.startsWith(each));
    // The shell joins two lines at a backslash, even inside a word.
    if (rest.startsWith('\\\n')) at += 2;
    else if (hereDocumentStart && !hereDocument) {
      finishWord();
      hereDocument = hereDocumentStart;
      at += hereDocumentStart[0].length;
    } else if (blankOrComment !== undefined) {
      finishWord();
      at += blankOrComment.length;
    } else if (quoted !== undefined) {
      word = (word ?? '') + (inSingleQuotes ?? inDoubleQuotes ?? '');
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
  const objection = hereDocument ? whyHereDocumentIsUnsafe(hereDocument, text.slice(at + 1)) : undefined;
  return objection === undefined ? tokens : { objection };
}

function isAtCommandStart(tokens: readonly Token[]): boolean {
  const last = tokens.at(-1);
  return last === undefined || last.kind === 'separator';
}

/** A here-document (`<<EOF`) is only data, unless the shell expands a part of it or runs commands after it. */
function whyHereDocumentIsUnsafe(start: RegExpExecArray, body: string): UnsafeReason | undefined {
  const [, quotedDelimiter, plainDelimiter] = start;
  const lines = body.split('\n');
  if (lines.indexOf(quotedDelimiter ?? plainDelimiter!) !== lines.length - 1)
    return ['does not end with its here-document'];
  const isExpanded = plainDelimiter !== undefined && /[$`\\]/.test(body);
  return isExpanded ? ['has a here-document that the shell would expand'] : undefined;
}
