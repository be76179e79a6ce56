import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;

/**
 * Answers questions about Java's hash sets and maps: iteration orders, hash codes and table sizes. A question is a JSON
 * array [kind, arguments...]. `Answers.give` reads one from each line of standard input, and prints its answer as JSON.
 */
final class HashOrders {
  public static void main(String[] args) throws Exception {
    Answers.give(HashOrders::answer);
  }

  private static Object answer(JsonNode question) throws Exception {
    switch (question.get(0).textValue()) {
      case "set": // Arguments: the items, and the initial capacity (null for the default).
        Set<Object> set = question.get(2).isNull() ? new HashSet<>() : new HashSet<>(question.get(2).intValue());
        set.addAll(Answers.values(question.get(1)));
        return Answers.list(set);
      case "topicPartitions": // Arguments: the number of topics, and the number of partitions per topic.
        return Answers.list(topicPartitions(question.get(1).intValue(), question.get(2).intValue()));
      case "hashes":
        String text = question.get(1).textValue();
        return List.of(text.hashCode(), new TopicPartition(text, 3).hashCode());
      case "longs":
        return Long.hashCode(question.get(1).longValue());
      case "copies": // Returns the number of buckets of new HashMap<>(source). Argument: the size of source.
        Map<Integer, Integer> source = new HashMap<>();
        for (int i = 0; i < question.get(1).intValue(); i++) source.put(i, i);
        Field table = HashMap.class.getDeclaredField("table");
        table.setAccessible(true);
        Object[] buckets = (Object[]) table.get(new HashMap<>(source));
        return buckets == null ? 0 : buckets.length;
      case "many": // Returns a checksum of the order of a large set. Argument: the number of names.
        return digest(new HashSet<>(), topicNames(question.get(1).intValue(), 7919));
      case "concurrent":
        return concurrent(Answers.values(question.get(1)));
      default: // "manyConcurrent"
        return digest(ConcurrentHashMap.newKeySet(), topicNames(question.get(1).intValue(), 7));
    }
  }

  /** Numbers topic-0-0, topic-0-1, ... from 0. Returns these numbers in the order of a HashSet of the partitions. */
  private static List<Object> topicPartitions(int topics, int partitions) {
    Map<TopicPartition, Integer> numbers = new HashMap<>();
    Set<TopicPartition> set = new HashSet<>();
    for (int i = 0; i < topics * partitions; i++) {
      TopicPartition each = new TopicPartition("topic-" + i / partitions, i % partitions);
      numbers.put(each, i);
      set.add(each);
    }
    List<Object> order = new ArrayList<>();
    for (TopicPartition each : set) order.add(numbers.get(each));
    return order;
  }

  /** Names whose numbers grow by `step`, modulo a prime: topic-0, topic-7, topic-14, ... for the step 7. */
  private static List<String> topicNames(int count, int step) {
    List<String> names = new ArrayList<>();
    for (long i = 0; i < count; i++) names.add("topic-" + (i * step) % 1000003);
    return names;
  }

  /** Adds the names to the empty set, and returns a checksum of its iteration order. */
  private static long digest(Set<String> set, List<String> names) {
    Map<String, Integer> indexes = new HashMap<>();
    for (int i = 0; i < names.size(); i++) indexes.put(names.get(i), i);
    set.addAll(names);
    long digest = 7;
    for (String name : set) digest = (digest * 1000003 + indexes.get(name)) % 2147483647;
    return digest;
  }

  /** The order of the keys in Properties, in a ConcurrentHashMap with initial capacity 2, and in a default one. */
  private static Object concurrent(List<Object> keys) {
    Properties properties = new Properties();
    Map<Object, Object> withCapacityTwo = new ConcurrentHashMap<>(2);
    Map<Object, Object> plain = new ConcurrentHashMap<>();
    for (Object key : keys) {
      properties.put(key, "");
      withCapacityTwo.put(key, "");
      plain.put(key, "");
    }
    return List.of(
        Answers.list(properties.keySet()), Answers.list(withCapacityTwo.keySet()), Answers.list(plain.keySet()));
  }
}
