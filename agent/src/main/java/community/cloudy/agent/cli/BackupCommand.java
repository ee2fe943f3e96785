package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.backup.NodeBackup;
import community.cloudy.agent.backup.Saved;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.base.Printable;
import community.cloudy.containers.backup.BackupKind;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.Questions;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Size;
import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Saves and restores stacks, and saves the node. */
@Command(
    name = "backup",
    description = "Backs up and restores stacks with their data, and the node itself.",
    synopsisSubcommandLabel = "COMMAND")
final class BackupCommand implements Runnable {
  private static final String STACK_PATH =
      "A stack and a path in its data, such as photos:/2026/roof.jpg.";
  private static final String PATH = "/v1/backups";
  private static final String AS_OF =
      "A day, such as tuesday, yesterday or 2026-12-01: uses the newest backup up to then.";
  private static final String ID = "The backup's id, as shown by cloudy backup ls.";
  private static final String PLACE =
      "A path or a volume, as cloudy stack data shows it, or a folder in one (default: all host folders and external volumes).";
  private static final String SCHEDULES = "/v1/backup-schedules";

  private final Cloudy cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  BackupCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand, such as: cloudy backup ls");
  }

  static String path(String id) {
    return new RequestPath(PATH).at(id).toString();
  }

  @Command(
      name = "ls",
      aliases = "list",
      description = {
        "Lists backups, newest first, or the files in one.",
        "photos lists the backups of the stack photos; photos: lists the files in its"
            + " newest backup; photos:/2026 lists one folder."
      })
  void list(
      @Parameters(
              paramLabel = "STACK[:PATH]",
              arity = "0..1",
              description = "A stack, or a folder in its backup (default: all stacks).")
          Optional<String> what,
      @Option(names = "--as-of", paramLabel = "WHEN", description = AS_OF) Optional<String> asOf,
      @Option(
              names = "--find",
              paramLabel = "NAME",
              description = "Searches all subfolders for file names that contain this text.")
          Optional<String> name) {
    if (what.filter(it -> it.contains(":")).isPresent()) {
      new BackupFiles(cloudy).list(SavedPath.read(what.get()), asOf, name);
    } else if (asOf.isPresent() || name.isPresent()) {
      throw new CliException(
          Cloudy.WRONG_USE, "Specify where to search, such as photos: or photos:/2026.");
    } else {
      list(what);
    }
  }

  private void list(Optional<String> stack) {
    ObjectNode answer = (ObjectNode) cloudy.client().get(PATH);
    ArrayNode wanted = Json.object().putArray("backups");
    for (JsonNode saved : answer.path("backups")) {
      if (stack.isEmpty() || stack.get().equals(saved.path("stack").asText())) {
        wanted.add(saved);
      }
    }
    Table table =
        cloudy.table(answer.set("backups", wanted), "ID", "STACK", "MADE", "SIZE", "FORM", "WHY");
    for (JsonNode saved : wanted) {
      table.add(
          saved.path("id").asText(),
          saved.path("stack").asText(),
          saved.path("made").asText(),
          (saved.path("size").asLong() >> 10) + " KiB",
          saved.path("form").asText(),
          saved.path("reason").asText());
    }
    table.print();
    if (stack.isPresent() && !cloudy.wantsJson()) {
      tellReplaced(wanted);
    }
  }

  /** Who restored the wrong backup may see it days later. */
  private void tellReplaced(JsonNode backups) {
    for (JsonNode saved : backups) {
      if (BackupKind.of(saved.path("reason").asText()) == BackupKind.BEFORE_RESTORE) {
        cloudy
            .out()
            .println(
                "To undo the last restore: "
                    + "cloudy backup restore %s --replace".formatted(saved.path("id").asText()));
        return;
      }
    }
  }

  @Command(name = "show", description = "Shows what a backup holds.")
  void show(@Parameters(paramLabel = "ID", description = ID) String id) {
    JsonNode saved = cloudy.client().get(path(id));
    Table table = cloudy.table(saved, "WHAT", "SIZE", "SHA-256");
    for (JsonNode file : saved.path("files")) {
      table.add(file.path("name").asText(), file.path("size").asText(), "");
    }
    for (JsonNode volume : saved.path("data")) {
      table.add(
          volume.path("shared").asText("volume " + volume.path("volume").asText()),
          volume.path("size").asText(),
          volume.path("sha256").asText());
    }
    for (JsonNode image : saved.path("images")) {
      table.add(
          "image " + Printable.of(image.path("image").asText()),
          image.path("size").asText(),
          image.path("sha256").asText());
    }
    table.print();
    tellLeftOut(saved);
  }

  /** A backup does not hold all that a stack may write: whoever relies on it must know. */
  private void tellLeftOut(JsonNode saved) {
    for (JsonNode left : saved.path("left_out")) {
      cloudy
          .err()
          .println(
              "Not included: %s (%s)"
                  .formatted(
                      Printable.of(left.path("place").asText()),
                      Size.counted(left.path("size").asLong())));
    }
  }

  @Command(
      name = "export",
      description = "Writes a backup as one file that can be restored on any node.")
  void export(
      @Parameters(paramLabel = "ID", description = ID) String id,
      @Parameters(
              paramLabel = "FILE",
              description = "A new file. It holds passwords: keep it safe.")
          Path file) {
    new SavedTo(cloudy, file).download(path(id) + "/archive");
    cloudy.print(
        Json.object().put("id", id).put("file", file.toString()),
        "Saved %s in %s. It holds passwords: keep it where only you can read.".formatted(id, file));
  }

  @Command(
      name = "get",
      description = {
        "Extracts one file from a backup.",
        "photos:/2026/roof.jpg is that file in the data of the stack photos; where several volumes"
            + " have it, photos:/VOLUME/2026/roof.jpg."
      })
  void get(
      @Parameters(paramLabel = "STACK:PATH", description = STACK_PATH) String what,
      @Option(names = "--as-of", paramLabel = "WHEN", description = AS_OF) Optional<String> asOf,
      @Option(
              names = "--to",
              paramLabel = "FILE",
              description = "The output file (default: the same name, in the current folder).")
          Optional<Path> to) {
    SavedPath wanted = SavedPath.read(what);
    String path = wanted.path();
    if (path.isEmpty()) {
      throw new CliException(
          Cloudy.WRONG_USE, "Specify a stack and a file, such as photos:/2026/roof.jpg.");
    }
    String id = wanted.backup(cloudy.client(), asOf);
    Path file = to.orElseGet(() -> Path.of(path.replaceFirst(".*/", "")));
    new SavedTo(cloudy, file)
        .download(path(id) + "/file?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8));
    cloudy.print(
        Json.object().put("id", id).put("file", file.toString()),
        "Extracted %s from the backup %s.".formatted(file, id));
  }

  @Command(
      name = "put-back",
      description = {
        "Restores one file or folder into its stack, which is stopped meanwhile.",
        "Nothing is overwritten: if the name exists, it is restored as NAME-restored."
      })
  void putBack(
      @Parameters(paramLabel = "STACK:PATH", description = STACK_PATH) String what,
      @Option(names = "--as-of", paramLabel = "WHEN", description = AS_OF) Optional<String> asOf) {
    new BackupFiles(cloudy).putBack(SavedPath.read(what), asOf);
  }

  @Command(name = "versions", description = "Lists a file's versions in the backups, newest first.")
  void versions(
      @Parameters(paramLabel = "STACK:PATH", description = STACK_PATH) String what,
      @Option(names = "--as-of", paramLabel = "WHEN", description = AS_OF) Optional<String> asOf) {
    new BackupFiles(cloudy).versions(SavedPath.read(what), asOf);
  }

  @Command(
      name = "status",
      description = "Shows whether each app could be restored on a new box, and as of when.")
  void status() {
    new BackupRecovery(cloudy).status();
  }

  @Command(
      name = "sheet",
      description = "Prints the recovery sheet, which opens all backups. It is secret.")
  void sheet(
      @Option(
              names = "--saved",
              paramLabel = "CODE",
              description = "Confirms that the sheet with this code is stored away from the box.")
          Optional<String> code) {
    BackupRecovery recovery = new BackupRecovery(cloudy);
    code.ifPresentOrElse(recovery::saved, recovery::sheet);
  }

  @Command(
      name = "unlock",
      description = "Unlocks a previous box's repository in the backup folder.")
  void unlock(
      @Option(
              names = "--sheet",
              paramLabel = "FILE",
              description = "The text of its recovery sheet, instead of typing the password.")
          Optional<Path> sheet) {
    new BackupRecovery(cloudy).unlock(sheet);
  }

  @Command(
      name = "check",
      description = "Verifies a backup, or all of them, by reading it. Repairs what it can.")
  void check(@Parameters(paramLabel = "ID", arity = "0..1", description = ID) Optional<String> id) {
    id.ifPresentOrElse(this::checkOne, new BackupRecovery(cloudy)::checkAll);
  }

  private void checkOne(String id) {
    JsonNode answer = cloudy.client().post(path(id) + "/check", Json.object());
    JsonNode job = new FollowedJob(cloudy).await(answer);
    cloudy.print(job, "The backup " + id + " is intact.");
    tellLeftOut(job.path("result"));
  }

  @Command(name = "create", description = "Backs up a stack, with some downtime.")
  void create(
      @Parameters(paramLabel = "STACK", description = StackActions.STACK_NAME) String stack) {
    JsonNode answer = cloudy.client().post(PATH, Json.object().put("stack", stack));
    JsonNode job = new FollowedJob(cloudy).await(answer);
    cloudy.print(job, "Saved as " + job.path("result").path("id").asText() + ".");
    tellLeftOut(job.path("result"));
    if (!job.path("result").path("missing").isEmpty()) {
      throw new CliException(
          Cloudy.FAILED,
          ("The backup is incomplete. Decide with cloudy backup include %1$s or cloudy"
                  + " backup exclude %1$s; included data needs space on the backup disk.")
              .formatted(stack));
    }
  }

  @Command(
      name = "include",
      description = "Includes excluded data in backups again (default: all of it).")
  void include(
      @Parameters(paramLabel = "STACK", description = StackActions.STACK_NAME) String stack,
      @Parameters(paramLabel = "PLACE", arity = "0..1", description = PLACE)
          Optional<String> place) {
    choosePlaces(stack, place, Json.object().put("off", false));
  }

  @Command(
      name = "exclude",
      description = "Leaves a stack's volume, host folder or subfolder out of its backups.")
  void exclude(
      @Parameters(paramLabel = "STACK", description = StackActions.STACK_NAME) String stack,
      @Parameters(paramLabel = "PLACE", arity = "0..1", description = PLACE) Optional<String> place,
      @Option(
              names = "--caches",
              description = "Excludes the folders that have a CACHEDIR.TAG now.")
          boolean caches) {
    ObjectNode body = Json.object().put("off", true);
    choosePlaces(stack, place, caches ? body.put("caches", true) : body);
  }

  private void choosePlaces(String stack, Optional<String> place, ObjectNode body) {
    place.ifPresent(body.putArray("places")::add);
    JsonNode answer =
        cloudy.client().post(new RequestPath("/v1/backup-places").at(stack).toString(), body);
    String declined = Json.joined(answer.path("declined"));
    cloudy.print(
        answer,
        "Excluded from the next backups of %s: %s."
            .formatted(stack, declined.isEmpty() ? "nothing" : declined));
  }

  @Command(
      name = "restore",
      description = "Restores a stack from a backup, after checking all of it.")
  void restore(
      @Parameters(paramLabel = "ID", description = ID) String id,
      @Option(
              names = "--as",
              paramLabel = "STACK",
              description = "Restores as a clone with this name.")
          Optional<String> as,
      @Option(names = "--replace", description = "Replaces existing data, after backing it up.")
          boolean replace,
      @Option(
              names = "--overwrite-shared",
              description =
                  "Replaces host folders and external volumes that have files; they are saved first.")
          boolean overwrite,
      @Option(
              names = "--keep-shared",
              description =
                  "Keeps host folders and external volumes that have files, without failing.")
          boolean keep,
      @Option(names = "--take-over", description = HostingCommand.TAKE_OVER) boolean takeOver,
      @Option(names = "--allow", paramLabel = "EXCEPTION", description = AppCommand.ALLOW)
          @Nullable List<String> allow) {
    if (SavedStack.stackOf(id).isEmpty() && new File(id).isFile()) {
      throw new CliException(
          Cloudy.WRONG_USE,
          ("%s is a file, not a backup's id (see cloudy backup ls). To restore a node from it, run:"
                  + " cloudy restore %<s")
              .formatted(id));
    }
    ObjectNode body = Json.object();
    if (overwrite && keep) {
      throw new CliException(
          Cloudy.WRONG_USE, "Choose either --overwrite-shared or --keep-shared.");
    } else if (overwrite) {
      body.put("overwrite_shared", true);
    }
    if (allow != null) {
      allow.forEach(body.putArray("allow")::add);
    }
    if (as.isPresent() && !overwrite && !keep) {
      boolean isScript = !StackDecision.someoneIsThere(cloudy);
      confirmClone(
          as.get(),
          cloudy.client().get(path(id)),
          question -> new Questions(cloudy, isScript).agree("--keep-shared", question, false));
    }
    as.ifPresent(name -> body.put("as", name));
    if (takeOver) {
      body.put("take_over", true);
    }
    if (replace) {
      body.put("replace", true);
    }
    JsonNode job = new FollowedJob(cloudy).await(cloudy.client().post(path(id) + "/restore", body));
    StackCommand.printNotes(cloudy, job);
    String kept = Json.joined(job.path("result").path("kept"));
    cloudy.print(
        job,
        "The backup " + id + " is restored" + (kept.isEmpty() ? "." : ", except " + kept + "."));
    tellLeftOut(job.path("result"));
    if (replace && !cloudy.wantsJson()) {
      tellUndo(cloudy, as.orElseGet(() -> SavedStack.stackOf(id).orElse(id)), job);
    }
    if (!kept.isEmpty() && !keep && as.isEmpty()) {
      throw new CliException(
          Cloudy.FAILED,
          "Others may use the files there, so they were left as they are. To replace them: cloudy backup restore %s --replace --overwrite-shared"
              .formatted(id));
    }
  }

  /** A clone has its own volumes, but the original's host folders and external volumes. */
  static void confirmClone(String clone, JsonNode backup, Predicate<String> agrees) {
    String original = backup.path("stack").asText();
    String shared =
        Stream.concat(
                backup.path("data").findValuesAsText("shared").stream(),
                backup.path("left_out").findValuesAsText("place").stream()
                    .filter(it -> it.startsWith("/")))
            .collect(Collectors.joining(", "));
    String question =
        "%s would share the live files of %s in %s. Continue?".formatted(clone, original, shared);
    if (!clone.equals(original) && !shared.isEmpty() && !agrees.test(Printable.of(question))) {
      throw new CliException(
          Cloudy.FAILED,
          Printable.of(
              "Nothing was restored. To let %s share %s, add --keep-shared."
                  .formatted(clone, shared)));
    }
  }

  /** Whoever restored the wrong one must find what was there before. */
  static void tellUndo(Cloudy cloudy, String stack, JsonNode job) {
    Instant begun = Instant.parse(job.path("begun").asText()).truncatedTo(ChronoUnit.SECONDS);
    for (JsonNode saved : cloudy.client().get(PATH).path("backups")) {
      if (saved.path("stack").asText().equals(stack)
          && !Instant.parse(saved.path("made").asText()).isBefore(begun)) {
        cloudy
            .out()
            .println(
                "To undo this restore: cloudy backup restore %s --replace"
                    .formatted(saved.path("id").asText()));
        return;
      }
    }
  }

  @Command(
      name = "node",
      description = {
        "Backs up the node: configuration, keys, accounts, catalogue, stack files and module state. Excludes stack data and large module data.",
        "Restore it with `cloudy restore`."
      })
  void node(
      @Parameters(
              paramLabel = "FILE",
              description = "A new file, such as cloudy-attic.tar.gz. It holds keys: keep it safe.")
          Path file,
      @Mixin ConfigOptions config) {
    try {
      AgentConfig read = config.files().load();
      Saved saved = NodeBackup.of(read, config.files().main(), cloudy.version(), Clock.systemUTC());
      long files =
          NodeBackup.write(
              read, saved, file, note -> cloudy.err().println(Printable.of(note.toString())));
      cloudy.print(
          Json.object().put("node", saved.node()).put("files", files).put("file", file.toString()),
          "Saved %s in %s (%d files). It holds keys and passwords: keep it where only you can read."
              .formatted(saved.node(), file, files));
    } catch (FileAlreadyExistsException e) {
      throw new CliException(
          Cloudy.WRONG_USE, "Could not save: " + file + " exists. Name a new file.");
    } catch (AccessDeniedException e) {
      throw new CliException(
          Cloudy.FAILED, "Could not save: no access to " + e.getMessage() + ". Run this as root.");
    } catch (IOException e) {
      throw new CliException(Cloudy.FAILED, "Could not save: " + e.getMessage() + ".");
    }
  }

  @Command(name = "rm", aliases = "remove", description = "Deletes a backup.")
  void remove(@Parameters(paramLabel = "ID", description = ID) String id) {
    cloudy.print(cloudy.client().delete(path(id)), "Deleted the backup " + id + ".");
  }

  @Command(name = "schedules", description = "Lists the scheduled backups.")
  void schedules() {
    JsonNode answer = cloudy.client().get(SCHEDULES);
    Table table =
        cloudy.table(answer, "STACK", "DAY", "AT", "KEPT (DAYS/WEEKS/MONTHS)", "LAST", "PROBLEM");
    Map<String, String> unreadable = new TreeMap<>();
    answer
        .path("unreadable")
        .forEach(it -> unreadable.put(it.path("stack").asText(), it.path("problem").asText()));
    for (JsonNode schedule : answer.path("schedules")) {
      table.add(
          schedule.path("stack").asText(),
          schedule.path("day").asText("every day"),
          schedule.path("at").asText(),
          schedule.path("daily").asText()
              + "/"
              + schedule.path("weekly").asText()
              + "/"
              + schedule.path("monthly").asText(),
          schedule.path("last").asText(),
          Objects.requireNonNullElse(
              unreadable.remove(schedule.path("stack").asText()),
              schedule.path("problem").asText()));
    }
    unreadable.forEach((stack, problem) -> table.add(stack, "never", "", "", "", problem));
    table.print();
  }

  @Command(
      name = "schedule",
      description = {
        "Sets a stack's backup schedule and retention (default: nightly).",
        "Stacks with data are backed up every night automatically, unless you turn that off."
      })
  void schedule(
      @Parameters(paramLabel = "STACK", arity = "0..1", description = StackActions.STACK_NAME)
          Optional<String> stack,
      @Option(names = "--all", description = "All stacks whose schedule is still undecided.")
          boolean all,
      @Option(
              names = "--at",
              paramLabel = "HH:MM",
              description = "Time of day (default: a time at night that the node chooses).")
          Optional<String> at,
      @Option(
              names = "--day",
              paramLabel = "DAY",
              description = "Day of a weekly backup, such as sunday.")
          Optional<String> day,
      @Option(
              names = "--daily",
              paramLabel = "N",
              description = "The number of daily backups to keep.")
          Optional<Integer> daily,
      @Option(
              names = "--weekly",
              paramLabel = "N",
              description = "The number of weekly backups to keep.")
          Optional<Integer> weekly,
      @Option(
              names = "--monthly",
              paramLabel = "N",
              description = "The number of monthly backups to keep.")
          Optional<Integer> monthly) {
    if (at.isEmpty()) {
      if (day.isPresent() || daily.isPresent() || weekly.isPresent() || monthly.isPresent()) {
        throw new ParameterException(spec.commandLine(), "Specify a time too, such as --at 03:30");
      }
      choose(stack, all, true);
      return;
    }
    String name = one(stack, all);
    ObjectNode body = Json.object().put("at", at.get());
    day.ifPresent(text -> body.put("day", text));
    daily.ifPresent(number -> body.put("daily", number));
    weekly.ifPresent(number -> body.put("weekly", number));
    monthly.ifPresent(number -> body.put("monthly", number));
    JsonNode answer = cloudy.client().put(new RequestPath(SCHEDULES).at(name).toString(), body);
    cloudy.print(answer, "The stack " + name + " is backed up at " + at.get() + ".");
  }

  private String one(Optional<String> stack, boolean all) {
    if (all || stack.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "Specify a stack. To list them: cloudy stack ls");
    }
    return stack.get();
  }

  /** Says of one stack, or of all that wait for an answer, whether they are saved each night. */
  private void choose(Optional<String> stack, boolean all, boolean on) {
    ObjectNode body = Json.object().put("off", !on);
    boolean isOne = !all || stack.isPresent();
    if (isOne) {
      body.putArray("stacks").add(one(stack, all));
    }
    JsonNode answer = cloudy.client().post("/v1/backup-choices", body);
    if (cloudy.wantsJson()) {
      cloudy.printJson(answer);
    } else if (on) {
      schedules();
      boolean isSaved =
          cloudy.client().get(SCHEDULES).path("schedules").findValuesAsText("stack").stream()
              .anyMatch(name -> stack.filter(name::equals).isPresent());
      if (isOne && !isSaved) {
        cloudy.err().println("It is backed up as soon as it has data.");
      }
    } else {
      cloudy.out().println("They are no longer backed up automatically.");
    }
  }

  @Command(
      name = "unschedule",
      description = "Turns off a stack's scheduled backups, and keeps existing ones.")
  void unschedule(
      @Parameters(paramLabel = "STACK", arity = "0..1", description = StackActions.STACK_NAME)
          Optional<String> stack,
      @Option(names = "--all", description = "All stacks whose schedule is still undecided.")
          boolean all) {
    if (all) {
      choose(stack, all, false);
      return;
    }
    String name = one(stack, false);
    JsonNode answer = cloudy.client().delete(new RequestPath(SCHEDULES).at(name).toString());
    cloudy.print(answer, "The stack " + name + " is no longer backed up automatically.");
  }
}
