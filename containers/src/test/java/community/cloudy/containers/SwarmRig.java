package community.cloudy.containers;

import static org.awaitility.Awaitility.await;

import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Three real engines that are one Swarm, joined by a network of the test's own: the first manages
 * it. Their kernel need not know IPVS.
 */
public final class SwarmRig implements AutoCloseable {
  private final List<Dockerd> engines = new ArrayList<>();
  private final Namespaces namespaces = new Namespaces();

  private SwarmRig() {}

  /** Starts them with what they keep in {@code folder}. */
  public static SwarmRig start(Path folder) throws Exception {
    Dockerd.needed();
    SwarmRig rig = new SwarmRig();
    try {
      Namespace middle = rig.namespaces.add();
      middle.bridge("br0");
      for (int i = 1; i <= 3; i++) {
        rig.add(middle, Dockerd.start(Files.createDirectory(folder.resolve("" + i))), i);
      }
      return rig;
    } catch (Exception e) {
      rig.close();
      throw e;
    }
  }

  private void add(Namespace middle, Dockerd engine, int number) throws Exception {
    engines.add(engine);
    middle.plug("br0", "p" + number, engine.namespace(), "eth0");
    engine.namespace().up("eth0", address(number) + "/24");
    if (number == 1) {
      // A node that is gone is missed after some beats.
      engine.docker(
          "swarm", "init", "--advertise-addr", address(1), "--dispatcher-heartbeat", "1s");
    } else {
      // An image has one name everywhere, and so must be the same one.
      engine.copyRegistry(first());
      engine.docker("rmi", Dockerd.BUSYBOX);
      String token = first().docker("swarm", "join-token", "-q", "worker");
      engine.docker("swarm", "join", "--token", token, address(1) + ":2377");
    }
  }

  /** Returns the address of the first, second or third. */
  public static String address(int number) {
    return "10.99.0." + number;
  }

  /** Returns the engine that manages the Swarm. */
  public Dockerd first() {
    return engines.get(0);
  }

  /** Returns one that does not. */
  public Dockerd last() {
    return engines.get(engines.size() - 1);
  }

  /** Kills the last, and waits until the Swarm has noticed. */
  public void killLast() throws InterruptedException {
    last().killEngine();
    await("the Swarm notices")
        .atMost(Duration.ofMinutes(2))
        .until(() -> first().docker("node", "ls").contains("Down"));
  }

  @Override
  public void close() throws IOException {
    for (Dockerd engine : engines) {
      engine.close();
    }
    namespaces.close();
  }
}
