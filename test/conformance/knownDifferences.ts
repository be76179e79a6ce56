import type { ChanceAnswer } from './chance';

/** Parts of recordings that kafka-lab does not simulate. `what` is the first cell of its row in differences.md. */
export const knownDifferences: readonly ChanceAnswer[] = [
  {
    what: 'After a crash, a start with a full disk is refused, and the records stay.',
    in: ['3.9-zk/full-dir'],
    command: /kafka-log-dirs/,
    pattern: /(KafkaStorageException.*"w-0","size":)\d+/,
    replacement: '$1N',
  },
];
