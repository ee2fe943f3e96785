package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import java.util.List;

/**
 * One thing the policy does not let pass.
 *
 * @param key where it is in the model: {@code services.web.privileged}; empty for a whole file
 * @param file the file it was found in, by its name in the stack's folder; empty if in none
 * @param line its line there, from 1; 0 if it is not known
 * @param why what it would do, without a full stop
 * @param fix what to do instead, a whole sentence
 * @param grants exceptions that let it pass, all of them together; none if nobody can
 */
public record Refusal(
    String key, String file, int line, Message why, Message fix, List<Grant> grants) {
  /** Checks that it says something. */
  public Refusal {
    grants = List.copyOf(grants);
    if (why.toString().isBlank() || fix.toString().isBlank()) {
      throw new IllegalArgumentException("a refusal has a reason and a remedy");
    }
  }

  /** Creates one that no exception lifts. */
  public Refusal(String key, String file, int line, Message why, Message fix) {
    this(key, file, line, why, fix, List.of());
  }

  @Override
  public String toString() {
    return message().toString();
  }

  /** Returns it as a person reads it. */
  public Message message() {
    Object place = file.isEmpty() || line <= 0 ? file : Message.of("part-file-line", file, line);
    Object what =
        key.isEmpty() ? place : file.isEmpty() ? key : Message.of("part-with-note", key, place);
    return Message.of(
        "part-policy-refusal", what, key.isEmpty() && file.isEmpty() ? "" : " ", why, fix);
  }
}
