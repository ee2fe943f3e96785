package community.cloudy.services.spi;

/** Ports for what a module's test starts. */
public final class Ports {
  private Ports() {}

  /** Returns one that no other test has. */
  public static int free() {
    return community.cloudy.gossip.serf.host.Ports.free();
  }
}
