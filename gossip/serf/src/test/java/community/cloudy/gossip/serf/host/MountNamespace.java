package community.cloudy.gossip.serf.host;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A copy of the test's mounts, kept by a process that ends when its input does. */
public final class MountNamespace implements AutoCloseable {
  private final Process keeper;

  private MountNamespace(Process keeper) {
    this.keeper = keeper;
  }

  /** Makes one and runs a shell script in it, whose arguments begin at {@code $0}. */
  public static MountNamespace after(String script, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("unshare", "--mount", "sh", "-c"));
    command.add(script + " && echo here && read -r over");
    command.addAll(List.of(arguments));
    Process keeper =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    BufferedReader said = keeper.inputReader();
    if (!"here".equals(said.readLine())) {
      throw new IOException(command + " failed");
    }
    return new MountNamespace(keeper);
  }

  /** Returns what stands before a command to run it there. */
  public List<String> enter() {
    return List.of("nsenter", "--mount=/proc/" + keeper.pid() + "/ns/mnt");
  }

  @Override
  public void close() throws IOException {
    keeper.getOutputStream().close();
    try {
      if (!keeper.waitFor(60, TimeUnit.SECONDS)) {
        keeper.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      keeper.destroyForcibly();
    }
  }
}
