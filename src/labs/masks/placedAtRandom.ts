/** A command and the lines of its standard output. */
interface Answered {
  readonly text: string;
  readonly out: readonly string[];
}

/** Topics whose replicas Kafka placed at random: they were created without an assignment, or by Kafka itself. */
export function topicsPlacedAtRandom(commands: readonly Answered[]): ReadonlySet<string> {
  const named = (pattern: RegExp, wanted: (text: string) => boolean) =>
    commands.filter(({ text }) => wanted(text)).flatMap(({ text }) => pattern.exec(text)?.[1] ?? []);
  const assigned = (text: string) => text.includes('--replica-assignment');
  const created = named(/--topic (\S+)/, (text) => /--create\b/.test(text) && !assigned(text));
  const explicit = new Set(named(/--topic (\S+)/, (text) => /--create\b/.test(text) && assigned(text)));
  const grown = named(
    /--topic '?([\w.-]+)/,
    (text) => text.includes('--alter') && text.includes('--partitions') && !assigned(text),
  );
  const seen = commands.flatMap(({ out }) =>
    out.flatMap((line) => [...line.matchAll(/Topic: ([^\t]+)\t/g)].map((match) => match[1]!)),
  );
  return new Set([
    ...created.filter((topic) => !explicit.has(topic)),
    ...seen.filter((topic) => !explicit.has(topic)),
    ...grown,
  ]);
}
