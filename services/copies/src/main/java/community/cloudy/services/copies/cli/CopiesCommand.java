package community.cloudy.services.copies.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.services.copies.store.Store;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.FollowedJob;
import community.cloudy.services.spi.cli.RequestPath;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.cli.Terminal;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Keeps copies of backups at neighbours, and gives neighbours room for theirs. */
@Command(
    name = "offsite",
    aliases = "copies",
    description = "Manages encrypted off-site backups, and storage for neighbours' backups.",
    synopsisSubcommandLabel =
        "[ls|ask|add|leave|now|check|trial|fetch|sheet|requests|allow|refuse|bring-back]")
public final class CopiesCommand implements Runnable {
  private static final String NODE_NAME = "The node's name, as shown by cloudy members.";
  private static final String PATH = "/v1/modules/copies";
  private static final String NEIGHBOURS = PATH + "/neighbours";
  private static final String GUESTS = PATH + "/guests";
  private static final int SHORT_ID = 8;

  private final Terminal cloudy;

  public CopiesCommand(Terminal cloudy) {
    this.cloudy = cloudy;
  }

  /** Shows what is where, and what of it was proved. */
  @Override
  public void run() {
    JsonNode answer = cloudy.client().get(PATH + "/copies");
    Table table = cloudy.table(answer, "NEIGHBOUR", "COPY OF", "AS OF", "SIZE", "SENT");
    for (JsonNode neighbour : answer.path("neighbours")) {
      for (JsonNode copy : neighbour.path("copies")) {
        table.add(
            neighbour.path("node").asText(),
            copy.path("name").asText(),
            copy.path("made").asText(),
            Size.text(copy.path("bytes").asLong()),
            Size.text(copy.path("sent").asLong()));
      }
    }
    table.print();
    cloudy.say("");
    answer.path("neighbours").forEach(neighbour -> cloudy.say(CopiesCommand.about(neighbour)));
    trials(answer);
    for (JsonNode stack : answer.path("unsaved")) {
      cloudy.say(
          "%1$s: there is no backup to copy. Schedule one: cloudy backup schedule %1$s --at 03:30"
              .formatted(stack.asText()));
    }
    if (answer.path("neighbours").isEmpty()) {
      cloudy.say("No neighbour was asked. See who offers storage: cloudy services --type copies");
    }
    List<String> taken = answer.path("neighbours").findValuesAsText("node");
    String name = "usb";
    for (int number = 2; taken.contains(name); number++) {
      name = "usb" + number;
    }
    for (JsonNode disk : pluggedIn(answer)) {
      cloudy.say(
          "A disk is plugged in: %s, with %s free. To back up to it too: cloudy offsite add %s"
              .formatted(
                  disk.path("folder").asText(), Size.text(disk.path("free").asLong()), name));
    }
    if (!answer.path("doing").asText().isEmpty()) {
      cloudy.say("Now: " + answer.path("doing").asText());
    }
  }

  /** Returns the disks on USB that have no copies yet. */
  private List<JsonNode> pluggedIn(JsonNode copies) {
    List<String> used = new ArrayList<>();
    for (JsonNode place : copies.path("neighbours")) {
      String address = place.path("address").asText();
      // Another disk may be at the folder of one that is away.
      if (!place.path("unplugged").asBoolean()) {
        used.add(address);
      }
    }
    List<JsonNode> disks = new ArrayList<>();
    cloudy.client().get("/v1/disks").path("disks").forEach(disks::add);
    disks.removeIf(disk -> used.contains(disk.path("folder").asText()));
    return disks;
  }

  private String onlyDisk() {
    List<JsonNode> disks = pluggedIn(cloudy.client().get(PATH + "/copies"));
    if (disks.size() == 1) {
      return disks.get(0).path("folder").asText();
    }
    throw new CliException(
        Terminal.WRONG_USE,
        disks.isEmpty()
            ? "No unused USB disk is plugged in. Specify a folder."
            : "Several disks are plugged in. Name one of them: "
                + disks.stream()
                    .map(disk -> disk.path("folder").asText())
                    .collect(Collectors.joining(", ")));
  }

  private static String about(JsonNode neighbour) {
    List<String> words = new ArrayList<>();
    switch (neighbour.path("said").asText()) {
      case "waits" -> words.add("its owner has not answered yet");
      case "ended" -> words.add("the agreement has ended; its backups can still be fetched");
      case "no" -> words.add("no longer offers storage");
      default -> {
        String used = Size.text(neighbour.path("used").asLong());
        long room = neighbour.path("room").asLong();
        words.add(
            room < Store.State.ENDLESS
                ? used + " of " + Size.text(room) + " used"
                : used + " used");
        words.add(
            neighbour.has("proved")
                ? "fully verified since " + neighbour.path("proved").asText()
                : "%d of 30 parts verified, the others not yet"
                    .formatted(neighbour.path("parts_read").asInt()));
      }
    }
    if (neighbour.has("damaged_at")) {
      words.add(neighbour.path("damaged_at").asText() + ": " + neighbour.path("damage").asText());
    }
    if (!neighbour.path("problem").asText().isEmpty()) {
      words.add("last attempt: " + neighbour.path("problem").asText());
    }
    return neighbour.path("node").asText() + ": " + String.join("; ", words);
  }

  private void trials(JsonNode answer) {
    List<String> tried = new ArrayList<>();
    for (JsonNode trial : answer.path("trials")) {
      String stack = trial.path("stack").asText();
      String problem = trial.path("problem").asText();
      tried.add(stack);
      cloudy.say(
          problem.isEmpty()
              ? "%s: %s its copy of %s at %s in %s, tried %s"
                  .formatted(
                      stack,
                      trial.path("only_read").asBoolean() ? "read" : "started from",
                      trial.path("made").asText(),
                      trial.path("neighbour").asText(),
                      seconds(trial.path("took").asText()),
                      trial.path("at").asText())
              : "%s: %s from its copy: %s"
                  .formatted(
                      stack,
                      trial.path("possible").asBoolean() ? "did not start" : "cannot be tried",
                      problem));
      if (!trial.path("limits").asText().isEmpty()) {
        cloudy.say("  " + trial.path("limits").asText());
      }
    }
    for (JsonNode neighbour : answer.path("neighbours")) {
      for (JsonNode copy : neighbour.path("copies")) {
        String name = copy.path("name").asText();
        if (!copy.path("node").asBoolean() && !tried.contains(name)) {
          tried.add(name);
          cloudy.say(name + ": no restore test yet. Run one: cloudy offsite trial " + name);
        }
      }
    }
  }

  private static String seconds(String took) {
    return Long.parseLong(took.replaceAll("\\D", "")) / 1000 + " s";
  }

  private static String at(String path, String node) {
    return new RequestPath(path).at(node).toString();
  }

  @Command(
      name = "ask",
      description = "Requests a quota from a neighbour, whose owner approves it once.")
  void ask(
      @Parameters(paramLabel = "NODE", description = "The neighbour.") String node,
      @Parameters(
              paramLabel = "ROOM",
              arity = "0..1",
              description = "The requested quota, such as 10g.")
          Optional<String> room) {
    ObjectNode body = Json.object().put("node", node);
    room.ifPresent(text -> body.put("room", text));
    cloudy.print(
        cloudy.client().post(NEIGHBOURS, body),
        "Asked %s. Its owner approves with: cloudy offsite allow THIS-NODE 10g".formatted(node));
  }

  @Command(name = "add", description = "Adds a disk or an rclone remote as a backup destination.")
  void add(
      @Parameters(paramLabel = "NAME", description = "What to call it, such as usb.") String name,
      @Parameters(
              paramLabel = "FOLDER",
              arity = "0..1",
              description =
                  "A folder, such as /media/usb, or an rclone remote, such as rclone:nas:backups (default: the connected USB disk). Other files there are untouched.")
          Optional<String> where) {
    String folder = where.orElseGet(this::onlyDisk);
    JsonNode answer =
        cloudy
            .client()
            .post(PATH + "/disks", Json.object().put("name", name).put("folder", folder));
    cloudy.print(
        answer,
        "Backups are copied to %s within ten minutes. To start now: cloudy offsite now"
            .formatted(folder));
  }

  @Command(
      name = "leave",
      description =
          "Stops uploading to a neighbour. Existing backups stay until its owner deletes them.")
  void leave(@Parameters(paramLabel = "NODE", description = NODE_NAME) String node) {
    JsonNode answer = cloudy.client().delete(at(NEIGHBOURS, node), Json.object());
    cloudy.print(answer, "Stopped uploading backups to " + node + ".");
  }

  @Command(
      name = "now",
      description = "Uploads pending backups now, ignoring this node's upload hours.")
  void now() {
    follow(cloudy.client().post(PATH + "/now", Json.object()));
  }

  @Command(
      name = "check",
      description =
          "Verifies all backups at a neighbour. A thirtieth is verified automatically each day.")
  void check(@Parameters(paramLabel = "NODE", description = NODE_NAME) String node) {
    follow(cloudy.client().post(at(NEIGHBOURS, node) + "/check", Json.object()));
  }

  @Command(
      name = "trial",
      description =
          "Runs an isolated restore test of a stack. This also runs automatically each month.")
  void trial(
      @Parameters(paramLabel = "STACK", description = "The stack's name, as shown by cloudy apps.")
          String stack) {
    follow(cloudy.client().post(PATH + "/trials", Json.object().put("stack", stack)));
  }

  @Command(name = "ls", description = "Lists all off-site backups, including older ones.")
  void list(
      @Parameters(paramLabel = "STACK", arity = "0..1", description = "Only those of a stack.")
          Optional<String> stack) {
    JsonNode answer = cloudy.client().get(PATH + "/copies/all");
    Table table = cloudy.table(answer, "COPY OF", "NEIGHBOUR", "AS OF", "SIZE", "ID");
    for (JsonNode copy : answer.path("copies")) {
      String name = copy.path("name").asText();
      if (stack.isEmpty() || (stack.get().equals(name) && !copy.path("node").asBoolean())) {
        table.add(
            name,
            copy.path("neighbour").asText(),
            copy.path("made").asText(),
            copy.has("bytes") ? Size.text(copy.path("bytes").asLong()) : "",
            copy.path("id").asText().substring(0, SHORT_ID));
      }
    }
    table.print();
  }

  @Command(
      name = "fetch",
      description = "Downloads a stack's off-site backup into the local backups.")
  void fetch(
      @Parameters(paramLabel = "NODE", description = NODE_NAME) String node,
      @Parameters(paramLabel = "STACK", description = "The name of the stack that was backed up.")
          String stack,
      @Option(
              names = "--as-of",
              paramLabel = "DATE",
              description =
                  "A backup's ID, or a date (such as 2026-12-01) or time to get the newest backup up to then.")
          Optional<String> asOf) {
    ObjectNode body = Json.object().put("stack", stack);
    asOf.ifPresent(text -> body.put("as_of", text));
    follow(cloudy.client().post(at(NEIGHBOURS, node) + "/fetch", body));
  }

  /** Waits for work that was begun, and prints what came of it. */
  private void follow(JsonNode begun) {
    JsonNode job = new FollowedJob(cloudy).await(begun);
    if (cloudy.wantsJson()) {
      cloudy.printJson(job);
    } else {
      job.path("result").path("said").asText().lines().forEach(cloudy::say);
    }
    if (!job.path("result").path("lacking").isEmpty()) {
      throw new CliException(Terminal.FAILED, "Some backups were not uploaded.");
    }
  }

  @Command(
      name = "sheet",
      description =
          "Prints the recovery sheet, which you need to restore a lost box. It is secret.")
  void sheet(
      @Option(
              names = "--parts",
              description = "Three parts of the key for three people; any two of them suffice.")
          boolean parts) {
    if (parts) {
      JsonNode answer = cloudy.client().post(PATH + "/sheet/parts", Json.object());
      if (cloudy.wantsJson()) {
        cloudy.printJson(answer);
      } else {
        answer.path("parts").forEach(part -> cloudy.say(part.asText()));
      }
      return;
    }
    JsonNode answer = cloudy.client().post(PATH + "/sheet", Json.object());
    if (cloudy.wantsJson()) {
      cloudy.printJson(answer);
    } else {
      answer.path("text").asText().lines().forEach(cloudy::say);
      if (Optional.ofNullable(System.console()).isPresent()) {
        List<String> squares = new ArrayList<>();
        answer.path("squares").forEach(row -> squares.add(row.asText()));
        HalfBlocks.of(squares).forEach(cloudy.out()::println);
      }
    }
  }

  @Command(name = "requests", description = "Lists quotas and pending requests.")
  void requests() {
    JsonNode answer = cloudy.client().get(GUESTS);
    Table table = cloudy.table(answer, "NODE", "STATE", "ROOM", "TAKEN", "LAST COPY", "KEY");
    for (JsonNode request : answer.path("requests")) {
      long room = request.path("room").asLong();
      table.add(
          request.path("node").asText(),
          request.path("known").asBoolean() ? "asks" : "asks; its name is not verified",
          room == 0 ? "" : Size.text(room),
          "",
          "",
          request.path("key").asText().substring(0, 16));
    }
    for (JsonNode guest : answer.path("guests")) {
      String last = guest.path("last").asText();
      table.add(
          guest.path("node").asText(),
          "approved",
          Size.text(guest.path("room").asLong()),
          Size.text(guest.path("used").asLong()),
          last.startsWith("1970") ? "none yet" : last,
          guest.path("key").asText().substring(0, 16));
    }
    table.print();
  }

  @Command(name = "allow", description = "Approves a node's request, or changes its quota.")
  void allow(
      @Parameters(paramLabel = "NODE", description = "Its name, or the beginning of its key.")
          String node,
      @Parameters(paramLabel = "ROOM", description = "The quota, such as 10g.") String room) {
    JsonNode answer =
        cloudy.client().post(GUESTS, Json.object().put("node", node).put("room", room));
    cloudy.print(answer, "%s may keep %s here.".formatted(node, room));
  }

  @Command(name = "refuse", description = "Rejects a node's request, or withdraws its quota.")
  void refuse(
      @Parameters(paramLabel = "NODE", description = NODE_NAME) String node,
      @Option(
              names = "--delete-copies",
              description = "Permanently deletes the node's backups stored here.")
          boolean delete) {
    boolean asks = false;
    for (JsonNode request : cloudy.client().get(GUESTS).path("requests")) {
      asks |= request.path("node").asText().equalsIgnoreCase(node);
    }
    if (!asks && !delete) {
      throw new CliException(
          Terminal.WRONG_USE,
          node + " has backups here, which would be lost. To delete them, add --delete-copies.");
    }
    JsonNode answer = cloudy.client().delete(at(GUESTS, node), Json.object());
    cloudy.print(answer, node + " has no quota here.");
  }

  @Command(
      name = "bring-back",
      description = "Undeletes the backups that a node removed here in the last 30 days.")
  void bringBack(@Parameters(paramLabel = "NODE", description = NODE_NAME) String node) {
    JsonNode answer = cloudy.client().post(at(GUESTS, node) + "/bring-back", Json.object());
    cloudy.print(answer, "Recovered %d files.".formatted(answer.path("files").asInt()));
  }
}
