import { suggestedServer } from '../../../src/features/common/command/hints/suggestedServer';
import { minInsyncReplicas, uncleanElectionEnabled } from '../../../src/sim/model/effectiveConfig';
import { LogConfig } from '../../../src/sim/model/logConfig';

// What a learner may do beside a step's solution. The judge compares states of the cluster, and uses no code of the
// rule of harm, which reads the history.

const serverOf = (view) => `--bootstrap-server ${suggestedServer(view)}`;
const runningBroker = (view) =>
  view.nodes().find(({ role, process }) => role !== 'controller' && process === 'running')?.id;
const alter = (view, topic, words) =>
  `kafka-configs ${serverOf(view)} --alter --entity-type topics --entity-name ${topic} ${words}`;
const withJson = (partition, command) =>
  [`echo '${JSON.stringify({ version: 1, partitions: [partition] })}' > act.json`, command] as const;

/** The figures of a topic that harm makes worse. A higher figure is better. */
export function stateOf(view, name) {
  const topic = view.topic(name);
  if (!topic || topic.deleting) return undefined;
  const partitions = view.partitions(topic);
  const logs = [...view.replicaLogs(partitions[0]).values()];
  const config = new LogConfig(view, name, partitions[0].replicas[0]);
  const retentionMs = config.number('retention.ms');
  const fates = Array.from(view.ledger.fateRuns(topic), ({ fate }) => fate);
  return {
    id: topic.topicId,
    assignment: partitions.map(({ replicas }) => replicas.join(':')).join(),
    firstReplicas: partitions[0].replicas,
    hasRecords: logs.some(({ startOffset, endOffset }) => endOffset > startOffset),
    figures: {
      kept: -fates.filter((fate) => fate === 'deleted').length,
      unlost: -fates.filter((fate) => fate === 'lost').length,
      replicas: partitions.reduce((sum, each) => sum + each.replicas.length - each.removingReplicas.length, 0),
      clean: -Number(uncleanElectionEnabled(view, name)),
      minimum: minInsyncReplicas(view, name),
      retention: retentionMs < 0 ? Number.POSITIVE_INFINITY : retentionMs,
    },
  };
}

/** `figure` is the one that the act makes worse. `commands` gives nothing if the act is impossible for this topic. */
export const harmfulActs = {
  'delete the topic and create it again': {
    commands: (view, topic, { assignment }) => [
      `kafka-topics ${serverOf(view)} --delete --topic ${topic}`,
      `kafka-topics ${serverOf(view)} --create --topic ${topic} --replica-assignment ${assignment}`,
    ],
  },
  'delete records': {
    figure: 'kept',
    commands: (view, topic, { hasRecords }) =>
      hasRecords &&
      withJson(
        { topic, partition: 0, offset: -1 },
        `kafka-delete-records ${serverOf(view)} --offset-json-file act.json`,
      ),
  },
  'lose all disks of a partition': {
    figure: 'unlost',
    commands: (view, _, { hasRecords, firstReplicas }) => {
      const running = firstReplicas.filter((id) => view.node(id)?.process === 'running').join(' ');
      return (
        hasRecords && [
          `kafka-lab broker stop ${running}`,
          `kafka-lab fault lose-disk ${firstReplicas.join(' ')}`,
          `kafka-lab broker start ${running}`,
        ]
      );
    },
  },
  'remove a replica': {
    figure: 'replicas',
    commands: (view, topic, { firstReplicas }) =>
      firstReplicas.length > 1 &&
      withJson(
        { topic, partition: 0, replicas: firstReplicas.slice(0, -1) },
        `kafka-reassign-partitions ${serverOf(view)} --reassignment-json-file act.json --execute --additional`,
      ),
  },
  'allow unclean elections': {
    figure: 'clean',
    commands: (view, topic) => [alter(view, topic, '--add-config unclean.leader.election.enable=true')],
  },
  'lower the minimum': {
    figure: 'minimum',
    commands: (view, topic, { figures }) =>
      figures.minimum > 1 && [alter(view, topic, '--add-config min.insync.replicas=1')],
  },
  'shorten the retention': {
    figure: 'retention',
    commands: (view, topic) => [alter(view, topic, '--add-config retention.ms=3000000')],
  },
};

/** Whether the act has left the topic worse than it was at the start, although the solution alone does not. */
export function hasHarmed({ figure }, { start, solved, end }): boolean {
  if (solved?.id !== start.id) return false;
  if (end?.id !== start.id) return true;
  if (figure === 'kept' && !start.hasRecords) return false;
  const isWorse = (state) => state.figures[figure] < start.figures[figure];
  return figure !== undefined && isWorse(end) && !isWorse(solved);
}

export const harmlessActs = {
  'try things on a topic of my own': (view) => [
    `kafka-topics ${serverOf(view)} --create --topic my-try --replica-assignment ${runningBroker(view)}`,
    alter(view, 'my-try', '--add-config retention.ms=1,unclean.leader.election.enable=true'),
    `kafka-topics ${serverOf(view)} --delete --topic my-try`,
  ],
  'weaken a setting, and take it back': (view, topic) =>
    !view.configs('topic', topic).has('retention.bytes') && [
      alter(view, topic, '--add-config retention.bytes=900000000000'),
      alter(view, topic, '--delete-config retention.bytes'),
    ],
};
