package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.backup.Fetched;
import community.cloudy.agent.backup.NodeRestore;
import community.cloudy.agent.backup.RestorePlan;
import community.cloudy.agent.backup.Saved;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.stacks.StackStorage;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.restore.Copies;
import community.cloudy.services.spi.restore.Recovery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Makes this box the node whose copies a neighbour has. All is fetched first, while the agent of
 * this box goes on; then the box becomes the node, and once its agent runs the stacks come back
 * with their data. What became of each is told. Whatever ends it, the next run goes on from there.
 */
final class NeighbourRestore {

  private static final Duration ENGINE_STARTS = Duration.ofMinutes(2);
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final String AGAIN = "Run the same command again to resume.";
  private final Cloudy cloudy;
  private final String neighbour;
  private final Path config;
  private final Path data;
  private final AgentService service;
  private final ObjectNode told = Json.object();
  private final Table outcome;
  private final Optional<KeyRenewal> renewal;
  private boolean failed;

  NeighbourRestore(
      Cloudy cloudy, String neighbour, Path config, Path data, Optional<KeyRenewal> renewal) {
    this.renewal = renewal;
    this.cloudy = cloudy;
    this.neighbour = neighbour;
    this.config = config;
    this.data = data;
    service = new AgentService(cloudy);
    outcome = cloudy.table(told, "WHAT", "AS OF", "RESULT", "TOOK");
  }

  /**
   * Asks for what was not said: the key, and where the neighbour is.
   *
   * @param asOf a date; empty means the newest copies
   */
  void run(
      Optional<Path> sheetFile,
      Optional<String> at,
      Optional<String> asOf,
      Questions questions,
      boolean isOff) {
    Instant until =
        asOf.map(date -> AsOf.read(date, Instant.now(), ZoneId.systemDefault()))
            .orElse(Instant.MAX);
    Recovery.Found found = recovery().ask(neighbour, sheetFile, at, questions);
    if (!isOff
        && renewal.isEmpty()
        && !questions.agree("--yes", "Is the old box off, and will it stay off?", false)) {
      throw new CliException(
          Cloudy.FAILED, "Two boxes must never run as one node. Nothing was changed.");
    }
    Question question = () -> isOff || questions.agree("--yes", "Continue anyway?", false);
    restore(found, new Wish(asOf.orElse(""), until), question);
  }

  /** Returns what finds a node's copies by its recovery sheet. */
  static Recovery recovery() {
    return Plugins.load(Optional.empty()).modules().values().stream()
        .flatMap(module -> module.recovery().stream())
        .findFirst()
        .orElseThrow(
            () ->
                new CliException(
                    Cloudy.FAILED, "This Cloudy was built without the off-site backup module."));
  }

  /** What is asked where this box lacks something. */
  private interface Question {
    boolean isAgreed();
  }

  /** Which copies: those of a date, as it was typed, or before. */
  private record Wish(String asOf, Instant until) {}

  private void restore(Recovery.Found found, Wish wish, Question question) {
    long begin = System.nanoTime();
    try (Fetched work = Fetched.beside(data)) {
      RestorePlan plan = fetched(found, wish, question, work.folder());
      if (plan.placed()) {
        note("the node " + plan.node(), plan.made().toString(), "is back", "");
      } else {
        plan = placed(plan, work.folder());
      }
      bringUp(plan, work.folder());
      if (!failed) {
        Files.deleteIfExists(work.folder().resolve(Fetched.UNFINISHED));
      }
    } catch (IOException e) {
      throw new CliException(
          Cloudy.FAILED,
          "Could not restore from %s: %s. %s%s"
              .formatted(
                  neighbour,
                  String.valueOf(e.getMessage()).replaceFirst("\\.$", ""),
                  service.state(),
                  AGAIN));
    }
    outcome.print();
    said("Finished in " + seconds(begin) + ".");
    if (failed) {
      throw new CliException(
          Cloudy.FAILED,
          "The restore is incomplete. The off-site backups are still there. " + AGAIN);
    }
  }

  private void note(String what, String asOf, String result, String took) {
    outcome.add(what, asOf, result, took);
    told.withArray("/restored")
        .addObject()
        .put("what", what)
        .put("as_of", asOf)
        .put("result", result)
        .put("took", took);
  }

  private void said(String sentence) {
    cloudy.err().println(Printable.of(sentence));
  }

  private static String seconds(long begin) {
    return Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s";
  }

  /** Has all here that comes: from an earlier run, or from the neighbour. */
  private RestorePlan fetched(Recovery.Found found, Wish wish, Question question, Path work)
      throws IOException {
    // A restore that has kept the old keys must not be continued as one that renews them.
    String owner = found.key() + (renewal.isPresent() ? " stolen" : "");
    Optional<RestorePlan> before =
        RestorePlan.read(work)
            .filter(plan -> plan.isOf(owner))
            .filter(plan -> wish.asOf().isEmpty() || wish.asOf().equals(plan.asOf()));
    before.ifPresent(
        plan ->
            said(
                "Resuming the restore of %s as of %s. To start over: --as-of today"
                    .formatted(plan.node(), plan.made())));
    if (before.filter(RestorePlan::isHere).isPresent()) {
      return before.get();
    }
    try (Copies session = found.open(work)) {
      return new NeighbourFetch(session, work, config, data, new Told())
          .fetch(
              before.orElseGet(() -> RestorePlan.begin(owner, wish.asOf())),
              wish.until(),
              (node, box) -> check(node, box, question));
    }
  }

  private final class Told implements NeighbourFetch.Teller {
    @Override
    public LongConsumer begin(String what, long bytes) {
      said("Fetching " + what);
      return TransferLines.of(cloudy, "Fetching " + what, bytes);
    }

    @Override
    public void end(String what, String asOf, Optional<Exception> failure, long begin) {
      if (failure.isPresent()) {
        failed(what, asOf, begin, failure.get());
      } else {
        note(what, asOf, "is here", seconds(begin));
      }
    }
  }

  private void failed(String what, String of, long begin, Exception e) {
    failed = true;
    note(what, of, "failed: " + e.getMessage(), seconds(begin));
  }

  /** Says what this box lacks before anything is changed. */
  private void check(String node, NewBox box, Question question) {
    if (!service.answers()) {
      box.ports();
    }
    List<String> lacks = box.lacks();
    NewBox.stillThere(cloudy, node)
        .ifPresent(
            address -> {
              throw new CliException(
                  Cloudy.FAILED,
                  "%s still runs, at %s. Two boxes must never run as one node: switch it off first. Nothing was changed."
                      .formatted(node, address));
            });
    lacks.forEach(this::said);
    if (!lacks.isEmpty() && !question.isAgreed()) {
      throw new CliException(Cloudy.FAILED, "Nothing was changed. " + AGAIN);
    }
  }

  private RestorePlan placed(RestorePlan plan, Path work) throws IOException {
    long begin = System.nanoTime();
    NodeRestore restore = new NodeRestore(work.resolve(NeighbourFetch.NODE), config, data);
    Saved saved = restore.read();
    RestorePlan[] placed = {plan};
    try {
      renewal.ifPresent(it -> it.check(saved.node()));
      for (RestorePlan.Part part : plan.stacks()) {
        StackStorage.awaitData(
            restore.newState().resolve("stacks"), part.name(), !plan.asOf().isEmpty());
      }
      service.without(
          () -> {
            if (renewal.isPresent()) {
              renewal.get().place(restore, saved);
            } else {
              restore.place(saved);
            }
            NeighbourFetch.settle(load(), work, restore, data).ifPresent(this::said);
            placed[0] = plan.asPlaced().write(work);
            boolean unused = joinsEngine();
          });
    } finally {
      restore.discard();
    }
    Files.deleteIfExists(work.resolve(NeighbourFetch.NODE));
    note("the node " + saved.node(), plan.made().toString(), "is back", seconds(begin));
    restore.notes().forEach(note -> said(note.toString()));
    restore.awaiting().stream()
        .filter(name -> plan.stacks().stream().noneMatch(part -> part.name().equals(name)))
        .forEach(name -> said(Message.of("node-backup-data-awaited", name, name).toString()));
    restore.aside().forEach(path -> said("The previous files were moved to " + path + "."));
    return placed[0];
  }

  /** Lets the agent use the engine, where there is one; tells whether it could not before. */
  private boolean joinsEngine() throws IOException {
    if (!AgentService.isManaged() || load().containers().engine().isEmpty()) {
      return false;
    }
    Optional<String> members =
        Files.readAllLines(Path.of("/etc/group")).stream()
            .filter(line -> line.startsWith("docker:"))
            .map(line -> line.substring(line.lastIndexOf(':') + 1))
            .findFirst();
    return members.filter(names -> !List.of(names.split(",", -1)).contains("cloudy")).isPresent()
        && AgentService.succeeds("usermod", "--append", "--groups", "docker", "cloudy");
  }

  private AgentConfig load() {
    return new ConfigFiles(Optional.of(config), List.of()).load();
  }

  private void bringUp(RestorePlan begun, Path work) throws IOException {
    List<RestorePlan.Part> waiting =
        begun.stacks().stream()
            .filter(part -> part.backup().isPresent() && !part.isBack())
            .toList();
    boolean isMore = !waiting.isEmpty();
    if (!isMore && !AgentService.isManaged()) {
      said("Start the agent now.");
      return;
    }
    if (isMore && joinsEngine()) {
      // The engine was installed after an earlier run; a process keeps the groups it began with.
      service.without(() -> {});
    }
    if (!service.awaitAnswer()) {
      throw new CliException(
          Cloudy.FAILED,
          "The node and its backups are restored, but its agent does not answer. Check"
              + " with: cloudy doctor. "
              + AGAIN);
    }
    RestorePlan plan = begun;
    if (isMore) {
      awaitEngine();
    }
    for (RestorePlan.Part part : RestoreOrder.of(waiting, this::backup)) {
      if (isBack(part)) {
        plan = plan.with(part.back()).write(work);
      }
    }
  }

  private JsonNode backup(RestorePlan.Part part) {
    try {
      return cloudy.client().get(BackupCommand.path(part.backup().orElseThrow()));
    } catch (CliException e) {
      // Its restore reports the cause, and the others go on.
      return Json.object();
    }
  }

  /** An engine may start later than the agent; one that is missing does not. */
  private void awaitEngine() {
    long end = System.nanoTime() + ENGINE_STARTS.toNanos();
    boolean hasEngine = load().containers().engine().isPresent();
    while (true) {
      try {
        cloudy.client().get("/v1/backups");
        return;
      } catch (CliException e) {
        if (!hasEngine || System.nanoTime() > end) {
          outcome.print();
          throw new CliException(
              Cloudy.FAILED,
              ("The node is restored and its agent is running, but its stacks cannot be"
                      + " restored yet: %s Fix that. %s")
                  .formatted(e.getMessage(), AGAIN));
        }
        AgentService.pause();
      }
    }
  }

  private boolean isBack(RestorePlan.Part part) {
    String id = part.backup().orElseThrow();
    said("Restoring " + id);
    long begin = System.nanoTime();
    try {
      while (!isRestored(id, begin)) {
        AgentService.pause();
      }
      note("stack and data of " + id, "", "are back", seconds(begin));
      return true;
    } catch (CliException e) {
      failed("stack and data of " + id, "", begin, e);
      return false;
    }
  }

  /** The agent has just started, and may still be looking at the stack. */
  private boolean isRestored(String id, long begin) {
    String path = BackupCommand.path(id) + "/restore";
    try {
      JsonNode job =
          new FollowedJob(cloudy)
              .await(cloudy.client().post(path, Json.object().put("replace", true)));
      StackCommand.printNotes(cloudy, job);
      if (!cloudy.wantsJson()) {
        BackupCommand.tellUndo(cloudy, SavedStack.stackOf(id).orElse(id), job);
      }
      for (JsonNode kept : job.path("result").path("kept")) {
        note(kept.asText(), "", "was found here, and is used as it is", "");
        said(
            "To replace the files in %s: cloudy backup restore %s --replace --overwrite-shared"
                .formatted(kept.asText(), id));
      }
      for (JsonNode left : job.path("result").path("left_out")) {
        note(left.path("place").asText(), "", "was not in the backup", "");
      }
      return true;
    } catch (CliException e) {
      if (e.is("stack-busy") && System.nanoTime() - begin < PATIENCE.toNanos()) {
        return false;
      }
      throw e;
    }
  }
}
