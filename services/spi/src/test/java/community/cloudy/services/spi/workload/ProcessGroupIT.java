package community.cloudy.services.spi.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.process.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who is hit by what ends a workload's processes. */
final class ProcessGroupIT {
  private Process leader;

  @BeforeEach
  void startAGroup() throws IOException {
    leader = new ProcessBuilder("setsid", "sleep", "600").start();
    await().until(() -> group() == leader.pid());
  }

  @AfterEach
  void endIt() {
    leader.destroyForcibly();
  }

  /** Reads the group's number, the third after the name. */
  private long group() throws IOException {
    String stat = Files.readString(Path.of("/proc", Long.toString(leader.pid()), "stat"));
    return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ", 4)[2]);
  }

  @Test
  void aGroupIsSignalledWithoutAnyProgramButTheShell() throws Exception {
    ProcessBuilder signal = new ProcessBuilder(Command.signalGroup("TERM", leader.pid()));
    signal.environment().put("PATH", "/nonexistent");

    assertThat(signal.start().waitFor()).isZero();
    assertThat(leader.waitFor()).isEqualTo(128 + 15);
  }

  @Test
  void aGroupThatHasTheNumberOfOneThatIsGoneIsLeftAlone() throws Exception {
    ProcessGroup.signal("KILL", leader.pid(), false);
    assertThat(leader.isAlive()).isTrue();

    ProcessGroup.signal("TERM", leader.pid(), true);
    assertThat(leader.waitFor()).isEqualTo(128 + 15);
  }
}
