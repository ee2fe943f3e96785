package community.cloudy.services.spi.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads and writes JSON trees with the streaming parser alone: an object mapper would cost a node a
 * few hundred milliseconds at every start.
 */
public final class Json {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final int LONGEST_NAME = 2048;
  private static final JsonFactory FACTORY =
      factory(StreamReadConstraints.DEFAULT_MAX_NAME_LEN).build();

  private Json() {}

  private static JsonFactoryBuilder factory(int longestName) {
    return new JsonFactoryBuilder()
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(32)
                .maxStringLength(1 << 20)
                .maxNameLength(longestName)
                .maxNumberLength(32)
                .build());
  }

  /** Returns an empty object. */
  public static ObjectNode object() {
    return NODES.objectNode();
  }

  /** Returns an empty array. */
  public static ArrayNode array() {
    return NODES.arrayNode();
  }

  /**
   * Reads one value, at most 32 levels deep.
   *
   * @throws IllegalArgumentException if {@code bytes} are not exactly one JSON value; the message
   *     says what is wrong and where
   */
  public static JsonNode read(byte[] bytes) {
    return read(FACTORY, bytes, Integer.MAX_VALUE);
  }

  /**
   * Reads what somebody else has sent. A tree takes up to forty times the bytes of its text, so the
   * length alone does not bound it.
   *
   * @param mostValues how many it may have at all levels; a field's name has 2,048 bytes at most
   * @throws IllegalArgumentException as the other does, or if there are more
   */
  public static JsonNode read(byte[] bytes, int mostValues) {
    // A shared factory would remember thousands of the senders' field names.
    JsonFactory own = factory(LONGEST_NAME).disable(JsonFactory.Feature.INTERN_FIELD_NAMES).build();
    return read(own, bytes, mostValues);
  }

  private static JsonNode read(JsonFactory factory, byte[] bytes, int mostValues) {
    try (JsonParser parser = factory.createParser(bytes)) {
      JsonToken first = parser.nextToken();
      if (first == null) {
        throw new IllegalArgumentException("there is no JSON value");
      }
      JsonNode value = new Tree(parser, mostValues).value(first);
      if (parser.nextToken() != null) {
        throw new IllegalArgumentException("something follows the JSON value");
      }
      return value;
    } catch (com.fasterxml.jackson.core.JacksonException e) {
      var at = e.getLocation();
      String where =
          at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
      throw new IllegalArgumentException("not JSON" + where + ": " + e.getOriginalMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Builds one tree, and counts its values. */
  private static final class Tree {
    private final JsonParser parser;
    private final int most;
    private int values;

    Tree(JsonParser parser, int most) {
      this.parser = parser;
      this.most = most;
    }

    JsonNode value(JsonToken token) throws IOException {
      if (++values > most) {
        throw new InvalidValueException(Message.of("json-too-many-values", most));
      }
      return switch (token) {
        case START_OBJECT -> fields();
        case START_ARRAY -> items();
        case VALUE_STRING -> NODES.textNode(parser.getText());
        case VALUE_NUMBER_INT -> NODES.numberNode(parser.getBigIntegerValue());
        case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
        case VALUE_TRUE -> NODES.booleanNode(true);
        case VALUE_FALSE -> NODES.booleanNode(false);
        default -> NODES.nullNode();
      };
    }

    private JsonNode fields() throws IOException {
      ObjectNode object = object();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String name = parser.currentName();
        object.set(name, value(parser.nextToken()));
      }
      return object;
    }

    private JsonNode items() throws IOException {
      ArrayNode array = array();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        array.add(value(parser.currentToken()));
      }
      return array;
    }
  }

  /** Returns {@code node} as compact UTF-8 JSON. */
  public static byte[] write(JsonNode node) {
    return write(node, false);
  }

  /** Returns {@code node} as compact JSON; its own {@code toString} would make an object mapper. */
  public static String text(JsonNode node) {
    return new String(write(node), StandardCharsets.UTF_8);
  }

  /** Returns the texts of an array with commas between them, for people. */
  public static String joined(JsonNode texts) {
    return texts.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
  }

  /** Returns {@code node} as indented UTF-8 JSON, for people. */
  public static byte[] pretty(JsonNode node) {
    return write(node, true);
  }

  private static byte[] write(JsonNode node, boolean indent) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator generator = FACTORY.createGenerator(bytes)) {
      if (indent) {
        generator.useDefaultPrettyPrinter();
      }
      write(generator, node);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void write(JsonGenerator generator, JsonNode node) throws IOException {
    switch (node.getNodeType()) {
      case OBJECT -> {
        generator.writeStartObject();
        for (Map.Entry<String, JsonNode> field : node.properties()) {
          generator.writeFieldName(field.getKey());
          write(generator, field.getValue());
        }
        generator.writeEndObject();
      }
      case ARRAY -> {
        generator.writeStartArray();
        for (JsonNode item : node) {
          write(generator, item);
        }
        generator.writeEndArray();
      }
      case STRING -> generator.writeString(node.textValue());
      case NUMBER -> generator.writeNumber(node.asText());
      case BOOLEAN -> generator.writeBoolean(node.booleanValue());
      default -> generator.writeNull();
    }
  }
}
