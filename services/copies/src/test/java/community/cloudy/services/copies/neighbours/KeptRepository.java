package community.cloudy.services.copies.neighbours;

import community.cloudy.containers.backup.Form;
import community.cloudy.containers.backup.ResticBackups.Coming;
import community.cloudy.containers.backup.ResticBackups.Lent;
import community.cloudy.containers.backup.ResticBackups.Place;
import community.cloudy.containers.backup.ResticKey;
import community.cloudy.containers.backup.SavedStack;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node's restic repository of backups, and one for what comes back. Each backup has one file. */
final class KeptRepository {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern SNAPSHOT = Pattern.compile("\"id\":\"([0-9a-f]{64})\"");

  private static final String PASSWORD = "a password";

  private final Path folder;
  private final Path key;
  private final Map<String, Lent> saved = new ConcurrentHashMap<>();

  KeptRepository(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    key = Files.writeString(folder.resolve("key"), PASSWORD + "\n");
    init(kept(), EmptyRepository.OWN);
  }

  /** Makes a repository that opens at once, as the node's own does. */
  private static void init(Path repository, EmptyRepository empty) throws IOException {
    ResticKey quick = empty.key(PASSWORD);
    for (String name : List.of("data", "index", "keys", "locks", "snapshots")) {
      Files.createDirectories(repository.resolve(name));
    }
    Files.write(repository.resolve("config"), empty.config());
    Files.write(repository.resolve("keys").resolve(quick.name()), quick.bytes());
  }

  /** Returns where the node's own are. */
  Path kept() {
    return folder.resolve("kept");
  }

  /** Runs restic, and returns what it says. */
  private String output(Path repository, String... arguments) throws IOException {
    List<String> argv =
        new ArrayList<>(List.of(AtticAndCellar.RESTIC.toString(), "--no-cache", "--quiet"));
    argv.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(argv)
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("RESTIC_REPOSITORY", repository.toString());
    builder.environment().put("RESTIC_PASSWORD_FILE", key.toString());
    Process process = builder.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("restic " + arguments[0] + " failed");
    }
    return said;
  }

  private void restic(Path repository, String... arguments) throws IOException {
    String unused = output(repository, arguments);
  }

  /** Saves as the repository of backups does: the host is the stack, and the tag the ID. */
  SavedStack save(String stack, Instant made, byte[] content) throws IOException {
    String id = stack + "_" + ID.format(made);
    Files.write(folder.resolve(stack), content);
    String host = "--host=" + stack;
    String time = "--time=" + TIME.format(made);
    restic(kept(), "backup", host, "--tag=" + id, time, stack);
    String snapshot = snapshot(kept(), id);
    saved.put(id, new Lent(new Place(kept(), key), snapshot, stack, content.length));
    return new SavedStack(id, stack, made, 1, Form.REPOSITORY);
  }

  private String snapshot(Path repository, String id) throws IOException {
    Matcher found = SNAPSHOT.matcher(output(repository, "snapshots", "--json", "--tag=" + id));
    if (!found.find()) {
      throw new IOException("there is no snapshot of " + id);
    }
    return found.group(1);
  }

  /** Returns a backup that was saved. */
  Lent backup(String id) {
    return saved.get(id);
  }

  /** Has a backup copied into a new repository, and returns its content. */
  byte[] take(String id, Coming coming) throws IOException {
    Path back = Files.createTempDirectory(folder, "back");
    init(back, EmptyRepository.BACK);
    coming.copy(new Place(back, key), () -> {});
    String snapshot = snapshot(back, id);
    Path to = Files.createTempDirectory(folder, "restored");
    restic(back, "restore", snapshot, "--target=" + to);
    try (var files = Files.walk(to);
        InputStream in =
            Files.newInputStream(files.filter(Files::isRegularFile).findFirst().orElseThrow())) {
      return in.readAllBytes();
    }
  }
}
