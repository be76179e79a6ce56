import { type EntryParser, idList, type Output, patternParser } from './entryParser';

const linePattern = /^(\S+-\d{1,9}):\s*replicas:([\d,\s]+)\.(?:\s*adding:([\d,\s]+)\.)?(?:\s*removing:([\d,\s]+)\.)?$/;
const heading = /^\s*(?:Current partition reassignments:|No partition reassignments found\.)\s*$/;

/** Parsers for the lines of `kafka-reassign-partitions --list`. */
export function reassignmentParsers({ cluster, command }: Output): readonly EntryParser[] {
  const reassignment: EntryParser = {
    isFirstLine: (text) => /^\s*\S+-\d+:\s*replicas:/.test(text),
    read(lines) {
      const [, partition, ...lists] = linePattern.exec(lines.join('').trim()) ?? [];
      const [replicas, addingReplicas, removingReplicas] = lists.map(idList);
      if (partition === undefined || !replicas || !addingReplicas || !removingReplicas) return undefined;
      return () => cluster.reassignments.set(partition, { addingReplicas, removingReplicas });
    },
    expected: [
      'a line of {0}, such as: {1}',
      'kafka-reassign-partitions --list',
      'orders-0: replicas: 1,2,3. adding: 3. removing: 1.',
    ],
  };
  return [
    reassignment,
    patternParser(heading, heading, () => {
      if (command.filter === undefined) cluster.completeLists.add('reassignments');
    }),
  ];
}
