import type { Message } from '../../../../base/text/phrase';

const servers = '--bootstrap-server {servers}';
const create = `kafka-topics ${servers} --create --topic`;

/** Things that look like a cause, but do no harm. The commands run on the healthy cluster, before the set-up. */
export const distractions: readonly { readonly commands: readonly string[]; readonly explanation: Message }[] = [
  {
    commands: [
      'kafka-lab broker kill {b}',
      'kafka-lab clock advance 30s',
      'kafka-lab broker start {b}',
      'kafka-lab settle',
    ],
    explanation: ['Broker {0} crashed earlier, and it recovered completely.', '{b}'],
  },
  {
    commands: [
      `${create} loadtest --replica-assignment {a}:{b}:{c} --config min.insync.replicas=3 --config retention.ms=600000`,
    ],
    explanation: ['The topic loadtest has strict settings, but no application uses it.'],
  },
  {
    commands: [
      `kafka-consumer-groups ${servers} --group old-export --topic {topic} --reset-offsets --to-earliest --execute`,
    ],
    explanation: ['The lag of the group old-export grows, because its application was retired.'],
  },
  {
    commands: [
      `kafka-configs ${servers} --alter --topic {topic} --add-config max.message.bytes=524288,segment.ms=86400000`,
    ],
    explanation: ['Two settings of {0} were changed recently, but they do no harm.', '{topic}'],
  },
];
