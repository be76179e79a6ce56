import { Argument, type Command, InvalidArgumentError, Option } from 'commander';
import { topicFilter } from '../base/jvm/topicFilter';
import { parsePartitionName, type TopicPartition } from '../base/protocol/topicPartition';
import { languageCodes } from '../base/text/language';
import type { Phrase } from '../base/text/phrase';
import type { TopicPattern } from '../features/common/command/arguments/topicPattern';
import { isNodeId } from '../sim/model/nodeIds';
import { parseDuration } from '../sim/model/time';

/** The option `--format` of commands that print data. */
export function formatOption(): Option {
  return new Option('--format <format>', 'text for people, json for scripts').choices(['text', 'json']).default('text');
}

/** Returns a parser for a whole number between `min` and `max`. */
export function wholeNumber(min: number, max = Number.MAX_SAFE_INTEGER): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    if (max === Number.MAX_SAFE_INTEGER) throw invalidValue(['Write a whole number, {0} or greater.', min]);
    throw invalidValue(['Write a whole number from {0} to {1}.', min, max]);
  };
}

/** Parses a port, or a number that is added to ports. */
export function seedNumber(text: string): bigint {
  if (!/^\d{1,18}$/.test(text)) throw invalidValue(['Write a whole number.']);
  return BigInt(text);
}

export const portNumber = wholeNumber(0, 65_535);

export function nodeId(text: string): number {
  if (!isNodeId(text)) throw invalidValue(['Write a number such as 1.']);
  return Number(text);
}

/** Parses a list of ids. Commander calls it for each id, and passes the ids that it has parsed before. */
export function nodeIds(text: string, earlierIds: readonly number[] = []): readonly number[] {
  return [...earlierIds, nodeId(text)];
}

/** Parses the name of a partition, such as "orders-0". */
export function partitionName(text: string): TopicPartition {
  const name = parsePartitionName(text);
  if (!name) throw invalidValue(['Write a topic and a partition, such as orders-0.']);
  return name;
}

/** Parses KEY=VALUE, and adds it to the earlier pairs. */
export function keyValue(text: string, collected: Record<string, string> | undefined): Record<string, string> {
  const at = text.indexOf('=');
  if (at < 1) throw invalidValue(['Write KEY=VALUE.']);
  return { ...collected, [text.slice(0, at).trim()]: text.slice(at + 1).trim() };
}

/**
 * The error that the parser of an option or argument throws for a wrong value. Commander passes on only the text of an
 * error, so the advice is written as JSON. `usageError` parses it again, so that it can be translated.
 */
export function invalidValue(advice: Phrase): InvalidArgumentError {
  return new InvalidArgumentError(JSON.stringify(advice));
}

/** Parses `--topic` as kafka-topics does: a name, a list with commas, or a regular expression for whole names. */
export function topicPattern(text: string): TopicPattern {
  const filter = topicFilter(text);
  if (!filter.ok) throw invalidValue(filter.error.message);
  return { text, matches: filter.value.matches };
}

/** The argument of a view. `selectionOf` decides what it names. */
export function selectionArgument(name = '[topic-or-partition]'): Argument {
  return new Argument(name, 'such as orders or orders-0; also topics with commas, or a regular expression').argParser(
    topicPattern,
  );
}

const maxAfterMs = 365 * 24 * 3_600_000;

/** `--after` of the commands for nodes and faults. Its value is in ms. */
export function afterOption(): Option {
  return new Option('--after <duration>', 'return at once, and act after this cluster time, such as 20s').argParser(
    (text) => {
      const ms = parseDuration(text);
      if (ms === undefined || ms > maxAfterMs)
        throw invalidValue(['Write a duration with its unit, at most 365d, such as 500ms, 20s or 5m.']);
      return ms;
    },
  );
}

/** Commander passes an unknown subcommand as an argument. This reports it, and suggests a similar subcommand. */
export function refuseUnknownSubcommand(command: Command): void {
  if (command.args.length > 0) (command as Command & { unknownCommand(): void }).unknownCommand();
}

/** The option `--lang`. */
export function languageOption(): Option {
  return new Option('--lang <language>', 'language of the texts').choices(['en', ...languageCodes]);
}
