import { byProfile } from './releases';

/** How a release's `kafka-topics --describe` prints the ELR of a partition. */
export type PrintedElr = 'absent' | 'not-available' | 'shown';

/** The ELR format of each profile. It helps to identify the release that printed a saved output. */
export const printedElr = byProfile<PrintedElr>({
  '2.8-zk': 'absent',
  '3.9-zk': 'not-available',
  '3.9-kraft': 'shown',
});
