import { LimitReached } from '../jvm/limit';
import { english, type Message } from '../text/phrase';

/** A limit whose message kafka-lab translates. Kafka's tools print the English text. */
export class TranslatedLimit extends LimitReached {
  constructor(readonly phrase: Message) {
    super(english(phrase));
  }
}
