import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Produces the numbers 1, 2, 3, ... until a line arrives on standard input. A consumer in a group reads them at the
 * same time. Prints "written N" or "failed ERROR" for each write, and "read N" for each record that was read.
 */
public class Clients {
  public static void main(String[] arguments) throws Exception {
    String servers = arguments[0];
    String topic = arguments[1];
    var sent = new AtomicInteger();
    Thread writer = new Thread(() -> write(servers, topic, sent));
    writer.start();
    var settings = Map.<String, Object>of(
        "bootstrap.servers", servers,
        "group.id", topic,
        "auto.offset.reset", "earliest",
        "auto.commit.interval.ms", 300);
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      var seen = new HashSet<String>();
      while (writer.isAlive() || seen.size() < sent.get())
        for (var record : consumer.poll(Duration.ofMillis(200))) {
          System.out.println("read " + record.value());
          seen.add(record.value());
        }
    }
  }

  private static void write(String servers, String topic, AtomicInteger sent) {
    var settings = Map.<String, Object>of("bootstrap.servers", servers, "acks", "all", "enable.idempotence", true);
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      // The test sends an empty line to stop the producer.
      while (System.in.available() == 0) {
        String value = String.valueOf(sent.incrementAndGet());
        producer.send(new ProducerRecord<>(topic, value), (written, error) ->
            System.out.println(error == null ? "written " + value : "failed " + error));
        Thread.sleep(30);
      }
    } catch (InterruptedException | IOException error) {
      throw new IllegalStateException(error);
    }
  }
}
