package community.cloudy.agent.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.store.PinFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IdentityTest {
  @TempDir private Path folder;

  private Identity identity(Optional<String> name) {
    try (StateFolder state = StateFolder.open(folder.resolve("data"))) {
      return Identity.of(state, name, "machine");
    }
  }

  @Test
  void staysTheSameFromStartToStart() {
    Identity first = identity(Optional.empty());

    Identity second = identity(Optional.empty());

    assertThat(second.name()).isEqualTo("machine");
    assertThat(second.fingerprint()).isEqualTo(first.fingerprint()).matches("[0-9a-f]{64}");
  }

  @Test
  void takesTheConfiguredNameUntilANeighbourKnowsIt() {
    String key = identity(Optional.of("attic")).fingerprint();
    assertThat(identity(Optional.empty()).name()).isEqualTo("attic");
    assertThat(identity(Optional.of("cellar")))
        .extracting(Identity::name, Identity::fingerprint)
        .containsExactly("cellar", key);

    new NodeName(folder.resolve("data")).setKnownTo(List.of("roof"));
    assertThat(identity(Optional.of("attic")).name()).isEqualTo("attic");
    assertThatThrownBy(() -> identity(Optional.of("cellar")))
        .isInstanceOf(StateException.class)
        .hasMessageContaining("this node is known as attic to others, such as roof");
  }

  @Test
  void findsTheNeighboursOfAnEarlierReleaseByTheirPinnedKeys() throws IOException {
    NodeKey own = NodeKey.of(identity(Optional.of("attic")).publicKey());
    Path pins = Files.createDirectory(folder.resolve("data/discovery")).resolve("pins.txt");
    new PinFile(pins).write(Map.of("attic", own));
    assertThat(identity(Optional.of("cellar")).name()).isEqualTo("cellar");

    Files.writeString(pins, Files.readString(pins) + "0f".repeat(32) + " roof\n");
    assertThatThrownBy(() -> identity(Optional.of("cellar"))).hasMessageContaining("such as roof");
  }

  @Test
  void keepsTheKeyFromOthers() throws IOException {
    identity(Optional.empty());
    Path identity = folder.resolve("data/identity");

    assertThat(mode(identity)).isEqualTo("rwx------");
    assertThat(mode(identity.resolve("node.key"))).isEqualTo("rw-------");
    assertThat(identity.resolve("node.key")).content().startsWith("-----BEGIN PRIVATE KEY-----\n");
    assertThat(identity.resolve("node.pub")).content().startsWith("-----BEGIN PUBLIC KEY-----\n");
  }

  @Test
  void derivesALostPublicKey() throws IOException {
    String before = identity(Optional.empty()).fingerprint();
    Files.delete(folder.resolve("data/identity/node.pub"));

    assertThat(identity(Optional.empty()).fingerprint()).isEqualTo(before);
  }

  @Test
  void refusesADamagedKey() throws IOException {
    identity(Optional.empty());
    Files.writeString(folder.resolve("data/identity/node.key"), "rubbish");

    assertThatThrownBy(() -> identity(Optional.empty()))
        .hasMessageContaining("node.key")
        .hasMessageContaining("not a PEM file");
  }

  @Test
  void refusesKeysThatDoNotBelongTogether() throws IOException {
    identity(Optional.empty());
    Path key = folder.resolve("data/identity/node.key");
    String other = Files.readString(key);
    Files.delete(key);
    Files.delete(folder.resolve("data/identity/node.pub"));
    identity(Optional.empty());
    Files.writeString(key, other);

    assertThatThrownBy(() -> identity(Optional.empty()))
        .hasMessageContaining("do not belong together");
  }

  @Test
  void letsOneAgentInAtATime() {
    try (StateFolder first = StateFolder.open(folder)) {
      assertThat(first.path()).isEqualTo(folder);
      assertThatThrownBy(() -> StateFolder.open(folder))
          .isInstanceOf(StateException.class)
          .hasMessageContaining("another agent (process " + ProcessHandle.current().pid() + ")");
    }
    StateFolder.open(folder).close();
  }

  @Test
  void saysThatTheFolderCannotBeWritten() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");

    assertThatThrownBy(() -> StateFolder.open(file.resolve("data")))
        .isInstanceOf(StateException.class)
        .hasMessage(
            "Could not write to the state folder %s/data: a file already exists at %<s."
                + " Move or remove it. To use another folder, set node.data.",
            file);
  }

  @Test
  void namesTheMachineByItsFiles() throws IOException {
    Path hostname = Files.writeString(folder.resolve("hostname"), " à t+tic\n");

    assertThat(MachineName.first(java.util.List.of(folder.resolve("none"), hostname)))
        .isEqualTo("attic");
    assertThat(MachineName.first(java.util.List.of())).isEqualTo("node");
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
