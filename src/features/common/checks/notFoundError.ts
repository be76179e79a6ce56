import { type Message, type Phrase, PhraseError } from '../../../base/text/phrase';

/** Something that a check reads, such as a topic, is missing or damaged. `reasons` tell the learner why. */
export class NotFoundError extends PhraseError {
  constructor(
    phrase: Message,
    readonly reasons: readonly Phrase[] = [],
  ) {
    super(phrase);
  }
}
