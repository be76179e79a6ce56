import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Shows how the Jackson of a Kafka release parses texts. Answers.give reads one question from each input line, and
 * prints its answer as JSON. A question is the text to parse. The answer is one of:
 * [the node as JSON, its type] for a valid text;
 * {"missing": true} for a text without a value;
 * {"text": the exception's message, "end": whether the text ended too early} for an invalid text.
 */
final class JacksonReads {
  public static void main(String[] args) throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    Answers.give(question -> {
      try {
        JsonNode node = mapper.readTree(question.textValue());
        if (node.isMissingNode()) return Map.of("missing", true);
        String type = node.getNodeType().toString();
        return List.of(node.toString(), node.isNumber() ? type + " " + node.numberType() : type);
      } catch (JsonProcessingException refused) {
        Map<String, Object> answer = new LinkedHashMap<>();
        // Shorten "REDACTED (`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled)".
        answer.put("text", refused.getMessage().replaceAll("REDACTED \\([^)]*\\)", "R"));
        answer.put("end", refused instanceof JsonEOFException);
        return answer;
      }
    });
  }
}
