import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Answers "producer" or "consumer" with the names of all settings of that client. */
final class ClientSettings {
  public static void main(String[] args) throws Exception {
    Answers.give(client -> new TreeSet<>(
        client.toString().contains("producer") ? ProducerConfig.configNames() : ConsumerConfig.configNames()));
  }
}
