package community.cloudy.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.identity.StateFolder;
import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeBackupTest {
  @TempDir private Path folder;
  private Path config;
  private Path state;
  private Path file;
  private final List<String> notes = new ArrayList<>();

  @BeforeEach
  void aNode() throws IOException {
    config = folder.resolve("etc/cloudy/cloudy.yaml");
    state = folder.resolve("lib/cloudy");
    file = folder.resolve("attic.tar.gz");
    put(config, "node: {name: attic, data: " + state + "}\n");
    put(config.resolveSibling("conf.d/50-services-squid.yaml"), "services: {}\n");
    put(config.resolveSibling("gossip.key"), "key");
    Files.setPosixFilePermissions(
        config.resolveSibling("gossip.key"), PosixFilePermissions.fromString("rw-------"));
    put(state.resolve("identity/node.name"), "attic\n");
    put(state.resolve("identity/node.key"), SavedNode.KEY);
    put(state.resolve("identity/node.pub"), "public");
    Files.setPosixFilePermissions(state, PosixFilePermissions.fromString("rwx--x--x"));
    put(state.resolve("services/bind/versions/000002/named.conf"), "zone");
    Files.createSymbolicLink(state.resolve("services/bind/current"), Path.of("versions", "000002"));
    put(state.resolve("services/syncthing/home/cert.pem"), SavedNode.KEY);
    put(state.resolve("services/a name that is longer than a hundred bytes ".repeat(4)), "long");
  }

  @Test
  void aRestoredNodeHasTheFilesModesAndLinksItHad() throws IOException {
    Map<String, String> before = tree(folder);
    save();

    moveAway();
    Saved saved = restore();

    Files.delete(file);
    Map<String, String> after = tree(folder);
    after.keySet().removeIf(path -> path.contains(".before-restore"));
    assertThat(after).isEqualTo(before);
    assertThat(saved.node()).isEqualTo("attic");
  }

  @Test
  void whatIsTooLargeOrMadeAgainIsNotSavedAndStaysWhereItIs() throws IOException {
    put(state.resolve("services/syncthing/data/photo"), "large");
    put(state.resolve("services/graphs/rrdb/1.rrd"), "history");
    put(state.resolve("services/bind/run/named.log"), "log");
    put(state.resolve("backups/nextcloud.zip"), "stack");
    save();

    put(state.resolve("services/syncthing/data/photo"), "larger");
    put(state.resolve("identity/node.key"), "another");
    restore();

    assertThat(state.resolve("services/syncthing/data/photo")).hasContent("larger");
    assertThat(state.resolve("backups/nextcloud.zip")).hasContent("stack");
    assertThat(state.resolve("identity/node.key")).hasContent(SavedNode.KEY);
    assertThat(folder.resolve("lib/cloudy.before-restore/identity/node.key")).hasContent("another");
  }

  @Test
  void aNodeWithOnlyDropInsComesBackWithAConfigurationThatLoads() throws IOException {
    ConfigFiles files = new ConfigFiles(Optional.of(config), List.of());
    AgentConfig running = files.load();
    Files.move(config, config.resolveSibling("conf.d/10-node.yaml"));
    NodeBackup.write(
        running, new Saved("attic", Instant.EPOCH, "1", config, state), file, note -> {});
    moveAway();

    restore();

    assertThat(files.load().node().data()).isEqualTo(state);
  }

  @Test
  void aSecretFileFromElsewhereComesBackInTheConfigurationsFolder() throws IOException {
    Path secret = folder.resolve("srv/rpc.secret");
    String name = "saved" + secret.toString().replace('/', '_');
    put(secret, "the new secret of the clients");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
    put(config.resolveSibling(name), "of an earlier restore");
    put(
        config.resolveSibling("conf.d/60-rpc.yaml"),
        "gossip: {rpc: '127.0.0.1:7373', rpc_auth_file: %s}".formatted(secret));
    save();
    moveAway();

    restore();

    assertThat(config.resolveSibling(name)).hasSameTextualContentAs(secret);
  }

  @Test
  void aRestoredGoodCopyKeepsItsDate() throws IOException {
    put(state.resolve("identity/backups.key"), "\0\0");
    Path copy = state.resolve("last-good/identity/backups.key");
    put(copy, "key\n");
    Files.setLastModifiedTime(copy, FileTime.from(Instant.parse("2026-01-02T03:04:05Z")));
    save();
    moveAway();

    restore();

    assertThat(notes).singleElement().asString().contains("good copy from 2026-01-02");
  }

  @Test
  void aRestoreNamesTheDamageThatItBringsBack() throws IOException {
    put(state.resolve("identity/backups.key"), "\0\0");
    save();
    moveAway();
    restore();

    assertThat(notes)
        .singleElement()
        .asString()
        .contains("cloudy state reset identity/backups.key");
  }

  @Test
  void goingBackOnTheSameNodeWarnsOfAccessThatWasWithdrawnSince() throws IOException {
    put(state.resolve("auth/tokens"), "# tokens\nold\n");
    save();
    restore();
    assertThat(notes).isEmpty();

    put(state.resolve("auth/tokens"), "# tokens\n");
    restore();
    assertThat(notes).singleElement().asString().contains("auth/tokens", "withdrawn");
  }

  @Test
  void theFileIsForItsOwnerOnlyAndNeverReplacesAnother() throws IOException {
    save();

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThatThrownBy(this::save).isInstanceOf(FileAlreadyExistsException.class);
  }

  @Test
  void aFileThatLiesInTheStateDoesNotHoldItself() throws IOException {
    file = state.resolve("attic.tar.gz");
    save();
    Path elsewhere = folder.resolve("attic.tar.gz");
    Files.move(file, elsewhere);
    file = elsewhere;

    moveAway();
    restore();

    assertThat(state.resolve("attic.tar.gz")).doesNotExist();
  }

  @Test
  void aBackupThatIsCutShortAnywhereOrChangedIsRefusedAndNothingHasChanged() throws IOException {
    save();
    byte[] whole = Files.readAllBytes(file);
    Map<String, String> before = tree(folder.resolve("lib"));
    for (int length = 0; length < whole.length; length += 7) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertThatThrownBy(this::restore).as("%d bytes", length).isInstanceOf(IOException.class);
    }
    byte[] changed = whole.clone();
    changed[whole.length - 6] ^= 1;
    Files.write(file, changed);
    assertThatThrownBy(this::restore).isInstanceOf(IOException.class);

    assertThat(tree(folder.resolve("lib"))).isEqualTo(before);
    assertThat(folder.resolve("etc/cloudy.restored")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "state/../../out",
        "/state/x",
        "out/x",
        "state/./x",
        "state//x",
        "state/missing/x",
        "state/link/x",
        "config/cloudy.yaml",
        "statex"
      })
  void anEntryThatIsOutOfPlaceIsRefused(String name) throws IOException {
    forge(new TarArchiveEntry(name, true));

    assertThatThrownBy(this::restore).hasMessageContaining("out of place");
    assertThat(config).content().contains("attic");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/etc/passwd", "../../x", "a/../../../x"})
  void aLinkThatLeadsOutIsSkippedAndNamed(String target) throws IOException {
    TarArchiveEntry link = new TarArchiveEntry("state/lead", TarConstants.LF_SYMLINK);
    link.setLinkName(target);
    forge(link);

    restore();

    assertThat(Files.exists(state.resolve("lead"), LinkOption.NOFOLLOW_LINKS)).isFalse();
    assertThat(notes).singleElement().asString().contains(state.resolve("lead") + " ", target);
  }

  @ParameterizedTest
  @ValueSource(bytes = {TarConstants.LF_CHR, TarConstants.LF_FIFO, TarConstants.LF_LINK})
  void devicesPipesAndHardLinksAreRefused(byte kind) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry("state/odd", kind);
    entry.setLinkName("state/inner");
    forge(entry);

    assertThatThrownBy(this::restore).hasMessageContaining("not a file or folder");
  }

  @Test
  void aZeroedKeyIsNoKey() throws IOException {
    Files.write(state.resolve("identity/node.key"), new byte[119]);

    assertThatThrownBy(this::save).hasMessageContaining("identity/node.key");
  }

  @Test
  void aRunningAgentIsNotReplaced() throws IOException {
    save();

    try (StateFolder held = StateFolder.open(state)) {
      assertThatThrownBy(this::restore)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("another agent")
          .hasMessageContaining(held.path().toString());
    }
  }

  @Test
  void aBackupOfAnotherPlaceIsRefusedWithTheOptionToSay() throws IOException {
    save();

    assertThatThrownBy(
            () -> SavedNode.restore(new NodeRestore(file, config, folder.resolve("elsewhere"))))
        .hasMessageContaining("--data " + state);
  }

  @Test
  void itCanBeDoneAgainAndWhatEachFoundIsNotLost() throws IOException {
    save();
    put(config.resolveSibling("found"), "by the first");
    restore();
    put(config.resolveSibling("found"), "by the second");

    NodeRestore second = new NodeRestore(file, config, state);
    SavedNode.restore(second);

    assertThat(second.aside())
        .containsExactly(
            folder.resolve("lib/cloudy.before-restore-2"),
            folder.resolve("etc/cloudy.before-restore-2"));
    assertThat(folder.resolve("etc/cloudy.before-restore/found")).hasContent("by the first");
    assertThat(folder.resolve("etc/cloudy.before-restore-2/found")).hasContent("by the second");
    assertThat(config.resolveSibling("found")).doesNotExist();
  }

  @Test
  void whatNoBackupHoldsIsFoundAgainAfterAPowerCutInTheMiddle() throws IOException {
    put(state.resolve("services/syncthing/data/photo"), "the only one");
    save();
    // As it is when the state was moved aside and nothing had come in its place.
    Files.move(state, folder.resolve("lib/cloudy.before-restore"));

    restore();

    assertThat(state.resolve("services/syncthing/data/photo")).hasContent("the only one");
    assertThat(state.resolve("identity/node.key")).hasContent(SavedNode.KEY);
  }

  @Test
  void filesThatAreRemovedWhileItIsWrittenFailNothing() throws IOException {
    assertThat(savedWhileRemoving(state.resolve("old"))).contains("identity/node.key");
  }

  @Test
  void aStateFolderThatVanishesWhileItIsWrittenFailsIt() {
    assertThatThrownBy(() -> savedWhileRemoving(state)).hasMessageContaining("Check its disk");
  }

  @Test
  void aStateFolderThatIsReplacedDuringItsLastFileFailsIt() throws IOException {
    SafeFile.deleteTree(state);
    put(state.resolve("only"), "marker");

    assertThatThrownBy(
            () ->
                savedWhile(
                    () -> {
                      Files.move(state, folder.resolve("lost"));
                      Files.createDirectory(state);
                    }))
        .hasMessageContaining("Check its disk");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node.key", "node.pub"})
  void withoutTheNodesKeyNothingIsSaved(String key) throws IOException {
    Files.delete(state.resolve("identity").resolve(key));

    assertThatThrownBy(this::save).hasMessageContaining("identity/" + key);
    assertThat(file).doesNotExist();
    assertThatThrownBy(() -> savedWhile(() -> {})).hasMessageContaining("identity/" + key);
  }

  @Test
  void withoutTheNodesKeyNothingIsRestored() throws IOException {
    Files.delete(state.resolve("identity/node.key"));
    OldBackup.write(file, config, state, entry -> {});
    put(state.resolve("identity/node.key"), "this box's");

    assertThatThrownBy(this::restore).hasMessageContaining("identity/node.key");
    assertThat(state.resolve("identity/node.key")).hasContent("this box's");
  }

  /** Removes a folder between the first and the second file of {@code old}. */
  private String savedWhileRemoving(Path removed) throws IOException {
    put(state.resolve("old/one"), "marker");
    put(state.resolve("old/two"), "marker");
    return savedWhile(() -> SafeFile.deleteTree(removed));
  }

  /** Does something whenever a file that says "marker" has been written. */
  private String savedWhile(SafeFile.Step step) throws IOException {
    StringBuilder written = new StringBuilder();
    OutputStream out =
        new OutputStream() {
          @Override
          public void write(int one) throws IOException {
            written.append((char) one);
            if (written.indexOf("marker", written.length() - "marker".length()) >= 0) {
              step.run();
            }
          }
        };
    var read = new ConfigFiles(Optional.of(config), List.of()).load();
    NodeBackup.writePlain(read, NodeBackup.of(read, config, "0.1.0", Clock.systemUTC()), out);
    return written.toString();
  }

  private void save() throws IOException {
    var read = new ConfigFiles(Optional.of(config), List.of()).load();
    Saved saved = NodeBackup.of(read, config, "0.1.0", Clock.systemUTC());
    NodeBackup.write(read, saved, file, note -> {});
  }

  private Saved restore() throws IOException {
    NodeRestore restore = new NodeRestore(file, config, state);
    Saved saved = SavedNode.restore(restore);
    restore.notes().forEach(note -> notes.add(note.toString()));
    return saved;
  }

  private void moveAway() throws IOException {
    for (String path : Set.of("etc", "lib")) {
      Files.move(folder.resolve(path), folder.resolve(path + ".gone"));
      Files.createDirectory(folder.resolve(path));
      SafeFile.deleteTree(folder.resolve(path + ".gone"));
    }
  }

  /** Writes a backup that holds one more entry, whose content is empty. */
  private void forge(TarArchiveEntry entry) throws IOException {
    Saved saved = new Saved("x", Clock.systemUTC().instant(), "0.1.0", config, state);
    try (TarArchiveOutputStream tar =
        new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      put(tar, new TarArchiveEntry(Saved.ENTRY), saved.write());
      put(tar, new TarArchiveEntry("config/"), new byte[0]);
      put(tar, new TarArchiveEntry("config/cloudy.yaml"), new byte[0]);
      put(tar, new TarArchiveEntry("state/"), new byte[0]);
      put(tar, new TarArchiveEntry("state/identity/"), new byte[0]);
      put(
          tar,
          new TarArchiveEntry("state/identity/node.key"),
          SavedNode.KEY.getBytes(StandardCharsets.UTF_8));
      put(tar, new TarArchiveEntry("state/identity/node.pub"), new byte[1]);
      put(tar, new TarArchiveEntry("state/inner/"), new byte[0]);
      TarArchiveEntry link = new TarArchiveEntry("state/link", TarConstants.LF_SYMLINK);
      link.setLinkName("inner");
      put(tar, link, new byte[0]);
      put(tar, entry, new byte[0]);
    }
  }

  private static void put(TarArchiveOutputStream tar, TarArchiveEntry entry, byte[] content)
      throws IOException {
    entry.setSize(content.length);
    entry.setUserName(System.getProperty("user.name"));
    entry.setGroupName(System.getProperty("user.name"));
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }

  private static void put(Path path, String content) throws IOException {
    Files.createDirectories(path.getParent());
    Files.writeString(path, content);
  }

  /** What is below a folder: paths with mode and content. */
  private static Map<String, String> tree(Path root) throws IOException {
    Map<String, String> tree = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.filter(path -> !path.equals(root)).toList()) {
        String what;
        if (Files.isSymbolicLink(path)) {
          what = "-> " + Files.readSymbolicLink(path);
        } else {
          what = PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
          if (Files.isRegularFile(path)) {
            what += " " + new String(Files.readAllBytes(path), StandardCharsets.ISO_8859_1);
          }
        }
        tree.put(root.relativize(path).toString(), what);
      }
    }
    return tree;
  }
}
