package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.App;
import community.cloudy.containers.apps.AppFolder;
import community.cloudy.containers.apps.AppId;
import community.cloudy.containers.apps.AppWatch;
import community.cloudy.containers.apps.Form;
import community.cloudy.containers.apps.FrontDoor;
import community.cloudy.containers.apps.Installation;
import community.cloudy.containers.apps.NodeValues;
import community.cloudy.containers.apps.NodeValuesTest;
import community.cloudy.containers.apps.RunningApps;
import community.cloudy.containers.apps.ShippedApps;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.stacks.Saving;
import community.cloudy.containers.stacks.ServiceState;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.Stacks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shipped apps on real engines: from the form to a healthy stack, saved, destroyed, and restored on
 * an engine that never saw them.
 */
final class AppLifecycleIT {
  private static final List<String> IMAGES =
      Stream.of("nextcloud", "mosquitto", "dokuwiki")
          .flatMap(id -> ShippedApps.all().get(new AppId(id)).images().values().stream())
          .toList();

  @TempDir static Path temp;
  private static SavingNode first;
  private static SavingNode second;

  @BeforeAll
  static void start() throws Exception {
    Dockerd.needed();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/docker-compose")), "needs docker-compose");
    first = SavingNode.start(temp.resolve("1"), IMAGES);
    second = SavingNode.start(temp.resolve("2"), IMAGES);
    first.stacks().hooks().supplyBy(NodeValuesTest.PLAIN);
  }

  @AfterAll
  static void stop() throws IOException {
    for (SavingNode node : new SavingNode[] {first, second}) {
      if (node != null) {
        node.close();
      }
    }
  }

  private static StackFiles files(AppFolder folder, Map<String, String> values) {
    Installation made = Form.fill(folder, values, port -> true, new Random(3));
    TreeMap<String, byte[]> files = new TreeMap<>(made.files().files());
    // Stand-ins are well at once, but each look starts a process in the container.
    String compose = new String(files.get(StackFiles.COMPOSE), StandardCharsets.UTF_8);
    files.put(
        StackFiles.COMPOSE,
        compose.replaceAll("interval: [0-9]+s", "interval: 4s").getBytes(StandardCharsets.UTF_8));
    files.put(StackFiles.ENV, made.env().getBytes(StandardCharsets.UTF_8));
    made.secrets()
        .forEach(
            (name, value) -> files.put("secrets/" + name, value.getBytes(StandardCharsets.UTF_8)));
    return new StackFiles(files);
  }

  @Test
  void comesUpWellAndIsAnnounced() throws Exception {
    String id = "mosquitto";
    AppFolder folder = ShippedApps.all().get(new AppId(id));

    first.stacks().create(id, files(folder, Map.of()), "anna", Progress.NONE);

    assertAllIsWell(first, id);
    assertThat(announced(first, id)).isEqualTo(announcedOf(folder, id));
    for (String volume : folder.savedVolumes()) {
      assertThat(first.content(id + "_" + volume)).contains("seed");
    }
    first.stacks().remove(id, false, Progress.NONE);
    assertThat(first.dockerd().docker("volume", "ls", "-q")).doesNotContain(id + "_");
  }

  @Test
  void isSavedAndRestoredOnAnotherNode() throws Exception {
    String id = "nextcloud";
    AppFolder folder = ShippedApps.all().get(new AppId(id));
    Map<String, String> values = Map.of("ADMIN_PASSWORD", "long enough $");
    first.stacks().create(id, files(folder, values), "anna", Progress.NONE);
    assertAllIsWell(first, id);
    List<String> volumes = folder.savedVolumes();
    Map<String, String> before = new TreeMap<>();
    for (String volume : volumes) {
      before.put(volume, first.content(id + "_" + volume));
      assertThat(before.get(volume))
          .contains("seed", "./deep/out", "/etc/passwd", "deeper/more 89e8 33 34");
    }
    SavedStack saved = first.backups().create(id, "asked", Progress.NONE);
    assertThat(SavingNode.mounts(first.backups().manifest(saved.id()))).hasSize(volumes.size());
    assertAllIsWell(first, id);
    first.stacks().remove(id, false, Progress.NONE);

    Files.createDirectories(second.saved());
    Files.copy(
        first.saved().resolve(saved.id() + ".zip"), second.saved().resolve(saved.id() + ".zip"));
    second.backups().restore(saved.id(), Optional.empty(), false, "anna", Progress.NONE);

    for (String volume : volumes) {
      assertThat(second.content(id + "_" + volume)).isEqualTo(before.get(volume));
    }
    assertThat(announced(second, id)).isEqualTo(announcedOf(folder, id));
    second.stacks().remove(id, false, Progress.NONE);
  }

  /** Returns the stacks of an agent that starts on a box with that address. */
  private static Stacks agentAt(String address) throws Exception {
    first.dockerd().inside("ip", "addr", "add", address + "/32", "dev", "lo");
    Stacks stacks = SavingNode.stacks(temp.resolve("3"), first.dockerd(), first.engine(), address);
    NodeValues.Facts facts =
        new NodeValues.Facts(
            FrontDoor.NONE, address, List.of(address), List.of(), Optional.empty(), "UTC");
    stacks.hooks().supplyBy(new NodeValues(stack -> facts));
    return stacks;
  }

  @Test
  void startsWithTheNodesNewValuesAfterABootAtAnotherAddress() throws Exception {
    Dockerd dockerd = first.dockerd();
    // The stand-in has no PHP.
    StackFiles files =
        files(ShippedApps.all().get(new AppId("dokuwiki")), Map.of())
            .with("start.sh", "#!/bin/sh\ntouch /tmp/health.php\nexec httpd -f -p 8080 -h /tmp\n");
    agentAt("10.9.8.7").create("wiki", files, "anna", Progress.NONE);
    dockerd.docker("kill", dockerd.container("wiki", "app"));
    dockerd.inside("ip", "addr", "del", "10.9.8.7/32", "dev", "lo");

    Stacks stacks = agentAt("10.9.8.9");
    CompletableFuture<Void> boot = CompletableFuture.runAsync(stacks::restore);
    new AppWatch(stacks, new RunningApps(first.engine(), () -> FrontDoor.NONE, () -> "10.9.8.9"))
        .look(stacks.list());
    boot.join();

    assertThat(stacks.get("wiki").problem()).isEmpty();
    String container = dockerd.container("wiki", "app");
    assertThat(dockerd.docker("port", container)).contains("10.9.8.9:");
    assertThat(dockerd.docker("exec", container, "env"))
        .contains("10.9.8.9")
        .doesNotContain("10.9.8.7");
    stacks.remove("wiki", false, Progress.NONE);
  }

  @Test
  void anotherAddressReplacesNoContainerThatHoldsData() throws Exception {
    Dockerd dockerd = first.dockerd();
    String compose =
        """
      services:
        app: {image: %s, init: true, entrypoint: [sleep, "10000"], ports: ["18099:80"]}
      """
            .formatted(Dockerd.BUSYBOX);
    agentAt("10.9.8.17").create("notes", StackFiles.of(compose), "anna", Progress.NONE);
    String container = dockerd.container("notes", "app");
    dockerd.docker("exec", container, "sh", "-c", "mkdir /db; echo row >/db/notes.sqlite");
    dockerd.docker("kill", container);

    Stacks stacks = agentAt("10.9.8.19");
    stacks.restore();
    assertThat(dockerd.docker("diff", container)).contains("notes.sqlite");
    assertThat(stacks.get("notes").problem()).contains("app:/db");
    List<Runnable> requests =
        List.of(
            () -> stacks.down("notes", Progress.NONE),
            () -> stacks.apply("notes", "anna", Progress.NONE),
            () -> stacks.rollback("notes", 1, "anna", Saving.NONE, Progress.NONE),
            () -> stacks.remove("notes", true, Progress.NONE),
            () -> stacks.up("notes", Progress.NONE));
    assertThat(requests)
        .allSatisfy(it -> assertThatThrownBy(it::run).hasMessageContaining("app:/db"));
    assertThat(stacks.queries().versions("notes")).hasSize(1);

    assertThat(stacks.storage().layers().setDisposable("notes", true)).containsExactly("app");
    stacks.up("notes", Progress.NONE);
    assertThat(dockerd.docker("port", dockerd.container("notes", "app"))).contains("10.9.8.19:");
    stacks.remove("notes", false, Progress.NONE);
  }

  private static void assertAllIsWell(SavingNode node, String id) {
    assertThat(node.stacks().get(id).services().orElseThrow())
        .isNotEmpty()
        .allSatisfy(service -> assertThat(service.state()).isEqualTo(ServiceState.State.OK));
  }

  private static String name(String id) {
    return Map.of("nextcloud", "Nextcloud", "mosquitto", "Mosquitto").get(id);
  }

  private static Map<String, String> announcedOf(AppFolder folder, String id) {
    App.Announced announced = folder.app().announces().get(0);
    Map<String, String> labels = new TreeMap<>();
    labels.put("cloudy.service.type", announced.type());
    labels.put("cloudy.service.name", name(id));
    return labels;
  }

  private static Map<String, String> announced(SavingNode node, String id) {
    Map<String, String> labels = new TreeMap<>();
    for (Container container :
        node.engine().containers().list(Map.of("com.docker.compose.project", id))) {
      for (String label : List.of("cloudy.service.type", "cloudy.service.name")) {
        Optional.ofNullable(container.labels().get(label)).ifPresent(v -> labels.put(label, v));
      }
    }
    return labels;
  }
}
