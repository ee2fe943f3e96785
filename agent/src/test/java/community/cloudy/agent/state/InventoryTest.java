package community.cloudy.agent.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.agent.plugins.Plugins;
import community.cloudy.base.state.StateEntry;
import community.cloudy.base.state.StateEntry.Form;
import community.cloudy.base.state.StateEntry.Kind;
import community.cloudy.base.state.StateFile;
import community.cloudy.containers.stacks.StackStore;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.Issue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InventoryTest {
  private static final Plugins MODULES = Plugins.load(Optional.empty());
  private static final Path USERS = Path.of("auth/users");

  @TempDir private Path root;

  private Inventory inventory() {
    return Inventory.of(root, MODULES);
  }

  private Path put(Path name, String content) throws IOException {
    Files.createDirectories(root.resolve(name).resolveSibling(""));
    Path file = Files.writeString(root.resolve(name), content);
    new GoodCopies(inventory()).refresh(name, inventory().entryOf(name).orElseThrow());
    return file;
  }

  private List<Issue> issues() {
    return new StateCheck(inventory()).issues(Instant.EPOCH);
  }

  static Stream<Arguments> entries() {
    return Inventory.of(Path.of(""), MODULES).entries().stream()
        .filter(it -> it.form() != Form.UNCHECKED)
        .flatMap(it -> Stream.of(Damage.values()).map(damage -> Arguments.of(it, damage)));
  }

  @ParameterizedTest
  @MethodSource("entries")
  void damageIsTreatedByKind(StateEntry entry, Damage damage) throws IOException {
    Path name = Path.of(entry.path().replace("*", "any"));
    assertThat(inventory().entryOf(name)).as("no earlier entry hides it").contains(entry);
    String good =
        entry.form() == Form.PEM ? "-----BEGIN A-----\n-----END A-----\n" : "{\"a\": 1}\n";
    Path file = put(name, good);
    assertThat(issues()).isEmpty();

    damage.apply(file);

    boolean isSeen =
        damage == Damage.DELETED
            ? entry.required()
            : damage == Damage.ZEROED || entry.form() != Form.TEXT || entry.kind() != Kind.CACHE;
    if (!isSeen || entry.kind() == Kind.CACHE) {
      StateMonitor.open(inventory()).close();
      assertThat(Files.exists(file)).isEqualTo(!isSeen && damage != Damage.DELETED);
    } else {
      assertClosed(name, entry);
      new GoodCopies(inventory()).restore(name);
      assertThat(StateFile.text(file, 100).read()).isEqualTo(good);
    }
    assertThat(issues()).isEmpty();
  }

  private void assertClosed(Path name, StateEntry entry) {
    String remedy = "cloudy state restore " + name;
    if (entry.kind() == Kind.IDENTITY) {
      assertThatThrownBy(() -> StateMonitor.open(inventory())).hasMessageContaining(remedy);
    } else {
      try (StateMonitor monitor = StateMonitor.open(inventory())) {
        monitor.keepCopies();
        assertThat(StateFile.text(root.resolve(name), 100).tryWrite("")).isFalse();
      }
    }
    assertThat(issues()).singleElement().asString().contains(remedy);
  }

  record Counted(int count) {}

  static Stream<StateEntry> jsonEntries() {
    return Inventory.of(Path.of(""), MODULES).entries().stream()
        .filter(it -> it.form() == Form.JSON);
  }

  @ParameterizedTest
  @MethodSource("jsonEntries")
  void whatItsReaderRefusesIsTreatedByKind(StateEntry entry) throws IOException {
    Path name = Path.of(entry.path().replace("*", "any"));
    StateFile<Counted> file =
        StateFile.of(put(name, "{\"count\": 1}"), Counted.class, new Counted(0));
    try (StateMonitor monitor = StateMonitor.open(inventory())) {
      monitor.keepCopies();
      assertThat(file.read().count()).isOne();
      Files.writeString(file.path(), "{\"count\": \"many\"}");
      assertThat(monitor.issues(Instant.EPOCH)).hasSize(entry.kind() == Kind.CACHE ? 0 : 1);
      assertThat(file.isDamaged()).isTrue();
    }

    if (entry.kind() == Kind.CACHE) {
      assertThat(file.path()).doesNotExist();
    } else {
      assertThat(issues()).singleElement().asString().contains("cloudy state restore " + name);
      new GoodCopies(inventory()).restore(name);
      assertThat(file.read().count()).isOne();
    }
    assertThat(issues()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "identity/keyring-1.json",
        "identity/revocations.json",
        "unshared",
        "updates.json",
        "backup-choices.json",
        "stacks/.state/wiki/stack.json",
        "stacks/.state/wiki/backup-baseline.json",
        "services/copies/copies.json",
        "services/web/own/access.json"
      })
  void aDeletedRestrictionOrScheduleIsNotTakenForNone(Path name) throws IOException {
    Path file = put(name, "{}");
    try (StateMonitor monitor = StateMonitor.open(inventory())) {
      Files.delete(file);

      assertThat(StateFile.text(file, 100).isDamaged()).isTrue();
      assertThat(monitor.issues(Instant.EPOCH)).hasSize(1);
    }
  }

  @Test
  void aStackWithoutItsRecordStaysUntilItIsRemoved() throws IOException {
    put(Path.of("stacks/.state/wiki/backup-baseline.json"), "{}");
    Files.delete(put(Path.of("stacks/.state/wiki/stack.json"), "{}"));
    try (StateMonitor monitor = StateMonitor.open(inventory())) {
      StackStore store = new StackStore(root.resolve("stacks"));
      assertThat(store.names()).containsExactly("wiki");

      store.forget("wiki");

      assertThat(store.names()).isEmpty();
      assertThat(monitor.issues(Instant.EPOCH)).isEmpty();
    }
  }

  @Test
  void damageWhileTheAgentRunsDoesNotReachTheCopy() throws IOException {
    put(USERS, "maria\n");
    put(USERS, "\0\0\0");

    assertThat(issues()).hasSize(1);
    assertThat(new GoodCopies(inventory()).of(USERS)).hasContent("maria");
  }

  @Test
  void syncthingsEmptyKeyIsDamage() throws IOException {
    put(Path.of("services/syncthing/home/key.pem"), "");

    assertThat(issues()).hasSize(1);
  }

  @Test
  void deletingALineIsNoDamage() throws IOException {
    put(USERS, "maria\njoan\npau\n");
    put(USERS, "maria\njoan\n");
    put(USERS, "maria");

    assertThat(new GoodCopies(inventory()).of(USERS)).hasContent("maria");
  }

  @Test
  void aResetKeepsTheDamagedFileAndSparesTheNodesKey() throws IOException {
    GoodCopies copies = new GoodCopies(inventory());
    put(USERS, "\0");
    assertThat(issues()).singleElement().asString().contains("cloudy state reset auth/users");
    assertThatThrownBy(() -> copies.restore(USERS)).hasMessageContaining("no good copy");

    copies.reset(USERS);

    assertThat(issues()).isEmpty();
    assertThat(root.resolve("auth/users.damaged")).hasContent("\0");
    Path key = Path.of("identity/node.key");
    put(key, "\0");
    assertThatThrownBy(() -> copies.reset(key)).hasMessageContaining("the node's key");
    assertThatThrownBy(() -> copies.reset(Path.of("auth"))).hasMessageContaining("no such file");
  }

  @Test
  void undeclaredFilesAreNamed() throws IOException {
    List<Path> odd =
        Stream.of("odd", "services/web/own/odd", "stacks/.state/wiki/odd").map(Path::of).toList();
    for (Path name : odd) {
      Files.createDirectories(root.resolve(name).resolveSibling(""));
      Files.createFile(root.resolve(name));
    }
    put(Path.of("stacks/wiki/db/table"), "");

    assertThat(inventory().undeclared()).isEqualTo(odd);
  }

  @ParameterizedTest
  @MethodSource("community.cloudy.agent.released.Releases#nodes")
  void whatReleasesStoredIsDeclaredAndIntact(Path release) throws Exception {
    for (String tar : List.of("left.tar.gz", "neighbour.tar.gz")) {
      if (Files.exists(release.resolve(tar))) {
        Exec.run("tar", "-xzf", release.resolve(tar).toString(), "-C", root.toString());
      }
    }
    assertThat(root.resolve("lib/attic")).isDirectory();
    for (String node : List.of("lib/attic", "lib/roof")) {
      StateCheck check = new StateCheck(Inventory.of(root.resolve(node), MODULES));
      assertThat(check.inventory().undeclared()).isEmpty();
      assertThat(check.files().entrySet())
          .noneMatch(it -> check.isDamaged(it.getKey(), it.getValue()));
    }
  }
}
