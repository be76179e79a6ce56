import { byProfile } from './releases';

/**
 * How a release's `kafka-topics --describe` prints the eligible leader replicas (ELR) of a partition: not at all, as
 * "Elr: N/A", or as a list of brokers.
 */
export type PrintedElr = 'absent' | 'not-available' | 'shown';

/** Helps to identify the release that printed a saved output. Later profiles inherit the last listed value. */
export const printedElr = byProfile<PrintedElr>({
  '2.8-zk': 'absent',
  '3.9-zk': 'not-available',
  '3.9-kraft': 'shown',
});
