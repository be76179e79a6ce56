/** The files and folders in src that get mutants, by the subject of their decisions. */
export const targets: Readonly<Record<string, readonly string[]>> = {
  rules: ['sim/rules/'],
  elections: [
    'sim/broker/handlers/electLeaders.ts',
    'sim/broker/wakingLeader.ts',
    'sim/cluster/kraft/partitionChanger.ts',
    'sim/cluster/kraft/partitions.ts',
    'sim/cluster/leaderImbalance.ts',
    'sim/cluster/zookeeper/partitionWriter.ts',
    'sim/cluster/zookeeper/partitions.ts',
  ],
  isr: ['sim/cluster/isr.ts', 'sim/log/confirmation.ts', 'sim/log/replication.ts'],
  disks: [
    'sim/cluster/fullDisks.ts',
    'sim/cluster/replicaDirs.ts',
    'sim/log/pageCaches.ts',
    'sim/operations/disks.ts',
    'sim/operations/power.ts',
  ],
  losses: [
    'storage/store/acknowledgements.ts',
    'storage/store/decidingLogs.ts',
    'storage/store/losses.ts',
    'storage/store/lostRecords.ts',
    'storage/store/recordFates.ts',
  ],
  reasons: ['features/common/checks/reasons.ts'],
  consumer: ['kafka/clients/consumer/classicMembership.ts'],
  search: ['features/advice/tolerance/'],
  explain: ['features/advice/explain/'],
  sessions: ['sim/cluster/kraft/sessions.ts', 'sim/cluster/zookeeper/sessions.ts', 'sim/cluster/kraft/quorum.ts'],
  reassignments: ['sim/cluster/kraft/reassignment.ts', 'sim/cluster/zookeeper/reassignment.ts'],
  tools: [
    'kafka/tools/configs/',
    'kafka/tools/consumer-groups/',
    'kafka/tools/electionFile.ts',
    'kafka/tools/elections.ts',
    'kafka/tools/get-offsets/',
    'kafka/tools/groups/',
    'kafka/tools/leader-election/',
    'kafka/tools/preferred-replica-election/',
    'kafka/tools/reassign-partitions/',
    'kafka/tools/topics/',
  ],
  settings: [
    'sim/cluster/configs/brokerConfigState.ts',
    'sim/cluster/configs/describeBrokerConfigs.ts',
    'sim/cluster/configs/describeTopicConfigs.ts',
    'sim/cluster/configs/describedConfig.ts',
    'sim/cluster/configs/topicDefaults.ts',
    'sim/model/effectiveConfig.ts',
    'sim/model/knownConfigs.ts',
    'sim/model/logConfig.ts',
  ],
};

/** These files of the targets only put a result into words. */
export const excludedFiles = [
  'features/advice/tolerance/report/report.ts',
  'features/advice/tolerance/script/story.ts',
];

/** An emptied string is mostly a changed message, and no wrong decision. */
export const excludedMutators = ['StringLiteral'];

/**
 * Test files that begin like this run first, because a mutant that a fast test catches costs little time. A file of
 * `test:full` comes after all of `npm test`, unless it is named here.
 */
export const nearestTests = [
  'test/sim/rules/',
  'test/sim/model/',
  'test/kafka/parsing/wrongArguments',
  'test/kafka/tools/reassign-partitions/',
  'test/features/advice/tolerance/answer',
  'test/kafka/clients/scenarios',
  'test/features/advice/tolerance/scenarios',
  'test/sim/scenarios',
  'test/sim/cluster/scenarios',
  'test/features/advice/explain/scenarios',
  'test/features/advice/explain/terminal.full',
  'test/features/advice/explain/',
  'test/features/advice/tolerance/command',
  'test/sim/log/',
  'test/sim/cluster/',
  'test/sim/broker/',
  'test/storage/store/',
  'test/kafka/clients/',
  'test/features/common/checks/checks',
  'test/features/advice/tolerance/',
  'test/conformance/replay',
  'test/conformance/generated',
  'test/sim/',
  'test/property/',
  'test/conformance/',
];

/** These tests take long, and are about processes, files and the browser. A run leaves them out. */
export const unrelatedTests = ['test/base/', 'test/host/', 'test/process/', 'test/site/'];
