import type { Bash } from 'just-bash/browser';

// just-bash does not export the types of its syntax tree, so they are derived from a method that returns one.

type Script = ReturnType<Bash['transform']>['ast'];

export type Statement = Script['statements'][number];
export type Pipeline = Statement['pipelines'][number];
export type CommandNode = Pipeline['commands'][number];
export type CommandOf<Type extends CommandNode['type']> = Extract<CommandNode, { type: Type }>;
export type SimpleCommand = CommandOf<'SimpleCommand'>;
export type Assignment = SimpleCommand['assignments'][number];
export type Redirection = SimpleCommand['redirections'][number];
export type Word = SimpleCommand['args'][number];
export type WordPart = Word['parts'][number];
export type PartOf<Type extends WordPart['type']> = Extract<WordPart, { type: Type }>;
export type Condition = CommandOf<'ConditionalCommand'>['expression'];

/** The text of a word that has no quotes and no expansions; undefined for other words. */
export function literalOf(word: Word | null): string | undefined {
  const [first, second] = word?.parts ?? [];
  return first?.type === 'Literal' && !second ? first.value : undefined;
}
