package community.cloudy.services.spi.workload;

import community.cloudy.containers.process.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All processes of a group; Java knows no signals to them, so a program sends these. */
final class ProcessGroup {
  private static final Logger log = LoggerFactory.getLogger(ProcessGroup.class);
  private static final Duration AT_MOST = Duration.ofSeconds(5);
  private static final int SAID = 1024;

  private ProcessGroup() {}

  /**
   * Sends {@code signal} to the group that {@code leader} leads or led; none may be left.
   *
   * @param runs whether the leader still does
   */
  static void signal(String signal, long leader, boolean runs) {
    if (!runs && ProcessHandle.of(leader).isPresent()) {
      // The kernel gives the number to others once all of the group are gone.
      return;
    }
    try {
      Command.run(
          Command.signalGroup(signal, leader),
          Map.of("PATH", "/usr/bin:/bin", "LANG", "C"),
          Path.of("/"),
          AT_MOST,
          SAID);
    } catch (IOException e) {
      log.error("Could not signal processes group={} signal={}", leader, signal, e);
    }
  }
}
