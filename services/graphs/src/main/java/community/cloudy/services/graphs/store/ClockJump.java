package community.cloudy.services.graphs.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;

/**
 * Takes a file over a jump of the clock. A round-robin file forgets its past when time goes far
 * ahead, and takes nothing after it went back. Nobody here knows which clock is right: so the file
 * follows each, and a copy from before stays beside it, from which it is filled at the next jump.
 */
final class ClockJump {
  /** What the copy has after the file's name. */
  static final String ENDING = ".before-jump";

  // Seconds. Less is an outage, or passes by itself.
  private static final long AHEAD = 86_400;
  private static final long BACK = 3_600;

  private ClockJump() {}

  /** Tells whether there is one between a file's last update and a reading. */
  static boolean isBefore(Instant reading, Head head) {
    long seconds = reading.getEpochSecond() - head.seconds();
    return seconds > AHEAD || seconds < -BACK;
  }

  /** Makes a file ready for a reading of that time. */
  static void follow(Path path, Instant reading) throws IOException {
    Path copy = path.resolveSibling(path.getFileName() + ENDING);
    try (RrdFile file = RrdFile.write(path)) {
      Layout layout = file.head().layout();
      long begin = Math.max(0, reading.getEpochSecond() - layout.step());
      if (begin > file.head().seconds() && Files.notExists(copy)) {
        Files.copy(path, copy);
        return;
      }
      Merge merge = new Merge(Head.create(layout, begin)).add(file);
      // What one wrong clock left must not take the place of the good copy when another follows.
      if (2 * file.known(0) >= add(copy, merge)) {
        Files.copy(path, copy, StandardCopyOption.REPLACE_EXISTING);
      }
      merge.write(path);
    }
  }

  /** Returns how many of the copy's finest values are known. */
  private static long add(Path copy, Merge merge) throws IOException {
    if (Files.notExists(copy)) {
      return 0;
    }
    try (RrdFile before = RrdFile.read(copy)) {
      merge.add(before);
      return before.known(0);
    } catch (BadFileException e) {
      return 0; // The power failed while it was made.
    }
  }
}
