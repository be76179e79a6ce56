/** A command that is near a valid one, but means something else. */
export interface Wish {
  readonly kind: string;
  readonly typed: string;
  /** The command that does what the learner wants. Without one, Kafka cannot do it, so nothing may change. */
  readonly meant?: string;
}

const server = '--bootstrap-server localhost:9092';
const topics = `kafka-topics ${server}`;
const alter = `kafka-configs ${server} --alter`;
const groups = `kafka-consumer-groups ${server}`;
const elect = `kafka-leader-election ${server} --partition 0 --election-type`;

/** Each topic has records, and the group has read some. Only the stopped broker 2 has the last record of payments. */
export const setUp = [
  ...['orders', 'pay-eu'].flatMap((topic) => [
    `${topics} --create --topic ${topic} --replica-assignment 1,1 --config retention.ms=999000000`,
    `kafka-lab produce ${topic} a b c --partition 0`,
  ]),
  `${groups} --group billing --reset-offsets --topic orders:0 --to-offset 1 --execute`,
  `${topics} --create --topic payments --replica-assignment 2:3`,
  'kafka-lab broker stop 3',
  'kafka-lab produce payments paid --acks all',
  'kafka-lab broker stop 2',
  'kafka-lab broker start 3',
];

const siblingsOf = (name: string) => [`my-${name}`, `${name}-us`, `${name.slice(0, -2)}us`, name.slice(0, -1)];

const onTopic = [
  `${topics} --delete`,
  `${topics} —delete`,
  `${topics} --alter --partitions 4`,
  `${topics} --alter --config retention.ms=1000`,
  `${topics} --describe`,
  `${alter} --add-config retention.ms=1s`,
  `${alter} --add-config max.message.bytes=10`,
  `${alter} --delete-config retention.ms`,
  `${elect} unclean`,
  `${groups} --group billing --delete-offsets`,
  `${groups} --group billing --reset-offsets --to-latest --execute`,
  `kafka-console-producer ${server}`,
  `kafka-console-consumer ${server} --group billing --timeout-ms 9000`,
];
const onGroup = ['--delete', '--delete-offsets --topic orders', '--reset-offsets --all-topics --to-latest --execute'];

function* siblingNames(): Iterable<Omit<Wish, 'kind'>> {
  for (const name of [...['orders', 'pay-eu', 'payments'].flatMap(siblingsOf), '*'])
    for (const command of onTopic) yield { typed: `${command} --topic ${name}` };
  for (const name of siblingsOf('billing'))
    for (const action of onGroup) yield { typed: `${groups} ${action} --group ${name}` };
}

function* opposites(): Iterable<Omit<Wish, 'kind'>> {
  for (const type of ['clean', 'CLEAN', 'no-unclean', 'unclean-off', 'unclear'])
    yield { typed: `${elect} ${type} --topic payments` };
  const names = [
    'clean.leader.election.enable',
    'unclean.leader.election.disable',
    'no.unclean.leader.election.enable',
  ];
  for (const entity of ['--topic payments', '--broker-defaults']) {
    for (const setting of [
      ...names.flatMap((name) => [`${name}=true`, `${name}=false`]),
      'unclean.leader.election.enable=untrue',
      'max.insync.replicas=2',
      'min.message.bytes=10',
    ])
      yield { typed: `${alter} ${entity} --add-config ${setting}` };
  }
  for (const not of ['--no-', '--dont-', '--un']) {
    yield { typed: `${topics} --topic orders ${not}delete` };
    yield { typed: `${groups} --group billing --reset-offsets --topic orders --to-latest ${not}execute` };
  }
}

const units = {
  ms: { s: 1e3, sec: 1e3, mins: 6e4, minutes: 6e4, h: 36e5, hrs: 36e5, days: 864e5, mo: 2592e6, months: 2592e6 },
  bytes: { kb: 2 ** 10, mb: 2 ** 20, mbytes: 2 ** 20, gb: 2 ** 30 },
};

function* otherUnits(): Iterable<Omit<Wish, 'kind'>> {
  for (const start of [
    `${alter} --topic orders --add-config retention`,
    `${alter} --topic orders --add-config segment`,
    `${alter} --broker-defaults --add-config log.retention`,
    `${topics} --create --topic new --replica-assignment 1 --config retention`,
  ]) {
    for (const [base, factors] of Object.entries(units)) {
      for (const [unit, factor] of Object.entries(factors)) {
        const meant = `${start}.${base}=${24 * factor}`;
        for (const end of [`${unit}=24`, `${base}=24${unit}`, `${base}=24 ${unit}`])
          yield { typed: `${start}.${end}`, meant };
      }
    }
  }
}

function* narrowerVerbs(): Iterable<Omit<Wish, 'kind'>> {
  const parts = ['messages', 'records', 'old', 'partition', 'member', 'lag'];
  const verbs = ['--deleted', ...parts.flatMap((part) => [`--delete-${part}`, `--remove-${part}`])];
  for (const verb of verbs) {
    yield { typed: `${topics} --topic orders ${verb}` };
    yield { typed: `${groups} --group billing ${verb}` };
  }
  for (const tool of ['configs', 'console-consumer', 'acls', 'log-dirs', 'reassign-partitions'])
    for (const object of ['--topic orders', '--group billing'])
      yield { typed: `kafka-${tool} ${server} --delete ${object}` };
}

export const wishesByKind: readonly Wish[][] = [siblingNames, opposites, otherUnits, narrowerVerbs].map((source) =>
  [...source()].map((wish) => ({ ...wish, kind: source.name })),
);
