import { simpleCommandsOf } from '../../../../base/text/typedWords';
import { optionValue, type TypedCall } from '../../../../base/typedCall';
import { isOurProgram, readKafkaCall } from '../../../common/command/arguments/kafkaCall';

/** A command and the lines of its standard output. */
interface CommandOutput {
  /** The command line. */
  readonly text: string;
  readonly out: readonly string[];
}

/**
 * Topics whose replicas Kafka may have placed at random. A command created them or added partitions to them without
 * --replica-assignment, or Kafka created them automatically.
 */
export function topicsPlacedAtRandom(commands: readonly CommandOutput[]): ReadonlySet<string> {
  const calls = commands
    .flatMap(({ text }) => simpleCommandsOf(text))
    .filter((words) => words.some(isOurProgram))
    .flatMap((words) => readKafkaCall(words.slice(words.findIndex(isOurProgram))) ?? []);
  const has = (call: TypedCall, option: string): boolean => optionValue(call, option) !== undefined;
  const topicsOf = (isWanted: (call: TypedCall) => boolean): readonly string[] =>
    calls.filter(isWanted).flatMap((call) => optionValue(call, 'topic') ?? []);
  const created = topicsOf((call) => has(call, 'create') && !has(call, 'replica-assignment'));
  const assignedTopics = new Set(topicsOf((call) => has(call, 'create') && has(call, 'replica-assignment')));
  const extendedTopics = topicsOf(
    (call) => has(call, 'alter') && has(call, 'partitions') && !has(call, 'replica-assignment'),
  );
  // A topic that appears in the output, but was not created with an assignment, may have been created automatically.
  const describedTopics = commands.flatMap(({ out }) =>
    out.flatMap((line) => [...line.matchAll(/Topic: ([^\t]+)\t/g)].map((match) => match[1]!)),
  );
  return new Set([
    ...created.filter((topic) => !assignedTopics.has(topic)),
    ...describedTopics.filter((topic) => !assignedTopics.has(topic)),
    ...extendedTopics,
  ]);
}
