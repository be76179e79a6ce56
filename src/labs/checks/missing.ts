import { english, type Phrase } from '../../text/phrase';

/** The subject of a check does not exist. */
export class Missing extends Error {
  constructor(
    /** The sentence that reports what is missing. */
    readonly says: Phrase,
    /** The reasons why it is missing. */
    readonly because: readonly Phrase[] = [],
  ) {
    super(english(says));
  }
}
