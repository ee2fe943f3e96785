package community.cloudy.base.state;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** How a value is stored in a {@link StateFile}. */
public record StateFormat<T>(Conversion<byte[], T> reader, Conversion<T, byte[]> writer) {
  /** Text in UTF-8. */
  public static final StateFormat<String> TEXT =
      new StateFormat<>(
          bytes -> StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString(),
          text -> text.getBytes(StandardCharsets.UTF_8));

  /** One direction of a format. */
  public interface Conversion<A, B> {
    /** Converts, or throws if the input is malformed. */
    B apply(A from) throws IOException;
  }

  /** Returns JSON on one line. */
  public static <T> StateFormat<T> json(ObjectMapper mapper, Class<T> type) {
    return new StateFormat<>(bytes -> mapper.readValue(bytes, type), mapper::writeValueAsBytes);
  }

  /** Returns JSON on one line, for lists and maps. */
  public static <T> StateFormat<T> json(ObjectMapper mapper, TypeReference<T> type) {
    return new StateFormat<>(bytes -> mapper.readValue(bytes, type), mapper::writeValueAsBytes);
  }

  /** Returns JSON for people to read. */
  public static <T> StateFormat<T> indentedJson(ObjectMapper mapper, Class<T> type) {
    return new StateFormat<>(
        json(mapper, type).reader(), mapper.writerWithDefaultPrettyPrinter()::writeValueAsBytes);
  }
}
