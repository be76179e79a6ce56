import { type EntryParser, idList } from './entryParser';

const linePattern =
  /^(\S+-\d{1,9}):\s*replicas:\s*([\d,\s]+)\.(?:\s*adding:\s*([\d,\s]+)\.)?(?:\s*removing:\s*([\d,\s]+)\.)?$/;

/**
 * Parses a line of `kafka-reassign-partitions --list`. `read` gets several lines if a terminal has wrapped the line. It
 * returns a function that adds the reassignment to the data about the real cluster, or undefined for invalid text.
 */
export const reassignmentParser: EntryParser = {
  isFirstLine: (text) => /^\s*\S+-\d+:\s*replicas:/.test(text),
  read(lines) {
    const [, partition, ...lists] = linePattern.exec(lines.join('').trim()) ?? [];
    // `idList` returns [] for a missing list, and undefined for an invalid list.
    const [replicas, addingReplicas, removingReplicas] = lists.map(idList);
    if (partition === undefined || !replicas || !addingReplicas || !removingReplicas) return undefined;
    return ({ reassignments }) => reassignments.set(partition, { addingReplicas, removingReplicas });
  },
  // For the error message: a template and the values for {0} and {1}.
  expected: [
    'a line of {0}, such as: {1}',
    'kafka-reassign-partitions --list',
    'orders-0: replicas: 1,2,3. adding: 3. removing: 1.',
  ],
};
