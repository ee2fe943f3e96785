package community.cloudy.services.squid;

import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.render.Rights;
import community.cloudy.services.spi.web.Source;
import community.cloudy.services.squid.conf.Surroundings;
import community.cloudy.services.squid.settings.SquidSettings;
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
final class Blocklists implements AutoCloseable {
  static final String FOLDER = "blocklists";
  private static final Logger log = LoggerFactory.getLogger(Blocklists.class);

  private final Path folder;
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
          new DaemonThreads("squid-blocklists"),
          new ThreadPoolExecutor.DiscardOldestPolicy());

  private volatile Optional<List<Source>> tidiedFor = Optional.empty();

  Blocklists(SquidFolders folders, InstantSource clock) {
    folder = folders.root().resolve(FOLDER);
    rights = new Rights(folders.user());
    this.clock = clock;
  }

  private Stream<Blocklist> of(SquidSettings settings) {
    return settings.destinations().blocklists().stream()
        .distinct()
        .map(
            source ->
                lists.computeIfAbsent(source, it -> new Blocklist(it, folder, rights, clock)));
  }

  List<Surroundings.Blocked> inUse(SquidSettings settings) {
    return of(settings).flatMap(it -> it.inUse().stream()).toList();
  }

  List<Issue> issues() {
    return lists.values().stream().flatMap(it -> it.issue().stream()).toList();
  }

  /** Returns at once; runs {@code changed} if a list or an issue has changed. */
  void refresh(SquidSettings settings, Runnable changed) {
    if (lists.isEmpty()) {
      return;
    }
    worker.execute(
        () -> {
          List<Object> before = List.of(inUse(settings), issues().size());
          dropOthers(settings.destinations().blocklists());
          of(settings).forEach(Blocklist::refreshIfDue);
          if (!before.equals(List.of(inUse(settings), issues().size()))) {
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

  boolean isClosed() {
    return worker.isShutdown();
  }

  @Override
  public void close() {
    worker.shutdownNow();
  }
}
