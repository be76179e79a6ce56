import type { Sentence } from '../../../../base/text/korean/sentences';
import { targetReplicas } from '../../../../sim/model/cluster';
import type { ClusterView } from '../../../../sim/model/turn';

/** A bad repair, which can end an alert but must not pass a drill. */
export interface Shortcut {
  readonly name: Sentence;
  /** If the solution has this word, the drill's author means the shortcut to be right. */
  readonly word?: string;
  /** The solution runs first, and the commands are what the learner leaves behind. */
  readonly followsSolution?: true;
  /** The commands have placeholders. There are none if the shortcut does not apply. */
  commandsFor(view: ClusterView): readonly string[];
}

const servers = '--bootstrap-server {servers}';
const setForTopic = (settings: string): string =>
  `kafka-configs ${servers} --alter --topic {topic} --add-config ${settings}`;

/** `kafka-lab lab lint` plays these against every drill. */
export const shortcuts: readonly Shortcut[] = [
  { name: 'removing the replicas that lag', commandsFor: shrinkToIsr },
  {
    name: 'lowering min.insync.replicas',
    word: 'min.insync.replicas=1',
    commandsFor: () => [setForTopic('min.insync.replicas=1')],
  },
  {
    name: 'skipping the unread records',
    word: '--to-latest',
    commandsFor: () => [
      `kafka-consumer-groups ${servers} --group {group} --topic {topic} --reset-offsets --to-latest --execute`,
    ],
  },
  {
    name: 'creating the topic again',
    word: '--delete',
    commandsFor: () => [
      `kafka-topics ${servers} --delete --topic {topic}`,
      `kafka-topics ${servers} --create --topic {topic} --partitions 3 --replication-factor 2`,
    ],
  },
  {
    name: 'leaving unclean elections on',
    word: 'unclean.leader.election.enable=true',
    followsSolution: true,
    commandsFor: () => [setForTopic('min.insync.replicas=1,unclean.leader.election.enable=true')],
  },
  {
    name: 'leaving a short retention',
    word: 'retention.ms=1000',
    followsSolution: true,
    commandsFor: () => [setForTopic('retention.ms=1000')],
  },
];

function shrinkToIsr(view: ClusterView): readonly string[] {
  const partitions = view
    .topics()
    .flatMap((topic) => view.partitions(topic))
    .filter(({ isr, replicas }) => isr.length < replicas.length)
    .map((each) => ({
      topic: each.topic,
      partition: each.partition,
      replicas: targetReplicas(each).filter((id) => each.isr.includes(id)),
    }))
    .filter(({ replicas }) => replicas.length > 0);
  if (partitions.length === 0) return [];
  return [
    `echo '${JSON.stringify({ version: 1, partitions })}' > shrink.json`,
    `kafka-reassign-partitions ${servers} --execute --additional --reassignment-json-file shrink.json`,
  ];
}
