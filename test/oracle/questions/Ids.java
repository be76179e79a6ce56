import org.apache.kafka.common.Uuid;

/**
 * Parses texts with Kafka's Uuid.fromString. Each line of standard input is one text in JSON. The answer is the id in
 * its canonical form, or the message of the exception.
 */
final class Ids {
  public static void main(String[] args) throws Exception {
    Answers.give(text -> {
      try {
        return Uuid.fromString(text.textValue()).toString();
      } catch (IllegalArgumentException refused) {
        return refused.getMessage();
      }
    });
  }
}
