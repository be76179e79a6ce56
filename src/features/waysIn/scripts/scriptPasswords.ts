import { kindOfSetting } from '../../../base/secrets/knownSettings';
import { placeholder, withoutUrlLogins } from '../../../base/secrets/storedSettings';
import { storedShellLines, storedWords } from '../../../base/secrets/storedWords';
import { commandNameIn } from '../../../base/text/commandNames';
import { shellText } from '../../../base/text/shell';
import { type ShellPiece, scanShell } from '../../../base/text/typedWords';
import { isOurProgram } from '../../common/command/arguments/kafkaCall';

/** A word, a comment, the lines of a here-document, or what stands between them. */
interface Token {
  readonly kind: 'word' | ShellPiece['kind'];
  source: string;
  /** Without quotes. */
  value: string;
}

const secretName = /(?:pass(?:word|wd|phrase)|(?<![a-z])(?:pass|pw)|secret|token|credentials?|_key|user\.info)$/i;
const isSecretName = (name: string): boolean =>
  secretName.test(name) || (name.includes('.') && kindOfSetting(name) === 'password');

/** In a list of settings, others may follow it. */
const variableAlone = /^\$\{?(\w+)\}?(?=$|[,\]])/;

/**
 * A script with the placeholder for what the cluster's file would hide in the words of our tools, and for each value
 * elsewhere that is named like a secret. All other text stays as it was written.
 */
export function withoutPasswords(script: string): string {
  const tokens = tokensOf(script);
  const secretVariables = new Set<string>();
  const hide = (text: string, separators: string) => withoutNamedSecrets(text, separators, secretVariables);
  for (const words of commandsIn(tokens)) {
    const hidden = words.map(({ value }) => hide(value, '=:'));
    const start = words.findIndex(({ value }) => isOurProgram(value));
    const call = words.slice(start).map(({ value }, at) => (at === 0 ? commandNameIn(value) : value));
    const stored = start < 0 ? [] : storedWords(call);
    for (const [at, word] of words.entries()) {
      // Only a shell knows the setting in a word with a variable.
      const isKnown = start >= 0 && at > start && !/[$`]/.test(word.source.replace(/^[^"]*?'[^']*'/, ''));
      const isHiddenByTool = isKnown && stored[at - start]!.includes(placeholder);
      replaceValue(word, isHiddenByTool ? stored[at - start]! : hidden[at]!);
    }
  }
  for (const token of tokens) {
    // In prose, a colon after "secret" begins no value.
    if (token.kind === 'comment') token.source = hide(token.source, '=');
    if (token.kind === 'hereBody') token.source = hide(token.source, '=:');
  }
  for (const word of tokens.filter(({ kind }) => kind === 'word')) {
    const name = /^(\w+)=/.exec(word.source)?.[1];
    if (name !== undefined && secretVariables.has(name)) replaceValue(word, `${name}=${placeholder}`);
  }
  return tokens.map(({ source }) => source).join('');
}

function tokensOf(script: string): readonly Token[] {
  const tokens: Token[] = [];
  for (const { kind, source, value } of scanShell(script)) {
    // A bracket of `$(...)` must stay when the word before it is replaced.
    const isWordPart = kind === 'quoted' || kind === 'escaped' || (kind === 'character' && !'()&'.includes(source));
    const last = tokens.at(-1);
    if (isWordPart && last?.kind === 'word')
      Object.assign(last, { source: last.source + source, value: last.value + value });
    else tokens.push({ kind: isWordPart ? 'word' : kind, source, value });
  }
  return tokens;
}

function commandsIn(tokens: readonly Token[]): readonly (readonly Token[])[] {
  const commands: Token[][] = [[]];
  for (const token of tokens) {
    if (token.kind === 'separator') commands.push([]);
    else if (token.kind === 'word') commands.at(-1)!.push(token);
  }
  return commands;
}

function replaceValue(word: Token, value: string): void {
  if (value === word.value) return;
  // The name of a variable must stay outside the quotes.
  const [name = ''] = /^\w+=/.exec(word.source) ?? [];
  const start = value.startsWith(name) ? name : '';
  Object.assign(word, { value, source: start + shellText([value.slice(start.length)]) });
}

/** @param variables gets the name of each variable that stands in the place of a secret */
function withoutNamedSecrets(text: string, separators: string, variables: Set<string>): string {
  const named = new RegExp(`(?<![\\w.-])([\\w.-]+)\\\\?["']?[ \\t]*[${separators}][ \\t]*`, 'g');
  let [done, end] = ['', 0];
  for (const { 0: start, 1: name, index } of text.matchAll(named)) {
    if (index < end || !isSecretName(name!)) continue;
    const at = index + start.length;
    // Without quotes, a value ends with its line. For printf, that is \n. A backslash at its end continues it.
    const [whole = '', quote = '', quoted] = /^(\\?["'])(.*?)\1|^(?:\\\n|(?!\\n).)*/.exec(text.slice(at)) ?? [];
    const variable = variableAlone.exec(quoted ?? whole)?.[1];
    if (variable !== undefined) variables.add(variable);
    if (variable !== undefined || whole === '' || whole === '$') continue;
    done += text.slice(end, at) + quote + placeholder + quote;
    end = at + whole.length;
  }
  return storedShellLines([], withoutUrlLogins(done + text.slice(end)));
}
