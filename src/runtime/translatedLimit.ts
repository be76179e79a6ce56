import { LimitReached } from '../jvm/limit';
import { english, type Message } from '../text/phrase';

/** An error that ends a command. `kafka-lab` translates its message, and Kafka's tools print the English text. */
export class TranslatedLimit extends LimitReached {
  constructor(readonly phrase: Message) {
    super(english(phrase));
  }
}
