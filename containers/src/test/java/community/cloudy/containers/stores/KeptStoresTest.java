package community.cloudy.containers.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.Progress;
import community.cloudy.containers.apps.AppCard;
import community.cloudy.containers.apps.AppId;
import community.cloudy.containers.apps.AppShelf;
import community.cloudy.containers.apps.Reach;
import community.cloudy.containers.policy.Grant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeptStoresTest {
  private static final Instant NOW = Instant.parse("2026-11-24T12:00:00Z");

  @TempDir Path temp;
  private KeptStores stores;

  @BeforeEach
  void create() {
    stores =
        new KeptStores(temp.resolve("state"), new Reach(Set.of()), () -> StoreNode.ANY, () -> NOW);
  }

  private void write(String app, String compose) throws IOException {
    Path folder = Files.createDirectories(temp.resolve("store").resolve(app));
    Files.writeString(folder.resolve("compose.yaml"), compose);
    Files.writeString(folder.resolve("icon.svg"), "<svg/>");
  }

  private KeptStore install(String name) {
    String source = temp.resolve("store").toString();
    return stores.install(StoreOrigin.of(source).orElseThrow(), source, name, Progress.NONE);
  }

  @Test
  void keepsAWholeStore() throws IOException {
    write("cafe", "services: {a: {image: 'x:1', privileged: true, network_mode: host}}");
    write("wiki", "services: {a: {image: 'x:1', environment: {ADMIN_PASSWORD: known1234}}}");
    write("broken", "services: {a: {build: .}}");

    KeptStore kept = install("garden");

    assertThat(stores.list()).containsExactly(kept);
    assertThat(stores.get("garden")).contains(kept);
    assertThat(kept.leftOut()).extracting(StoreReading.LeftOut::app).containsExactly("broken");
    assertThat(stores.cards())
        .extracting(card -> card.id().value())
        .containsExactly("cafe", "wiki");
    AppCard cafe = stores.cards().get(0);
    assertThat(cafe.asks())
        .extracting(Grant::toString)
        .containsExactly("host:network", "privileged");
    assertThat(cafe.icon()).isTrue();
    assertThat(cafe.has("Caf\u00e9")).isTrue();
    assertThat(cafe.has("caf wiki")).isFalse();
    AppShelf.Offer wiki = stores.find("garden", new AppId("wiki")).orElseThrow();
    assertThat(wiki.folder().file("icon.svg")).isPresent();
    assertThat(wiki.notes()).anyMatch(note -> note.contains("ADMIN_PASSWORD"));
    assertThat(stores.find("garden", new AppId("none"))).isEmpty();
    assertThat(stores.find("../garden", new AppId("wiki"))).isEmpty();
    // Nothing that was only needed meanwhile stays.
    assertThat(temp.resolve("state")).isDirectoryContaining("glob:**/garden.zip");
    assertThat(temp.resolve("state").toFile().list()).hasSize(1);
  }

  @Test
  void aStoreThatCannotBeReadLeavesTheOneBefore() throws IOException {
    write("wiki", "services: {a: {image: 'x:1'}}");
    KeptStore before = install("garden");
    write("wiki", "services: {a: {build: .}}");

    assertThatThrownBy(() -> install("garden"))
        .hasMessageContaining("none of its apps can be read");

    assertThat(stores.get("garden")).contains(before);
    assertThat(stores.remove("garden")).isTrue();
    assertThat(stores.remove("garden")).isFalse();
    assertThat(stores.list()).isEmpty();
  }

  @Test
  void passesOverWhatIsDamaged() throws IOException {
    Files.createDirectories(temp.resolve("state"));
    Files.writeString(temp.resolve("state/old.zip"), "PK");
    assertThat(stores.list()).isEmpty();
  }
}
