import { withoutScriptEnding } from '../../../base/text/commandNames';
import { scanShell } from '../../../base/text/typedWords';
import { unlessThrown } from '../../../base/unlessFailed';
import { basename } from '../../../host/paths';
import { WrongSyntax } from '../../../host/shell/errors';
import { readLine, readStatements } from '../../../host/shell/parser/commands';
import { Scanner } from '../../../host/shell/parser/scanner';
import {
  type Assignment,
  type CommandNode,
  declarationNames,
  literalOf,
  onlyCommandOf,
  type Pipeline,
  type Redirection,
  type Statement,
  type Statements,
  type Word,
  type WordPart,
} from '../../../host/shell/syntax';
import { parseCheck } from '../../common/checks/check';

export interface CommandLine {
  readonly kind: 'command';
  readonly text: string;
  /** Only a line with a here-document has several. */
  readonly statements: Statements;
  /** It is in a file that the script reads with `source`. */
  readonly isOfHelper: boolean;
}

/** A piece of a script. A `gap` is an empty line, or a command that a lab does not need. */
export type ScriptLine =
  | CommandLine
  | { readonly kind: 'comment'; readonly text: string }
  | { readonly kind: 'checks'; readonly checks: readonly string[] }
  | { readonly kind: 'gap' };

/** The text of the file that a `source` command reads. Undefined if it is unknown. */
type ReadSourced = (command: Statement) => string | undefined;

const gap: ScriptLine = { kind: 'gap' };

/** A lab has no other files, so the commands of a helper file take the place of its `source`. @throws WrongSyntax */
export function scriptLinesOf(script: string, readSourced: ReadSourced = () => undefined): readonly ScriptLine[] {
  const sourcedTexts = new Set<string>();
  let hasInit = false;
  const linesOf = (text: string, isOfHelper: boolean): readonly ScriptLine[] =>
    [...piecesOf(text, isOfHelper)].flatMap((line): readonly ScriptLine[] => {
      if (line.kind !== 'command') return isOfHelper ? [] : [line];
      const [statement, ...others] = line.statements;
      if (!statement || others.length > 0) return [line];
      const { source, pipelines, operators } = statement;
      const [name, verb] = wordsOf(pipelines[0]);
      const again = (shorter: string) => linesOf(shorter + line.text.slice(source.length), isOfHelper);
      if (name === 'kafka-lab' && verb === 'init' && !hasInit) {
        hasInit = true;
        const rest = source.slice(source.indexOf('&&', endOfPipelines(statement, 1)) + 2);
        return operators[0] === '&&' ? [gap, ...again(rest)] : [gap];
      }
      if (operators.at(-1) === '||' && wordsOf(pipelines.at(-1))[0] === 'exit')
        return again(source.slice(0, endOfPipelines(statement, pipelines.length - 1)));
      const checks = checksOf(statement);
      if (checks) return [{ kind: 'checks', checks }];
      if (pipelines.length > 1) return [line];
      // A lab shows the error of a command that must fail.
      if (pipelines[0]!.isNegated && source.startsWith('!') && verb !== 'assert') return again(source.slice(1));
      const sourced = name === 'source' || name === '.' ? readSourced(statement) : undefined;
      if (sourced === undefined) return [isNeedlessInLab(statement) ? gap : line];
      if (sourcedTexts.has(sourced)) return [gap];
      sourcedTexts.add(sourced);
      return [gap, ...linesOf(sourced, true)];
    });
  return linesOf(script, false);
}

/** Where the first pipelines of a statement end in its source. */
function endOfPipelines({ source, pipelines }: Statement, count: number): number {
  const commands = pipelines.slice(0, count).flatMap((pipeline) => pipeline.commands);
  return commands.reduce((end, command) => source.indexOf(command.source, end) + command.source.length, 0);
}

/** The comments, empty lines and whole commands. */
function* piecesOf(text: string, isOfHelper: boolean): Iterable<ScriptLine> {
  const scanner = new Scanner(text, { firstLine: 1, aliasOf: () => undefined, warn: () => undefined }, readStatements);
  while (scanner.next !== '') {
    const withoutCommand = scanner.take(/[ \t]*(?:#.*)?(?:\n|$)/y)?.trim();
    if (withoutCommand !== undefined) {
      const isForProgram = withoutCommand.startsWith('#!') || withoutCommand.startsWith('# shellcheck');
      if (!isForProgram) yield withoutCommand === '' ? gap : { kind: 'comment', text: withoutCommand };
      continue;
    }
    const start = scanner.at;
    const statements = readLine(scanner) ?? [];
    if (nodesIn(statements).some((node) => 'hereDocument' in node))
      yield { kind: 'command', text: scanner.sourceFrom(start).trim(), statements, isOfHelper };
    else
      for (const each of statements)
        yield { kind: 'command', text: each.isJob ? `${each.source} &` : each.source, statements: [each], isOfHelper };
  }
}

/** The pieces of what was typed at a prompt. A comment behind a command comes first. Undefined for a wrong syntax. */
export function typedPiecesOf(text: string): readonly ScriptLine[] | undefined {
  if (text === '') return [gap];
  const last = scanShell(text).at(-1);
  const isBehindCommand = last?.kind === 'comment' && !text.includes('\n') && last.source !== text;
  const ordered = isBehindCommand ? `${last.source}\n${text.slice(0, -last.source.length).trimEnd()}` : text;
  return unlessThrown(WrongSyntax, () => [...piecesOf(ordered, false)]);
}

/** @throws WrongSyntax */
export function statementsOf(text: string): Statements {
  return [...piecesOf(text, false)].flatMap((line) => (line.kind === 'command' ? line.statements : []));
}

type SyntaxNode = Statement | Pipeline | CommandNode | WordPart | Assignment | Redirection;

/** All nodes of a syntax tree, at any depth. */
export function nodesIn(tree: unknown): readonly SyntaxNode[] {
  if (typeof tree !== 'object' || tree === null) return [];
  const inner = Object.values(tree).flatMap(nodesIn);
  return Array.isArray(tree) ? inner : [tree as SyntaxNode, ...inner];
}

/** The text of a word without its quotes. Undefined if only a shell can know it. */
function textOf(word: Word): string | undefined {
  const texts = word.map((part) => {
    if (part.type === 'DoubleQuoted') return textOf(part.parts);
    return part.type === 'Literal' || part.type === 'Quoted' ? part.value : undefined;
  });
  return texts.includes(undefined) ? undefined : texts.join('');
}

/** The words of a simple command, as far as they are known. Its name has no ending such as `.sh`. */
export function wordsOfCommand(command: SyntaxNode | undefined): readonly (string | undefined)[] {
  if (!command || !('type' in command) || command.type !== 'Simple') return [];
  const [name, ...others] = command.words.map(textOf);
  return command.words.length === 0 ? [] : [name && withoutScriptEnding(name), ...others];
}

/** Whether a word is the file's path, or ends with it, as `--file=plan.json` and `"$FOLDER/plan.json"` do. */
export function namesFile(tree: unknown, path: string): boolean {
  return textPartsIn(tree).some((text) => text.split(/[=/]/).at(-1) === basename(path));
}

/** The parts of words that the shell does not expand. */
function textPartsIn(tree: unknown): readonly string[] {
  return nodesIn(tree).flatMap((node) =>
    'type' in node && (node.type === 'Literal' || node.type === 'Quoted') ? node.value : [],
  );
}

/** The files to which these commands redirect their output. Of a path with a variable, it has only the end. */
export function writtenFiles(tree: unknown): readonly string[] {
  return nodesIn(tree).flatMap((node) => {
    if (!('target' in node) || !node.operator.includes('>')) return [];
    return textOf(node.target) ?? textPartsIn(node.target).slice(-1);
  });
}

function wordsOf(pipeline: Pipeline | undefined): readonly (string | undefined)[] {
  return pipeline?.commands.length === 1 ? wordsOfCommand(pipeline.commands[0]) : [];
}

/** The variables that these commands set. */
export function assignedNames(tree: unknown): readonly string[] {
  return nodesIn(tree).flatMap((node) => {
    if (!('type' in node)) return [];
    if (node.type === 'For') return [node.variable];
    if (node.type !== 'Simple') return [];
    const takesNames = [...declarationNames, 'read', 'unset'].includes(literalOf(node.words[0]) ?? '');
    const named = takesNames ? node.words.slice(1).map(([first]) => literalOf(first && [first])?.split('=')[0]) : [];
    return [...node.assignments.map(({ name }) => name), ...named.filter((name) => name !== undefined)];
  });
}

/** Such a command defines a function or sets variables. It does nothing that a learner could watch. */
export function isDefinition({ statements }: CommandLine): boolean {
  const command = onlyCommandOf(statements);
  if (command?.type === 'Function') return true;
  if (command?.type !== 'Simple' || command.redirections.length > 0) return false;
  const runsCommands = nodesIn(command).some(
    (node) => 'type' in node && (node.type === 'CommandSubstitution' || node.type === 'Backquoted'),
  );
  return !runsCommands && (command.words.length === 0 || declarationNames.includes(literalOf(command.words[0]) ?? ''));
}

/** A lab has its own cluster, clock and folder, and no command ends it. */
function isNeedlessInLab(statement: Statement): boolean {
  const words = wordsOf(statement.pipelines[0]);
  const [name, first] = words;
  const inner = nodesIn(statement).map(wordsOfCommand);
  switch (name) {
    case 'set':
      return first !== '--';
    case 'true':
      return statement.pipelines[0]!.commands[0]!.redirections.length === 0;
    case 'exit':
      return first === undefined || first === '0';
    case 'trap':
      return words.at(-1) === 'EXIT';
    case 'eval':
      return inner.some(([tool, verb]) => tool === 'kafka-lab' && verb === 'env');
    case 'cd':
      return inner.some(([tool]) => tool === 'dirname' || tool === 'mktemp');
    default: {
      const isSetting = onlyCommandOf([statement])?.type === 'Simple' && [undefined, 'export', 'unset'].includes(name);
      const [variable] = assignedNames(statement);
      return (
        isSetting &&
        (words.length === 0 || name !== undefined) &&
        (variable === 'KAFKA_LAB_HOME' || variable === 'LC_ALL')
      );
    }
  }
}

/** Undefined unless the statement is a `kafka-lab assert` whose checks are known before it runs. */
function checksOf({ pipelines, operators, isJob }: Statement): readonly string[] | undefined {
  const [name, verb, ...checks] = wordsOf(pipelines[0]);
  if (name !== 'kafka-lab' || verb !== 'assert' || checks.length === 0 || pipelines[0]!.isNegated || isJob)
    return undefined;
  const onlyReacts = operators.every((operator, at) => operator === '||' || wordsOf(pipelines[at + 1])[0] === 'echo');
  const known = checks.filter((check): check is string => check !== undefined && parseCheck(check).ok);
  return onlyReacts && known.length === checks.length ? known : undefined;
}
