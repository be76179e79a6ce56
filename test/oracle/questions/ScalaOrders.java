import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import scala.collection.IterableOnce;
import scala.collection.Iterator;
import scala.collection.immutable.Set;
import scala.collection.mutable.HashSet;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Shows the iteration order of Scala's sets. Answers.give reads one question from each input line, and prints its
 * answer as JSON. The questions are:
 * ["set", items]: the order in a Set ("set"), an immutable HashSet ("trie"), a mutable HashSet that gets the items one
 * by one ("mutable"), and a mutable HashSet that is created from the whole Set ("sized").
 * ["topicPartitions", number of topics, partitions per topic]: the order of TopicPartitions, as their indexes.
 * ["shrunk", items, [item to remove]]: the order in a Set after the removal.
 */
final class ScalaOrders {
  public static void main(String[] args) throws Exception {
    Answers.give(ScalaOrders::answer);
  }

  private static Object answer(JsonNode question) {
    Map<String, Object> answer = new LinkedHashMap<>();
    switch (question.get(0).textValue()) {
      case "set":
        List<Object> items = Answers.values(question.get(1));
        Set<Object> set = setOf(items);
        answer.put("set", list(set.iterator()));
        answer.put("trie", list(scala.collection.immutable.HashSet$.MODULE$.from(scala(items)).iterator()));
        answer.put("mutable", list(mutable(items).iterator()));
        answer.put("sized", list(HashSet.from(set).iterator()));
        answer.put("text", set.toString());
        return answer;
      case "topicPartitions":
        int partitions = question.get(2).intValue();
        Map<Object, Integer> indexes = new HashMap<>();
        List<Object> all = new ArrayList<>();
        for (int i = 0; i < question.get(1).intValue() * partitions; i++) {
          all.add(new TopicPartition("topic-" + i / partitions, i % partitions));
          indexes.put(all.get(i), i);
        }
        answer.put("set", indexesOf(indexes, list(setOf(all).iterator())));
        answer.put("mutable", indexesOf(indexes, list(mutable(all).iterator())));
        return answer;
      default: // "shrunk"
        Object removed = Answers.values(question.get(2)).get(0);
        Object shrunk = setOf(Answers.values(question.get(1))).$minus(removed);
        answer.put("shrunk", list(((Set<?>) shrunk).iterator()));
        answer.put("shrunkText", shrunk.toString());
        return answer;
    }
  }

  private static IterableOnce<Object> scala(List<Object> items) {
    return CollectionConverters.asScala(items);
  }

  @SuppressWarnings("unchecked")
  private static Set<Object> setOf(List<Object> items) {
    return (Set<Object>) scala.collection.immutable.Set$.MODULE$.from(scala(items));
  }

  private static HashSet<Object> mutable(List<Object> items) {
    HashSet<Object> set = new HashSet<>();
    for (Object item : items) set.add(item);
    return set;
  }

  private static List<Object> list(Iterator<?> iterator) {
    List<Object> list = new ArrayList<>();
    while (iterator.hasNext()) list.add(iterator.next());
    return list;
  }

  private static List<Object> indexesOf(Map<Object, Integer> indexes, List<Object> items) {
    List<Object> list = new ArrayList<>();
    for (Object item : items) list.add(indexes.get(item));
    return list;
  }
}
