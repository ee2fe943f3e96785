package community.cloudy.agent.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The memory of the machine, as Linux tells it.
 *
 * @param total bytes
 * @param available bytes that programs could have without anything being swapped
 */
public record Memory(long total, long available) {
  private static final Path FILE = Path.of("/proc/meminfo");
  private static final Pattern SIZE = Pattern.compile("(?m)^(VmSize|VmRSS):\\s+(\\d+) kB$");

  /**
   * Looks now.
   *
   * @throws IOException if the kernel does not tell
   */
  static Memory now() throws IOException {
    return parse(Files.readString(FILE));
  }

  static Memory parse(String meminfo) throws IOException {
    return new Memory(bytes(meminfo, "MemTotal"), bytes(meminfo, "MemAvailable"));
  }

  private static long bytes(String meminfo, String name) throws IOException {
    Matcher line =
        Pattern.compile("^" + name + ":\\s+([0-9]{1,15}) kB$", Pattern.MULTILINE).matcher(meminfo);
    if (!line.find()) {
      throw new IOException(FILE + " tells no " + name);
    }
    return Long.parseLong(line.group(1)) << 10;
  }

  /** Returns how much of the agent is in RAM, in bytes; 0 if the kernel does not tell. */
  public static long residentBytes() {
    return ofAgent().getOrDefault("VmRSS", 0L);
  }

  /** Reads sizes in bytes where the kernel tells them so, not in its pages: those differ by CPU. */
  public static Map<String, Long> ofAgent() {
    try {
      return SIZE.matcher(Files.readString(Path.of("/proc/self/status")))
          .results()
          .collect(
              Collectors.toMap(
                  line -> line.group(1), line -> Long.parseLong(line.group(2)) * 1024));
    } catch (IOException e) {
      return Map.of();
    }
  }
}
