package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.gossip.serf.host.Namespaces;
import community.cloudy.gossip.serf.host.Namespaces.Namespace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two boxes with a link between that drops large packets and tells nobody. */
final class LargePacketsIT {
  private static final Duration SOON = Duration.ofSeconds(90);

  @TempDir private Path folder;
  private final Namespaces namespaces = new Namespaces();
  private final List<Namespace> boxes = new ArrayList<>();
  private Site site;

  @BeforeEach
  void open() throws Exception {
    Namespace between = namespaces.add();
    site = new Site(folder);
    between.bridge("br0");
    for (int i = 0; i < 2; i++) {
      Namespace box = namespaces.add();
      boxes.add(box);
      between.plug("br0", "p" + i, box, "v0");
      // Packets as they are on a wire: not several as one, which no limit counts for.
      box.run("ip link set v0 gso_max_segs 1");
      box.up("v0", "10.97.0." + (i + 1) + "/24");
      box.run("iptables -A INPUT -i v0 -m length --length 1201:65535 -j DROP");
      probing(box, 0);
    }
  }

  @AfterEach
  void close() throws Exception {
    if (site != null) {
      site.close();
    }
    namespaces.close();
  }

  private static void probing(Namespace box, int value) throws Exception {
    box.run("sysctl -w net.ipv4.tcp_mtu_probing=" + value);
  }

  private Site.Cloudy node(int i) {
    return site
    .new Cloudy("box" + i, "10.97.0." + (i + 1), boxes.get(i).isolate(), "join: [10.97.0.1:7946]");
  }

  /** Events are part of what a node tells one that joins. */
  private static void fill(Site.Cloudy node) throws Exception {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 8; i++) {
      byte[] noise = new byte[200];
      random.nextBytes(noise);
      node.cloudy("event", "noise" + i, Base64.getEncoder().encodeToString(noise));
    }
  }

  @Test
  void theCauseIsNamedAndItsRemedyHelps() throws Exception {
    Site.Cloudy old = node(0);
    old.start();
    await().atMost(SOON).ignoreExceptions().until(() -> old.members().size() == 1);
    fill(old);
    Site.Cloudy young = node(1);
    young.start();

    await()
        .atMost(SOON)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              assertThat(young.log()).contains("could not join", "large ones are lost on the way");
              assertThat(doctor(young)).contains("10.97.0.1:7946 answers small messages");
            });

    for (Namespace box : boxes) {
      probing(box, 1);
    }
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(doctor(young)).contains("1 of 1 other nodes are online"));
  }

  private static String doctor(Site.Cloudy node) throws Exception {
    return node.run(
        "curl", "-s", "--unix-socket", node.file(".sock").toString(), "http://box/v1/doctor");
  }
}
