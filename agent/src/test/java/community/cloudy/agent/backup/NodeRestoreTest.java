package community.cloudy.agent.backup;

import static community.cloudy.agent.backup.SavedNode.put;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.state.Inventory;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.tenants.HostingOffer;
import community.cloudy.containers.tenants.NoDisks;
import community.cloudy.containers.tenants.Quota;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.ProcessSpec;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.spi.workload.Times;
import community.cloudy.services.spi.workload.Workloads;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stacks' data, links, mount points and owners in a node's backup and restore. */
final class NodeRestoreTest {
  private static final String HELD = "AWAITS_DATA";

  @TempDir private Path folder;
  private SavedNode node;
  private final Deque<Path> mounted = new ArrayDeque<>();

  @BeforeEach
  void aNode() throws IOException {
    node = SavedNode.in(folder);
  }

  @AfterEach
  void unmount() throws Exception {
    for (Path place : mounted) {
      Exec.run("umount", "--lazy", place.toString());
    }
  }

  private void mountAt(Path place) throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "needs root");
    Exec.run("mount", "-t", "tmpfs", "disk", Files.createDirectories(place).toString());
    mounted.push(place);
  }

  private Path record() {
    return node.state("stacks/.state/shop/stack.json");
  }

  @Test
  void aStackComesBackWithItsVersionedFilesAndWaitsForItsData() throws IOException {
    put(node.shop(".env"), "PASSWORD=written by hand");
    put(node.shop("library/photo"), "data");
    put(node.shop("conf/cache"), "data");
    put(node.state("stacks/.removed/wiki-1/db/pages"), "data");
    put(node.state("stacks/.state/.work/blog.upload"), "data");
    node.save();

    node.loseBox();
    node.restore();

    assertThat(node.shop("").toFile().list())
        .containsExactlyInAnyOrder("compose.yaml", ".env", "conf");
    assertThat(node.shop("conf").toFile().list()).containsExactly("shop.ini");
    assertThat(node.shop("compose.yaml")).hasContent("as saved");
    assertThat(node.state("stacks/.removed")).doesNotExist();
    assertThat(node.state("stacks/.state/.work")).doesNotExist();
    assertThat(record()).content().containsIgnoringCase(HELD);
  }

  @Test
  void programsOfTheReplacedStateEndAndItsContainersAreMarkedForReplacement() throws Exception {
    put(node.state("services/web/own/login.key"), "key");
    node.save();
    put(node.state("services/web/run/container.made"), "which one");
    Path run = Files.createDirectories(node.state("services/enabled-later/run"));
    Workloads workloads = new Workloads("test", run, Times.USUAL, InstantSource.system());
    ProcessSpec spec = ProcessSpec.of("server", List.of("/usr/bin/sleep", "120"), run);
    ProcessHandle process;
    try (Workload server = workloads.process(spec, () -> new Health(Health.State.OK, "runs"))) {
      server.start();
      server.awaitReady(Duration.ofMinutes(1));
      process = ProcessHandle.of(server.state().pid().orElseThrow()).orElseThrow();
    }

    node.restore();

    assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(1));
    assertThat(node.state("services/web/run/container.outdated")).hasContent("which one");
  }

  @Test
  void aStackThatIsNewerThanTheBackupKeepsItsDataAndAccessRules() throws IOException {
    node.save();
    String rules = StackAccess.of(AccessRule.CLOSED).json().toString();
    put(node.state("stacks/.state/diary/stack.json"), Files.readString(record()));
    put(node.state("stacks/.state/.access/diary.json"), rules);
    put(node.state("stacks/diary/data/may"), "the only one");

    assertThat(node.restore()).anyMatch(it -> it.contains("diary is not in the backup, and stays"));

    assertThat(node.state("stacks/diary/data/may")).hasContent("the only one");
    assertThat(node.state("stacks/.state/.access/diary.json")).hasContent(rules);
    assertThat(node.state("stacks/.state/diary/stack.json")).exists();
  }

  @Test
  void aTenantsNewerStackDoesNotBecomeTheOwners() throws IOException {
    node.save();
    Tenancy tenancy = new Tenancy(node.state(Inventory.TENANTS));
    tenancy.hostBy(
        new Tenancy.Host(
            new NoDisks(folder, new HashSet<>()), InstantSource.system(), it -> it, false));
    Quota quota = new Quota(100, 100, 100);
    tenancy.offer(new HostingOffer(true, quota, quota, false));
    tenancy.enrol("pau", Set.of());
    tenancy.claim("pau", "pau-wiki", Set.of());
    put(node.state("stacks/.state/pau-wiki/stack.json"), Files.readString(record()));

    assertThat(node.restore()).anyMatch(it -> it.contains("pau-wiki") && it.contains("no longer"));

    assertThat(node.state("stacks/.state/pau-wiki")).doesNotExist();
  }

  @Test
  void aStackWithoutDataInItsFolderDoesNotWait() throws IOException {
    node.save();

    node.loseBox();
    node.restore();

    assertThat(record()).content().doesNotContainIgnoringCase(HELD);
  }

  @Test
  void theDataThatABoxStillHasStayInTheSameFolders() throws IOException {
    put(node.shop("library/photo"), "old");
    node.save();
    put(node.shop("library/photo"), "new");
    put(node.shop("conf/cache"), "new");
    put(node.shop("conf/shop.ini"), "changed since");
    put(node.state("stacks/.removed/wiki-1/db/pages"), "new");
    Object mountedByContainers = Files.getAttribute(node.shop("conf"), "fileKey");

    assertThat(node.restore()).isEmpty();
    assertThat(folder.resolve("box/state.before-restore/stacks/shop/conf/shop.ini"))
        .hasContent("changed since");
    node.restore();

    assertThat(node.shop("library/photo")).hasContent("new");
    assertThat(node.shop("conf/cache")).hasContent("new");
    assertThat(node.state("stacks/.removed/wiki-1/db/pages")).hasContent("new");
    assertThat(node.shop("conf/shop.ini")).hasContent("as saved");
    assertThat(Files.getAttribute(node.shop("conf"), "fileKey")).isEqualTo(mountedByContainers);
    assertThat(record()).content().doesNotContainIgnoringCase(HELD);
  }

  @Test
  void aStacksDataAreFoundAgainAfterAPowerCutInTheMiddle() throws IOException {
    put(node.shop("library/photo"), "the only one");
    node.save();
    Files.move(node.state(), folder.resolve("box/state.before-restore"));

    node.restore();

    assertThat(node.shop("library/photo")).hasContent("the only one");
  }

  @Test
  void theDataInAnOldBackupNeitherReplaceThoseOfTheBoxNorMixWithThem() throws IOException {
    List<String> changed = List.of("db/rows", "conf/app.db");
    List<String> deleted = List.of("db/journal", "conf/app.db-wal");
    for (int i = 0; i < 2; i++) {
      put(node.shop(changed.get(i)), "old");
      put(node.shop(deleted.get(i)), "old");
    }
    node.saveAsReleased();
    for (int i = 0; i < 2; i++) {
      put(node.shop(changed.get(i)), "new");
      Files.delete(node.shop(deleted.get(i)));
    }
    put(node.shop("conf/shop.ini"), "changed since");
    Path aside = folder.resolve("box/state.before-restore/stacks/shop");

    assertThat(node.restore()).singleElement().asString().contains(aside.toString());

    changed.forEach(it -> assertThat(node.shop(it)).hasContent("new"));
    changed.forEach(it -> assertThat(aside.resolve(it)).hasContent("old"));
    deleted.forEach(it -> assertThat(node.shop(it)).doesNotExist());
    assertThat(node.shop("conf/shop.ini")).hasContent("as saved");
  }

  @Test
  void anOldBackupBringsTheDataThatTheBoxHasLost() throws IOException {
    List<String> lost = List.of("db/rows", "library/photo", "app.db", "app.db-wal");
    for (String name : lost) {
      put(node.shop(name), "old");
    }
    node.saveAsReleased();
    for (String name : lost) {
      Files.delete(node.shop(name));
    }
    Files.delete(node.shop("library"));

    assertThat(node.restore()).isEmpty();

    lost.forEach(it -> assertThat(node.shop(it)).hasContent("old"));
  }

  @Test
  void filesOfAnUnknownUserInAnOldBackupGoToTheOwnerOfTheirFolder() throws IOException {
    put(node.shop("db/rows"), "rows");
    OldBackup.write(
        node.file(),
        node.config(),
        node.state(),
        entry ->
            entry.setUserName(entry.getName().endsWith("rows") ? "no-such" : entry.getUserName()));

    node.loseBox();

    assertThat(node.restore()).singleElement().asString().contains("no-such", "db/rows");
    assertThat(Files.getOwner(node.shop("db/rows"))).isEqualTo(Files.getOwner(node.shop("db")));
  }

  @Test
  void aLinkedFileOfTheConfigurationIsSavedWithItsContent() throws IOException {
    Path link = node.config().resolveSibling("api.pem");
    Files.createSymbolicLink(link, put(folder.resolve("box/certbot/chain.pem"), "certificate"));
    assertThat(node.save()).isEmpty();

    node.loseBox();

    assertThat(node.restore()).isEmpty();
    assertThat(link).hasContent("certificate");
  }

  @Test
  void aLinkInAStackIsNamedAndNeverFollowed() throws IOException {
    Files.createSymbolicLink(node.shop(".env"), put(folder.resolve("secret"), "of the host"));
    assertThat(node.save()).singleElement().asString().contains("shop/.env");

    node.loseBox();

    assertThat(node.restore()).singleElement().asString().contains("shop/.env");
    assertThat(node.shop("").toFile().list()).doesNotContain(".env");
  }

  @Test
  void aLinkThatLeadsOutStaysOnABoxThatHasIt() throws IOException {
    Path link = node.config().resolveSibling("api.pem");
    Files.createSymbolicLink(link, put(folder.resolve("chain.pem"), "certificate"));
    node.saveAsReleased();

    assertThat(node.restore()).isEmpty();
    assertThat(link).isSymbolicLink().hasContent("certificate");
  }

  private Path moveBehindLink(Path path, String to) throws IOException {
    Path real = Files.move(path, folder.resolve(to));
    Files.createSymbolicLink(path, real);
    return real;
  }

  @Test
  void linkedFoldersAreSavedAndStayLinks() throws IOException {
    Path disk = moveBehindLink(node.state(), "ssd");
    moveBehindLink(node.config().getParent(), "settings");
    node.save();
    put(node.state("identity/node.key"), "another");

    node.restore();

    assertThat(node.state()).isSymbolicLink();
    assertThat(node.config().getParent()).isSymbolicLink();
    assertThat(node.config()).content().contains("attic");
    assertThat(disk.resolve("identity/node.key")).hasContent(SavedNode.KEY);
  }

  @Test
  void stacksBehindALinkAreSaved() throws IOException {
    moveBehindLink(node.state("stacks"), "box/ssd");
    node.save();

    node.loseBox();
    node.restore();

    assertThat(node.shop("conf/shop.ini")).hasContent("as saved");
  }

  @Test
  void anOldBackupOfALinkedConfigurationLeavesThatOfTheBox() throws IOException {
    moveBehindLink(node.config().getParent(), "settings");
    node.saveAsReleased();

    node.restore();

    assertThat(node.config()).content().contains("attic");
  }

  @Test
  void theContentsOfMountPointsAreExchanged() throws Exception {
    node.save();
    node.loseBox();
    for (Path place : List.of(node.state(), node.config().getParent(), node.state("backups"))) {
      mountAt(place);
    }
    put(node.state("identity/node.key"), "another");
    put(node.state("backups/shop.zip"), "backup");
    put(node.shop("library/photo"), "data");

    assertThat(node.restore()).isEmpty();

    assertThat(node.config()).content().contains("attic");
    assertThat(node.state().toFile().list())
        .containsExactlyInAnyOrder("identity", "stacks", "backups", ".before-restore");
    assertThat(node.state("identity/node.key")).hasContent(SavedNode.KEY);
    assertThat(node.state(".before-restore/identity/node.key")).hasContent("another");
    assertThat(node.state("backups/shop.zip")).hasContent("backup");
    assertThat(node.shop("library/photo")).hasContent("data");

    Files.delete(node.file());
    node.save();
    assertThat(Exec.run("tar", "tzf", node.file().toString())).doesNotContain("before-restore");
  }

  @Test
  void anExchangeOfContentsThatFailsIsTakenBack() throws Exception {
    node.save();
    SafeFile.deleteTree(node.state());
    mountAt(node.state());
    mountAt(node.state("stacks"));
    put(node.state("identity/node.key"), "another");

    assertThatThrownBy(node::restore).isInstanceOf(IOException.class);

    assertThat(node.state("identity/node.key")).hasContent("another");
  }

  @Test
  void dataThatCannotBeMovedBackAreNamed() throws Exception {
    node.save();
    mountAt(node.shop(""));
    put(node.shop("library/photo"), "data");

    List<String> notes = node.restore();
    mounted.pop();
    mounted.push(folder.resolve("box/state.before-restore/stacks/shop"));

    assertThat(notes).singleElement().asString().contains("before-restore/stacks/shop");
    assertThat(node.shop("compose.yaml")).hasContent("as saved");
  }

  @Test
  void aRestoreTestReadsTheNodeBackAndLeavesNothing() throws IOException {
    HostArchives archives =
        new HostArchives(
            new ConfigFiles(Optional.of(node.config()), List.of()).load(),
            node.config(),
            "1",
            Optional.empty());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    archives.writeNode(out);
    String tar = out.toString(ISO_8859_1);

    archives.testNode(new ByteArrayInputStream(out.toByteArray()));

    for (String bad :
        List.of("", tar.substring(0, 2000), tar.replace("-END PRIVATE", "-\0\0\0 PRIVATE"))) {
      assertThatThrownBy(
              () -> archives.testNode(new ByteArrayInputStream(bad.getBytes(ISO_8859_1))))
          .isInstanceOf(IOException.class);
    }
    assertThat(node.state("stacks/.state/.work")).isEmptyDirectory();
  }
}
