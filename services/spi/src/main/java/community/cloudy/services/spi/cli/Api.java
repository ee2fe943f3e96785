package community.cloudy.services.spi.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The API of the agent that a command was pointed at, as the person who typed it. Every method
 * throws {@link CliException} if there is no answer, or it is a refusal.
 */
public interface Api {
  /** Asks for {@code path}. */
  JsonNode get(String path);

  /** Asks for {@code path}, which is a text that is not JSON. */
  String text(String path);

  /** Sends {@code body} to {@code path}. */
  JsonNode post(String path, JsonNode body);

  /** Makes {@code path} hold {@code body}. */
  JsonNode put(String path, JsonNode body);

  /** Deletes what is at {@code path}. */
  JsonNode delete(String path);

  /** Deletes what is at {@code path}, as {@code body} says. */
  JsonNode delete(String path, JsonNode body);

  /**
   * Hands on what is at {@code path}, and again whenever it has changed, until it is {@code over}.
   *
   * @return the last
   */
  JsonNode watchUntil(String path, Predicate<JsonNode> over, Consumer<JsonNode> changed);
}
