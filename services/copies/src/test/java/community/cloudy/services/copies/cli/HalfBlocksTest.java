package community.cloudy.services.copies.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.services.copies.keys.RecoveryKey;
import community.cloudy.services.copies.keys.Sheet;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HalfBlocksTest {
  private static final Path READER = Path.of("/usr/bin/zbarimg");
  private static final int SCALE = 4;

  @TempDir private Path folder;

  @Test
  void aCameraReadsTheRecoverySheetFromATerminal() throws Exception {
    assumeTrue(Files.isExecutable(READER), "needs zbar-tools");
    RecoveryKey key = RecoveryKey.make(new Random(24));
    List<Sheet.Place> places =
        List.of(
            new Sheet.Place("cellar", "10.1.2.4", 7047),
            new Sheet.Place("càmping", "fd00::1:2", 7048));
    List<String> lines =
        HalfBlocks.of(new Sheet("attic", key.toString(), places).squares()).stream()
            .map(line -> line.replaceAll("\u001b\\[[0-9;]*m", ""))
            .toList();

    Sheet read = Sheet.read(read(photo(lines)));

    assertThat(read.key()).isEqualTo(key.toString());
    assertThat(read.places()).isEqualTo(places);
  }

  /** Returns what one sees of the terminal (PBM): each letter has two squares. */
  private static String photo(List<String> lines) {
    int width = lines.get(0).length() * SCALE;
    StringBuilder photo = new StringBuilder("P1\n" + width + " " + lines.size() * 2 * SCALE + "\n");
    for (String line : lines) {
      photo.append(row(line, "█▀").repeat(SCALE)).append(row(line, "█▄").repeat(SCALE));
    }
    return photo.toString();
  }

  private static String row(String line, String dark) {
    StringBuilder row = new StringBuilder();
    line.chars().forEach(one -> row.append((dark.indexOf(one) < 0 ? "0 " : "1 ").repeat(SCALE)));
    return row.append("\n").toString();
  }

  private String read(String photo) throws Exception {
    Path file = Files.writeString(folder.resolve("photo.pbm"), photo);
    Process reader =
        new ProcessBuilder(READER.toString(), "--quiet", "--raw", file.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    return new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
