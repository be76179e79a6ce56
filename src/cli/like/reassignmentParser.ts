import { type EntryParser, idList } from './entryParser';

const linePattern =
  /^(\S+-\d{1,9}):\s*replicas:\s*([\d,\s]+)\.(?:\s*adding:\s*([\d,\s]+)\.)?(?:\s*removing:\s*([\d,\s]+)\.)?$/;

/** Lines of `kafka-reassign-partitions --list`. */
export const reassignmentParser: EntryParser = {
  isFirstLine: (text) => /^\s*\S+-\d+:\s*replicas:/.test(text),
  read(lines) {
    const [, partition, ...lists] = linePattern.exec(lines.join('').trim()) ?? [];
    const [replicas, addingReplicas, removingReplicas] = lists.map(idList);
    if (partition === undefined || !replicas || !addingReplicas || !removingReplicas) return undefined;
    return ({ reassignments }) => reassignments.set(partition, { addingReplicas, removingReplicas });
  },
  expected: [
    'a line of {0}, such as: {1}',
    'kafka-reassign-partitions --list',
    'orders-0: replicas: 1,2,3. adding: 3. removing: 1.',
  ],
};
