import java.util.List;

/**
 * Answers questions about Java's numbers. ["integers", text] and ["doubles", text] return the results of Java's
 * parsers: `textOr` gives the number as text, or {"error": message}. ["texts", bits] returns Double.toString of the
 * double with these bits, which are hexadecimal.
 */
final class Numbers {
  public static void main(String[] args) throws Exception {
    Answers.give(question -> {
      String text = question.get(1).textValue();
      switch (question.get(0).textValue()) {
        case "integers":
          return List.of(
              Answers.textOr(() -> Short.parseShort(text)),
              Answers.textOr(() -> Integer.parseInt(text)),
              Answers.textOr(() -> Long.parseLong(text)),
              Answers.textOr(() -> Integer.parseInt(text, 16)),
              Answers.textOr(() -> Long.parseLong(text, 16)));
        case "doubles":
          return Answers.textOr(() -> Double.parseDouble(text));
        default:
          return Double.toString(Double.longBitsToDouble(Long.parseUnsignedLong(text, 16)));
      }
    });
  }
}
