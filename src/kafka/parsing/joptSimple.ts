import { type JavaException, wrappedIn } from '../../base/jvm/exception';
import { type ParsedNumber, parseJavaInt, parseJavaLong } from '../../base/jvm/numbers';
import { type Err, err, ok, type Result } from '../../base/result';
import type { JoptArgument, JoptOption } from './joptOption';
import { javaOptionOrder } from './optionOrder';
import type { Reading } from './reading';

/** An exception of joptsimple. It always has a message. */
export type JoptException = JavaException<string>;

function joptError(name: string, message: string, cause?: JavaException): Err<JoptException> {
  return err({ exception: `joptsimple.${name}`, message, cause });
}

/** One occurrence of an option on the command line. If the argument is a list, each item counts as one occurrence. */
interface Occurrence {
  readonly name: string;
  readonly argument?: string;
}

/** An argument of an option, converted. Only a Long that no JavaScript number can hold is a bigint. */
export type JoptValue = string | number | bigint;

/** The options of a command line. Their arguments are converted only when they are read (joptsimple.OptionSet). */
export class OptionSet {
  constructor(
    private readonly options: ReadonlyMap<string, JoptOption>,
    private readonly occurrences: readonly Occurrence[],
  ) {}

  /** Whether an option was given, with or without an argument. */
  has(name: string): boolean {
    return this.occurrences.some((found) => found.name === name);
  }

  /** Names of the options in their order on the command line, with repetitions. */
  givenNamesInOrder(): readonly string[] {
    return this.occurrences.map((found) => found.name);
  }

  /**
   * All values of an option, or its default if it has no value. Returns an exception if a value cannot be converted to
   * the option's type.
   */
  valuesOf(name: string): Result<readonly JoptValue[], JoptException> {
    const argument = this.options.get(name)?.argument;
    const texts = this.occurrences.flatMap((found) =>
      found.name === name && found.argument !== undefined ? [found.argument] : [],
    );
    if (argument === undefined || texts.length === 0)
      return ok(argument?.defaultValue === undefined ? [] : [argument.defaultValue]);
    const values: JoptValue[] = [];
    for (const text of texts) {
      const value = convert(argument, text);
      if (!value.ok)
        return joptError(
          'OptionArgumentConversionException',
          `Cannot parse argument '${text}' of option ${name}`,
          value.error,
        );
      values.push(value.value);
    }
    return ok(values);
  }

  /** Like `valuesOf`, for an option with at most one value. Returns an exception if it has several. */
  valueOf(name: string): Result<JoptValue | undefined, JoptException> {
    const values = this.valuesOf(name);
    if (!values.ok) return values;
    return values.value.length > 1
      ? joptError(
          'MultipleArgumentsForOptionException',
          `Found multiple arguments for option ${name}, but you asked for only one`,
        )
      : ok(values.value[0]);
  }
}

function convert(argument: JoptArgument, text: string): Result<JoptValue, JoptException> {
  if (argument.oneOf !== undefined) {
    const found = argument.oneOf.find((name) => name.toLowerCase() === text.toLowerCase());
    if (found !== undefined) return ok(found);
    const accepted = argument.oneOfText ?? `[${argument.oneOf.join()}]`;
    return joptError('ValueConversionException', `Value [${text}] is not one of [${accepted}]`);
  }
  switch (argument.type) {
    // Boolean.valueOf accepts every text.
    case 'Boolean':
    case 'String':
      return ok(text);
    case 'Integer':
      return numberOf(parseJavaInt(text));
    case 'Long':
      return numberOf(parseJavaLong(text));
  }
}

function numberOf(parsed: ParsedNumber<number | bigint>): Result<number | bigint, JoptException> {
  if (!parsed.ok) return err(wrappedIn('joptsimple.internal.ReflectionException', parsed.error));
  return ok(Number.isSafeInteger(Number(parsed.value)) ? Number(parsed.value) : parsed.value);
}

/** Splits a list argument. Java's StringTokenizer drops empty items. A text with only separators stays unchanged. */
function splitList(argument: JoptArgument, text: string): readonly string[] {
  const pieces =
    argument.separator === undefined ? [text] : text.split(argument.separator).filter((piece) => piece !== '');
  return pieces.length === 0 ? [text] : pieces;
}

function looksLikeAnOption(text: string): boolean {
  return text.startsWith('-') && text !== '-';
}

/**
 * Whether an option with an optional argument uses the next word as that argument. The word must be convertible to the
 * argument's type. A word that looks like an option, such as "-1", is accepted only if that type is a number.
 */
function acceptsWord(argument: JoptArgument, word: string): boolean {
  const convertible = splitList(argument, word).every((token) => convert(argument, token).ok);
  const expectsNumber = argument.type !== 'String' && argument.type !== 'Boolean' && argument.oneOf === undefined;
  return convertible && (expectsNumber || !looksLikeAnOption(word));
}

/**
 * Parses a command line as `new OptionParser(false).parse(args)` does. It accepts `--name`, `--name value`,
 * `--name=value`, and the same with one hyphen, but no abbreviations. `--` ends the options. Words that belong to no
 * option are ignored.
 *
 * For a wrong command line it returns one of UnrecognizedOptionException, OptionMissingRequiredArgumentException,
 * MissingRequiredOptionsException or UnavailableOptionException. With --help or --version it skips the last two checks.
 */
export function parseJopt(
  options: readonly JoptOption[],
  args: readonly string[],
  reading?: Reading,
): Result<OptionSet, JoptException> {
  const optionsByName = new Map(options.map((option) => [option.name, option]));
  const occurrences: Occurrence[] = [];
  for (let i = 0; i < args.length; i++) {
    const word = args[i]!;
    if (word === '--' || !looksLikeAnOption(word)) {
      reading?.strayAt.push(i);
      if (word === '--') break;
      continue;
    }
    const at = i;
    const [, givenName = '', inlineValue] = /^--?([^=]*)(?:=(.*))?$/s.exec(word)!;
    const option = optionsByName.get(givenName);
    if (option === undefined) {
      if (reading?.skipsMistakes) continue;
      if (reading) reading.unknownAt = at;
      // One hyphen starts a group of one-letter options. Kafka's tools have none, so the first letter is unknown.
      const unknown = word.startsWith('--') ? givenName : word.charAt(1);
      return joptError('UnrecognizedOptionException', `${unknown} is not a recognized option`);
    }
    const { name, argument } = option;
    if (argument === undefined) {
      occurrences.push({ name });
      reading?.given.push({ name, at });
      continue;
    }
    let value = inlineValue;
    if (value === undefined) {
      const next = args[i + 1];
      if (argument.required && next === undefined) {
        if (reading) reading.withoutValue = name;
        return joptError('OptionMissingRequiredArgumentException', `Option ${name} requires an argument`);
      }
      if (next !== undefined && (argument.required || acceptsWord(argument, next))) {
        value = next;
        i++;
      }
    }
    reading?.given.push(value === undefined ? { name, at } : { name, at, value, valueAt: i });
    if (value === undefined) occurrences.push({ name });
    else occurrences.push(...splitList(argument, value).map((token) => ({ name, argument: token })));
  }
  const optionSet = new OptionSet(optionsByName, occurrences);
  if (reading?.skipsMistakes || optionSet.has('help') || optionSet.has('version')) return ok(optionSet);
  return unmetCondition(options, optionSet) ?? ok(optionSet);
}

function unmetCondition(options: readonly JoptOption[], optionSet: OptionSet): Err<JoptException> | undefined {
  const missing = options.filter(({ name, conditions }) => {
    const { isRequired, requiredUnless } = conditions ?? {};
    return !optionSet.has(name) && (isRequired || (requiredUnless !== undefined && !optionSet.has(requiredUnless)));
  });
  if (missing.length > 0) {
    return joptError(
      'MissingRequiredOptionsException',
      `Missing required option(s) [${missing.map(({ name }) => name).join(', ')}]`,
    );
  }
  const conditional = new Map(
    options.flatMap(({ name, conditions }) => (conditions?.availableIf ? [[name, conditions.availableIf]] : [])),
  );
  const refused = javaOptionOrder([...conditional.keys()]).filter((name) => {
    return optionSet.has(name) && !conditional.get(name)!.some((condition) => optionSet.has(condition));
  });
  if (refused.length === 0) return undefined;
  return joptError(
    'UnavailableOptionException',
    `Option(s) [${refused.join(', ')}] are unavailable given other options on the command line`,
  );
}
