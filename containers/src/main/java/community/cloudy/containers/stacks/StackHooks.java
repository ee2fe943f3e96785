package community.cloudy.containers.stacks;

import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.lifecycle.StackRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the node adds what it knows about stacks: their variables, and what visitors get.
 * Thread-safe.
 */
public final class StackHooks {
  /** The line of a stack's {@code .env} after which the node's variables follow. */
  public static final String SUPPLIED =
      "# Cloudy rewrites these values. To override one, set it above this line.";

  /** The line after the node's variables. */
  public static final String SUPPLIED_END = "# End of Cloudy's values.";

  /** Finds the node's part of a {@code .env}. */
  public static final Pattern SUPPLIED_PART =
      Pattern.compile(
          "(?m)^"
              + Pattern.quote(SUPPLIED)
              + "\\h*\\R(?:CLOUDY_.*\\R?){0,200}|^"
              + Pattern.quote(SUPPLIED_END)
              + "\\h*\\R?");

  /** The variable with the issuer of a stack's single sign-on. */
  public static final String ISSUER = "CLOUDY_OIDC_ISSUER";

  private static final Logger log = LoggerFactory.getLogger(StackHooks.class);

  private final StackStore store;
  private final List<StackListener> listeners = new CopyOnWriteArrayList<>();
  private final List<Consumer<String>> removals = new CopyOnWriteArrayList<>();
  private final Map<String, String> siteProblems = new ConcurrentHashMap<>();
  private volatile Function<Target, Map<String, byte[]>> supplier = target -> Map.of();
  private volatile BiConsumer<String, StackFiles> resumedCheck = (name, files) -> {};
  private final CountDownLatch valuesKnown = new CountDownLatch(1);
  private volatile Consumer<String> refresher = name -> {};

  /**
   * A stack whose files are about to be resolved.
   *
   * @param file the Compose file's name
   * @param reader gives its files by path
   * @param ports those that are published elsewhere than the files say, by what they say
   * @param trial whether it is cut off from the network
   * @param access the rules that may close its ports, whatever the files say
   */
  public record Target(
      String name,
      String file,
      Function<String, Optional<byte[]>> reader,
      Map<String, String> ports,
      boolean trial,
      Optional<StackAccess> access) {}

  public StackHooks(StackStore store) {
    this.store = store;
  }

  /** Sets what returns the files to replace in each new version of a stack, by path. */
  public void supplyBy(Function<Target, Map<String, byte[]>> files) {
    supplier = files;
  }

  Map<String, byte[]> supplied(
      String name, Journal journal, Function<String, Optional<byte[]>> reader) {
    return supplier.apply(
        new Target(
            name,
            ProjectFile.main(journal.file(), it -> reader.apply(it).isPresent()),
            reader,
            journal.ports(),
            journal.trial(),
            store.access().get(name).filter(any -> !journal.swarm())));
  }

  /** Returns the files that would be replaced if a stack with these files were applied now. */
  public Map<String, byte[]> supplied(String name, StackFiles files) {
    return supplied(
        name, store.journal(name), file -> Optional.ofNullable(files.content().get(file)));
  }

  /**
   * Sets what applies the node's current values to a stack that is about to start. To be called
   * once they are known.
   */
  public void refreshBy(Consumer<String> refresh) {
    refresher = refresh;
    valuesKnown.countDown();
  }

  /** Has a stack's values applied, unless they are still unknown after {@code patience}. */
  public void refresh(String name, Duration patience) {
    try {
      if (valuesKnown.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
        refresher.accept(name);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sets what replaces {@link Saving#verify} for an update that is finished after a crash. */
  public void verifyResumedBy(BiConsumer<String, StackFiles> check) {
    resumedCheck = check;
  }

  public void verifyResumed(String name, int version) {
    resumedCheck.accept(name, store.versions(name).files(version));
  }

  /** Returns the files of each version that is kept of a stack, also of failed ones. */
  public Stream<StackFiles> versions(String name) {
    Versions versions = store.versions(name);
    return versions.numbers().stream().map(versions::files);
  }

  /** Records why visitors cannot open a stack's site; empty if they can. */
  public void siteProblem(String name, String problem) {
    siteProblems.compute(name, (key, before) -> problem.isEmpty() ? null : problem);
  }

  public String siteProblem(String name) {
    return siteProblems.getOrDefault(name, "");
  }

  /** Returns where the folders of removed stacks are kept, as {@code NAME-MILLISECONDS}. */
  public Path removed() {
    return store.root().resolve(".removed");
  }

  /** Tells {@code listener} the name of each stack that is removed, until the result is run. */
  public Runnable onRemoved(Consumer<String> listener) {
    removals.add(listener);
    return () -> removals.remove(listener);
  }

  void tellRemoved(String name) {
    removals.forEach(it -> it.accept(name));
  }

  /** Adds a listener for all stacks. */
  public void listen(StackListener listener) {
    listeners.add(listener);
  }

  public void changing(String name, StackRecord after) {
    StackRecord before = store.journal(name).state();
    listeners.forEach(it -> it.changing(name, before, after));
  }

  /** The turn's own result stands, whatever a listener throws; and a cancelled turn ends too. */
  public void turnEnded(String name) {
    boolean cancelled = Thread.interrupted();
    for (StackListener listener : listeners) {
      try {
        listener.turnEnded(
            name, store.exists(name) ? store.journal(name).state() : StackRecord.NEW);
      } catch (RuntimeException e) {
        log.warn("stack listener failed name={} reason={}", name, e.getMessage());
      }
    }
    if (cancelled) {
      Thread.currentThread().interrupt();
    }
  }
}
