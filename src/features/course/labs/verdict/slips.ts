import { type CallOption, optionValue } from '../../../../base/typedCall';
import { type CallShape, isFileName } from './callShape';
import { misspelling } from './optionSpelling';

/** A difference between a typed call and the lab's one. It is a mistake only if the result is wrong too. */
export type Slip =
  | {
      readonly kind: 'target' | 'server' | 'value' | 'filter' | 'oneAddress';
      readonly typed: string;
      readonly meant: string;
    }
  | { readonly kind: 'missing'; readonly option: string }
  | { readonly kind: 'keys'; readonly isConsoleProducer: boolean };

/** A target that the two calls name differently. A call without a target, such as `--describe`, covers all of them. */
export function otherTarget(typed: CallShape, meant: CallShape): Slip | undefined {
  for (const [option, { value, text }] of meant.targets) {
    const target = typed.targets.get(option);
    if (!target || value.includes('$')) continue;
    if (typed.action !== meant.action || !covers(target.value, value))
      return { kind: 'target', typed: target.text, meant: text };
  }
  return undefined;
}

const partitionFilters = ['under-replicated', 'under-min-isr', 'at-min-isr', 'unavailable'].map(
  (each) => `${each}-partitions`,
);

/** An option of `--describe` that leaves out what the lab's command is there to show. */
export function otherFilter(typed: CallShape, meant: CallShape): Slip | undefined {
  const filtersOf = ({ options }: CallShape, names: readonly string[]) =>
    options.filter(({ name }) => names.includes(name)).map(({ name }) => `--${name}`);
  const [chosen, [needed]] = [filtersOf(typed, partitionFilters), filtersOf(meant, partitionFilters)];
  if (chosen[0] && needed && !chosen.includes(needed)) return { kind: 'filter', typed: chosen[0], meant: needed };
  const [exclusion] = filtersOf(typed, ['exclude-internal']);
  const isAboutAllTopics = filtersOf(meant, ['exclude-internal', 'topic']).length === 0;
  return exclusion && isAboutAllTopics ? { kind: 'filter', typed: exclusion, meant: meant.action } : undefined;
}

/** A learner may stop several brokers at once, or one after the other. */
function covers(typed: string, meant: string): boolean {
  const [typedItems, meantItems] = [typed.split(' '), meant.split(' ')];
  const includes = (all: readonly string[], some: readonly string[]) => some.every((item) => all.includes(item));
  return includes(typedItems, meantItems) || includes(meantItems, typedItems);
}

export function otherServer({ server: typed }: CallShape, { server: meant }: CallShape): Slip | undefined {
  if (typed === undefined || meant === undefined || typed === meant || meant.includes('$')) return undefined;
  return { kind: 'server', typed, meant };
}

/** One running broker gives the same output, but a lab's command lists several to show why a client needs them. */
export function onlyOneAddress({ server: typed }: CallShape, { server: meant, changes }: CallShape): Slip | undefined {
  // A change has had its effect, so the learner must not repeat it.
  if (changes) return undefined;
  const hasSeveral = (list: string) => new Set(list.match(/[^,\s]+/g)).size > 1;
  return typed && meant && hasSeveral(meant) && !hasSeveral(typed) ? { kind: 'oneAddress', typed, meant } : undefined;
}

/** Of another tool's options, only the acks can be compared. */
function comparableOptions(typed: CallShape, meant: CallShape): CallShape['options'] {
  return meant.options.filter(({ name }) => typed.tool === meant.tool || name === 'acks');
}

const asWritten = (option: CallOption): readonly CallOption[] => option.writtenAs ?? [option];

/** An option of the lab's command that the typed call lacks, or has only in a wrong form. */
export function unmatchedOption(typed: CallShape, meant: CallShape): Slip | undefined {
  const [given, wanted] = [typed.options.flatMap(asWritten), meant.options.flatMap(asWritten)];
  const isIn = (options: readonly CallOption[], { name, value }: CallOption) =>
    options.some((each) => each.name === name && each.value === value);
  const hasLongEntity = given.some(({ name }) => name.startsWith('entity-'));
  const slips: Slip[] = [];
  for (const option of comparableOptions(typed, meant)) {
    if (optionValue(typed, option.name) !== undefined) continue;
    // The slip may be in an entity's type or in its name.
    for (const part of asWritten(option).slice(hasLongEntity ? 0 : -1)) {
      if (isIn(given, part) || isIn(given, { ...part, name: 'entity-name' })) continue;
      const other = given.find((each) => each.name === part.name && !isIn(wanted, each));
      const text = other?.text ?? misspelling([part.text, part.name, option.name], part.value, typed.plainWords);
      slips.push(
        text === undefined ? { kind: 'missing', option: part.text } : { kind: 'value', typed: text, meant: part.text },
      );
    }
  }
  return slips.find(({ kind }) => kind === 'value') ?? slips[0];
}

/** Without `parse.key`, the console producer takes "key:value" as a value, and reports no error. */
export function missingKeys(typed: CallShape, meant: CallShape): Slip | undefined {
  const mayHaveOwnReader = typed.options.some(({ name }) => name === 'reader-config' || name === 'line-reader');
  if (typed.action !== 'write' || !writesKeys(meant) || writesKeys(typed) || mayHaveOwnReader) return undefined;
  return { kind: 'keys', isConsoleProducer: typed.tool !== 'kafka-lab' };
}

function writesKeys({ options }: CallShape): boolean {
  return options.some(
    ({ name, value }) => name === 'key' || (name === 'reader-property' && value.toLowerCase() === 'parse.key=true'),
  );
}

export function otherValue(typed: CallShape, meant: CallShape): Slip | undefined {
  const has = ({ options }: CallShape, name: string, value: string) =>
    options.some((each) => each.name === name && each.value === value);
  for (const { name, value, text } of comparableOptions(typed, meant)) {
    if (value === meant.server || isFileName(value) || value.includes('$') || has(typed, name, value)) continue;
    const other = typed.options.find((each) => each.name === name && !has(meant, name, each.value));
    // A learner may change several settings one by one.
    if (other && !(name.endsWith('-config') && other.value.split(',').every((each) => value.split(',').includes(each))))
      return { kind: 'value', typed: other.text, meant: text };
  }
  return undefined;
}

/** How different two calls with the same action are. Another target counts more than all other arguments. */
export function distance(typed: CallShape, meant: CallShape): number {
  const argumentsOf = ({ options, plainWords, server }: CallShape) => [
    ...plainWords,
    ...options.flatMap(({ name, value }) => (value === server ? [] : [name, `${name} ${value}`])),
  ];
  const [typedWords, meantWords] = [argumentsOf(typed), argumentsOf(meant)];
  const lacking = (some: readonly string[], others: readonly string[]) =>
    some.filter((word) => !others.includes(word)).length;
  return (otherTarget(typed, meant) ? 1000 : 0) + lacking(typedWords, meantWords) + lacking(meantWords, typedWords);
}

export const isSameCall = (one: CallShape, other: CallShape): boolean =>
  one.action === other.action && distance(one, other) === 0;
