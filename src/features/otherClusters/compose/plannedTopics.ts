import { storedSettings } from '../../../base/secrets/storedSettings';

/** A topic that a container creates once the brokers run. */
export interface PlannedTopic {
  readonly name: string;
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly configs: Readonly<Record<string, string>>;
  /** The value of --bootstrap-server. */
  readonly bootstrap?: string | undefined;
}

/** The topics in wurstmeister's KAFKA_CREATE_TOPICS: name:partitions:replicas[:cleanup.policy],... */
export function topicsInVariable(value: string, separator = ','): readonly PlannedTopic[] {
  return value
    .split(separator)
    .filter((entry) => entry.trim() !== '')
    .map((entry) => {
      const [name = '', partitions, replicas, policy] = entry.trim().split(':');
      const configs = policy ? { 'cleanup.policy': policy } : {};
      return { name, partitions: countIn(partitions), replicationFactor: countIn(replicas), configs };
    });
}

function countIn(text: string | undefined): number | undefined {
  return /^\d{1,9}$/.test(text ?? '') ? Number(text) : undefined;
}

/**
 * Finds the calls of `kafka-topics --create` in a shell script, without running it. It follows `NAME=VALUE` and
 * `for NAME in WORDS`. Other constructs leave a `$` in the topic's name.
 */
export function* topicsInScript(
  script: string,
  variable: (name: string) => string | undefined,
): Generator<PlannedTopic> {
  const values = new Map<string, readonly string[]>();
  const valuesOf = (name: string) => values.get(name) ?? [variable(name) ?? `$${name}`];
  const reference = /\$\{?(\w+)\}?/g;
  const commands = script
    .replace(/\\\s*\n/g, ' ')
    .replace(/^[ \t]*#.*/gm, '')
    .replace(/\n(?=[ \t]*--)/g, ' ')
    .split(/[\n;&|]+|(?=kafka-topics(?:\.sh)? )/);
  for (const command of commands) {
    const text = command.replace(/["']/g, '').trim();
    const [, assigned, value] = /^(?:export )?(\w+)=(\S*)$/.exec(text) ?? [];
    const [, looped, items] = /(?:^|\s)for (\w+) in ([\w.\s-]+)$/.exec(text) ?? [];
    if (assigned) values.set(assigned, [value!]);
    if (looped) values.set(looped, items!.trim().split(/\s+/));
    if (!/^kafka-topics(?:\.sh)? /.test(text) || !text.includes(' --create')) continue;
    const rounds = Math.max(1, ...Array.from(text.matchAll(reference), ([, name]) => valuesOf(name!).length));
    for (let round = 0; round < rounds; round++)
      yield topicOfCall(text.replace(reference, (_, name: string) => valuesOf(name)[round] ?? valuesOf(name)[0]!));
  }
}

function topicOfCall(call: string): PlannedTopic {
  const all = (option: string) =>
    Array.from(call.matchAll(new RegExp(`\\s--${option}[=\\s]+(\\S+)`, 'g')), (each) => each[1]!);
  const configs = all('config').flatMap((each) => (each.includes('=') ? [each.split(/=(.*)/, 2)] : []));
  return {
    name: all('topic')[0] ?? '',
    partitions: countIn(all('partitions')[0]),
    replicationFactor: countIn(all('replication-factor')[0]),
    configs: storedSettings(Object.fromEntries(configs)),
    bootstrap: all('bootstrap-server').find((each) => /^[\w.:,/-]+$/.test(each)),
  };
}
