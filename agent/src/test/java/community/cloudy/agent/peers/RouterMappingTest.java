package community.cloudy.agent.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RouterMappingTest {
  private static final String BOX = "192.168.1.50";
  private static final String OTHER = "192.168.1.9:1";

  @TempDir Path folder;
  private LoopbackRouter router;
  private RouterMapping mapping;

  @BeforeEach
  void start() throws IOException {
    router = new LoopbackRouter();
    assumeTrue(Files.isExecutable(Path.of(RouterClient.UPNPC)), "needs miniupnpc");
    mapping = new RouterMapping(folder, router::run);
    mapping.allow(true);
  }

  @AfterEach
  void stop() {
    router.close();
  }

  private void request(String local, int... modules) {
    Map<NetworkPort, String> ports = new LinkedHashMap<>();
    ports.put(NetworkPort.tcp(7946), ReachResult.GOSSIP);
    ports.put(NetworkPort.udp(7946), ReachResult.GOSSIP);
    for (int port : modules) {
      ports.put(NetworkPort.tcp(port), "web");
    }
    assertThat(
            mapping.request(
                new ReachResult(
                    new InetSocketAddress(LoopbackRouter.OUTER, 7946),
                    new InetSocketAddress(local, 0).getAddress(),
                    List.of(),
                    ports,
                    Set.of(),
                    Optional.empty(),
                    Instant.EPOCH)))
        .isTrue();
  }

  private static Map<String, String> gossipAt(String local) {
    return Map.of(
        "TCP 7946", local + ":7946", "UDP 7946", local + ":7946", "TCP 7947", local + ":7947");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void removesItsOwnPermanentMappingsAfterARestart(boolean lists) {
    router.lists = lists;
    request(BOX);
    assertThat(router.table).isEqualTo(gossipAt(BOX));
    router.table.put("UDP 7946", OTHER);

    new RouterMapping(folder, router::run).allow(false);
    assertThat(router.table).isEqualTo(Map.of("UDP 7946", OTHER));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void leavesNothingOpenToAFormerAddress(boolean lists) {
    router.lists = lists;
    request(BOX, 8080);
    mapping = new RouterMapping(folder, router::run);
    request("192.168.1.77");
    assertThat(router.table).isEqualTo(gossipAt("192.168.1.77"));
  }

  @Test
  void closesAPortThatIsUnusedTwice() {
    request(BOX, 8080);
    request(BOX);
    assertThat(router.table).containsKey("TCP 8080");
    request(BOX);
    assertThat(router.table).isEqualTo(gossipAt(BOX));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void movesBothGossipPortsButNoModulesPort(boolean lists) {
    router.lists = lists;
    router.table.putAll(Map.of("UDP 7946", OTHER, "TCP 8080", OTHER));
    request(BOX, 8080);

    assertThat(router.table)
        .isEqualTo(
            Map.of(
                "UDP 7946",
                OTHER,
                "TCP 8080",
                OTHER,
                "TCP 7956",
                BOX + ":7946",
                "UDP 7956",
                BOX + ":7946",
                "TCP 7947",
                BOX + ":7947"));
    assertThat(mapping.problem().orElseThrow().toString()).contains("8080/tcp: another device");
    assertThat(
            new RouterMapping(folder, router::run)
                .outerPort(Hosts.address(BOX), NetworkPort.udp(7946)))
        .isEqualTo(7956);
    assertThat(mapping.outerPort(Hosts.address("192.168.1.77"), NetworkPort.udp(7946)))
        .as("a mapping leads to the address that it was made for")
        .isEqualTo(7946);
  }

  @Test
  void readsTheTableOnceForAllPorts() {
    List<String> arguments = new ArrayList<>();
    mapping =
        new RouterMapping(
            folder,
            command -> {
              arguments.addAll(command);
              return router.run(command);
            });
    request(BOX, 8080);
    assertThat(arguments).containsOnlyOnce("-l");
  }

  @Test
  void showsTheRoutersReason() {
    request(BOX, 80, 443);
    assertThat(mapping.problem().orElseThrow())
        .hasToString("The router does not forward 80/tcp, 443/tcp: 606 (Action not authorized)");
  }

  @Test
  void namesWhatItCouldNotClose() {
    request(BOX);
    router.close();
    assertThatThrownBy(() -> mapping.allow(false)).hasMessageContaining("7946/tcp, 7946/udp");
    assertThat(mapping.isAllowed()).isFalse();
  }

  @Test
  void usesOrReturnsThePortsThatNatPmpChooses() {
    Map<String, String> leases = new HashMap<>();
    mapping =
        new RouterMapping(
            folder,
            command -> {
              if (command.size() > 1) {
                leases.put(command.get(3) + command.get(4), command.get(5));
              }
              return "Public IP address : "
                  + LoopbackRouter.OUTER
                  + "\nMapped public port 7948 protocol";
            });
    request(BOX, 8080);

    assertThat(mapping.outerPort(Hosts.address(BOX), NetworkPort.udp(7946))).isEqualTo(7948);
    assertThat(leases)
        .isEqualTo(Map.of("7946TCP", "3600", "7946UDP", "3600", "8080TCP", "0", "7947TCP", "3600"));
  }
}
