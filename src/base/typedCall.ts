// One reading of a typed command, for labs, drills, practice and hints. The command's own parser splits the words.
// Its `Purpose`, which it declares beside its options, says what they mean.

export interface CallOption {
  /** The full name, without dashes. All synonyms have the same one. */
  readonly name: string;
  /** Empty for a flag. */
  readonly value: string;
  /** For a message: the option with its value, under the name that the user chose. */
  readonly text: string;
  /** The options that the user wrote in its place, such as `--entity-type` and `--entity-name` for `--topic`. */
  readonly writtenAs?: readonly CallOption[];
}

/** What a parser makes of a command line. It skips a word that it refuses, because a failed call has a meaning too. */
export interface ParsedWords {
  /** The subcommands, by their full names. */
  readonly verbs: readonly string[];
  readonly options: readonly CallOption[];
  /** The arguments of the command itself. */
  readonly operands: readonly string[];
  /** The words that the parser refuses or ignores. */
  readonly strayWords: readonly string[];
}

export type Effect = 'changes' | 'reads';

export interface Purpose {
  /** The options or subcommands that choose what the command does. One that changes outweighs the others. */
  readonly actions?: Readonly<Record<string, Effect>>;
  /** The effect of a call without such an action. */
  readonly effect: Effect | ((options: readonly CallOption[]) => Effect);
  /** With this option, an action is only tried. */
  readonly trialOption?: string;
  /** The options that name what the command acts on. */
  readonly targets?: readonly string[];
  /** What the operands name, if the command acts on them. */
  readonly on?: 'node' | 'link' | 'topic' | 'partition' | 'snapshot' | 'znode' | 'duration';
  /** Only so many operands name that. Default: all. */
  readonly onCount?: number;
  /** Other names of options, each with its usual name. */
  readonly synonyms?: Readonly<Record<string, string>>;
}

export interface TypedCall extends ParsedWords {
  /** Such as "kafka-topics" or "kafka-lab". For kafka-run-class, the tool of the class. */
  readonly tool: string;
  /** Such as "kafka-topics --describe" or "kafka-lab broker stop". */
  readonly action: string;
  /** The options that name what it acts on. */
  readonly targets: readonly CallOption[];
  /** The operands that name what it acts on. */
  readonly subject: { readonly kind: NonNullable<Purpose['on']>; readonly names: readonly string[] } | undefined;
  /** It may change the cluster. False if it only reads, or only prints its help. */
  readonly changes: boolean;
}

/** What a command line does, and to what. It runs nothing. Undefined unless it calls kafka-lab or a tool of Kafka. */
export type CallReader = (words: readonly string[]) => TypedCall | undefined;

export const callOption = (name: string, value?: string): CallOption => ({
  name,
  value: value ?? '',
  text: `--${name} ${value ?? ''}`.trim(),
});

/** The last value of an option. Empty for a flag, and undefined if the call lacks the option. */
export function optionValue(call: Pick<ParsedWords, 'options'> | undefined, name: string): string | undefined {
  return call?.options.findLast((option) => option.name === name)?.value;
}

const helpOptions: readonly string[] = ['help', 'version'];

export function typedCall(tool: string, parsed: ParsedWords, purpose: Purpose): TypedCall {
  const { actions = {}, synonyms = {}, targets = [], trialOption, on, onCount } = purpose;
  const options = parsed.options.map((option) => ({ ...option, name: synonyms[option.name] ?? option.name }));
  const names = [...new Set(options.map(({ name }) => name))].sort();
  const actionOptions = names.filter((name) => Object.hasOwn(actions, name) || helpOptions.includes(name));
  const effects = [...parsed.verbs, ...names]
    .filter((name) => Object.hasOwn(actions, name))
    .map((name) => actions[name]);
  if (effects.length === 0) effects.push(typeof purpose.effect === 'string' ? purpose.effect : purpose.effect(options));
  const doesNothing = names.some((name) => name === trialOption || helpOptions.includes(name));
  return {
    ...parsed,
    tool,
    options,
    action: [tool, ...parsed.verbs, ...actionOptions.map((name) => `--${name}`)].join(' '),
    targets: options.filter(({ name }) => targets.includes(name)),
    subject: on && parsed.operands.length > 0 ? { kind: on, names: parsed.operands.slice(0, onCount) } : undefined,
    changes: effects.includes('changes') && !doesNothing,
  };
}
