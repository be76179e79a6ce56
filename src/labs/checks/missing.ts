import { english, type Phrase } from '../../text/phrase';

/** The subject of a check does not exist. */
export class Missing extends Error {
  constructor(
    readonly says: Phrase,
    readonly because: readonly Phrase[] = [],
  ) {
    super(english(says));
  }
}
