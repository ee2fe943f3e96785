package community.cloudy.agent.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.AppCard;
import community.cloudy.containers.apps.Reach;
import community.cloudy.containers.stores.KeptStore;
import community.cloudy.containers.stores.KeptStores;
import community.cloudy.containers.stores.StoreNode;
import community.cloudy.containers.stores.StoreOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreRenewalTest {
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  @TempDir private Path temp;

  @AfterEach
  void end() {
    timer.shutdownNow();
    // What is being taken over would still be written.
    await()
        .until(
            () ->
                Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().equals("stores")));
  }

  private void write(String store, String app) throws IOException {
    Path folder = Files.createDirectories(temp.resolve(store).resolve(app));
    Files.writeString(folder.resolve("compose.yaml"), "services: {a: {image: 'x:1'}}");
  }

  private static void install(KeptStores stores, String source, String name) {
    KeptStore unused =
        stores.install(StoreOrigin.of(source).orElseThrow(), source, name, Progress.NONE);
  }

  private static List<String> apps(KeptStores stores, String name) {
    return stores.get(name).orElseThrow().cards().stream()
        .map(AppCard::id)
        .map(id -> id.value())
        .toList();
  }

  @Test
  void whatIsNewInAStoreComesByItselfAlsoBesideOneThatIsGone() throws IOException {
    KeptStores stores =
        new KeptStores(
            temp.resolve("state"),
            new Reach(Set.of()),
            () -> new StoreNode("Europe/Madrid", "10.1.2.3"),
            InstantSource.system());
    write("away", "wiki");
    write("garden", "wiki");
    install(stores, temp.resolve("away").toString(), "away");
    install(stores, temp.resolve("garden").toString(), "garden");

    Files.move(temp.resolve("away"), temp.resolve("elsewhere"));
    StoreRenewal.begin(
        timer,
        Duration.ZERO,
        Duration.ofMillis(50),
        stores,
        store -> install(stores, store.source(), store.name()));
    write("garden", "photos");

    await().until(() -> apps(stores, "garden").contains("photos"));
    assertThat(apps(stores, "away")).containsExactly("wiki");
  }
}
