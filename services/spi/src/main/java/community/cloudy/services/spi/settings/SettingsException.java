package community.cloudy.services.spi.settings;

import community.cloudy.base.Message;
import java.util.List;

/** Settings that cannot be used; carries everything that is wrong with them. */
public final class SettingsException extends RuntimeException implements Message.Source {
  private static final long serialVersionUID = 1;

  private final transient List<Problem> problems;

  /**
   * Something wrong.
   *
   * @param pointer where, as RFC 6901 says; empty for the whole
   * @param message what, without the full stop
   * @param reason the same with its code
   */
  public record Problem(String pointer, String message, Message reason) {

    /** Makes one that can be translated. */
    public Problem(String pointer, Message reason) {
      this(pointer, reason.toString(), reason);
    }

    /** Returns the place as people write it: {@code zones.0.name}. */
    public String key() {
      return pointer.replaceFirst("^/", "").replace('/', '.').replace("~1", "/").replace("~0", "~");
    }
  }

  SettingsException(List<Problem> problems) {
    super(message(problems).toString());
    this.problems = List.copyOf(problems);
  }

  /** Returns what is wrong, never empty. */
  public List<Problem> problems() {
    return problems;
  }

  @Override
  public Message message() {
    return message(problems);
  }

  private static Message message(List<Problem> problems) {
    return Message.join(
        " ",
        problems.stream()
            .map(it -> community.cloudy.settings.Problem.keyed(it.key(), it.reason()))
            .toList());
  }
}
