package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.AccessStore;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.engine.NetworkApi;
import community.cloudy.containers.engine.SubnetPool;
import community.cloudy.settings.Hosts;
import community.cloudy.settings.Network;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stacks get their subnets from the pool, on a real engine. */
@Timeout(400)
final class StackNetworksIT {
  @TempDir static Path temp;
  private static Dockerd dockerd;
  private static StacksRig rig;

  @BeforeAll
  static void start() throws Exception {
    Dockerd.needed();
    dockerd = Dockerd.shared();
    rig = new StacksRig(dockerd.socket(), temp.resolve("stacks"));
  }

  @AfterEach
  void removeStacks() {
    rig.removeAll();
  }

  @AfterAll
  static void stop() throws Exception {
    if (rig != null) {
      rig.close();
      dockerd.close();
    }
  }

  private static void create(String name) {
    rig.stacks.create(name, StacksRig.sleeper(name, ""), "ana", Progress.NONE);
  }

  private static void update(String name, String network) {
    rig.stacks.update(
        name,
        StacksRig.sleeper(name, "\nnetworks: {default: " + network + "}"),
        Optional.empty(),
        "ana",
        Progress.NONE);
  }

  private static List<String> subnets(String stack) {
    return rig.engine.networks().inspect(stack + "_default").subnets();
  }

  @Test
  void aPrivateStacksNetworkIsClosedBeforeItsContainersStart() {
    List<String> seen = new ArrayList<>();
    AccessStore access = rig.stacks.access();
    access.closeNetworksBy(
        () ->
            rig.engine.containers().list(Map.of()).stream()
                .filter(it -> !subnets("diary").isEmpty())
                .forEach(it -> seen.add(it.state().name())));
    access.change(all -> all.put("diary", StackAccess.of(AccessRule.CLOSED)));

    create("diary");

    assertThat(seen).containsExactly("CREATED");
  }

  @Test
  void subnetsSpareMembersAndAreReusedAndAChosenRangeIsBinding() throws Exception {
    rig.engine
        .networks()
        .usePool(
            new SubnetPool(
                Network.parse("172.29.8.0/25"), () -> List.of(Hosts.address("172.29.8.9"))));
    create("wiki");
    assertThat(subnets("wiki")).containsExactly("172.29.8.64/26");
    assertThat(dockerd.docker("exec", dockerd.docker("ps", "-q").strip(), "ip", "route"))
        .contains("default via 172.29.8.65");
    assertThat(rig.engine.networks().pool().orElseThrow().firstGateways())
        .containsExactly("172.29.8.1", "172.29.8.65");

    assertThatThrownBy(() -> create("pad")).hasMessageContaining("containers.subnets");
    rig.removeAll();
    create("notes");
    assertThat(subnets("notes")).containsExactly("172.29.8.64/26");
  }

  @Test
  void aChangedDefinitionReplacesTheNetwork() {
    rig.engine.networks().usePool(new SubnetPool(Network.parse("172.29.9.0/24"), List::of));
    create("shop");
    update("shop", "{internal: true, driver_opts: {com.docker.network.driver.mtu: 1400}}");
    assertThat(rig.engine.networks().inspect("shop_default").internal()).isTrue();
    assertThat(subnets("shop")).containsExactly("172.29.9.0/26");

    update("shop", "{ipam: {config: [{subnet: 172.28.5.0/24}]}}");
    assertThat(subnets("shop")).containsExactly("172.28.5.0/24");
  }

  @Test
  void dockerStartsAgainAfterItWasKilledWhileRemovingANetwork(@TempDir Path folder)
      throws Exception {
    // Docker removes the firewall rules after it has stored the network without its addresses.
    Path armed = folder.resolve("armed");
    Path iptables = Files.createDirectory(folder.resolve("bin")).resolve("iptables");
    Files.writeString(
        iptables,
        """
        #!/bin/sh
        [ -e %1$s ] || exec /usr/sbin/iptables "$@"
        rm %1$s
        exec tail -f /dev/null --pid $PPID
        """
            .formatted(armed));
    assertThat(iptables.toFile().setExecutable(true)).isTrue();
    try (Dockerd own = Dockerd.start(folder);
        StacksRig box = new StacksRig(own.socket(), folder.resolve("stacks"))) {
      NetworkApi networks = box.engine.networks();
      networks.usePool(new SubnetPool(SubnetPool.DEFAULT, List::of));
      assertThat(networks.createInPool("trial", 26, false, Map.of(), Map.of())).isTrue();
      Files.createFile(armed);
      CompletableFuture<Void> removal = CompletableFuture.runAsync(() -> networks.remove("trial"));
      await().atMost(Duration.ofMinutes(2)).until(() -> Files.notExists(armed));
      own.killEngine();
      assertThat(removal).failsWithin(Duration.ofMinutes(2));

      own.startEngine();

      assertThat(own.docker("network", "ls")).contains("bridge").doesNotContain("trial");
      assertThat(networks.createInPool("trial", 26, false, Map.of(), Map.of())).isTrue();
    }
  }

  @Test
  void dockerChoosesWhenAnOlderNetworkCoversTheDefaultRange() throws Exception {
    dockerd.docker("network", "create", "--subnet", "172.31.0.0/16", "older");
    rig.engine.networks().usePool(new SubnetPool(SubnetPool.DEFAULT, List::of));
    create("radio");
    assertThat(subnets("radio")).singleElement().asString().doesNotStartWith("172.31.");
  }
}
