import type { TextFile } from './scripts';

/** What the damages need to know about a right command. */
export interface Original {
  readonly words: readonly string[];
  /** The options in the help of its tool. */
  readonly options: ReadonlySet<string>;
  /** The topics and groups that exist before it runs. */
  readonly names: ReadonlySet<string>;
  readonly files: readonly TextFile[];
}

export interface Damage {
  readonly kind: string;
  readonly words: readonly string[];
  readonly file?: TextFile;
  /** If Kafka accepts the command, a user may have meant it. */
  readonly mayBeRight?: boolean;
}

/** Names for the same thing in other tools and releases. */
const relatedOptions = [
  ['--bootstrap-server', '--broker-list', '--zookeeper'],
  ['--config', '--add-config'],
  ['--topic', '--entity-name'],
  ['--partition', '--partitions'],
  ['--max-messages', '--num-records', '--messages'],
  ['--from-beginning', '--to-earliest'],
  ['--all-topic-partitions', '--all-topics'],
  ['--request-required-acks', '--acks'],
  ['--include', '--whitelist'],
  ['--command-property', '--producer-property', '--consumer-property'],
  ['--property', '--formatter-property', '--reader-property'],
  ['--reassignment-json-file', '--path-to-json-file', '--offset-json-file'],
];

/** Names for the same setting at other levels. */
const relatedSettings = [
  ...['retention.ms', 'retention.bytes', 'segment.bytes', 'cleanup.policy', 'message.timestamp.type'].map((name) => [
    name,
    `log.${name}`,
  ]),
  ['segment.ms', 'log.roll.ms'],
  ['flush.messages', 'log.flush.interval.messages'],
  ['delete.retention.ms', 'log.cleaner.delete.retention.ms'],
  ['max.message.bytes', 'message.max.bytes', 'max.request.size'],
];

const timeUnits = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 };
const sizeUnits = { GB: 2 ** 30, MB: 2 ** 20, KB: 2 ** 10 };

const others = (groups: string[][], name: string) =>
  groups.find((group) => group.includes(name))?.filter((each) => each !== name) ?? [];

/** Leaves out, doubles, replaces and swaps each letter. A short word would not be recognizable. */
function misspelt(text: string): string[] {
  if (text.length < 5) return [];
  return [...text.matchAll(/[a-z](?=[a-z])/gi)]
    .flatMap(({ index }) => {
      const [first, second] = text.slice(index);
      const pairs = [first, first + second + second, first + (second === 'e' ? 'a' : 'e'), second + first];
      return pairs.map((pair) => text.slice(0, index) + pair + text.slice(index + 2));
    })
    .filter((each) => each !== text);
}

function withUnit(name: string, value: string): string[] {
  if (!/^[1-9]\d{0,14}$/.test(value)) return [];
  if (!/[.-]ms$|bytes$|^--throttle$/.test(name)) return [];
  const units = name.endsWith('ms') ? timeUnits : sizeUnits;
  const unit = Object.entries<number>(units).find(([, size]) => Number(value) % size === 0);
  return unit ? [`${Number(value) / unit[1]}${unit[0]}`] : [];
}

function* damagesAt(index: number, { words, options, names, files }: Original): Iterable<Damage> {
  const [before, word, next = '--'] = words.slice(index - 1);
  const replaced = (kind: string, texts: readonly string[], mayBeRight = false) =>
    texts.map((text) => ({ kind, words: words.with(index, text), mayBeRight }));
  const without = (count: number, mayBeRight: boolean) => ({
    kind: 'missing word',
    words: words.toSpliced(index, count),
    mayBeRight,
  });
  if (word.startsWith('--')) {
    const isUnknown = (option: string) => !options.has(option);
    const dashed = ['—', '–', '-', ''].map((dash) => dash + word.slice(2));
    yield* replaced('letter of an option', misspelt(word).filter(isUnknown));
    yield* replaced('dash', [...dashed, word.replace(/\b-/g, '_')]);
    yield { kind: 'dash', words: words.toSpliced(index, 1, '--', word.slice(2)) };
    yield* replaced('foreign option', others(relatedOptions, word).filter(isUnknown));
    if (/^--(?:command|producer|consumer)-property$/.test(word) && options.has('--property'))
      yield* replaced('level', ['--property']);
    yield without(1, next.startsWith('--'));
    // Without its --zookeeper, a command is the same as one without --bootstrap-server.
    if (!next.startsWith('--') && word !== '--zookeeper') yield without(2, true);
    return;
  }
  yield without(1, !before.startsWith('--') || !next.startsWith('--'));
  yield* replaced('quote', [`“${word}”`, `‘${word}’`]);
  yield* replaced('unit', withUnit(before, word));
  if (names.has(word) || /^--(?:entity|election)-type$/.test(before)) {
    const startsGroup = before === '--group' && (words[0] !== 'kafka-consumer-groups' || words.includes('--execute'));
    const mayBeNew = startsGroup || words.some((each) => /^--(?:create|list|if-exists)$/.test(each));
    const unused = misspelt(word).filter((name) => !names.has(name));
    yield* replaced('letter of a value', unused, mayBeNew || words[0] === 'kafka-acls');
  }
  for (const [setting, name, value] of word.matchAll(/(?<=^|,)([a-z.]+)=([^,]*)/g)) {
    const renamed = (other: string) => word.replace(setting, `${other}=${value}`);
    const withValue = (other: string) => word.replace(setting, `${name}=${other}`);
    yield* replaced('letter of a setting', misspelt(name).map(renamed));
    yield* replaced('level', others(relatedSettings, name).map(renamed));
    yield* replaced('unit', withUnit(name, value).map(withValue));
  }
  if (before === '--add-config')
    yield { kind: 'comma', words: words.toSpliced(index, 1, ...word.split(/,(?=[a-z]+\.[a-z.]+=)/)) };
  const json = files.findLast(({ name }) => name === word && name.endsWith('.json'));
  if (json) yield { kind: 'quote', words, file: { name: word, text: json.text.replace(/"(\w+)"/, '“$1”') } };
}

/** All commands that are one slip away from the original. A tool's bare name is no slip: it asks for the usage. */
export function damagesOf(original: Original): Damage[] {
  return original.words
    .flatMap((_, index) => (index === 0 ? [] : [...damagesAt(index, original)]))
    .filter(({ words }) => words.length > 1)
    .filter(({ words, file }) => file || words.join('\n') !== original.words.join('\n'));
}
