package community.cloudy.services.spi.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.state.StateFormat;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A record kept in a file, for this node alone. Thread-safe.
 *
 * @param <T> made of texts, numbers, {@link Instant}, lists, maps and records of these
 */
public final class StateFile<T extends Record> {
  private static final int MOST = 4 << 20;
  private static final ObjectMapper MAPPER = Mappers.LENIENT.copy();

  static {
    // What an older version did not write yet.
    for (Class<?> type : List.of(List.class, Map.class, String.class)) {
      MAPPER
          .configOverride(type)
          .setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY, Nulls.FAIL));
    }
  }

  private final community.cloudy.base.state.StateFile<T> file;
  private T now;

  /**
   * Reads what is in {@code file}.
   *
   * @param first what holds where there is no file
   * @throws ServiceException if it cannot be read
   */
  public StateFile(Path file, Class<T> type, T first) {
    this.file =
        new community.cloudy.base.state.StateFile<>(
            file, StateFormat.indentedJson(MAPPER, type), first, MOST);
    try {
      now = this.file.read();
    } catch (IOException e) {
      throw new ServiceException(Code.FAILED, Message.of("state-file-not-read", file, e), e);
    }
  }

  /** Returns what holds now. */
  public synchronized T get() {
    return now;
  }

  /** Changes it, and returns what holds then; it is on the disk before this returns. */
  public synchronized T change(UnaryOperator<T> change) {
    T next = change.apply(now);
    if (!next.equals(now)) {
      try {
        file.write(next);
      } catch (IOException e) {
        throw new ServiceException(Code.FAILED, Message.of("not-written", file.path(), e), e);
      }
      now = next;
    }
    return now;
  }
}
