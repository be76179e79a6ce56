import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/**
 * Copies a topic to another one with Kafka Streams, exactly once, until a byte arrives on standard input.
 * Arguments: bootstrap servers, source topic, target topic, state directory.
 */
public class Streams {
  public static void main(String[] arguments) throws Exception {
    var settings = new Properties();
    settings.put("bootstrap.servers", arguments[0]);
    settings.put("application.id", "copy");
    settings.put("state.dir", arguments[3]);
    settings.put("processing.guarantee", "exactly_once_v2");
    settings.put("replication.factor", "3");
    settings.put("commit.interval.ms", "100");
    settings.put("consumer.auto.offset.reset", "earliest");
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    var builder = new StreamsBuilder();
    builder.stream(arguments[1]).to(arguments[2]);
    try (var streams = new KafkaStreams(builder.build(), settings)) {
      streams.setUncaughtExceptionHandler(error -> {
        System.out.println("thread replaced: " + error);
        return StreamThreadExceptionResponse.REPLACE_THREAD;
      });
      streams.setStateListener((now, before) -> System.out.println("state " + now));
      streams.start();
      while (System.in.available() == 0) Thread.sleep(50);
    }
  }
}
