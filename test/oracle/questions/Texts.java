import com.fasterxml.jackson.databind.JsonNode;
import java.io.StringReader;
import java.text.ParseException;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TimeZone;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.utils.Utils;

/**
 * Prints what Java and Kafka's Utils return for dates, durations, properties files, patterns and keys. Each input line
 * is a question: a JSON array with the kind of the question, and then its arguments. Each output line is an answer.
 */
final class Texts {
  public static void main(String[] args) throws Exception {
    Answers.give(Texts::answer);
  }

  private static Object answer(JsonNode question) throws Exception {
    String text = question.get(1).textValue();
    switch (question.get(0).textValue()) {
      case "dateTimes":
        try {
          return Utils.getDateTime(text);
        } catch (ParseException | RuntimeException refused) {
          return refused.getMessage();
        }
      case "durations":
        // The number as text, or the message of the exception.
        return Answers.textOr(() -> Duration.parse(text).toMillis());
      case "texts": // Formats a time. The arguments are a time zone and milliseconds.
        TimeZone.setDefault(TimeZone.getTimeZone(text));
        Date date = new Date(question.get(2).longValue());
        return List.of("[" + new SimpleDateFormat("yyyy-MM-dd HH:mm:ss,SSS").format(date) + "]", date.toString());
      case "properties":
        return properties(text);
      case "murmur2":
        int hash = Utils.murmur2(Utils.utf8(text));
        // The hash, the partition of this key among 3, and the partition of this group id among 50.
        return List.of(hash, Utils.toPositive(hash) % 3, Utils.abs(text.hashCode()) % 50);
      default: // "regex". The arguments are a pattern and a list of names.
        return matches(text, question.get(2));
    }
  }

  /** The entries in the order of their first appearance. */
  private static Object properties(String text) throws Exception {
    Map<Object, Object> entries = new LinkedHashMap<>();
    Properties properties = new Properties() {
      @Override
      public synchronized Object put(Object key, Object value) {
        return entries.put(key, value);
      }
    };
    try {
      properties.load(new StringReader(text));
    } catch (IllegalArgumentException refused) {
      return refused.getMessage();
    }
    List<Object> list = new ArrayList<>();
    entries.forEach((key, value) -> list.add(List.of(key, value)));
    return list;
  }

  /** 1 for each name that the pattern matches, 0 for others. Or the message of the exception. */
  private static Object matches(String pattern, JsonNode names) {
    try {
      Pattern compiled = Pattern.compile(pattern);
      StringBuilder bits = new StringBuilder();
      for (JsonNode name : names) bits.append(compiled.matcher(name.textValue()).matches() ? '1' : '0');
      return bits.toString();
    } catch (PatternSyntaxException refused) {
      return Map.of("error", refused.getMessage());
    } catch (RuntimeException thrown) {
      return Map.of("thrown", thrown.toString());
    }
  }
}
