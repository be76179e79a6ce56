import { withoutScriptEnding } from '../../../../base/text/commandNames';
import { type ShellPiece, type ShellToken, shellTokens } from '../../../../base/text/typedWords';
import { dockerNames } from '../../../../host/process/dockerNames';
import { tools } from '../../../../kafka/tools/registry';

// These functions read a command only to save work. Safety never depends on them: that is the job of the box.

/** Characters without a special meaning for a shell. In a word, all other characters must be in quotes. */
const plainChar = /^[\w@%+=:,./-]$/;
/** Commands that only print. */
const printers = ['echo', 'printf', 'cat', 'true', 'false', 'sleep', 'grep', 'jq', 'wc', 'head', 'tail', 'cut', 'tr'];

/** Names of the simulated tools, such as kafka-topics, that occur anywhere in a command. */
export function toolsIn(command: string): readonly string[] {
  const names = [...command.matchAll(/(?<![\w./-])(?:kafka|zookeeper)-[a-z-]+/g)].map(([name]) => name);
  return [...new Set(names.filter((name) => Object.hasOwn(tools, name)))];
}

export function usesCluster(command: string): boolean {
  return /\b(?:kafka-|zookeeper-|docker\b)/.test(command);
}

/** Whether a later command may depend on this one in another way than through the cluster: by a file or a variable. */
export function mayChangeShell(command: string): boolean {
  const tokens = tokensOf(command.replaceAll(/\bKAFKA_LAB_FROM=\S+ +(?=\w)/g, ''));
  if (!tokens) return true;
  return tokens.some(({ kind, text }, at) => {
    if (kind === 'redirection') return text.includes('>') && tokens[at + 1]?.text !== '/dev/null';
    const isName = kind === 'word' && (at === 0 || tokens[at - 1]!.kind === 'separator');
    return isName && !leavesShellAlone(withoutScriptEnding(text));
  });
}

function leavesShellAlone(name: string): boolean {
  return name === 'kafka-lab' || Object.hasOwn(tools, name) || dockerNames.includes(name) || printers.includes(name);
}

/** The words, separators and redirections of a command. Undefined if only a shell can know them. */
export function tokensOf(text: string): readonly ShellToken[] | undefined {
  const tokens = shellTokens(text);
  if (!tokens.every(({ pieces }) => pieces.every(isLiteral))) return undefined;
  return tokens.filter((token) =>
    token.kind === 'redirection' ? token.text !== '2>&1' : token.kind === 'word' || token.kind === 'separator',
  );
}

/** Whether the piece has one of the simple forms whose meaning does not depend on the state of the shell. */
function isLiteral({ kind, source }: ShellPiece): boolean {
  if (kind === 'quoted') return /^(?:'[^']*'|"[^"$`\\]*")$/.test(source);
  if (kind === 'character') return plainChar.test(source);
  return kind !== 'escaped';
}
