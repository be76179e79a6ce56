import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs the partition assignors of a real Kafka release. Each line of standard input is one of two questions in JSON.
 *
 * ["assign", class, {topic: partition count}, rounds] runs one rebalance for each round. A round is {member: topics}.
 * The answer has one {member: ["t-0", ...]} for each round. After each round the members get their assignments, in
 * generations 1, 2, ... A cooperative member keeps its partitions while it joins. If a member's name contains ":", the
 * part before it is the group.instance.id.
 *
 * ["strategy", value] creates a consumer with this partition.assignment.strategy. The answer lists the exception that
 * the consumer throws, followed by its causes. The list is empty if there is no exception.
 */
final class Assignors {
  public static void main(String[] args) throws Exception {
    Answers.give(question -> switch (question.get(0).textValue()) {
      case "assign" -> assign(question.get(1).textValue(), question.get(2), question.get(3));
      case "strategy" -> strategy(question.get(1).textValue());
      default -> throw new IllegalArgumentException();
    });
  }

  private static Object assign(String name, JsonNode topics, JsonNode rounds) throws Exception {
    Class<?> type = Class.forName("org.apache.kafka.clients.consumer." + name);
    Node node = new Node(1, "localhost", 9092);
    List<PartitionInfo> infos = new ArrayList<>();
    topics.fields().forEachRemaining(topic -> {
      for (int i = 0; i < topic.getValue().intValue(); i++)
        infos.add(new PartitionInfo(topic.getKey(), i, node, new Node[] {node}, new Node[] {node}));
    });
    Cluster cluster = new Cluster("c", List.of(node), infos, Set.of(), Set.of());
    Map<String, ConsumerPartitionAssignor> instances = new HashMap<>();
    Map<String, List<TopicPartition>> previousAssignments = new HashMap<>();
    Map<String, Integer> generations = new HashMap<>();
    List<Object> answers = new ArrayList<>();
    for (JsonNode round : rounds) {
      Map<String, Subscription> subscriptions = new HashMap<>();
      List<String> members = new ArrayList<>();
      round.fieldNames().forEachRemaining(members::add);
      for (String member : members) {
        List<String> subscribed = new ArrayList<>();
        round.get(member).forEach(topic -> subscribed.add(topic.textValue()));
        if (!instances.containsKey(member))
          instances.put(member, (ConsumerPartitionAssignor) type.getDeclaredConstructor().newInstance());
        ConsumerPartitionAssignor assignor = instances.get(member);
        boolean isCooperative =
            assignor.supportedProtocols().contains(ConsumerPartitionAssignor.RebalanceProtocol.COOPERATIVE);
        List<TopicPartition> owned = new ArrayList<>();
        if (isCooperative)
          for (TopicPartition partition : previousAssignments.getOrDefault(member, List.of()))
            if (subscribed.contains(partition.topic())) owned.add(partition);
        ByteBuffer serialized = ConsumerProtocol.serializeSubscription(
            subscription(subscribed, assignor.subscriptionUserData(Set.copyOf(subscribed)), owned,
                generations.getOrDefault(member, -1)));
        Subscription received = ConsumerProtocol.deserializeSubscription(serialized);
        int at = member.indexOf(':');
        received.setGroupInstanceId(at < 0 ? Optional.empty() : Optional.of(member.substring(0, at)));
        subscriptions.put(member, received);
      }
      ConsumerPartitionAssignor leader = instances.get(members.get(0));
      Map<String, Assignment> assigned = leader.assign(cluster, new GroupSubscription(subscriptions)).groupAssignment();
      Map<String, Object> answer = new TreeMap<>();
      int generation = answers.size() + 1;
      for (String member : members) {
        List<TopicPartition> given = assigned.get(member).partitions();
        List<String> texts = new ArrayList<>();
        given.forEach(partition -> texts.add(partition.toString()));
        answer.put(member, texts);
        previousAssignments.put(member, new ArrayList<>(given));
        generations.put(member, generation);
        instances.get(member).onAssignment(
            assigned.get(member), new ConsumerGroupMetadata("g", generation, member, Optional.empty()));
      }
      answers.add(answer);
    }
    return answers;
  }

  /** Creates a subscription. Older releases, such as 2.8, have no constructor with a generation. */
  private static Subscription subscription(
      List<String> topics, ByteBuffer userData, List<TopicPartition> owned, int generation) throws Exception {
    try {
      return Subscription.class
          .getConstructor(List.class, ByteBuffer.class, List.class, int.class, Optional.class)
          .newInstance(topics, userData, owned, generation, Optional.empty());
    } catch (NoSuchMethodException olderRelease) {
      return new Subscription(topics, userData, owned);
    }
  }

  private static Object strategy(String value) {
    Properties properties = new Properties();
    properties.put("bootstrap.servers", "localhost:9092");
    properties.put("group.id", "g");
    properties.put("key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
    properties.put("value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
    properties.put("partition.assignment.strategy", value);
    List<String> thrown = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(properties)) {
      consumer.subscribe(List.of("t"));
    } catch (Exception outer) {
      for (Throwable each = outer; each != null; each = each.getCause()) thrown.add(each.toString());
    }
    return thrown;
  }
}
