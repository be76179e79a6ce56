import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import scala.Option;

/**
 * Validates configurations with the release's classes. The answer is "ok", or the exception's class and message.
 *
 * - ["topic", configs]: LogConfig.validate
 * - ["topic", configs, existing, server.properties, is with ZooKeeper]: the same check in the controller
 * - ["broker", configs, is for one broker, server.properties, cluster-wide defaults, the broker's existing ones]:
 *   DynamicBrokerConfig.validate
 * - ["start", server.properties]: the constructor of KafkaConfig
 *
 * It uses reflection, because the signatures differ between releases.
 */
final class ConfigChecks {
  public static void main(String[] args) throws Exception {
    Answers.give(question -> {
      try {
        if (question.get(0).textValue().equals("start")) return start(question);
        if (question.get(0).textValue().equals("broker")) checkBroker(question);
        else checkTopic(question);
        return "ok";
      } catch (InvocationTargetException thrown) {
        return thrown.getCause().getClass().getName() + ": " + thrown.getCause().getMessage();
      }
    });
  }

  private static String start(JsonNode question) {
    try {
      kafkaConfig(question.get(1));
      return "ok";
    } catch (RuntimeException thrown) {
      return thrown.getClass().getName() + ": " + thrown.getMessage();
    }
  }

  private static void checkTopic(JsonNode question) throws Exception {
    Properties configs = properties(question.get(1));
    if (question.size() == 2) {
      call(logConfig(), "validate", configs);
      return;
    }
    KafkaConfig server = kafkaConfig(question.get(3));
    Map<String, String> existing = new HashMap<>();
    properties(question.get(2)).forEach((name, text) -> existing.put((String) name, (String) text));
    Object remote = callGetter(server, "remoteLogManagerConfig");
    Object hasRemoteStorage = callGetter(remote, "isRemoteStorageSystemEnabled");
    Object configured = callGetter(server, "extractLogConfigMap");
    boolean isWithZooKeeper = question.get(4).booleanValue();
    call(logConfig(), "validate", existing, configs, configured, hasRemoteStorage, isWithZooKeeper);
  }

  private static void checkBroker(JsonNode question) throws Exception {
    KafkaConfig server = kafkaConfig(question.get(3));
    Object dynamic = server.dynamicConfig();
    // In 2.8, `dynamic` already has the static configuration. Later releases load it in `initialize`. The empty options
    // mean that there is no store for dynamic configurations.
    if (!System.getProperty("release").startsWith("2.")) call(dynamic, "initialize", Option.empty(), Option.empty());
    int brokerId = 1;
    boolean doLog = false;
    call(dynamic, "updateDefaultConfig", properties(question.get(4)), doLog);
    call(dynamic, "updateBrokerConfig", brokerId, properties(question.get(5)), doLog);
    // Register the checks only now, because they would refuse the earlier values.
    Reconfigurables.register(server);
    call(dynamic, "validate", properties(question.get(1)), question.get(2).booleanValue());
  }

  private static Object logConfig() throws Exception {
    try {
      return Class.forName("org.apache.kafka.storage.internals.log.LogConfig");
    } catch (ClassNotFoundException inOlderRelease) {
      return Class.forName("kafka.log.LogConfig$").getField("MODULE$").get(null);
    }
  }

  private static KafkaConfig kafkaConfig(JsonNode properties) {
    return kafka.server.KafkaConfig$.MODULE$.fromProps(properties(properties));
  }

  private static Object callGetter(Object target, String name) throws Exception {
    return target.getClass().getMethod(name).invoke(target);
  }

  private static Properties properties(JsonNode texts) {
    Properties properties = new Properties();
    if (texts == null) return properties;
    texts.fields().forEachRemaining(entry -> properties.put(entry.getKey(), entry.getValue().textValue()));
    return properties;
  }

  /** Calls the method with this name that accepts the most of these arguments. The number differs between releases. */
  private static Object call(Object target, String name, Object... arguments) throws Exception {
    Class<?> type = target instanceof Class ? (Class<?>) target : target.getClass();
    Method method =
        Stream.of(type.getMethods())
            .filter(each -> each.getName().equals(name) && fits(each, arguments))
            .max((a, b) -> a.getParameterCount() - b.getParameterCount())
            .orElseThrow();
    return method.invoke(target, java.util.Arrays.copyOf(arguments, method.getParameterCount()));
  }

  private static boolean fits(Method method, Object[] arguments) {
    Class<?>[] types = method.getParameterTypes();
    if (types.length == 0 || types.length > arguments.length) return false;
    for (int i = 0; i < types.length; i++)
      if (!types[i].isPrimitive() && !types[i].isInstance(arguments[i])) return false;
    // A method that accepts only the first of several arguments is a different one, such as validate(existing).
    return arguments.length - types.length <= 1;
  }
}
