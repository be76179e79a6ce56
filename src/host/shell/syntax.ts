// The syntax tree of a script. The folder `parser` makes it.

export type Word = readonly WordPart[];

export type WordPart =
  /** Text without quotes, in which braces, tildes and wildcards are special. */
  | { readonly type: 'Literal'; readonly value: string }
  | { readonly type: 'Quoted'; readonly value: string }
  | { readonly type: 'DoubleQuoted'; readonly parts: Word }
  | Parameter
  /** bash reports a wrong `${...}` only when it expands the word. */
  | { readonly type: 'BadSubstitution'; readonly source: string }
  | { readonly type: 'Arithmetic'; readonly expression: Word }
  | { readonly type: 'CommandSubstitution'; readonly body: Statements }
  /** bash parses the text between backquotes only when it runs. */
  | { readonly type: 'Backquoted'; readonly text: string }
  | { readonly type: 'ProcessSubstitution'; readonly direction: '<' | '>'; readonly body: Statements }
  | { readonly type: 'Array'; readonly elements: readonly ArrayElement[] };

/** `$name` or `${...}`. */
export interface Parameter {
  readonly type: 'Parameter';
  /** `#` asks for the length, and `!` for keys, names or the parameter that this one names. */
  readonly prefix?: string | undefined;
  readonly name: string;
  /** `$name` without braces. */
  readonly isBare?: boolean;
  readonly subscript?: Word | undefined;
  /** Such as `:-`, `//` or `@Q`. */
  readonly operator?: string | undefined;
  readonly operands: readonly Word[];
}

/** `value` or `[subscript]=value` in `name=(...)`. */
export interface ArrayElement {
  readonly subscript?: Word | undefined;
  readonly append: boolean;
  readonly value: Word;
}

export interface Assignment extends ArrayElement {
  readonly name: string;
}

export interface Redirection {
  /** A number, or the variable in `{name}>file`. */
  readonly descriptor: number | string | undefined;
  readonly operator: string;
  readonly target: Word;
  /** The parser sets it when it reaches the end of the line. */
  hereDocument?: { readonly text: string; readonly isQuoted: boolean };
}

/** The expression in `[[ ... ]]`. */
export type Condition =
  | { readonly type: 'Not'; readonly operand: Condition }
  | { readonly type: '&&' | '||'; readonly left: Condition; readonly right: Condition }
  | { readonly type: 'Unary'; readonly operator: string; readonly operand: Word }
  | { readonly type: 'Binary'; readonly operator: string; readonly left: Word; readonly right: Word };

export interface CaseItem {
  readonly patterns: readonly Word[];
  readonly body: Statements;
  readonly terminator: string;
}

export type Compound =
  | { readonly type: 'Group' | 'Subshell'; readonly body: Statements }
  | { readonly type: 'If'; readonly clauses: readonly Clause[]; readonly elseBody: Statements }
  | ({ readonly type: 'While' | 'Until' } & Clause)
  | { readonly type: 'For'; readonly variable: string; readonly words?: readonly Word[]; readonly body: Statements }
  | {
      readonly type: 'CountingFor';
      readonly init: Word;
      readonly condition: Word;
      readonly update: Word;
      readonly body: Statements;
    }
  | { readonly type: 'Case'; readonly word: Word; readonly items: readonly CaseItem[] }
  | { readonly type: 'Arithmetic'; readonly expression: Word }
  | { readonly type: 'Conditional'; readonly condition: Condition }
  | { readonly type: 'Function'; readonly name: string; readonly body: CommandNode }
  /** A command that ends the script if it is reached. */
  | { readonly type: 'Unsupported'; readonly keyword: string };

export interface Clause {
  readonly condition: Statements;
  readonly body: Statements;
}

export interface SimpleCommand {
  readonly type: 'Simple';
  readonly assignments: readonly Assignment[];
  readonly words: readonly Word[];
}

export type CommandNode = (SimpleCommand | Compound) & {
  readonly redirections: Redirection[];
  readonly line: number;
  readonly source: string;
};

export type CommandOf<Type extends CommandNode['type']> = Extract<CommandNode, { type: Type }>;

export interface Pipeline {
  readonly commands: readonly CommandNode[];
  readonly isNegated: boolean;
  readonly isTimed: boolean;
}

/** Pipelines that are joined by the operators && and ||. */
export interface Statement {
  readonly pipelines: readonly Pipeline[];
  readonly operators: readonly string[];
  readonly isJob: boolean;
  readonly source: string;
}

export type Statements = readonly Statement[];

export const literal = (value: string): WordPart => ({ type: 'Literal', value });

/** Adds a part to a word, and joins it with a literal before it. */
export function addPart(parts: WordPart[], part: WordPart): void {
  const last = parts.at(-1);
  if (last?.type === 'Literal' && part.type === 'Literal') parts[parts.length - 1] = literal(last.value + part.value);
  else parts.push(part);
}

/** The text of a word that has no quotes and no expansions; undefined for other words. */
export function literalOf(word: Word | undefined): string | undefined {
  return word?.length === 1 && word[0]!.type === 'Literal' ? word[0]!.value : undefined;
}

/** The command of statements that have only one. */
export function onlyCommandOf([statement, ...others]: Statements): CommandNode | undefined {
  const commands = statement?.pipelines.flatMap((pipeline) => pipeline.commands) ?? [];
  return others.length === 0 && commands.length === 1 ? commands[0] : undefined;
}

export const keywords: readonly string[] =
  '! [[ ]] { } case coproc do done elif else esac fi for function if in select then time until while'.split(' ');

/** The builtins whose arguments are read and expanded like assignments. */
export const declarationNames: readonly string[] = ['declare', 'typeset', 'local', 'export', 'readonly'];

/** The operators of `test` and `[[ ... ]]`. */
export const unaryOperator = /^-[a-hknoprstuvwxzGLNORS]$/;
export const binaryOperator = /^(?:==?|!=|<|>|-(?:eq|ne|lt|le|gt|ge|nt|ot|ef))$/;
