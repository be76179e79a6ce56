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
  const topicsIn = (pattern: RegExp, matches: (text: string) => boolean) =>
    commands.filter(({ text }) => matches(text)).flatMap(({ text }) => pattern.exec(text)?.[1] ?? []);
  const hasAssignment = (text: string) => text.includes('--replica-assignment');
  const created = topicsIn(/--topic (\S+)/, (text) => /--create\b/.test(text) && !hasAssignment(text));
  const assignedTopics = new Set(topicsIn(/--topic (\S+)/, (text) => /--create\b/.test(text) && hasAssignment(text)));
  const extendedTopics = topicsIn(
    /--topic '?([\w.-]+)/,
    (text) => text.includes('--alter') && text.includes('--partitions') && !hasAssignment(text),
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
