import type { ProfileId } from '../../src/base/profiles/profile';

/**
 * A part of a real tool's output that depends on chance, so the comparison with kafka-lab ignores it. It applies only
 * to the listed recordings. src/features/course/labs/masks has the rules that apply to all recordings.
 */
export interface ChanceAnswer {
  /** Describes the random part. "the same" refers to the previous entry. */
  readonly what: string;
  /** The recordings, such as `3.9-zk/members`. */
  readonly in: readonly `${ProfileId}/${string}`[];
  /** The commands with the random part. */
  readonly command: RegExp;
  /** The random part of a line. Without it only the exit code of the answer is compared. */
  readonly pattern?: RegExp;
  /** The text that replaces a match of `pattern`, as in `String.replace`. */
  readonly replacement?: string;
}

export const chanceAnswers: readonly ChanceAnswer[] = [
  {
    what: 'whether the time ended during a request for the metadata, or in the pause between two',
    in: ['2.8-zk/offset-bounds'],
    command: /--group remote .*--dry-run/,
    pattern: /DisconnectException: Cancelled metadata request .*|TimeoutException: Timed out waiting for a node .*/,
    replacement: '(one of two)',
  },
  {
    what: 'the call that times out without ZooKeeper, which depends on the broker that is asked for the settings',
    in: ['2.8-zk/zookeeper-down', '3.9-zk/answers-from-memory'],
    command: /quick\.properties --describe|^kafka-topics.* q --describe/,
  },
  {
    what: 'the JMX port, which only some recordings give to their brokers',
    in: ['2.8-zk/addresses', '3.9-zk/addresses'],
    command: /zookeeper-shell/,
    pattern: /("jmx_port":)-?\d+/,
    replacement: '$1N',
  },
  {
    what: "the order of entries that a broker read again: a Java set by hash codes of the broker's JVM",
    in: ['3.9-zk/access-lists'],
    command: /zookeeper-shell\.sh .* get -s \/kafka-acl\/Topic\/pay$/,
    pattern: /"operation":"(?:Create|Describe|Write)"/g,
    replacement: '"operation":"N"',
  },
  {
    what: 'whether the time ended during a short attempt to connect, or in the random pause after it',
    in: ['3.9-zk/broken-links', '3.9-kraft/broken-links', '4.1-kraft/broken-links', '4.3-kraft/broken-links'],
    command: /kafka-log-dirs/,
    pattern: /for a node assignment|to send the call/,
    replacement: '(one of two)',
  },
  {
    what: "a leader does not count an ISR change that it reads in the metadata log before the controller's answer",
    in: ['3.9-kraft/broken-links', '4.1-kraft/broken-links', '4.3-kraft/broken-links'],
    command: /name=Isr\*PerSec/,
    pattern: /(IsrShrinksPerSec:Count=)\d/,
    replacement: '$1N',
  },
  {
    what: 'whether the last replica leads at once after it has returned with a new disk, or only after an election',
    in: ['3.9-kraft/one-broker-twice', '4.3-kraft/one-broker-twice'],
    command: /--describe --topic alone/,
    pattern: /Leader: (?:none|1)\t.*/,
    replacement: '(one of two)',
  },
  {
    what: 'the same',
    in: ['3.9-kraft/one-broker-twice'],
    command: /--describe --topic orders|kafka-leader-election/,
    pattern: /none\tReplicas: 1,2,3\tIsr: 1\t|1\tReplicas: 1,2,3\tIsr: 1,2,3\t|^.*(?= for partitions)/,
    replacement: '(one of two)',
  },
  {
    what: 'which controller won the first election',
    in: ['3.9-kraft/cluster-tools', '4.3-kraft/cluster-tools', '4.3-kraft/unusual-names'],
    command: /kafka-features.* (?:upgrade|disable)|kafka-metadata-quorum.* --status/,
    pattern: /(Local controller |^LeaderId: +)\d+/,
    replacement: '$1N',
  },
  // The order of a Java set of voters depends on their directory ids, which are random.
  {
    what: 'the order of voters, a Java set by ids that are drawn',
    in: ['4.1-kraft/cluster-tools', '4.3-kraft/cluster-tools'],
    command: /remove-controller/,
    pattern: /(from the set of voters )\[.*\]/,
    replacement: '$1[...]',
  },
  {
    what: 'the order of brokers 2 and 3, which share a bucket of a Java map and arrive shuffled',
    in: ['4.1-kraft/cluster-tools'],
    command: /^kafka-broker-api-versions/,
    pattern: /^localhost:909[34] \(id: [23]/,
    replacement: '(one of two)',
  },
  {
    what: "how often the client's thread asked for metadata before the tool ended",
    in: ['4.1-kraft/cluster-tools'],
    command: /--bootstrap-controller localhost:9092 describe --status/,
  },
  {
    what: 'whether a controller that has just started has fetched the last record',
    in: ['4.1-kraft/changed-in-4'],
    command: /describe --status/,
    pattern: /^(MaxFollowerLag: +)\w+$/,
    replacement: '$1N',
  },
  {
    what: 'the recording took five minutes, so the controller had already moved the leader of rep-2 back',
    in: ['4.1-kraft/elections-and-topics'],
    command: /--describe$/,
    pattern: /(Topic: rep\tPartition: 2\tLeader: )[13](?=.*Isr: 1,3,2)/,
    replacement: '$1N',
  },
  { what: 'the same', in: ['4.1-kraft/elections-and-topics'], command: /> parts\.json; .* preferred/ },
  {
    what: 'where added partitions were placed',
    in: ['3.9-kraft/topics-alter-delete', '4.1-kraft/topics-alter-delete', '4.3-kraft/topics-alter-delete'],
    command: /--describe --topic 'logs-/,
    pattern: /(Topic: logs-[ab]\tPartition: [12]\tLeader: )\d\tReplicas: \d\tIsr: \d/,
    replacement: '$1N',
  },
  {
    what: 'where a topic without an assignment was placed',
    in: ['4.3-kraft/topics-alter-delete'],
    command: /--describe$/,
    pattern: /(Topic: t2\tPartition: 0\tLeader: )\d\tReplicas: \d,\d\tIsr: \d,\d/,
    replacement: '$1N',
  },
  {
    what: 'which partition of a topic placed at random had the stopped broker as its preferred leader',
    in: ['3.9-zk/seed-failover', '4.3-kraft/seed-failover'],
    command: /--election-type preferred --all-topic-partitions/,
    pattern: /test-topic-\d/,
    replacement: 'test-topic-N',
  },
  {
    what: 'which partition a producer without keys took',
    in: ['3.9-kraft/members', '3.9-zk/members', '4.3-kraft/members'],
    command: /kafka-get-offsets\.sh .* --topic m$/,
    pattern: /^m:[01]:[03]$/,
    replacement: 'm:N:N',
  },
  {
    what: 'the size of a batch: with records more than 63 ms apart a timestamp takes a byte more',
    in: ['2.8-zk/data-offsets', '3.9-zk/data-offsets', '3.9-kraft/data-offsets', '4.3-kraft/data-offsets'],
    command: /kafka-log-dirs/,
    pattern: /("partition":"words-2","size":)1(?:59|60)/g,
    replacement: '$1N',
  },
  {
    what: 'the same: each batch of several records',
    in: ['4.3-kraft/retention'],
    command: /kafka-log-dirs/,
    pattern: /("partition":"(?:aged|sized|kept)-0","size":)(?:9[3-6]|7[78]|21[56])\b/g,
    replacement: '$1N',
  },
  {
    what: 'the same',
    in: ['2.8-zk/disks', '4.3-kraft/disks'],
    command: /kafka-log-dirs/,
    pattern: /("partition":"(?:u-0|v-[01])","size":)10[1-5]\b/g,
    replacement: '$1N',
  },
  {
    what: 'which broker answered: one has a min.insync.replicas of its own',
    in: ['3.9-zk/configs-probe'],
    command: /--describe --all --topic t$/,
    pattern: /^ {2}min\.insync\.replicas=[12] .*/,
    replacement: '  min.insync.replicas=N',
  },
  {
    what: 'which broker answered: one has a min.insync.replicas of its own',
    in: ['3.9-zk/static-configs'],
    command: /--describe --under-min-isr-partitions --topic two/,
  },
  {
    what: 'which partition a producer without keys took',
    in: ['3.9-zk/crash-window', '3.9-kraft/crash-window', '4.3-kraft/crash-window', '4.3-kraft/noticed-meanwhile'],
    command: /kafka-get-offsets\.sh .* --topic jobs /,
    pattern: /^jobs:\d:[05]$/,
    replacement: 'jobs:N:N',
  },
  {
    what: 'the same: the sizes of the partitions',
    in: ['4.3-kraft/crash-window'],
    command: /kafka-log-dirs/,
    pattern: /"size":.*/,
    replacement: '',
  },
  {
    what: 'whether the broker or the producer notices first that the same timeout is over',
    in: ['3.9-zk/waiting-write'],
    command: /kafka-console-producer\.sh .* --topic strict /,
    pattern: /\. Error Message: Disconnected from node 1 due to timeout/,
    replacement: '',
  },
  {
    what: 'how many attempts fit into the timeout',
    in: ['4.3-kraft/tools-while-frozen'],
    command: /--group a .*--reset-offsets/,
    pattern: /\d+ attempt/,
    replacement: 'N attempt',
  },
  {
    what: 'a call for any broker went to the frozen one',
    in: ['3.9-kraft/tools-while-frozen'],
    command: /kafka-topics\.sh .* --describe|find-hanging/,
  },
  {
    what: 'the same',
    in: ['4.3-kraft/tools-while-frozen'],
    command: /kafka-topics\.sh .* --describe|forceTerminate/,
  },
  {
    what: 'the same',
    in: ['2.8-zk/tools-while-frozen'],
    command: /--describe (?:--topic|--group [ac])|--delete-offsets/,
  },
  {
    what: 'the order of brokers, which the tool shuffles',
    in: ['2.8-zk/crash-window', '3.9-zk/crash-window', '3.9-kraft/crash-window'],
    command: /kafka-broker-api-versions\.sh .* \| grep 'id:'/,
    pattern: /^localhost:\d+ \(id: \d rack: null\) -> .*/,
    replacement: '(one of three)',
  },
  // A producer without keys chose a random partition, so describe-producers may not find it in partition 0.
  {
    what: 'the same: whether its state stands in partition 0',
    in: ['4.3-kraft/noticed-meanwhile'],
    command: /describe-producers --topic jobs --partition 0/,
  },
];
