package community.cloudy.containers.compose;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import community.cloudy.containers.compose.EnvFile.Entry;
import community.cloudy.containers.policy.Refusal;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the env files of one stack as Compose 2 does, and collects what is to be said of them. An
 * entry that its {@link EnvHistory} knows keeps its value. Not thread-safe.
 */
public final class EnvValues {
  private final EnvHistory history;
  private final Set<String> converted = new HashSet<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final Set<Refusal> refusals = new LinkedHashSet<>();

  /** Reads those of a new stack. */
  EnvValues() {
    this(EnvHistory.none());
  }

  /** Reads those of a stack with that history. */
  public EnvValues(EnvHistory history) {
    this.history = history;
  }

  /**
   * Returns the variables of a file that Compose files refer to.
   *
   * @param outer gives those that count before the file's own
   */
  public Map<String, String> ofProject(
      String file, String text, Function<String, Optional<String>> outer) {
    return EnvFile.read(
        text,
        outer,
        (entry, known, above) ->
            new Reading(file, entry, known)
                .or(
                    FormerSyntax.RELEASED.value(entry, above),
                    Message.of("env-dollar-kept", entry.name(), file)));
  }

  /** Returns those of a service's {@code env_file}, which the installed Compose reads too. */
  Map<String, String> ofService(
      String file, String text, Function<String, Optional<String>> outer, boolean classic) {
    return EnvFile.read(
        text,
        outer,
        (entry, known, above) -> {
          Reading reading = new Reading(file, entry, known);
          String former = FormerSyntax.COMPOSE_1.value(entry, above);
          if (classic || reading.isSame(former) || !history.isFormer(entry)) {
            return reading.or(former, Message.of("env-file-dollar", entry.name(), file));
          }
          if (!reading.isSame(FormerSyntax.COMPOSE_1.value(entry, known))) {
            // Nothing tells which Compose the stack has run with.
            notes.add(Message.of("env-composes-differ", entry.name(), file).toString());
          }
          return reading.value;
        });
  }

  /** Tells whether a variable has another value than a former syntax would give it. */
  boolean isConverted(String name) {
    return converted.contains(name);
  }

  /** Returns the text of {@link EnvHistory#FILE}; empty if the stack needs none. */
  public String history() {
    return history.text(converted);
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  List<Refusal> refusals() {
    return List.copyOf(refusals);
  }

  /** One entry as Compose 2 reads it, except that a dollar in a password stays one. */
  private final class Reading implements Template.Values {
    private final String file;
    private final Entry entry;
    private final Function<String, Optional<String>> known;
    private Optional<Refusal> refusal = Optional.empty();
    private boolean bare;
    private String value = "";

    Reading(String file, Entry entry, Function<String, Optional<String>> known) {
      this.file = file;
      this.entry = entry;
      this.known = known;
      try {
        if (!entry.closed()) {
          throw new InvalidValueException(Message.of("env-quote-open"));
        }
        value = new Template(this).fill(entry.template());
      } catch (IllegalArgumentException e) {
        refuse(Message.from(e), Message.of("fix-change-that"));
      }
    }

    boolean isSame(String other) {
      return refusal.isEmpty() && value.equals(other);
    }

    /** Returns the value, or {@code former} if the stack has run with that. */
    String or(String former, Message ofDollar) {
      if (!isSame(former) && history.isFormer(entry)) {
        notes.add(Message.of("env-value-kept", entry.name(), file).toString());
        return former;
      }
      if (refusal.isPresent()) {
        refusals.add(refusal.get());
        return former;
      }
      if (!value.equals(former)) {
        converted.add(entry.name());
      }
      if (bare) {
        notes.add(ofDollar.toString());
      }
      return value;
    }

    private void refuse(Message reason, Message remedy) {
      refusal = Optional.of(new Refusal("", file, entry.line(), reason, remedy));
    }

    @Override
    public Optional<String> get(String name) {
      return known.apply(name);
    }

    @Override
    public String otherwise(String name, String standard) {
      return standard;
    }

    @Override
    public String unset(String name, boolean braced) {
      bare |= !braced;
      return braced ? "" : "$" + name;
    }

    @Override
    public String missing(String name, String message) {
      refuse(Variables.needsValue(name, message), Message.of("fix-set-variable-first", name));
      return "";
    }

    @Override
    public String lone() {
      return "$";
    }
  }
}
