import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Prints the configurations of a Kafka release. Each input line is a JSON string, and each output line is its answer.
 *
 * For "broker", "topic", "group", "clientMetrics", "user", "client" and "ip", the answer lists the configurations of
 * that kind. Each has its name, type, default, validator, and whether it is internal. For "dynamic", the answer has
 * the configurations that can change while a broker runs, with their scope. The answer is null if the release has no
 * configurations of that kind.
 */
final class ConfigTables {
  public static void main(String[] args) throws Exception {
    Answers.give(kind -> {
      Object found = definitions(kind.textValue());
      if (found instanceof ConfigDef) found = ((ConfigDef) found).configKeys();
      if (found == null) return null;
      Map<?, ?> table =
          found instanceof Map ? (Map<?, ?>) found : CollectionConverters.asJava((scala.collection.Map<?, ?>) found);
      if (kind.textValue().equals("dynamic")) return new TreeMap<>(table);
      List<Object> rows = new ArrayList<>();
      for (Object key : table.values()) rows.add(row((ConfigKey) key));
      return rows;
    });
  }

  private static Object definitions(String kind) throws Exception {
    switch (kind) {
      case "broker":
        return kafka.server.KafkaConfig$.MODULE$.configKeys();
      case "topic":
        return call("configKeys", "org.apache.kafka.storage.internals.log.LogConfig", "kafka.log.LogConfig$");
      case "group":
        String group = "org.apache.kafka.coordinator.group.GroupConfig";
        Object table = staticFieldOrNull("CONFIG_DEF", group);
        return table != null ? table : call("configDef", group);
      case "clientMetrics":
        return call("configDef", "org.apache.kafka.server.metrics.ClientMetricsConfigs");
      case "dynamic":
        return call(
            "dynamicConfigUpdateModes",
            "org.apache.kafka.server.config.DynamicBrokerConfig",
            "kafka.server.DynamicBrokerConfig$");
      default:
        String quotas = "org.apache.kafka.server.config.QuotaConfig";
        String method = kind.equals("user") ? "scramMechanismsPlusUserAndClientQuotaConfigs" : kind + "Configs";
        if (kind.equals("client")) method = "userAndClientQuotaConfigs";
        Object inNewerRelease = call(method, quotas, quotas + "s");
        return inNewerRelease != null
            ? inNewerRelease
            : call(kind + "Configs", "org.apache.kafka.common.config.internals.QuotaConfigs");
    }
  }

  private static List<Object> row(ConfigKey key) {
    List<Object> row = new ArrayList<>();
    row.add(key.name);
    row.add(key.type.toString());
    row.add(key.hasDefault() ? ConfigDef.convertToString(key.defaultValue, key.type) : null);
    row.add(key.validator == null ? null : key.validator.toString().replaceAll("@[0-9a-f]+$", ""));
    row.add(key.internalConfig);
    return row;
  }

  /**
   * Calls a static method on the first of these classes that has it. A name that ends with "$" is a Scala object.
   * Returns null if no class has the method.
   */
  private static Object call(String method, String... classes) throws Exception {
    for (String name : classes) {
      try {
        Class<?> type = Class.forName(name);
        Object target = name.endsWith("$") ? type.getField("MODULE$").get(null) : null;
        return type.getMethod(method).invoke(target);
      } catch (ClassNotFoundException | NoSuchMethodException otherRelease) {
        // Try the next class.
      }
    }
    return null;
  }

  private static Object staticFieldOrNull(String field, String className) throws Exception {
    try {
      return Class.forName(className).getField(field).get(null);
    } catch (ClassNotFoundException | NoSuchFieldException otherRelease) {
      return null;
    }
  }
}
