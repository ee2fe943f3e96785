package community.cloudy.agent.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.state.Inventory;
import community.cloudy.base.state.StateEntry;
import community.cloudy.containers.backup.Manifest;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's code loses no value that a release stored. Most readers ignore unknown fields, so nothing
 * else notices a renamed one. Configuration files need no such test: an unknown key is an error.
 */
final class StoredValuesTest {
  /** Values that a migration moves elsewhere, each as a regular expression for "FILE VALUE". */
  private static final List<String> MIGRATED =
      List.of(
          // LegacyMarkers moves them into the stack's record.
          ".*/stack.json /(halted = false|intended = 0)",
          // A manifest is written in the newest format.
          ".*json (/manifest)?/format = [12]",
          // A device password's name, role and last login are now its account's; see
          // LdapSettingsTest.
          ".*/devices \\w+[237] = .*");

  private static final FileTime NEVER = FileTime.fromMillis(0);

  @TempDir private Path folder;

  static List<Path> archives() throws IOException {
    try (Stream<Path> nodes = Files.walk(Releases.NODES);
        Stream<Path> stacks = Files.walk(Releases.STACKS)) {
      return Stream.concat(nodes, stacks)
          .filter(it -> it.toString().matches(".*\\.(tar\\.gz|zip)"))
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("archives")
  void readingAndRewritingEachFileKeepsItsValues(Path archive) throws Exception {
    Path state = unpack(archive);
    List<String> lost = new ArrayList<>();
    int rewritten = 0;

    try (Stream<Path> walk = Files.walk(state)) {
      for (Path file : walk.filter(Files::isRegularFile).sorted().toList()) {
        Path name = state.relativize(file);
        Optional<StoredFiles.Rewrite> rewrite = StoredFiles.rewriteOf(name);
        if (rewrite.isPresent()) {
          lostBy(rewrite.get(), file).forEach(it -> lost.add(name + " " + it));
          rewritten++;
        } else if (!StoredFiles.hasNoFields(name)) {
          lost.add(name + " is in neither StoredRecords nor StoredFiles");
        }
      }
    }

    assertThat(rewritten).isPositive();
    assertThat(lost)
        .filteredOn(it -> MIGRATED.stream().noneMatch(it::matches))
        .as("lost from %s", archive)
        .isEmpty();
  }

  /** Returns the state folder. That of a backup also gets the backup's description. */
  private Path unpack(Path archive) throws Exception {
    if (archive.toString().endsWith(".zip")) {
      try (ZipFile zip = new ZipFile(archive.toFile())) {
        Files.copy(zip.getInputStream(zip.getEntry(Manifest.NAME)), folder.resolve(Manifest.NAME));
      }
      return folder;
    }
    Exec.run("tar", "-xzf", archive.toString(), "-C", folder.toString());
    if (archive.endsWith("node.tar.gz")) {
      Files.move(folder.resolve("cloudy-node.json"), folder.resolve("state/cloudy-node.json"));
      return folder.resolve("state");
    }
    return folder.resolve(archive.endsWith("left.tar.gz") ? "lib/attic" : "lib/roof");
  }

  private static List<String> lostBy(StoredFiles.Rewrite rewrite, Path file) throws Exception {
    List<String> values = new ArrayList<>(values(file));
    Files.setLastModifiedTime(file, NEVER);

    rewrite.apply(file);

    assertThat(Files.getLastModifiedTime(file)).as("%s is written", file).isNotEqualTo(NEVER);
    values(file).forEach(values::remove);
    return values;
  }

  /** Returns each value after its place: a JSON pointer, or a line's first field and a column. */
  private static List<String> values(Path file) throws IOException {
    String text = Files.readString(file);
    if (text.startsWith("{") || text.startsWith("[")) {
      return values("", Json.read(Files.readAllBytes(file))).toList();
    }
    return text.lines()
        .filter(it -> !it.startsWith("#"))
        .map(it -> it.split("[: \t]"))
        .flatMap(row -> IntStream.range(0, row.length).mapToObj(i -> row[0] + i + " = " + row[i]))
        .toList();
  }

  /** Sets are stored in any order, so an element's index is left out. */
  private static Stream<String> values(String pointer, JsonNode json) {
    if (json.isValueNode()) {
      return Stream.of(pointer + " = " + json);
    }
    return json.isArray()
        ? json.valueStream().flatMap(it -> values(pointer + "/*", it))
        : json.propertyStream().flatMap(it -> values(pointer + "/" + it.getKey(), it.getValue()));
  }

  static Stream<Path> fieldLists() throws IOException {
    return Releases.nodes().stream().map(it -> it.resolve(Releases.FIELDS)).filter(Files::exists);
  }

  /** A recording has only some files, and leaves many lists empty. */
  @ParameterizedTest
  @MethodSource("fieldLists")
  void eachFieldThatAReleaseCouldStoreIsStillRead(Path recorded) throws IOException {
    Set<String> today = StoredRecords.names();

    assertThat(Files.readAllLines(recorded))
        .isNotEmpty()
        .filteredOn(it -> !today.contains(it) && MIGRATED.stream().noneMatch(it::matches))
        .as("fields of %s that are no longer read", recorded)
        .isEmpty();
  }

  @Test
  void eachDeclaredJsonFileIsGuardedOrKnownToHoldNoRecord() throws IOException {
    Path file = Files.writeString(folder.resolve("cloudy.yaml"), "{}\n");
    Inventory declared = Inventory.of(new ConfigFiles(Optional.of(file), List.of()).load());

    assertThat(declared.entries())
        .filteredOn(it -> it.form() == StateEntry.Form.JSON && it.kind() != StateEntry.Kind.CACHE)
        .map(StateEntry::path)
        .filteredOn(it -> StoredFiles.rewriteOf(Path.of(it)).isEmpty())
        .as("files that need a row in StoredRecords")
        .containsExactlyInAnyOrder(
            "identity/keyring-*.json",
            "stacks/.state/*/versions/*/*.json", // Each of these has its row.
            "services/graphs/ports.json",
            "services/graphs/marks-of-ports.json",
            "services/syncthing/receive-first.json");
  }
}
