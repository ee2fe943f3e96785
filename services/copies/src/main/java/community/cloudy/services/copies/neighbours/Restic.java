package community.cloudy.services.copies.neighbours;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.ResticBackups.Place;
import community.cloudy.containers.restic.ResticRunner;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.copies.settings.OwnSettings;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.settings.Size;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs restic, which encrypts, finds what is there already and checks. One run at a time; {@link
 * #stop} may be called by others.
 */
final class Restic {
  private static final String AT_ONCE = "--option=rest.connections=" + UploadWindow.MOST;
  // What a cut loses on a slow link is sent again within a minute.
  private static final String SMALL_FILES = "--pack-size=4";
  // Newer restics give a request up five minutes after its last write, when a slow link still has
  // megabytes to take from the buffers. The gate sees real silence, and ends the request then.
  private static final String STUCK = "--stuck-request-timeout";
  private static final String REPOSITORY = "RESTIC_REPOSITORY";
  private static final String PASSWORD = "RESTIC_PASSWORD";

  private static final int WATCHED_SECONDS = 3;
  private static final int MOST_TEXT = 16 << 20;
  private static final int MOST_ERRORS = 64 * 1024;

  private final OwnSettings settings;
  private final Path folder;
  private final Supplier<String> repository;
  private final String password;
  private volatile Path cache;
  private volatile Optional<Process> running = Optional.empty();
  private volatile boolean stopped;
  private Optional<Boolean> knowsStuck = Optional.empty();

  /** Writes what restic reads, or throws if it must count for nothing. */
  @FunctionalInterface
  interface Feed {
    /** Writes all of it. */
    void write(OutputStream out) throws IOException;
  }

  /** Reads what restic writes. */
  @FunctionalInterface
  interface Sink<T> {
    /** Reads all that it needs. */
    T read(InputStream in) throws IOException;
  }

  /**
   * Makes one.
   *
   * @param folder where it may keep what spares the network
   * @param repository names the repository for each run. With its secrets, like the password:
   *     others cannot see a program's variables
   */
  Restic(OwnSettings settings, Path folder, Supplier<String> repository, String password) {
    this.settings = settings;
    this.folder = folder;
    this.repository = repository;
    this.password = password;
    cache = folder.resolve("cache");
  }

  /** How it is run: which repository is read or changed, and from which other one it copies. */
  private interface Way {
    /** Adds its own options, and changes the variables, which name the neighbour's repository. */
    void change(List<String> options, Map<String, String> variables);
  }

  /** Runs it to its end and returns what it said; throws its reason if it did not succeed. */
  String run(String... arguments) throws IOException {
    return run(List.of(arguments), this::there, () -> {}, out -> {}, Restic::text);
  }

  private void there(List<String> options, Map<String, String> variables) {
    options.add(SMALL_FILES);
    settings.upload().ifPresent(rate -> options.add("--limit-upload=" + kibibytes(rate)));
    settings.download().ifPresent(rate -> options.add("--limit-download=" + kibibytes(rate)));
  }

  /** Runs {@code copy} from a repository here. What the disk reads is not held up. */
  String send(Place from, String... arguments) throws IOException {
    Way way =
        (options, variables) -> {
          options.add(SMALL_FILES);
          settings.upload().ifPresent(rate -> options.add("--limit-upload=" + kibibytes(rate)));
          variables.putAll(ResticRunner.quick());
          variables.put("RESTIC_FROM_REPOSITORY", from.folder().toString());
          variables.put("RESTIC_FROM_PASSWORD_FILE", from.key().toString());
        };
    return run(List.of(arguments), way, () -> {}, out -> {}, Restic::text);
  }

  /** Runs it on a repository here. */
  String here(Place place, String... arguments) throws IOException {
    Way way = (options, variables) -> turn(place, variables);
    return run(List.of(arguments), way, () -> {}, out -> {}, Restic::text);
  }

  /**
   * Runs {@code copy} into a repository here.
   *
   * @param watch is called every few seconds meanwhile; what it throws ends restic
   */
  String take(Place to, Runnable watch, String... arguments) throws IOException {
    Way way =
        (options, variables) -> {
          settings.download().ifPresent(rate -> options.add("--limit-download=" + kibibytes(rate)));
          turn(to, variables);
        };
    return run(List.of(arguments), way, watch, out -> {}, Restic::text);
  }

  /** Has the neighbour's repository be the one that is copied from. */
  private static void turn(Place here, Map<String, String> variables) {
    variables.put("RESTIC_FROM_REPOSITORY", variables.remove(REPOSITORY));
    variables.put("RESTIC_FROM_PASSWORD", variables.remove(PASSWORD));
    variables.put(REPOSITORY, here.folder().toString());
    variables.put("RESTIC_PASSWORD_FILE", here.key().toString());
  }

  /** Runs it on what {@code feed} writes. If that fails, restic is ended before it ends well. */
  String feed(List<String> arguments, Feed feed) throws IOException {
    return run(arguments, this::there, () -> {}, feed, Restic::text);
  }

  /** Hands what it writes to {@code sink}. */
  <T> T fetch(List<String> arguments, Sink<T> sink) throws IOException {
    return run(arguments, this::there, () -> {}, out -> {}, sink);
  }

  private <T> T run(List<String> arguments, Way way, Runnable watch, Feed feed, Sink<T> sink)
      throws IOException {
    Process process = start(arguments, way);
    try {
      CompletableFuture<T> output = later(() -> sink.read(process.getInputStream()));
      CompletableFuture<String> errors = later(() -> end(process.getErrorStream()));
      Optional<UnreadableException> broken = fed(process, feed);
      T result = read(output, watch, process, errors);
      if (!stopped && !isAtEnd(process)) {
        // Whoever reads needs no more of it, and it would wait for ever to be read.
        return result;
      }
      int exit = process.waitFor();
      if (stopped) {
        throw new IOException("it was stopped");
      } else if (exit != 0) {
        throw broken.isPresent() ? broken.get() : new ResticException(errors.get());
      }
      return result;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ServiceException refused) {
        throw refused;
      }
      throw new IOException(reason(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("it was interrupted", e);
    } finally {
      process.destroyForcibly();
      running = Optional.empty();
    }
  }

  /** Of what did not come whole the reader says what it lacks, and restic why. */
  private static <T> T read(
      CompletableFuture<T> output,
      Runnable watch,
      Process process,
      CompletableFuture<String> errors)
      throws ExecutionException, InterruptedException, IOException {
    try {
      while (true) {
        try {
          return output.get(WATCHED_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
          watch.run();
        }
      }
    } catch (ExecutionException e) {
      if (isAtEnd(process) && process.waitFor() != 0) {
        throw new ResticException(errors.get());
      }
      throw e;
    }
  }

  private static boolean isAtEnd(Process process) {
    try {
      return process.getInputStream().read() < 0;
    } catch (IOException e) {
      return true;
    }
  }

  private static String reason(ExecutionException e) {
    Throwable cause = Optional.ofNullable(e.getCause()).orElse(e);
    Throwable inner = Optional.ofNullable(cause.getCause()).orElse(cause);
    return String.valueOf((cause instanceof UncheckedIOException ? inner : cause).getMessage());
  }

  /**
   * Half of a backup must not become one: restic takes the end of its input for a good end.
   *
   * @return why there was no more to feed; empty if there was, or restic took no more
   */
  private static Optional<UnreadableException> fed(Process process, Feed feed) {
    Pipe pipe = new Pipe(process.getOutputStream());
    try (pipe) {
      try {
        feed.write(pipe);
      } catch (IOException | RuntimeException e) {
        kill(process);
        return pipe.broken ? Optional.empty() : Optional.of(new UnreadableException(e));
      }
    } catch (IOException e) {
      // Restic has ended, and says why.
    }
    return Optional.empty();
  }

  /** Knows whose fault it is that writing ended. */
  private static final class Pipe extends FilterOutputStream {
    private boolean broken;

    Pipe(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      broken = true;
      out.write(bytes, from, length);
      broken = false;
    }
  }

  private Process start(List<String> arguments, Way way) throws IOException {
    List<String> argv = new ArrayList<>(List.of(AT_ONCE));
    if (knowsStuck()) {
      argv.add(STUCK + "=24h");
    }
    Map<String, String> variables =
        new HashMap<>(Map.of("RESTIC_CACHE_DIR", cache.toString(), PASSWORD, password));
    variables.put(REPOSITORY, repository.get());
    way.change(argv, variables);
    argv.addAll(arguments);
    Process process =
        new ResticRunner(settings.program())
            .process(argv, Optional.empty(), variables, folder)
            .start();
    running = Optional.of(process);
    if (stopped) {
      kill(process);
    }
    return process;
  }

  /** Debian 12's restic has no such limit, and refuses the option. */
  private boolean knowsStuck() throws IOException {
    if (knowsStuck.isEmpty()) {
      Process help =
          new ResticRunner(settings.program())
              .process(List.of("--help"), Optional.empty(), Map.of(), folder)
              .redirectErrorStream(true)
              .start();
      try (InputStream said = help.getInputStream()) {
        knowsStuck = Optional.of(text(said).contains(STUCK));
      } finally {
        help.destroyForcibly();
      }
    }
    return knowsStuck.get();
  }

  private static long kibibytes(Size rate) {
    return Math.max(1, rate.bytes() / 1024);
  }

  private interface Reading<T> {
    T read() throws IOException;
  }

  private static <T> CompletableFuture<T> later(Reading<T> reading) {
    CompletableFuture<T> result = new CompletableFuture<>();
    DaemonThreads.start(
        "copies-restic",
        () -> {
          try {
            result.complete(reading.read());
          } catch (IOException | RuntimeException e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  private static String text(InputStream in) throws IOException {
    return new String(in.readNBytes(MOST_TEXT), StandardCharsets.UTF_8);
  }

  /** Returns the end of a stream, however long it is. */
  private static String end(InputStream in) throws IOException {
    ByteArrayOutputStream kept = new ByteArrayOutputStream();
    byte[] buffer = new byte[8192];
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      if (kept.size() < MOST_ERRORS) {
        kept.write(buffer, 0, read);
      }
    }
    return kept.toString(StandardCharsets.UTF_8);
  }

  /** Tells whether it was stopped. */
  boolean isStopped() {
    return stopped;
  }

  /** Ends what runs now. */
  void end() {
    running.ifPresent(Restic::kill);
  }

  /**
   * {@link Process#destroyForcibly} also closes the streams, and their readers' errors hide the
   * cause.
   */
  private static void kill(Process process) {
    process.toHandle().destroyForcibly();
  }

  /** Ends it, and lets it not begin again. */
  void stop() {
    stopped = true;
    end();
  }

  /**
   * Has it use an empty cache until the result is closed, as a new box would. The usual one hides
   * lists of files that the neighbour has lost.
   */
  Closeable withEmptyCache() throws IOException {
    Path usual = cache;
    Path empty = folder.resolve("restic-check-cache-test");
    SafeFile.deleteTree(empty);
    cache = empty;
    return () -> {
      cache = usual;
      SafeFile.deleteTree(empty);
    };
  }

  /** Removes what a check that was cut has left: as much as all lists of the neighbour. */
  void sweep() throws IOException {
    for (Path place : List.of(folder, folder.resolve("cache"))) {
      if (Files.isDirectory(place)) {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(place, "restic-check-cache-*")) {
          for (Path one : left) {
            SafeFile.deleteTree(one);
          }
        }
      }
    }
  }
}
