import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes values to partition 0 of a topic in a transaction, and waits for the acknowledgements. Then it halts the JVM,
 * so that the transaction stays open.
 */
public class OpenTransaction {
  /** @param words bootstrap server, topic, transactional id, transaction timeout (ms), values */
  public static void main(String[] words) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", words[0]);
    settings.put("transactional.id", words[2]);
    settings.put("transaction.timeout.ms", words[3]);
    settings.put("acks", "all");
    StringSerializer text = new StringSerializer();
    KafkaProducer<String, String> producer = new KafkaProducer<>(settings, text, text);
    producer.initTransactions();
    producer.beginTransaction();
    for (int i = 4; i < words.length; i++) producer.send(new ProducerRecord<>(words[1], 0, null, words[i])).get();
    Runtime.getRuntime().halt(0);
  }
}
