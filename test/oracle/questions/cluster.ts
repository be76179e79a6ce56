import type { ProfileId } from '../../../src/base/profiles/profile';
import { profiles } from '../../../src/base/profiles/profiles';
import { RecordedCluster } from '../../sim/cluster/configs/recordedCluster';
import { type Fact, jsonFact } from './fact';
import { askAll, askJava, type Version, versions } from './java';

type Row = readonly unknown[];

type Texts = Readonly<Record<string, string>>;

/** A case in a fact file. ConfigChecks.java validates it with Kafka's classes. */
interface ConfigCase {
  /** The configurations to validate. */
  readonly configs: Texts;
  /** The topic's existing overrides. They are used only together with `controller`. */
  readonly existing?: Texts;
  /** Additional server.properties of the controller. If they are given, the controller's check is used (not in 2.8). */
  readonly controller?: Texts;
  /** Whether `configs` are defaults for all brokers, instead of values for one broker. */
  readonly isDefault?: true;
  /** The existing dynamic defaults for all brokers. */
  readonly defaultConfigs?: Texts;
  /** The broker's existing dynamic configurations. */
  readonly brokerConfigs?: Texts;
}

const ids = Object.keys(profiles) as ProfileId[];
/** The server.properties of broker 1 in a profile, with `more` added. */
const serverProperties = (id: ProfileId, more: Texts = {}) => new RecordedCluster(id, more).state(1).staticConfigs;

function topicQuestion(id: ProfileId, { configs, existing, controller }: ConfigCase): readonly unknown[] {
  // In 2.8, the check of a topic's configurations does not use the controller's properties.
  if (controller === undefined || id === '2.8-zk') return ['topic', configs];
  const isWithZooKeeper = id.endsWith('-zk');
  // With ZooKeeper the existing overrides are not checked (AdminZkClient.validateTopicConfig).
  const before = isWithZooKeeper ? {} : (existing ?? {});
  return ['topic', configs, before, Object.fromEntries(serverProperties(id, controller)), isWithZooKeeper];
}

function brokerQuestion(id: ProfileId, { configs, isDefault, defaultConfigs, brokerConfigs }: ConfigCase) {
  return [
    'broker',
    configs,
    !isDefault,
    Object.fromEntries(serverProperties(id)),
    defaultConfigs ?? {},
    brokerConfigs ?? {},
  ];
}

/** Each case with the profiles' answers. An answer is omitted if it equals the one of the profile before. */
function configAnswers(
  cases: readonly ConfigCase[],
  question: (id: ProfileId, each: ConfigCase) => readonly unknown[],
): readonly unknown[] {
  const answers = ids.map((id) => {
    return askJava(
      profiles[id].kafkaVersion as Version,
      'ConfigChecks',
      cases.map((each) => question(id, each)),
    );
  });
  return cases.map(({ ...each }, at) => {
    const kept = ids.filter((_, index) => index === 0 || answers[index]![at] !== answers[index - 1]![at]);
    return { ...each, answers: Object.fromEntries(kept.map((id) => [id, answers[ids.indexOf(id)]![at]])) };
  });
}

const entriesOf = (table: unknown) => (table === null ? [] : Object.entries(table as object));

/**
 * The fact files about decisions of the cluster. Each function gets the current content of its file, asks Kafka's Java
 * classes the same questions again, and returns the new content. `askAll` also requires that the releases agree.
 */
export const clusterFacts: readonly Fact[] = [
  jsonFact<readonly Row[]>('shifted', 'test/sim/cluster/placement/facts/shifted.json', (rows) => {
    // A row is [broker ids, racks, replication factor, start index, first partition, answer].
    const questions = rows.map((row) => row.slice(0, 5));
    const [in28, in39] = [
      askJava('2.8.2', 'ShiftedPlacementsInScala', questions),
      askJava('3.9.2', 'ShiftedPlacements', questions),
    ];
    if (JSON.stringify(in28) !== JSON.stringify(in39)) throw new Error('2.8.2 and 3.9.2 place otherwise');
    return questions.map((question, at) => [...question, in39[at]]);
  }),
  jsonFact<readonly Row[]>('striped', 'test/sim/cluster/placement/facts/striped.json', (rows) => {
    // A row is [broker ids, racks, fenced ids, replication factor, answer].
    const questions = rows.map((row) => row.slice(0, 4));
    const placed = askAll(['3.9.2', '4.3.1'], 'StripedPlacements', questions);
    return questions.map((question, at) => [...question, placed[at]]);
  }),
  jsonFact<readonly ConfigCase[]>('topicConfigs', 'test/sim/cluster/configs/facts/topicConfigs.json', (cases) =>
    configAnswers(cases, topicQuestion),
  ),
  jsonFact<readonly ConfigCase[]>('brokerConfigs', 'test/sim/cluster/configs/facts/brokerConfigs.json', (cases) =>
    configAnswers(cases, brokerQuestion),
  ),
  jsonFact<readonly ConfigCase[]>('serverConfigs', 'test/sim/cluster/configs/facts/serverConfigs.json', (cases) =>
    configAnswers(cases, (id, { configs }) => ['start', Object.fromEntries(serverProperties(id, configs))]),
  ),
  jsonFact<unknown>('configTables', 'test/sim/cluster/configs/facts/tables.json', () => {
    const kinds = ['broker', 'topic', 'group', 'clientMetrics', 'user', 'client', 'ip', 'dynamic'];
    const tables = versions.flatMap((version) =>
      askJava(version, 'ConfigTables', kinds).map((table, at) => [`${version} ${kinds[at]}`, table] as const),
    );
    return Object.fromEntries(tables.map(([name, table]) => [name, Array.isArray(table) ? table : entriesOf(table)]));
  }),
  jsonFact<unknown>('clientSettings', 'test/features/advice/slips/facts/clientSettings.json', () => {
    const clients = ['producer', 'consumer'];
    const answers = versions.map((version) => askJava(version, 'ClientSettings', clients) as string[][]);
    const inAnyRelease = (at: number) => [...new Set(answers.flatMap((names) => names[at]))].sort();
    return Object.fromEntries(clients.map((client, at) => [client, inAnyRelease(at)]));
  }),
  jsonFact<unknown>('errors', 'test/base/protocol/facts/errors.json', () => {
    const tables = versions.map((version) => [version, askJava(version, 'ErrorCodes', ['all'])[0]] as const);
    return Object.fromEntries(tables);
  }),
  jsonFact<Record<'execute' | 'generate', readonly Row[]>>(
    'plans',
    'test/kafka/tools/reassign-partitions/facts/plans.json',
    (facts) => {
      const ask = (rows: readonly Row[]) => {
        const answers = versions.map((version) =>
          askJava(
            version,
            'Plans',
            rows.map(([question]) => question),
          ),
        );
        return rows.map(([question], at) => [question, ...answers.map((each) => each[at])]);
      };
      return { execute: ask(facts.execute), generate: ask(facts.generate) };
    },
  ),
  jsonFact<Record<'assignments' | 'strategies', readonly { readonly in: unknown }[]>>(
    'assignors',
    'test/kafka/clients/facts/assignors.json',
    ({ assignments, strategies }) => {
      const asked = [
        ...assignments.map((each) => ['assign', ...(each.in as Row)]),
        ...strategies.map((each) => ['strategy', each.in]),
      ];
      const answers = versions.map((version) => askJava(version, 'Assignors', asked));
      // A release's answer is omitted if it equals the one of the release before.
      const cases = [...assignments, ...strategies].map((each, at) => {
        const kept = versions.filter(
          (_, index) => index === 0 || JSON.stringify(answers[index]![at]) !== JSON.stringify(answers[index - 1]![at]),
        );
        const out = Object.fromEntries(kept.map((version) => [version, answers[versions.indexOf(version)]![at]]));
        return { in: each.in, out };
      });
      return { assignments: cases.slice(0, assignments.length), strategies: cases.slice(assignments.length) };
    },
  ),
];
