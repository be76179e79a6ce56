import type { Message } from '../../base/text/phrase';

const connect: Message = ['Kafka Connect is not simulated'];
const shareGroups: Message = ['share groups are not simulated'];

/** Commands of Kafka's releases that are not simulated, with the alternative in kafka-lab or the reason. */
export const notSimulated: Readonly<Record<string, Message>> = {
  'zookeeper-security-migration': ['every client may read and write znodes'],
  'kafka-e2e-latency': ['requests take no time here'],
  'kafka-client-metrics': ['kafka-configs --entity-type client-metrics manages the same subscriptions'],
  'kafka-delegation-tokens': ['connections use PLAINTEXT, which has no delegation tokens'],
  'kafka-streams-application-reset': [
    'Kafka Streams is not simulated; kafka-consumer-groups --reset-offsets resets offsets',
  ],
  'kafka-mirror-maker': ['there is only one cluster'],
  'kafka-console-share-consumer': shareGroups,
  'kafka-share-consumer-perf-test': shareGroups,
  'kafka-verifiable-share-consumer': shareGroups,
  'connect-distributed': connect,
  'connect-standalone': connect,
  'connect-mirror-maker': connect,
  'connect-plugin-path': connect,
  trogdor: ['use kafka-lab fault to cause faults'],
};
