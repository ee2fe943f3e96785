package community.cloudy.agent.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What {@code packaging/record-release} kept of each release, a folder each. */
final class Releases {
  /** What was left of nodes, said by them, and offered. */
  static final Path NODES = Path.of("src/test/resources/released");

  /** Backups of stacks. */
  static final Path STACKS = Path.of("../containers").resolve(NODES);

  /** The file that lists a release's {@link StoredRecords#names}, from 17e7643 on. */
  static final String FIELDS = "stored.txt";

  private Releases() {}

  /** Returns the folder of the last one. */
  static Path last() throws IOException {
    List<String> rows = Files.readAllLines(Path.of("../packaging/publish/releases.tsv"));
    return NODES.resolve(rows.get(rows.size() - 1).split("\t", -1)[1]);
  }

  /** Returns the folders. */
  static List<Path> nodes() throws IOException {
    try (Stream<Path> folders = Files.list(NODES)) {
      return folders.toList();
    }
  }
}
