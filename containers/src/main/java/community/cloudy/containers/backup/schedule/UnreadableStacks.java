package community.cloudy.containers.backup.schedule;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.stacks.Stacks;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stacks whose files or data plan could not be read, so that they cannot be backed up.
 * Thread-safe.
 */
public final class UnreadableStacks {
  private static final Logger LOG = LoggerFactory.getLogger(UnreadableStacks.class);
  private final Stacks stacks;
  private final Map<String, Message> reasons = new ConcurrentHashMap<>();

  public UnreadableStacks(Stacks stacks) {
    this.stacks = stacks;
  }

  /** Runs {@code reading}, and notes its failure instead of throwing it. */
  public <T> Optional<T> check(String stack, Supplier<T> reading) {
    try {
      T read = reading.get();
      reasons.remove(stack);
      return Optional.of(read);
    } catch (RuntimeException e) {
      LOG.debug("stack not read name={} reason={}", stack, e.getMessage());
      // Docker's outage is an issue of its own, and an operation may be writing the files.
      if (!isDockers(e) && !stacks.queries().isBusy(stack)) {
        reasons.put(stack, Message.of("backup-stack-unreadable", stack, e));
      }
      return Optional.empty();
    }
  }

  private static boolean isDockers(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(EngineException.class::isInstance);
  }

  /** Returns the reasons by stack. */
  public Map<String, Message> all() {
    reasons.keySet().removeIf(it -> !stacks.keeps(it));
    return new TreeMap<>(reasons);
  }
}
