package community.cloudy.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.Reference;
import community.cloudy.agent.modules.EchoModule;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.json.Json;
import community.cloudy.settings.Problems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** Holds the schema by which editors complete a configuration to what the binding asks for. */
final class ConfigurationSchemaTest {
  private static final Path SCHEMA = Reference.DOCS.resolve("reference/cloudy.schema.json");

  @Test
  void theSchemaHasEachKeyThatIsReadAndNoOther() throws IOException {
    AskedKeys asked = new AskedKeys();
    Binding.agent(asked, new Problems(), asked.values());
    Map<String, String> words = Reference.of("configuration.md").words();
    ObjectNode root = map().put("$schema", "https://json-schema.org/draft/2020-12/schema");
    root.put("title", "Configuration of Cloudy");
    asked
        .keys()
        .forEach(
            (name, key) -> {
              String[] parts = name.split("\\.", -1);
              ObjectNode at = root;
              for (String part : List.of(parts).subList(0, parts.length - 1)) {
                ObjectNode properties = at.withObjectProperty("properties");
                at = properties.has(part) ? (ObjectNode) properties.get(part) : map();
                properties.set(part, at);
              }
              ObjectNode value = value(key.value());
              value.put("description", words.getOrDefault(name, "").replace("`", ""));
              at.withObjectProperty("properties").set(parts[parts.length - 1], value);
            });
    ObjectNode services = map();
    ServiceLoader.load(ServiceModule.class).stream()
        .map(ServiceLoader.Provider::get)
        .filter(module -> !(module instanceof EchoModule))
        .sorted(Comparator.comparing(module -> module.descriptor().id()))
        .forEach(
            module ->
                services
                    .withObjectProperty("properties")
                    .set(module.descriptor().id(), plain(ModulesConfig.schema(module))));
    root.withObjectProperty("properties").set("services", services);
    Plugins plugins = Plugins.load(Optional.empty());
    for (String id : plugins.modules().keySet()) {
      if (!plugins.name(id).equals(id)) {
        services
            .withObjectProperty("properties")
            .putObject(plugins.name(id))
            .put("$ref", "#/properties/services/properties/" + id);
      }
    }
    ObjectNode announcements = root.withObject("/properties/announcements");
    announcements.set("additionalProperties", announcements.remove("properties").get("ID"));
    root.putObject("patternProperties").putObject("^x-");

    byte[] expected = Json.pretty(root);
    if (Boolean.getBoolean("cloudy.docs.write")) {
      Files.write(SCHEMA, expected);
    }
    assertThat(Files.readString(SCHEMA))
        .as("%s; -Dcloudy.docs.write=true writes it anew", SCHEMA)
        .isEqualTo(new String(expected, StandardCharsets.UTF_8));
  }

  /** Leaves out what only the dashboard's form needs. */
  private static JsonNode plain(JsonNode schema) {
    schema.findParents("x-titles").forEach(node -> ((ObjectNode) node).remove("x-titles"));
    ((ObjectNode) schema).remove("$schema");
    return schema;
  }

  private static ObjectNode map() {
    return Json.object().put("type", "object").put("additionalProperties", false);
  }

  /** Returns what editors should know of a value; the reader takes more spellings than one. */
  private static ObjectNode value(String taken) {
    ObjectNode value = Json.object();
    if (taken.equals("map of texts")) {
      return value.put("type", "object");
    } else if (taken.startsWith("list: ")) {
      types(value, "array", "string", "null");
    } else if (taken.equals("true or false")) {
      types(value, "boolean", "string");
    } else if (taken.startsWith("one of ")) {
      List.of(taken.substring(7).split(", ", -1))
          .forEach(value.putArray("anyOf").addObject().putArray("enum")::add);
      value.withArrayProperty("anyOf").addObject().put("type", "string");
    } else {
      types(value, "string", "number", "null");
    }
    return value;
  }

  private static void types(ObjectNode value, String... types) {
    List.of(types).forEach(value.putArray("type")::add);
  }
}
