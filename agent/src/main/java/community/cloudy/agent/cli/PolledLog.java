package community.cloudy.agent.cli;

import community.cloudy.services.spi.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Follows a log of which the agent tells the last lines alone. */
final class PolledLog {
  private static final int WINDOW = 500;

  private final Cloudy cloudy;
  private final String path;

  PolledLog(Cloudy cloudy, String path) {
    this.cloudy = cloudy;
    this.path = path;
  }

  /** Prints so many of the last lines, and then each second those that are new; never returns. */
  void follow(int first) throws InterruptedException {
    int window = Math.max(WINDOW, first);
    List<String> before = last(window);
    print(before.subList(Math.max(0, before.size() - Math.max(0, first)), before.size()));
    while (true) {
      TimeUnit.SECONDS.sleep(1);
      List<String> now = last(window);
      print(added(before, now));
      before = now;
    }
  }

  private List<String> last(int count) {
    List<String> lines = new ArrayList<>();
    cloudy
        .client()
        .get(path + "?lines=" + count)
        .path("lines")
        .forEach(it -> lines.add(it.asText()));
    return lines;
  }

  private void print(List<String> lines) {
    lines.forEach(line -> cloudy.printLine(Json.object().put("line", line), line));
  }

  /** Returns what comes in {@code now} after the end of {@code before}. */
  static List<String> added(List<String> before, List<String> now) {
    int same = Math.min(before.size(), now.size());
    while (!before.subList(before.size() - same, before.size()).equals(now.subList(0, same))) {
      same--;
    }
    return now.subList(same, now.size());
  }
}
