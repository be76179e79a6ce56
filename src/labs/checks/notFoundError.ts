import { type Message, type Phrase, PhraseError } from '../../text/phrase';

/** What a check reads is missing or damaged, such as a topic or a committed offset. */
export class NotFoundError extends PhraseError {
  constructor(
    phrase: Message,
    readonly reasons: readonly Phrase[] = [],
  ) {
    super(phrase);
  }
}
