package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Packs;
import community.cloudy.containers.backup.repository.Restic;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Counting;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Script;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.ExecResult;
import community.cloudy.containers.restic.ResticRunner;
import community.cloudy.gossip.serf.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/**
 * The two passes by which a stack comes into the repository: one while its app runs, which takes as
 * long as it takes, and one for what changed since, while it stands still. To be closed, which ends
 * whatever still runs.
 */
final class Passes implements AutoCloseable {
  private static final ObjectMapper JSON = Mappers.STRICT;
  static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

  private static final int SOME_UNREAD = 3;
  private static final String ERROR = "{\"message_type\":\"error\"";

  private static final Executor BESIDE = task -> DaemonThreads.start("backup", task);

  private final Repository repository;
  private final Content what;
  private final Progress progress;
  private final Carrier carrier;
  private final List<String> targets;
  private final String mark;
  private final Skipping skipping;
  private Optional<Second> second = Optional.empty();
  private Optional<Snapshot> backup = Optional.empty();

  /** What came of a pass. */
  record Pass(String snapshot, long added) {}

  /**
   * The second pass; {@code added} counts the first one's bytes too. Its snapshot is completed, and
   * then the helper container removed, while the app starts.
   */
  private record Second(
      CompletableFuture<String> snapshot,
      CompletableFuture<?> closed,
      long added,
      Manifest manifest) {}

  Passes(
      Repository repository,
      Content what,
      Stage stage,
      Engine engine,
      Path pipes,
      Progress progress) {
    this.repository = repository;
    this.what = what;
    this.progress = progress;
    mark = Repository.WORK + "/" + stage.mark().getFileName();
    targets = what.places().stream().map(it -> Night.place(what.stack(), it.key())).toList();
    List<Place> places = new ArrayList<>(what.places());
    places.add(Place.folder("stage", stage.folder().toString()));
    List<String> all = new ArrayList<>(targets);
    all.add(Night.beside(what.stack()));
    carrier = Carrier.at(engine, places, all, pipes, repository.tools().excluding(what.excluded()));
    skipping = new Skipping(repository, what.stack(), carrier, targets);
  }

  /** Counts files, refuses devices, and notes what restic does not keep; comes before any pass. */
  void prepare(Packs packs) throws IOException {
    repository.shareLeftovers(packs, carrier);
    if (!targets.isEmpty()) {
      CompletableFuture<Counting> counted =
          meanwhile(
              () -> {
                what.counting().in(carrier);
                return what.counting();
              });
      String device =
          script(Script.BEFORE_BACKUP, mark, Night.beside(what.stack()) + "/" + Night.HOLES)
              .strip();
      Counting unused = result(counted);
      if (!device.isEmpty()) {
        throw new BackupException(
            RefusedException.Code.UNFIT,
            Message.of(
                "backup-holds-device",
                what.stack(),
                device.substring(Night.home(what.stack()).length() + 1)));
      }
    }
  }

  /** Saves all while the app runs; what it returns is no backup. */
  Snapshot first() throws IOException {
    Skipping.Skip skip = skipping.forFirstPass();
    AtomicBoolean hasReadAll = new AtomicBoolean();
    Pass made =
        pass(
            repository,
            carrier,
            what.stack(),
            progress,
            Message.of("step-save-existing"),
            true,
            result -> {
              hasReadAll.set(result.exitCode() == 0);
              return unlessAllFailed(result);
            },
            skip.optionsOr("--tag", Notes.FIRST_PASS));
    if (!hasReadAll.get()) {
      skipping.forgetListing();
    }
    String name = skipping.completed(made.snapshot(), skip, Notes.FIRST_PASS, Instant.EPOCH);
    Snapshot running = new Snapshot(name, what.stack(), made.added(), Optional.empty());
    repository.notes().add(running);
    skipping.release();
    return running;
  }

  /** Returns the bytes on the disk of each place; the app stands still from before this. */
  List<Long> sizes() throws IOException {
    if (targets.isEmpty()) {
      return List.of();
    }
    if (skipping.listAgain(mark)) {
      progress.report(Message.of("step-save-changes"), 0, Progress.UNKNOWN);
    }
    return script(Script.BETWEEN_PASSES, mark)
        .lines()
        .map(line -> Long.parseLong(line.split("\\s", 2)[0]))
        .toList();
  }

  /** Saves what changed since the first pass, with the manifest that lies beside it by now. */
  void second(Optional<Snapshot> first, Manifest manifest) throws IOException {
    String id = SavedStack.idOf(what.stack(), manifest.made());
    repository.notes().begin(id);
    Skipping.Skip skip = skipping.forSecondPass(first.map(Snapshot::name).orElse(""));
    Pass made =
        pass(
            repository,
            carrier,
            what.stack(),
            progress,
            Message.of("step-save-changes"),
            false,
            Passes::unlessUnread,
            skip.optionsOr(
                "--parent=" + skip.parent(), "--tag", id, "--time", TIME.format(manifest.made())));
    long added = first.map(Snapshot::added).orElse(0L) + made.added();
    CompletableFuture<String> whole =
        meanwhile(() -> skipping.completed(made.snapshot(), skip, id, manifest.made()));
    second =
        Optional.of(
            new Second(
                whole,
                whole.exceptionally(any -> "").thenRunAsync(carrier::close, BESIDE),
                added,
                manifest));
    if (skip.folders().isEmpty()) {
      Snapshot unused = finish();
    }
  }

  /** Returns the backup that the passes make; the app need not stand still for that. */
  Snapshot finish() throws IOException {
    if (backup.isEmpty()) {
      Second last = second.orElseThrow();
      Instant made = last.manifest().made();
      String id = SavedStack.idOf(what.stack(), made);
      String name = result(last.snapshot());
      Snapshot whole = new Snapshot(name, what.stack(), last.added(), Optional.of(last.manifest()));
      repository.notes().add(whole);
      repository.notes().ended(id);
      skipping.remember(whole);
      backup = Optional.of(whole);
    }
    return backup.get();
  }

  /** Does the same after a failure, if that came after the second pass. */
  void finishDespite(RuntimeException failure) {
    try {
      if (second.isPresent()) {
        Snapshot unused = finish();
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private static <T> CompletableFuture<T> meanwhile(Repository.Work<T> work) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return work.run();
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        },
        BESIDE);
  }

  private static <T> T result(CompletableFuture<T> work) throws IOException {
    try {
      return work.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private String script(Script script, String... arguments) throws IOException {
    List<String> argv = new ArrayList<>(List.of(script.argv(arguments)));
    argv.addAll(targets);
    return carrier.run(argv.toArray(String[]::new));
  }

  /**
   * Saves what a helper container sees at the paths of a stack. Unless the app runs, time counts
   * more than memory.
   */
  static Pass pass(
      Repository repository,
      Carrier carrier,
      String stack,
      Progress progress,
      Message step,
      boolean appRuns,
      UnaryOperator<ExecResult> judged,
      String... options)
      throws IOException {
    ResticRunner runner = repository.restic().runner();
    List<String> argv =
        new ArrayList<>(
            appRuns ? runner.inContainer("--json") : runner.urgentlyInContainer("--json"));
    argv.addAll(List.of("backup", "--host", stack));
    argv.addAll(List.of("--exclude", Night.home(stack) + "/**/" + Carrier.UNFINISHED));
    carrier.excluded().forEach(it -> argv.add("--exclude=" + it));
    argv.addAll(List.of(options));
    argv.add(Night.home(stack));
    progress.report(step, 0, Progress.UNKNOWN);
    Optional<Pass> made = Optional.empty();
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(carrier.output(argv, judged), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        JsonNode said = JSON.readTree(line);
        if (said.path("message_type").asText().equals("summary")) {
          String name = repository.notes().whole(said.path("snapshot_id").asText());
          made = Optional.of(new Pass(name, said.path("data_added").asLong()));
        } else if (said.has("total_bytes")) {
          long total = said.path("total_bytes").asLong();
          progress.report(step, Math.min(total, said.path("bytes_done").asLong()), total);
        }
      }
    }
    return made.orElseThrow(() -> new IOException("restic did not report what it saved"));
  }

  /** While an app runs its files come and go. */
  private static ExecResult unlessAllFailed(ExecResult result) {
    return result.exitCode() == SOME_UNREAD ? good() : told(result);
  }

  /** An app that keeps still by its own command may still remove a file that was to be read. */
  private static ExecResult unlessUnread(ExecResult result) {
    boolean removed =
        !result.truncated()
            && result
                .stderr()
                .lines()
                .filter(line -> line.startsWith(ERROR))
                .allMatch(line -> line.contains("\"Err\":2}") || line.contains("no such file"));
    return result.exitCode() == SOME_UNREAD && removed ? good() : told(result);
  }

  private static ExecResult good() {
    return new ExecResult(0, "", "", false);
  }

  static ExecResult told(ExecResult result) {
    return new ExecResult(result.exitCode(), "", Restic.reason(result.stderr()), false);
  }

  @Override
  public void close() {
    skipping.release();
    second.ifPresentOrElse(it -> it.closed().join(), carrier::close);
  }
}
