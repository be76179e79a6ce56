import { profiles } from '../../src/base/profiles/profiles';
import { missingToolMessage, tools } from '../../src/kafka/tools/registry';
import { helps, sections } from '../cli/helpTexts';

/** The purpose of each of Kafka's tools. */
const purposes = {
  'kafka-topics': 'Create, list, describe, alter and delete topics.',
  'kafka-configs': 'Show and change the configuration of topics, brokers, groups, clients and users.',
  'kafka-acls': 'Add, list and remove ACLs. The brokers need `authorizer.class.name`.',
  'kafka-leader-election': 'Elect preferred leaders, or unclean ones.',
  'kafka-preferred-replica-election': 'Elect preferred leaders (2.8).',
  'kafka-reassign-partitions': 'Move replicas to other brokers or directories.',
  'kafka-console-producer': 'Write records from standard input.',
  'kafka-console-consumer': 'Read records, alone or in a group.',
  'kafka-consumer-groups': 'List, describe, reset and delete consumer groups.',
  'kafka-groups': 'List groups of every kind.',
  'kafka-share-groups': 'List share groups. They are not simulated, so the list is empty.',
  'kafka-streams-groups': 'List groups of Kafka Streams. They are not simulated, so the list is empty.',
  'kafka-get-offsets': 'Show the first and the last offset of partitions.',
  'kafka-delete-records': 'Delete records up to an offset.',
  'kafka-replica-verification': 'Report at regular intervals how far replicas are behind.',
  'kafka-log-dirs': 'Show the log directories of brokers and the sizes of their replicas.',
  'kafka-dump-log': 'Print the content of log segments, indexes and snapshots.',
  'kafka-transactions': 'Find, describe and abort transactions.',
  'kafka-metadata-quorum': 'Describe the KRaft quorum, and add or remove voters.',
  'kafka-metadata-shell': 'Browse the metadata that a node has on its disk.',
  'kafka-features': 'Describe, upgrade and downgrade feature levels.',
  'kafka-cluster': 'Show the cluster id and the endpoints, and unregister brokers.',
  'kafka-broker-api-versions': 'Show which versions of each request the brokers support.',
  'kafka-storage': 'Format log directories for KRaft, and describe them.',
  'kafka-producer-perf-test': 'Write many records.',
  'kafka-consumer-perf-test': 'Read many records.',
  'kafka-verifiable-producer': 'Write numbers, and report each acknowledgement as JSON.',
  'kafka-verifiable-consumer': 'Read as a member of a group, and report everything as JSON.',
  'kafka-jmx': 'Print the JMX metrics of a node. `kafka-lab metrics --format json` names the address of each node.',
  'kafka-server-start':
    'Start a broker or controller from its [properties file](../guide/follow-a-course.md#a-cluster-by-hand).',
  'kafka-server-stop': 'Stop brokers and controllers.',
  'zookeeper-server-start': 'Start ZooKeeper, in a cluster that uses it.',
  'zookeeper-server-stop': 'Stop ZooKeeper. Stop the brokers first, because their shutdown needs it.',
  'kafka-run-class': 'Run a tool by the name of its Java class, such as `kafka.tools.GetOffsetShell` in 2.8.',
  'zookeeper-shell': "Show and change Kafka's znodes.",
};

const cell = (text) => text.replace(/ {2,}/g, ' ').replaceAll('<', '&lt;');

/** The commands below a heading of a help text, with their descriptions. */
function commandsBelow(lines) {
  return lines.flatMap((line) => {
    const [, name, , description] = /^ {2}([a-z-]+)( .*?)? {2,}(\S.*)$/.exec(line) ?? [];
    return name && name !== 'help' ? [{ name, description }] : [];
  });
}

/** Many commands have these options. Their lines name them, and the page explains them once. */
const commonOptions = {
  '--format': '`json` is for scripts. Its fields stay in later releases',
  '--lang': 'the language of the output. Every command accepts it',
  '--after': 'returns at once, and [acts after this cluster time](faults.md#commands-with---after), such as `20s`',
};

/** The arguments or the options of a command, each with its value and its whole description. */
function entriesOf(name, heading) {
  return (sections(helps.get(name)).get(heading) ?? []).flatMap((line) => {
    const [, term, description = ''] = /^ {2}(\S.*?)(?: {2,}(\S.*))?$/.exec(line) ?? [];
    return term && !term.includes('--help') ? [{ term, text: cell(description).replaceAll(/"([^"]*)"/g, '`$1`') }] : [];
  });
}

const isCommon = ({ term }) => term.split(' ')[0] in commonOptions;

/** "--format text|json", because the choices differ between commands. */
function withChoices({ term, text }) {
  const choices = /choices: (.*?)(?:, default|\))/.exec(text)?.[1];
  return choices ? term.replace(/<.*>/, choices.replaceAll('`', '').replaceAll(', ', '|')) : term;
}

/** How to write a command. Below that is a row for each argument and option, and then each subcommand. */
function rowsOf({ name, description }) {
  const subcommands = commandsBelow(sections(helps.get(name)).get('Commands:') ?? []);
  const options = entriesOf(name, 'Options:');
  const usage = /^Usage: kafka-lab (.*)/.exec(helps.get(name))[1].replace(' [options]', '');
  const line = [
    usage,
    ...options
      .filter((option) => isCommon(option) && !option.term.startsWith('--lang'))
      .map((option) => `[${withChoices(option)}]`),
  ].join(' ');
  const entries = [...entriesOf(name, 'Arguments:'), ...options.filter((option) => !isCommon(option))];
  return [
    `- \`${line}\`: ${cell(description)}`,
    ...entries.map(({ term, text }) => `  - \`${term}\`: ${text}`),
    ...subcommands.flatMap((each) => rowsOf({ ...each, name: `${name} ${each.name}` })),
  ];
}

/** The everyday forms of the main tools, without --bootstrap-server. A test runs them in this order. */
export const toolForms = [
  'kafka-topics --create --topic orders --partitions 3 --replication-factor 3 --config min.insync.replicas=2',
  'kafka-topics --list',
  'kafka-topics --describe --topic orders',
  'kafka-topics --describe --under-replicated-partitions',
  'kafka-topics --alter --topic orders --partitions 6',
  'kafka-configs --describe --entity-type topics --entity-name orders --all',
  'kafka-configs --alter --entity-type topics --entity-name orders --add-config retention.ms=60000',
  'kafka-configs --alter --entity-type topics --entity-name orders --delete-config retention.ms',
  'kafka-configs --alter --entity-type brokers --entity-default --add-config min.insync.replicas=2',
  'kafka-leader-election --election-type preferred --all-topic-partitions',
  'kafka-leader-election --election-type unclean --topic orders --partition 0',
  'kafka-reassign-partitions --list',
  'kafka-console-producer --topic orders',
  'kafka-console-consumer --topic orders --group billing --from-beginning --max-messages 1',
  'kafka-consumer-groups --describe --group billing',
  'kafka-consumer-groups --reset-offsets --group billing --topic orders --to-earliest --execute',
  'kafka-get-offsets --topic orders --time earliest',
  'kafka-topics --delete --topic orders',
];

function toolRows(name) {
  const forms = toolForms.filter((form) => form.startsWith(`${name} `));
  return [
    `- [${name}](tool-options.md#${name}): ${cell(purposes[name])}${profilesWith(name)}`,
    ...forms.map((form) => `  - \`${form}\``),
  ];
}

function profilesWith(tool) {
  const all = Object.values(profiles);
  const some = all.filter((profile) => missingToolMessage(tool, profile) === undefined);
  return some.length === all.length ? '' : ` Only in ${some.map(({ id }) => id).join(', ')}.`;
}

/** The text of docs/reference/commands.md. */
export function commandsPage() {
  // `helps` has the help text of each command, and '' is kafka-lab itself. Keep the sections that list commands.
  const groups = [...sections(helps.get(''))].filter(
    ([heading]) => !/^(?:Usage|Options|Kafka's tools|A first)/.test(heading),
  );
  return [
    '# Commands',
    '',
    'The help texts are the source of this page. `npm run generate` writes it.',
    '',
    '## kafka-lab',
    '',
    'Write `kafka-lab` before each command.',
    '`<id>` is a value that you must give, and `[id]` one that you may leave out. `...` allows several.',
    '`kafka-lab help COMMAND` adds examples. Several commands share these options:',
    '',
    ...Object.entries(commonOptions).map(([option, text]) => `- \`${option}\`: ${text}`),
    ...groups.flatMap(([heading, lines]) => [
      '',
      `### ${heading.replace(/:$/, '')}`,
      '',
      ...commandsBelow(lines).flatMap(rowsOf),
    ]),
    '',
    "## Kafka's tools",
    '',
    'Each tool also has a name with `.sh`. Options, output and exit codes are those of the simulated release. A tool',
    'that the release does not have, or that is not simulated, prints what to use instead.',
    "A tool's name leads to its options. Add `--bootstrap-server localhost:9092` to each example.",
    '',
    ...Object.keys(tools).flatMap(toolRows),
    '',
  ].join('\n');
}
