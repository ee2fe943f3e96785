package community.cloudy.containers;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;

/** Skips tests that this machine does not permit; root in a container may lack the right, too. */
public final class Privileges {
  private static final boolean NAMESPACES = mayUnshare();

  private Privileges() {}

  /** Skips the test unless it may make namespaces and mount file systems. */
  public static void needNamespaces() {
    assumeTrue(NAMESPACES, "needs root with the right to make namespaces and mounts");
  }

  private static boolean mayUnshare() {
    try {
      Process unshare = new ProcessBuilder("unshare", "--mount", "--net", "true").start();
      return unshare.onExit().join().exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
