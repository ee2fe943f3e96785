package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.web.Listener;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two agents on one address. */
@Timeout(900)
@Tag("copies")
@Tag("example")
@Tag("watch")
final class AgreementsIT {
  @TempDir private Path folder;
  private RunningAgent attic;
  private RunningAgent cellar;
  private final List<String> alerts = new CopyOnWriteArrayList<>();
  private Listener webhook;
  private int peerPort;
  private int port;
  private int cellarPort;
  private boolean hasty;

  @BeforeEach
  void start() throws Exception {
    Path plugins = Files.createDirectory(folder.resolve("plugins"));
    Files.copy(PluginIT.example(), plugins.resolve("share.jar"));
    webhook =
        Listener.at(
            new InetSocketAddress(Hosts.address("127.0.0.1"), 0),
            1,
            exchange -> {
              alerts.add(exchange.text());
              exchange.answer(200);
            });
    port = Ports.free();
    peerPort = Ports.free();
    cellarPort = Ports.free();
  }

  private void startBoth() throws Exception {
    attic = start("attic", port, port, "");
    cellar = start("cellar", cellarPort, port, "peers: {port: " + peerPort + "}");
  }

  private RunningAgent start(String name, int port, int join, String more) throws Exception {
    Path home = Files.createDirectories(folder.resolve(name));
    Path shared = Files.createDirectories(home.resolve("shared"));
    Files.writeString(shared.resolve(name + ".txt"), "");
    String sections =
        """
        plugins: %s/plugins
        alerts: {to: ["http://127.0.0.1:%d/"], language: %s}
        services:
          share: {enabled: true, folder: %s, port: %d}
          copies: {offer: {port: %d}}
          bind: {program: /nonexistent/named}
        """
            .formatted(
                folder,
                webhook.port(),
                name.equals("attic") ? "ca" : "en",
                shared,
                Ports.free(),
                Ports.free());
    String gossip = ", profile: local, join: ['127.0.0.1:%d']".formatted(join);
    return hasty
        ? RunningAgent.hasty(5, name, port, home, gossip, sections + more)
        : RunningAgent.embedded(name, port, home, gossip, sections + more);
  }

  @AfterEach
  void stop() throws IOException {
    webhook.close();
    for (RunningAgent agent : List.of(attic, cellar)) {
      agent.close();
      RunningAgent.endServices(agent.folder());
    }
  }

  private static void says(RunningAgent agent, String command, String pattern) {
    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(
            () -> assertThat(agent.run(command.split(" ")).output()).containsPattern(pattern));
  }

  @Test
  void aPlugInAsksIsAllowedCallsAndRaisesAnIssue() throws Exception {
    startBoth();
    says(attic, "share at cellar", "has not agreed yet");
    says(cellar, "doctor", "attic asks for");
    PeerCaller caller = new PeerCaller("attic", attic.folder().resolve("state"), peerPort);
    String claim = "{\"kind\": \"share\", \"id\": \"1\", \"state\": \"GRANTED\"}";
    assertThat(caller.call("cloudy.node", "/1/agreement", claim)).contains("ENDED");
    assertThat(caller.call("cloudy.node", "/1/agreement", "{")).startsWith("400");
    assertThat(caller.call("cloudy.node", "/1/tunnel", "{}"))
        .isEqualTo("403 the owner has not agreed");
    assertThat(caller.call("share", "/files", "")).isEqualTo("403 the owner has not agreed");
    says(cellar, "agreements allow ATTIC", "share +them +granted");
    says(attic, "share at cellar", "cellar.txt");
    PeerCaller otherKey = new PeerCaller("attic", cellar.folder().resolve("state"), peerPort);
    assertThat(otherKey.call("share", "/files", "")).startsWith("403 this is for the nodes");
    says(cellar, "share at attic", "has not agreed yet");
    cellar.run("module", "stop", "share");
    says(attic, "share at cellar", "503");
    says(attic, "doctor", "The call to cellar failed");
    says(cellar, "agreements end attic", "share +them +ended");
    says(attic, "agreements --node cellar", "share +you +ended");
  }

  @Test
  void oneYesMakesABackupNeighbourAndOneCommandEndsIt() throws Exception {
    // It waits for alerts.
    hasty = true;
    startBoth();
    says(attic, "agreements ask cellar backup --room plenty", "The quota must");
    says(attic, "agreements ask cellar backup --room 0g", "larger than 0");
    says(attic, "agreements ask cellar backup --room 2g", "backup +you +asked");
    says(cellar, "agreements", "backup +them +asked");
    attic.close();
    says(cellar, "agreements allow attic --room 900t", "The disk has space for only");
    says(cellar, "agreements allow attic --room 1g", "backup +them +granted");
    // Nobody calls attic's API until it has carried the agreement out.
    attic = start("attic", port, cellarPort, "");
    says(cellar, "agreements", "(?s)copies +them +granted .* room 1g.*watch +them +granted");
    says(cellar, "watch", "attic +is watched");
    says(attic, "agreements", "copies +you +granted");
    says(attic, "copies now", "has copies of all");

    says(attic, "agreements ask cellar backup --room 5g", "until cellar agrees");
    says(cellar, "doctor", "attic asks for");
    says(
        cellar,
        "agreements",
        "(?s)copies +them +granted .* room 1g.*copies +them +asked .* room 5g");
    says(
        cellar,
        "agreements allow attic",
        "^(?s)(?!.*(asked|1g)).*copies +them +granted .* room 5g");
    says(attic, "copies ask cellar 6g", "cellar");
    says(cellar, "copies allow attic 900t", "The disk has space for only");
    says(cellar, "copies allow attic 6g", "may keep 6g");
    says(cellar, "agreements", "^(?s)(?!.*(asked|5g)).*backup +them +granted +room 6g");
    says(attic, "agreements", "backup +you +granted +room 6g");
    says(attic, "agreements ask cellar copies --room 9g", "until cellar agrees");
    says(cellar, "copies refuse attic", "attic");
    says(cellar, "agreements", "^(?s)(?!.*asked).*copies +them +granted .* room 6g");
    says(
        attic,
        "agreements",
        "(?s)copies +you +granted .* room 6g.*copies +you +refused .* room 9g");

    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(
            () -> assertThat(alerts).anyMatch(it -> it.contains("prova: cellar vigila attic")));
    says(cellar, "watch refuse attic", "attic");
    says(attic, "agreements", "watch +you +ended");
    says(attic, "doctor", "cellar has ended or lost .*: watch");
    await()
        .atMost(Duration.ofMinutes(3))
        .untilAsserted(() -> assertThat(alerts).anyMatch(it -> it.contains("ha acabat o perdut")));
    says(attic, "agreements ask cellar backup", "watch +you +asked");
    says(cellar, "watch allow attic", "attic +is watched");
    says(attic, "agreements", "watch +you +granted");

    cellar.run("module", "stop", "watch");
    assertThat(cellar.run("agreements", "end", "attic").output())
        .contains("ended")
        .doesNotContain("granted");
    cellar.run("module", "start", "watch");
    says(cellar, "watch", "^(?s)(?!.*is watched)NODE");
    says(attic, "agreements", "^(?s)(?!.*granted).*backup +you +ended");
    assertThat(cellar.folder().resolve("state/services/copies/store"))
        .isDirectoryRecursivelyContaining("glob:**/snapshots/*");

    says(attic, "doctor", "cellar has ended or lost .*: backup\\.");
    says(attic, "copies", "agreement has ended; its backups can still be fetched");
    says(attic, "copies sheet", "cellar");
    says(attic, "copies fetch cellar wiki", "has no .*wiki");
    attic.run("agreements", "end", "cellar", "backup");
    assertThat(attic.run("doctor").output()).doesNotContain("ended or lost");
    says(attic, "agreements ask cellar copies --room 1g", "copies +you");
    says(attic, "copies now", "agreement has ended");
    says(cellar, "copies allow attic 1g", "attic");
    says(attic, "copies now", "has copies of all");

    says(attic, "agreements ask cellar backup --room 1g", "backup +you +asked");
    says(cellar, "agreements allow attic backup", "backup +them +granted");
    says(cellar, "watch", "attic +is watched");
    says(cellar, "module config copies", "room\\W+6g");
    cellar.run("copies", "refuse", "attic", "--delete-copies");
    says(attic, "copies now", "grants no disk space");
    assertThat(attic.run("copies", "ls").output()).doesNotContain("cellar");
  }
}
