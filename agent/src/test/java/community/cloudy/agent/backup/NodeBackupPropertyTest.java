package community.cloudy.agent.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever lies in a node's folders, what is saved is restored on a new box. {@code
 * -Dsimulation.runs} sets the number of seeds. Owners vary only as root.
 */
final class NodeBackupPropertyTest {
  private static final boolean ROOT = System.getProperty("user.name").equals("root");
  private static final int STRANGER = 54_321;
  private static final List<String> NAMES = List.of("a", "with space", "-x", "l".repeat(120), ".d");

  @TempDir private Path folder;
  private SavedNode node;
  private Random random;
  private final List<Path> leadingOut = new ArrayList<>();
  private final List<Path> sockets = new ArrayList<>();

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("simulation.runs", 15));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void allButTheDataOfStacksIsRestored(long seed) throws IOException {
    grow(seed);
    Map<Path, String> expected = tree();
    expected.keySet().removeIf(this::isData);
    leadingOut.removeIf(this::isData);
    assertThat(node.save()).hasSameSizeAs(leadingOut);
    renameOwners();

    assertRestored(expected);
    assertThat(Files.getAttribute(node.shop("compose.yaml"), "unix:uid"))
        .isEqualTo(ROOT ? STRANGER : Files.getAttribute(folder, "unix:uid"));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void allInABackupOfAnEarlierReleaseIsRestored(long seed) throws IOException {
    grow(seed);
    Map<Path, String> expected = tree();
    node.saveAsReleased();
    renameOwners();

    assertRestored(expected);
  }

  private boolean isData(Path path) {
    return path.startsWith(node.shop("db"));
  }

  private void assertRestored(Map<Path, String> expected) throws IOException {
    node.loseBox();
    String notes = String.join("\n", node.restore());

    leadingOut.forEach(expected::remove);
    sockets.forEach(expected::remove);
    assertThat(tree()).isEqualTo(expected);
    assertThat(leadingOut).allMatch(link -> notes.contains(link + " "));
    try (Stream<Path> paths = Files.walk(folder.resolve("box"))) {
      for (Path path : paths.filter(it -> !it.startsWith(node.shop(""))).toList()) {
        assertThat(Files.getAttribute(path, "unix:uid", NOFOLLOW_LINKS))
            .as("outside stacks, an unknown user's number may be somebody else's: %s", path)
            .isNotEqualTo(STRANGER);
      }
    }
  }

  private void grow(long seed) throws IOException {
    node = SavedNode.in(folder);
    random = new Random(seed);
    List<Path> folders = new ArrayList<>(List.of(node.config().getParent(), node.state()));
    folders.add(Files.createDirectory(node.shop("db")));
    folders.add(Files.createDirectories(node.state("services/plugin")));
    for (int i = 0; i < 30; i++) {
      Path path = pick(folders).resolve(pick(NAMES) + i);
      switch (random.nextInt(6)) {
        case 0, 1 -> folders.add(permit(Files.createDirectory(path), 0700));
        case 2 -> link(path);
        case 3 -> socket(path);
        default -> permit(Files.writeString(path, "x".repeat(random.nextInt(2000))), 0400);
      }
      if (random.nextInt(3) == 0) {
        giveAway(path);
      }
    }
    giveAway(node.shop("compose.yaml"));
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private Path permit(Path path, int least) throws IOException {
    return Files.setPosixFilePermissions(path, Mode.permissions(random.nextInt(01000) | least));
  }

  private void link(Path path) throws IOException {
    boolean out = random.nextBoolean();
    List<String> targets =
        out
            ? List.of("/run/no/such.sock", "../".repeat(20) + "no-such", folder.toString())
            : List.of(".", "missing", "a/../b", "t".repeat(150));
    Files.createSymbolicLink(path, Path.of(pick(targets)));
    if (out) {
      leadingOut.add(path);
    }
  }

  private void socket(Path path) throws IOException {
    // A socket's own path must be short.
    Path bound = folder.resolve("s");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(bound));
    }
    sockets.add(Files.move(bound, path, StandardCopyOption.ATOMIC_MOVE));
  }

  private static void giveAway(Path path) throws IOException {
    if (ROOT) {
      Files.setAttribute(path, "unix:uid", STRANGER, NOFOLLOW_LINKS);
      Files.setAttribute(path, "unix:gid", STRANGER, NOFOLLOW_LINKS);
    }
  }

  /** Makes it the backup of a box that knew the stranger by a name. */
  private void renameOwners() throws IOException {
    Path written = Files.move(node.file(), folder.resolve("written"));
    try (TarArchiveInputStream in =
            new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(written)));
        TarArchiveOutputStream out = OldBackup.open(node.file())) {
      for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getUserName().equals(String.valueOf(STRANGER))) {
          entry.setNames("no-such-user", "no-such-group");
        }
        OldBackup.put(out, entry, in.readAllBytes());
      }
    }
  }

  /** Returns each path with its mode and content; a restore rewrites the record of a stack. */
  private Map<Path, String> tree() throws IOException {
    Map<Path, String> tree = new TreeMap<>();
    for (Path root : List.of(node.config().getParent(), node.state())) {
      try (Stream<Path> paths = Files.walk(root)) {
        for (Path path : paths.filter(it -> !it.endsWith("stack.json")).toList()) {
          tree.put(
              path,
              Files.isSymbolicLink(path)
                  ? "-> " + Files.readSymbolicLink(path)
                  : Mode.of(Files.getPosixFilePermissions(path))
                      + (Files.isRegularFile(path) ? Files.readString(path) : ""));
        }
      }
    }
    return tree;
  }
}
