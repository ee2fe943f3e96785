package community.cloudy.containers.engine;

import java.util.List;
import java.util.Map;

/**
 * Reads from the signal masks of a container's processes whether its stop signal has any effect.
 */
final class StopSignal {
  static final String PS_ARGUMENTS = "-eo pid,ppid,caught,blocked,ignored,comm";

  private static final Map<String, Integer> NUMBERS =
      Map.of("", 15, "15", 15, "TERM", 15, "INT", 2, "QUIT", 3);

  private StopSignal() {}

  /** Tells whether it certainly has none; {@code first} is the host's number of PID 1. */
  static boolean isIgnored(String signal, String first, List<List<String>> processes) {
    Integer number = NUMBERS.get(signal.replaceFirst("^SIG", ""));
    List<String> main =
        processes.stream().filter(it -> it.get(0).equals(first)).findFirst().orElse(List.of());
    if (number == null || main.size() < 6) {
      return false;
    }
    // These pass signals on. They use sigwait, which no mask shows.
    if (main.get(5).matches(".*(init|tini|catatonit).*")) {
      List<List<String>> children =
          processes.stream().filter(it -> it.get(1).equals(first)).toList();
      return !children.isEmpty() && children.stream().allMatch(it -> has(it.get(4), number));
    }
    // The kernel drops a signal for PID 1 unless that handles or blocks it.
    return !has(main.get(2), number) && !has(main.get(3), number);
  }

  private static boolean has(String hexMask, int signal) {
    int at = hexMask.length() - 1 - (signal - 1) / 4;
    return at >= 0 && (Character.digit(hexMask.charAt(at), 16) & (1 << ((signal - 1) % 4))) != 0;
  }
}
