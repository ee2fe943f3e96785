package community.cloudy.containers.backup;

import community.cloudy.containers.process.Command;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs restic as the agent, on a repository of this node's disks.
 *
 * @param program restic
 * @param repository its folder
 * @param key the file of its password
 * @param work where restic may keep what it needs for a moment
 */
record Restic(Path program, Path repository, Path key, Path work) {
  private static final int MOST_TEXT = 64 << 20;
  private static final int MOST_ERRORS = 64 * 1024;
  private static final long SMALL_KIB = 2 << 20;

  /** Returns its variables: a small box gives it one thread, which halves the memory it takes. */
  static Map<String, String> variables(String repository, String key, String work) {
    Map<String, String> variables = new TreeMap<>();
    variables.put("RESTIC_REPOSITORY", repository);
    variables.put("RESTIC_PASSWORD_FILE", key);
    // A fast disk is full within seconds, and whoever watches it hears of each step.
    variables.put("RESTIC_PROGRESS_FPS", "4");
    variables.put("TMPDIR", work);
    variables.put("HOME", work);
    variables.put("TZ", "UTC");
    variables.putAll(thrifty());
    return variables;
  }

  /** Returns what has a restic take little memory. */
  static Map<String, String> thrifty() {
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

  /** Runs it to its end, and returns what it says. */
  String run(String... arguments) throws IOException {
    try (InputStream said = output(arguments)) {
      byte[] text = said.readNBytes(MOST_TEXT);
      if (text.length == MOST_TEXT) {
        throw new IOException("restic says too much");
      }
      return new String(text, StandardCharsets.UTF_8);
    }
  }

  /**
   * Returns what it writes, as it comes. The end is an {@link IOException} if restic does not end
   * well. To be closed, which ends restic.
   */
  InputStream output(String... arguments) throws IOException {
    checkProgram();
    List<String> argv = new ArrayList<>(List.of(program.toString(), "--no-cache"));
    argv.addAll(List.of(arguments));
    return start(argv);
  }

  /** Returns its output and its errors in the same way, line by line. */
  BufferedReader messages(String... arguments) throws IOException {
    checkProgram();
    List<String> argv =
        new ArrayList<>(
            List.of("/bin/sh", "-c", "exec \"$@\" 2>&1", "sh", program.toString(), "--no-cache"));
    argv.addAll(List.of(arguments));
    return new BufferedReader(new InputStreamReader(start(argv), StandardCharsets.UTF_8));
  }

  /** Runs a shell's script that uses restic to its good end. */
  void script(String script, String... arguments) throws IOException {
    List<String> argv = new ArrayList<>(List.of("/bin/sh", "-euc", script, "sh"));
    argv.addAll(List.of(arguments));
    try (InputStream said = start(argv)) {
      said.transferTo(OutputStream.nullOutputStream());
    }
  }

  private InputStream start(List<String> command) throws IOException {
    List<String> arguments = command.subList(1, command.size());
    List<String> argv = new ArrayList<>(Command.GENTLY);
    Path errors = Files.createTempFile(work, "restic-", ".errors");
    Optional<Path> odd = odd(arguments);
    odd.ifPresent(list -> argv.addAll(List.of("xargs", "--null", "--arg-file=" + list)));
    argv.add(command.get(0));
    if (odd.isEmpty()) {
      argv.addAll(arguments);
    }
    ProcessBuilder builder =
        new ProcessBuilder(argv).directory(work.toFile()).redirectError(errors.toFile());
    builder.environment().clear();
    builder.environment().putAll(variables(repository.toString(), key.toString(), work.toString()));
    builder.environment().put("PATH", "/usr/bin:/bin");
    builder.environment().put("LC_ALL", "C.UTF-8");
    try {
      return new Output(builder.start(), errors, odd);
    } catch (IOException e) {
      Files.deleteIfExists(errors);
      if (odd.isPresent()) {
        Files.deleteIfExists(odd.get());
      }
      throw e;
    }
  }

  /**
   * Returns a list of arguments that Java cannot hand over as they are: names that are no UTF-8.
   */
  private Optional<Path> odd(List<String> arguments) throws IOException {
    String all = String.join("\0", arguments);
    return RawName.isOdd(all)
        ? Optional.of(
            Files.write(Files.createTempFile(work, "restic-", ".names"), RawName.bytes(all)))
        : Optional.empty();
  }

  /** Says what to do where restic is missing: somebody removed it, or this is another box. */
  void checkProgram() throws IOException {
    if (!Files.isExecutable(program)) {
      throw new IOException("there is no " + program + ". Install it: apt-get install restic");
    }
  }

  private static final class Output extends FilterInputStream {
    private final Process process;
    private final Path errors;
    private final Optional<Path> odd;

    Output(Process process, Path errors, Optional<Path> odd) {
      super(process.getInputStream());
      this.process = process;
      this.errors = errors;
      this.odd = odd;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      int read = in.read(buffer, from, length);
      if (read < 0 && process.onExit().join().exitValue() != 0) {
        throw new IOException(reason());
      }
      return read;
    }

    private String reason() throws IOException {
      try (InputStream said = Files.newInputStream(errors)) {
        return Restic.reason(new String(said.readNBytes(MOST_ERRORS), StandardCharsets.UTF_8));
      }
    }

    @Override
    public void close() throws IOException {
      process.destroyForcibly();
      super.close();
      Files.deleteIfExists(errors);
      if (odd.isPresent()) {
        Files.deleteIfExists(odd.get());
      }
    }
  }

  /** Returns what of its errors says most. */
  static String reason(String errors) {
    List<String> lines =
        errors
            .lines()
            .map(line -> line.replaceAll("\\p{Cntrl}", " ").strip())
            // Of a Go stack trace only the lines before it say something.
            .takeWhile(
                line ->
                    !line.matches(
                        "(github\\.com|golang\\.org|runtime|main)[./]\\S+|goroutine [0-9]+ .*"))
            .filter(line -> !line.isEmpty())
            .toList();
    return lines.stream()
        .filter(line -> line.startsWith("Fatal: "))
        .findFirst()
        .map(line -> line.substring(7))
        .map(
            line ->
                line.startsWith("wrong password")
                    ? line
                        + ". For the backups of an earlier box, take its recovery sheet: cloudy backup unlock"
                    : line)
        .orElse(lines.isEmpty() ? "restic failed" : lines.get(lines.size() - 1));
  }
}
