import { ownWriterId } from '../../src/host/files/writerId';

/** A word that a shell expands to its id as a writer of drafts. */
export const shellWriterId = (): string => ownWriterId().replace(/^\d+/, () => '$$');
