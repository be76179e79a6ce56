import { claim, type Output } from '../judge';

/** These claim nothing, so the search passes over their lines. */
export const titles = [
  ...['The last command that changed something:', 'What happened after it:', 'Its own settings:'],
  ...[
    'For example {0}',
    'Why, in {0}',
    'Why broker {0} is the leader',
    'Who can lead:',
    'Writes that arrive at the leader:',
  ],
];

export const pointers = [
  ...['Explain the present state: {0}', 'More: {0}', 'Also: {0}', 'More notes ({0}) and details: {1}'],
  ...['History and other fixes: {0}', 'History, disks and other fixes: {0}', 'The last command and its effects: {0}'],
  ...['Settings, replicas and other fixes: {0}', 'Its commands are long. See them: {0}'],
  ...['... and {0} more of this kind', '... and {0} more: {1}', '{0} similar events, for example {1}'],
  'Retention deletes only whole segments.',
];

export const exempt: Output['exempt'] = {
  'it is a title': titles,
  'it is a pointer, a general rule, a list of names or a quoted event': pointers,
  'it is a label': ['Broker {0}', 'producer {0}', '{0} (offset {1})'],
  'it is a refusal, or only another command prints it': [
    'No command has changed anything yet. Explain a word: {0}',
    'Topic {0} has {1}. With --if-not-exists, it would stay as it is.',
  ],
  'it is the short form of judged sentences, on a full screen': ['not running: {0}'],
  [claim('a repair ends its symptom')]: [
    'Add replicas with a reassignment, up to {0} in a partition.',
    '{0} The plan has only {1}, so ask again afterwards.',
    '{0} The plan has {1} partitions.',
    'Replace {0} with a reassignment.',
    'Replace {0} with a reassignment. Other partitions may need that too.',
    'Remove {0} with a reassignment, which lowers the replication factor.',
    'Change the settings of the brokers.',
    'Lower min.insync.replicas.',
  ],
  [claim('a record with acks=1 reaches the consumers')]: ['Write with acks=1.'],
  [claim('a fix of an internal partition names its price')]: ['These transactional ids lose their latest state: {0}.'],
  [claim('a compacted part has one record for each key')]: [
    'Before offset {0}, compaction has kept only the last record of each key.',
  ],
  [claim('the cleaner runs on time')]: ['The closed segments from offset {0} on wait for the cleaner ({1}).'],
  [claim('a move has a reason')]: ['a throttle limits how fast broker {0} copies the log'],
  'it words an obstacle, and property/claimsCauses tests that the planted one is named': [
    'the controller does not look at the reassignment again',
    '{0}, and it is not registered',
    '{0}. A throttle also limits {1}',
    'a throttle would slow the replicas that return',
  ],
  [claim('a failed start has a cause')]: [
    ...['Cause: {0}.', 'See: {0}', 'A start of a node has failed. {0}'],
    ...['its disk was full', 'a log directory that it needs had failed', 'its disk belonged to another cluster'],
    ...['its disk belonged to broker {0}', 'another session still had its id', 'it could not reach ZooKeeper'],
    ...['another process had locked {0}', 'another process had port {0}', 'it could not listen on {0}'],
    'another broker had registered its address',
    'it lacked controller.quorum.voters, which a static quorum needs',
  ],
  'no play has a copy of a real cluster, a compose file, a server.properties of its own or a real client': [
    'This is an imported cluster, without the records, the history and the epochs of the real one.',
    'This was so when the real cluster was imported. The reason is unknown.',
    'An imported cluster cannot know how many acknowledged records it loses.',
    'That broker has all committed records, unless its disk has lost some.',
    'the imported cluster has no active controller. It is unknown whether the real one has',
    'An imported cluster does not know which broker was last in the ISR.',
    'An imported cluster does not know which records the real disks have.',
    ...[
      'the value in this imported cluster',
      'assumed, not read',
      'broker {0} was outside the ISR when the cluster was imported',
    ],
    '{0}. Containers and clients outside them usually need separate listeners',
    'To keep the records, change the settings in the present containers instead (tested in a dry run):',
    'To keep the records, save them with kafka-console-consumer first, and write them again afterwards.',
    ...['Warning: {0} {1}', 'The fix below deletes all topics: {0}.', 'The fix below can lose records.'],
    'In a dry run, the fix below loses {0}.',
    'Put controller.quorum.voters back into their settings, and restart them.',
    'A client may have created topic {0} automatically at {1}, by asking for the missing topic ({2}).',
    "Retention counts from the producer's timestamp, here {0}, and not from the write.",
  ],
};
