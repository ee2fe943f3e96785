package community.cloudy.containers.restic;

import community.cloudy.base.Message;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The one way to launch restic: as the agent, or as root in the helper container.
 *
 * @param program where restic is on this box
 */
public record ResticRunner(Path program) {
  private static final long SMALL_KIB = 2 << 20;

  /** The helper container has the box's /usr, and any other program under this name. */
  private static final String MOUNTED = "/restic";

  /**
   * Returns restic ready to start as the agent, at low priority. It dies with the agent.
   *
   * @param variables name the repository and its password; other users cannot read them
   * @param work where it may keep temporary files
   * @param argumentFile has further arguments, separated by NUL, that are not UTF-8
   */
  public ProcessBuilder process(
      List<String> arguments, Optional<Path> argumentFile, Map<String, String> variables, Path work)
      throws IOException {
    requireInstalled();
    List<String> argv = new ArrayList<>(Command.GENTLY);
    argumentFile.ifPresent(file -> argv.addAll(List.of("xargs", "--null", "--arg-file=" + file)));
    argv.add(program.toString());
    argv.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(argv).directory(work.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment(variables, work.toString()));
    return builder;
  }

  /** Returns what a helper container needs to run it, with {@code folders} mounted. */
  public Tools tools(Map<String, Path> folders, Map<String, String> variables, String work) {
    Map<String, Path> mounts = new TreeMap<>(folders);
    if (!program.startsWith("/usr")) {
      mounts.put(MOUNTED, program);
    }
    return new Tools(mounts, environment(variables, work));
  }

  /** Returns the command that runs it in such a container. */
  public List<String> inContainer(String... arguments) {
    String path = program.startsWith("/usr") ? program.toString() : MOUNTED;
    return Stream.concat(Stream.of(path, "--no-cache"), Stream.of(arguments)).toList();
  }

  /**
   * Returns the same for work that an app waits for: unless the box is small, it trades memory for
   * time.
   */
  public List<String> urgentlyInContainer(String... arguments) {
    Stream<String> faster =
        quick().entrySet().stream()
            .flatMap(it -> Stream.of("env", it.getKey() + "=" + it.getValue()));
    return Stream.concat(faster, inContainer(arguments).stream()).toList();
  }

  /** Says what to do if restic is missing: somebody removed it, or this is another box. */
  public void requireInstalled() throws IOException {
    if (!Files.isExecutable(program)) {
      throw new IOException(Message.of("restic-missing", program).toString());
    }
  }

  private static Map<String, String> environment(Map<String, String> variables, String work) {
    Map<String, String> all = new TreeMap<>(thrifty());
    all.putAll(
        Map.of(
            "PATH",
            "/usr/bin:/bin",
            "LC_ALL",
            "C.UTF-8",
            "TZ",
            "UTC",
            "HOME",
            work,
            "TMPDIR",
            work));
    all.putAll(variables);
    return all;
  }

  /** Returns the variables that trade memory for time; none on a small box. */
  public static Map<String, String> quick() {
    return memoryKib() < SMALL_KIB ? Map.of() : Map.of("GOGC", "100");
  }

  /** Returns the variables that save memory: on a small box one thread halves it. */
  public static Map<String, String> thrifty() {
    return memoryKib() < SMALL_KIB ? Map.of("GOGC", "25", "GOMAXPROCS", "1") : Map.of("GOGC", "25");
  }

  private static long memoryKib() {
    try {
      return Files.readAllLines(Path.of("/proc/meminfo")).stream()
          .filter(line -> line.startsWith("MemTotal:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
          .findFirst()
          .orElse(SMALL_KIB);
    } catch (IOException e) {
      return SMALL_KIB;
    }
  }
}
