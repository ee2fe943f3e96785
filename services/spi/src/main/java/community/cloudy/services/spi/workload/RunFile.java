package community.cloudy.services.spi.workload;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which process an agent has started, for the next agent: {@code PID START COMMAND}. The start
 * tells it from another that has got its number. That date moves when the clock is set, as on a box
 * without a battery: so a file beside it has the start as the kernel counts it.
 */
record RunFile(Path path) {
  private static final int MOST = 2048;
  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
  // Of the fields after the program's name: see proc(5).
  private static final int START_TICKS = 19;
  private static final Pattern LINE =
      Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) ([0-9a-f]{64})\n");

  /**
   * What is written there.
   *
   * @param pid of the process
   * @param start milliseconds since 1970
   * @param command the hash of its arguments
   * @param sinceBoot which boot, and how long after it; empty if an older version started it
   */
  record Entry(long pid, long start, String command, Optional<String> sinceBoot) {
    /** Returns the process, if it still runs. */
    Optional<ProcessHandle> process() {
      return ProcessHandle.of(pid)
          .filter(ProcessHandle::isAlive)
          .filter(
              handle ->
                  startOf(handle) == start
                      || (sinceBoot.isPresent() && sinceBoot.equals(sinceBootOf(pid))));
    }
  }

  private static long startOf(ProcessHandle handle) {
    return handle.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }

  private static Optional<String> sinceBootOf(long pid) {
    return text(Path.of("/proc", Long.toString(pid), "stat"))
        .map(stat -> stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1))
        .filter(fields -> fields.length > START_TICKS)
        .flatMap(fields -> text(BOOT).map(boot -> pid + " " + fields[START_TICKS] + " " + boot));
  }

  private static Optional<String> text(Path file) {
    try {
      return Optional.of(new String(SafeFile.read(file, MOST), StandardCharsets.US_ASCII));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Path beside() {
    return path.resolveSibling(path.getFileName() + ".boot");
  }

  /** Returns those there are in a folder. */
  static List<RunFile> in(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".run")).map(RunFile::new).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  Optional<Entry> read() {
    return text(path)
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .map(
            line ->
                new Entry(
                    Long.parseLong(line.group(1)),
                    Long.parseLong(line.group(2)),
                    line.group(3),
                    text(beside())));
  }

  /** Root must not end a process for a file whose owner could not. */
  boolean mayEnd(ProcessHandle process) {
    try {
      String owner = Files.getOwner(path).getName();
      String user = "\nUid:\t" + Files.getAttribute(path, "unix:uid") + "\t";
      Path status = Path.of("/proc", Long.toString(process.pid()), "status");
      return owner.equals("root")
          || Files.readString(status, StandardCharsets.ISO_8859_1).contains(user);
    } catch (IOException e) {
      return false;
    }
  }

  void write(ProcessHandle process, String command) {
    String line = "%d %d %s\n".formatted(process.pid(), startOf(process), command);
    try {
      String sinceBoot = sinceBootOf(process.pid()).orElse("");
      SafeFile.write(beside(), sinceBoot.getBytes(StandardCharsets.US_ASCII), "rw-------");
      SafeFile.write(path, line.getBytes(StandardCharsets.US_ASCII), "rw-------");
    } catch (IOException e) {
      process.destroyForcibly();
      throw new ServiceException(Code.FAILED, Message.of("not-written-make-room", path, e), e);
    }
  }

  static String hash(List<String> argv) {
    return Sha256.of(String.join("\0", argv).getBytes(StandardCharsets.UTF_8));
  }
}
