import { type CallShape, isFileName } from './callShape';

/** A difference between a typed call and the lab's one. It is a mistake only if the result is wrong too. */
export type Slip =
  | { readonly kind: 'target' | 'server' | 'value' | 'filter'; readonly typed: string; readonly meant: string }
  | { readonly kind: 'missing'; readonly option: string };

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

const filterOption = /^--(?:under-replicated|under-min-isr|at-min-isr|unavailable)-partitions$/;

/** An option of `--describe` that leaves out what the lab's command is there to show. */
export function otherFilter(typed: CallShape, meant: CallShape): Slip | undefined {
  const filtersOf = ({ options }: CallShape, pattern: RegExp) =>
    options.map(({ name }) => name).filter((name) => pattern.test(name));
  const [chosen, [needed]] = [filtersOf(typed, filterOption), filtersOf(meant, filterOption)];
  if (chosen[0] && needed && !chosen.includes(needed)) return { kind: 'filter', typed: chosen[0], meant: needed };
  const [exclusion] = filtersOf(typed, /^--exclude-internal$/);
  const isAboutAllTopics = filtersOf(meant, /^--(?:exclude-internal|topic)$/).length === 0;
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

/** Of another tool's options, only the acks can be compared. */
function comparableOptions(typed: CallShape, meant: CallShape): CallShape['options'] {
  return meant.options.filter(({ name }) => typed.tool === meant.tool || name === '--acks');
}

export function missingOption(typed: CallShape, meant: CallShape): Slip | undefined {
  const option = comparableOptions(typed, meant).find(({ name }) => !typed.options.some((each) => each.name === name));
  return option && { kind: 'missing', option: option.text };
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
