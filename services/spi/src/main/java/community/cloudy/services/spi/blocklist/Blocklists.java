package community.cloudy.services.spi.blocklist;

import community.cloudy.base.Workers;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.render.Rights;
import community.cloudy.services.spi.web.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refreshes the configured blocklists in the background. Thread-safe. */
public final class Blocklists implements AutoCloseable {
  /** Their folder in a module's. */
  public static final String FOLDER = "blocklists";

  private static final Logger log = LoggerFactory.getLogger(Blocklists.class);

  private final Path folder;
  private final BlocklistFormat format;
  private final Rights rights;
  private final InstantSource clock;
  private final Map<Source, Blocklist> lists = new ConcurrentHashMap<>();
  private final ExecutorService worker =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(1),
          new DaemonThreads("blocklists"),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  private volatile Optional<List<Source>> tidiedFor = Optional.empty();

  /** Keeps them below a module's folder, for a program that has {@code rights}. */
  public Blocklists(Path module, BlocklistFormat format, Rights rights, InstantSource clock) {
    folder = module.resolve(FOLDER);
    this.format = format;
    this.rights = rights;
    this.clock = clock;
  }

  private Stream<Blocklist> of(List<Source> sources) {
    return sources.stream()
        .distinct()
        .map(
            source ->
                lists.computeIfAbsent(
                    source, it -> new Blocklist(it, folder, format, rights, clock)));
  }

  /** Returns those of these sources that have a good version. */
  public List<BlockedNames> inUse(List<Source> sources) {
    return of(sources).flatMap(it -> it.inUse().stream()).toList();
  }

  /** Returns a warning for each that could not be read. */
  public List<Issue> issues() {
    return lists.values().stream().flatMap(it -> it.issue().stream()).toList();
  }

  /** Returns at once; runs {@code changed} if a list or an issue has changed. */
  public void refresh(List<Source> sources, Runnable changed) {
    if (lists.isEmpty()) {
      return;
    }
    worker.execute(
        () -> {
          List<Object> before = List.of(inUse(sources), issues().size());
          dropOthers(sources);
          of(sources).forEach(Blocklist::refreshIfDue);
          if (!before.equals(List.of(inUse(sources), issues().size()))) {
            changed.run();
          }
        });
  }

  private void dropOthers(List<Source> wanted) {
    lists.keySet().retainAll(wanted);
    if (tidiedFor.equals(Optional.of(wanted))) {
      return;
    }
    tidiedFor = Optional.of(wanted);
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        if (wanted.stream().noneMatch(it -> file.toString().contains(Blocklist.id(it)))) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      log.debug("Former blocklists stay reason={}", e.toString());
    }
  }

  /** Tells whether it has been closed, after which a late change is to be ignored. */
  public boolean isClosed() {
    return worker.isShutdown();
  }

  @Override
  public void close() {
    Workers.close(worker);
  }
}
