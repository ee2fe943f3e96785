package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.spi.Ports;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The graph server as its owner runs it: a real snmpd is watched, and all doors tell of it. */
@Timeout(600)
@Tag("graphs")
final class GraphsIT {
  private static final Path SNMPD = Path.of("/usr/sbin/snmpd");
  private static final Duration LONG = Duration.ofSeconds(60);

  @TempDir private Path folder;
  private Process snmpd;
  private RunningAgent agent;
  private int port;
  private String sections;

  @BeforeEach
  void start() throws Exception {
    assumeTrue(Files.isExecutable(SNMPD), "needs snmpd at " + SNMPD);
    int snmp = Ports.free();
    port = Ports.free();
    Path config = folder.resolve("snmpd.conf");
    Files.writeString(
        config,
        "agentAddress udp:127.0.0.1:%d%nrocommunity hidden-word 127.0.0.1%n".formatted(snmp));
    ProcessBuilder builder =
        new ProcessBuilder(SNMPD.toString(), "-f", "-Lo", "-C", "-c", config.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("snmpd.log").toFile());
    builder.environment().put("SNMP_PERSISTENT_DIR", folder.resolve("snmp").toString());
    snmpd = builder.start();
    Files.writeString(folder.resolve("community"), "hidden-word\n");
    sections =
        """
            services:
              graphs:
                enabled: true
                interval: 10s
                credentials: [{name: lab, port: %d, community_file: %s}]
                devices:
                  - {id: here, title: This machine, address: 127.0.0.1, credential: lab, ports: [lo]}
                  - {id: twin, address: 127.0.0.1, credential: lab, ports: [lo]}
                snpservices: {port: %d, all_devices: true}
            """
            .formatted(snmp, folder.resolve("community"), port);
  }

  @AfterEach
  void stop() throws Exception {
    if (agent != null) {
      agent.close();
    }
    if (snmpd != null) {
      snmpd.destroy();
      assertThat(snmpd.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  private String legacy(String query) throws Exception {
    URI uri = URI.create("http://127.0.0.1:%d/snpservices/%s".formatted(port, query));
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .body();
  }

  @Test
  void aDeviceIsMeasuredShownDrawnAnnouncedAndItsSecretStaysOne() throws Exception {
    agent = RunningAgent.start(folder, "", sections);
    await("a rate is measured and drawn")
        .atMost(LONG)
        .untilAsserted(
            () ->
                assertThat(agent.run("graphs", "show", "here").output())
                    .contains("lo in", "bit/s"));
    assertThat(agent.run("graphs", "test", "here").output()).contains("counters", "64 bits");
    assertThat(agent.run("graphs", "list").output()).contains("here", "This machine", "answers");
    await("it is kept")
        .atMost(LONG)
        .until(
            () ->
                legacy("index.php?call=stats&devices=here").matches("here\\|.*\\|0,\\d+,\\d+\\n"));
    assertThat(legacy("index.php?call=version")).isEqualTo("0.2.3");
    assertThat(agent.run("graphs", "export", "here", "--days", "1").output())
        .startsWith("time,loss,latency\r\n");
    assertThat(agent.run("graphs", "export", "here", "--traffic", "0", "--xml").output())
        .contains("<rrd>", "<step>300</step>");
    await("it is announced")
        .atMost(LONG)
        .until(() -> agent.run("services", "-o", "json").output().contains("snpservice"));
    MetricsReferenceIT.explains(agent, "graphs");
    assertThat(agent.run("module", "config", "graphs").output() + agent.log())
        .doesNotContain("hidden-word");
    assertThat(agent.run("graphs", "add", "other", "127.0.0.9", "--title", "Other").output())
        .contains("Pinging other.", "cloudy graphs show other");
    assertThat(agent.run("graphs", "list").output()).contains("here", "other");
    assertThat(agent.run("module", "config", "graphs", "store.smoke=true").exit()).isZero();
    assertThat(legacy("index.php?call=version")).isEqualTo("0.2.3");
    await("it goes on with other files")
        .atMost(LONG)
        .until(() -> Files.exists(folder.resolve("state/services/graphs/rrdb/here_smoke.rrd")));
  }

  @Test
  void aDeviceThatIsAddedCanBeTestedAtOnceAndAllOfOneAddressAreMeasured() throws Exception {
    agent = RunningAgent.embedded(folder, "", sections);
    assertThat(agent.run("graphs", "add", "again", "127.0.0.1", "--credential", "lab").output())
        .contains("Watching again.", "cloudy graphs test again");
    assertThat(agent.run("graphs", "test", "again").output()).contains("counters", "64 bits");
    await("all are measured")
        .atMost(LONG)
        .untilAsserted(
            () -> {
              for (String id : List.of("here", "twin", "again")) {
                assertThat(agent.run("graphs", "show", id, "-o", "json").output())
                    .contains("\"in\"", "\"latency\"");
              }
            });

    assertThat(agent.run("graphs", "unwatch", "again").output()).contains("Removed again.");
    assertThat(agent.run("graphs", "unwatch", "again").output()).contains("no such device");
    await().until(() -> !agent.run("graphs").output().contains("again"));
    assertThat(agent.run("graphs").output()).contains("here", "twin");
    assertThat(agent.run("graphs", "files").output()).containsPattern("again .* gone");

    agent.run("graphs", "add", "last", "127.0.0.1", "--credential", "lab");
    agent.run("graphs", "test", "last");
    assertThat(agent.run("module", "disable", "graphs").exit()).isZero();
    assertThat(folder.resolve("state/services/graphs/ports.json"))
        .as("which interface each file belongs to")
        .content()
        .containsPattern("\"last\"[^}]*\"lo\"");
  }

  @Test
  void aDeviceIsAddedByHostNameAndMeasuredWithoutWaitingForTheNextCycle() throws Exception {
    agent = RunningAgent.embedded(folder, "", sections.replace("10s", "300s"));
    assertThat(agent.run("graphs", "add", "named", "localhost", "--credential", "lab").output())
        .contains("Watching named.");
    assertThat(agent.run("graphs", "test", "named").output()).contains("127.0.0.1", "64 bits");
    await("it is pinged")
        .untilAsserted(
            () ->
                assertThat(agent.run("graphs", "show", "named", "-o", "json").output())
                    .contains("\"latency\"", "\"snmp\""));
  }

  @Test
  void aDeviceThatIsAddedAgainAtAnotherAddressKeepsItsHistory() throws Exception {
    agent = RunningAgent.embedded(folder, "", sections);
    Path history = folder.resolve("state/services/graphs/rrdb/twin_ping.rrd");
    await().until(() -> Files.exists(history));
    Object file = Files.getAttribute(history, "fileKey");

    assertThat(agent.run("graphs", "unwatch", "twin").exit()).isZero();
    assertThat(agent.run("graphs", "add", "twin", "127.0.0.9").exit()).isZero();

    assertThat(agent.run("graphs", "show", "twin").output()).contains("127.0.0.9");
    assertThat(agent.run("graphs", "files").output()).contains("twin").doesNotContain("gone");
    assertThat(Files.getAttribute(history, "fileKey")).isEqualTo(file);
  }

  @Test
  void whatIsAddedToAModuleThatIsOffIsSaidToWaitForIt() throws Exception {
    agent = RunningAgent.embedded(folder, "", sections);
    assertThat(agent.run("module", "disable", "graphs").exit()).isZero();
    assertThat(agent.run("graphs", "add", "later", "127.0.0.1").output())
        .contains("later is watched once the module is on: cloudy module enable graphs");
  }

  @Test
  void theHistoryOfOnePortIsForgotten() throws Exception {
    agent = RunningAgent.embedded(folder, "", sections);
    Path files = Files.createDirectories(folder.resolve("state/services/graphs/rrdb"));
    Path gone = Files.createFile(files.resolve("here-901_traf.rrd"));
    Path other = Files.createFile(files.resolve("here-902_traf.rrd"));

    await()
        .atMost(LONG)
        .until(() -> agent.run("graphs", "forget", "here", "--port", "901").exit() == 0);

    assertThat(gone).doesNotExist();
    assertThat(other).exists();
    assertThat(agent.run("graphs", "forget", "here", "--port", "901").output())
        .contains("There are no measurements");
  }
}
