package community.cloudy.containers.backup.repository;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.BackupException;
import community.cloudy.containers.backup.Content;
import community.cloudy.containers.backup.Manifest;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.backup.repository.Folders.Folder;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Script;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The two passes by which a stack comes into the repository: one while its app runs, which takes as
 * long as it takes, and one for what changed since, while it stands still. To be closed, which ends
 * whatever still runs.
 */
final class Passes implements AutoCloseable {
  private static final ObjectMapper JSON = Mappers.STRICT;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

  /** Restic walks so many files in the time that it takes to skip some. */
  private static final int FEWEST_SKIPPED = 5000;

  private static final int SOME_UNREAD = 3;
  private static final String ERROR = "{\"message_type\":\"error\"";

  private final Repository repository;
  private final Content what;
  private final Progress progress;
  private final Carrier carrier;
  private final List<String> targets;
  private final String mark;

  /** How the folders were before a first pass that has read all of them. */
  private Folders before = Folders.NONE;

  /** How they are while the app stands still. */
  private CompletableFuture<Folders> still = CompletableFuture.completedFuture(Folders.NONE);

  /** What is left to do after the second pass. */
  private Optional<Repository.Work<Snapshot>> rest = Optional.empty();

  /** What came of a pass. */
  record Pass(String snapshot, long added) {}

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
    carrier = Carrier.at(engine, places, all, pipes, repository.tools());
  }

  /** Counts files, refuses devices, and notes what restic does not keep; comes before any pass. */
  void prepare() throws IOException {
    what.counting().in(carrier);
    if (!targets.isEmpty()) {
      String device =
          script(Script.BEFORE_BACKUP, mark, Night.beside(what.stack()) + "/" + Night.HOLES)
              .strip();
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

  /**
   * Saves all while the app runs; what it returns is no backup. In both passes restic would look at
   * every file, so it skips large folders in which nothing has changed since the one before.
   */
  Snapshot first() throws IOException {
    boolean maySkip = !targets.isEmpty() && repository.knownFolders().maySkip(what.stack());
    Folders listed = maySkip ? Folders.in(carrier, targets, Optional.empty()) : Folders.NONE;
    if (listed.all().isEmpty()) {
      return first(listed, "", List.of());
    }
    boolean isSound = repository.scrub().damage().incomplete().isEmpty();
    List<Snapshot> all = repository.all();
    Optional<KnownFolders.Last> last =
        repository
            .knownFolders()
            .of(what.stack())
            .filter(it -> isSound && all.contains(it.backup()));
    if (last.isEmpty()) {
      return first(listed, "", List.of());
    }
    Snapshot parent = last.get().backup();
    repository.hold(parent);
    try {
      return first(listed, parent.name(), listed.unchangedSince(last.get().folders()));
    } finally {
      repository.release(parent);
    }
  }

  private Snapshot first(Folders listed, String parent, List<Folder> unchanged) throws IOException {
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
            unchanged.isEmpty()
                ? new String[] {"--tag", Notes.FIRST_PASS}
                : skipping(parent, unchanged));
    boolean isLarge = targets.stream().mapToLong(listed::entries).sum() >= FEWEST_SKIPPED;
    before = hasReadAll.get() && isLarge ? listed : Folders.NONE;
    String name = completed(made, parent, unchanged, Notes.FIRST_PASS, Instant.EPOCH);
    Snapshot running = new Snapshot(name, what.stack(), made.added(), Optional.empty());
    repository.notes().add(running);
    return running;
  }

  /** What lacks folders must pass neither for a backup nor for the next one's parent. */
  private static String[] skipping(String parent, List<Folder> folders) {
    return Stream.concat(
            Stream.of(
                "--parent=" + parent,
                "--tag=" + Notes.FIRST_PASS,
                "--time=" + TIME.format(Instant.EPOCH)),
            folders.stream().map(it -> "--exclude=" + it.text()))
        .toArray(String[]::new);
  }

  /** Returns the bytes on the disk of each place; the app stands still from before this. */
  List<Long> sizes() throws IOException {
    if (targets.isEmpty()) {
      return List.of();
    }
    if (!before.all().isEmpty()) {
      progress.report(Message.of("step-save-changes"), 0, Progress.UNKNOWN);
      still =
          CompletableFuture.supplyAsync(this::list, task -> DaemonThreads.start("folders", task));
    }
    return script(Script.BETWEEN_PASSES, mark)
        .lines()
        .map(line -> Long.parseLong(line.split("\\s", 2)[0]))
        .toList();
  }

  private Folders list() {
    try {
      return Folders.in(carrier, targets, Optional.of(mark));
    } catch (IOException | EngineException e) {
      return Folders.NONE; // Restic then walks them, and names the cause.
    }
  }

  /**
   * Saves what changed since the first pass, with the manifest that lies beside it by now.
   *
   * @return whether that is a backup already; else {@link #finish} adds the skipped folders
   */
  boolean second(Optional<Snapshot> first, Manifest manifest) throws IOException {
    String id = SavedStack.idOf(what.stack(), manifest.made());
    repository.notes().begin(id);
    String parent = first.map(Snapshot::name).orElse("");
    List<Folder> skipped = still.join().unchangedSince(before);
    Pass made =
        pass(
            repository,
            carrier,
            what.stack(),
            progress,
            Message.of("step-save-changes"),
            false,
            Passes::unlessUnread,
            skipped.isEmpty()
                ? new String[] {
                  "--parent=" + parent, "--tag", id, "--time", TIME.format(manifest.made())
                }
                : skipping(parent, skipped));
    long added = first.map(Snapshot::added).orElse(0L) + made.added();
    rest =
        Optional.of(
            () -> {
              String name = completed(made, parent, skipped, id, manifest.made());
              Snapshot whole = new Snapshot(name, what.stack(), added, Optional.of(manifest));
              repository.notes().add(whole);
              repository.notes().ended(id);
              repository.knownFolders().note(whole, still.join());
              rest = Optional.of(() -> whole);
              return whole;
            });
    if (skipped.isEmpty()) {
      Snapshot unused = finish();
    }
    return skipped.isEmpty();
  }

  /** Returns the backup that the passes make; the app need not stand still for that. */
  Snapshot finish() throws IOException {
    return rest.orElseThrow().run();
  }

  /** Does the same after a failure, if that came after the second pass. */
  void finishDespite(RuntimeException failure) {
    try {
      if (rest.isPresent()) {
        Snapshot unused = finish();
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  /** Returns the snapshot of a pass, with the folders that it skipped as its parent has them. */
  private String completed(Pass pass, String parent, List<Folder> folders, String tag, Instant time)
      throws IOException {
    if (folders.isEmpty()) {
      return pass.snapshot();
    }
    repository.notes().add(new Snapshot(pass.snapshot(), what.stack(), 0, Optional.empty()));
    Path work = repository.room("skipped");
    try {
      return TreeWriter.with(
          repository.restic(),
          work,
          (reader, writer) -> {
            ObjectNode whole = reader.snapshot(pass.snapshot());
            String earlier = reader.snapshot(parent).path("tree").asText();
            String tree = whole.path("tree").asText();
            whole.put("tree", new SkippedFolders(reader, writer).addTo(tree, earlier, "", folders));
            whole.put("time", time.toString()).put("username", "cloudy").putArray("tags").add(tag);
            whole.remove(List.of("excludes", "summary"));
            return writer.snapshot(whole);
          });
    } catch (IOException e) {
      repository.knownFolders().fail(what.stack());
      throw e;
    } finally {
      SafeFile.deleteTree(work);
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
    argv.addAll(List.of("--exclude", Night.home(stack) + "/*/" + Carrier.UNFINISHED));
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
    return made.orElseThrow(() -> new IOException("restic did not say what it saved"));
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
    carrier.close();
  }
}
