package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.backup.archive.ImageTar;
import community.cloudy.containers.backup.archive.VolumeTar;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.function.IntFunction;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The most expensive archives, each in a process with a fifth of the agent's heap. */
final class ArchiveMemoryTest {
  @ParameterizedTest
  @CsvSource({
    "many files, accepted",
    "long name, headers",
    "nested names, headers",
    "many values, Token count",
    "large index, manifest"
  })
  void isReadOrRefusedInASmallHeap(String kind, String said, @TempDir Path folder)
      throws Exception {
    Path zip = folder.resolve("large.zip");
    if (kind.equals("large index")) {
      try (ZipOutputStream out =
          new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)))) {
        for (int i = 0; i < 500; i++) {
          out.putNextEntry(new ZipEntry(i + "x".repeat(60_000)));
        }
      }
    }
    Process reader =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx26m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ArchiveMemoryTest.class.getName(),
                kind,
                zip.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(said);
    assertThat(reader.waitFor()).isZero();
  }

  public static void main(String[] args) {
    try {
      read(args[0], Path.of(args[1]));
      System.out.println("accepted");
    } catch (IOException | BackupException e) {
      System.out.println(e.getMessage());
    }
  }

  private static void read(String kind, Path zip) throws IOException {
    byte[] values = ("[" + "{},".repeat(340_000) + "{}]").getBytes(StandardCharsets.UTF_8);
    switch (kind) {
      case "many files" ->
          VolumeTar.check(
              tar(
                  300_000,
                  i -> i == 0 ? head("v/", '5', 0) : head("v/" + "x".repeat(80) + i, '0', 0)),
              "v");
      case "long name" ->
          ImageTar.check(tar(100, i -> i == 0 ? head("x", 'L', 1 << 30) : values), "a");
      case "nested names" -> ImageTar.check(tar(100_000, i -> head("x", 'L', 0)), "a");
      case "many values" ->
          ImageTar.check(
              tar(
                  2,
                  i ->
                      i == 0
                          ? head("index.json", '0', values.length)
                          : Arrays.copyOf(values, 1 << 20)),
              "a");
      default -> Archive.open(zip).close();
    }
  }

  private static byte[] head(String name, char kind, long size) {
    TarArchiveEntry entry = new TarArchiveEntry(name, (byte) kind);
    entry.setSize(size);
    byte[] head = new byte[512];
    entry.writeEntryHeader(head);
    return head;
  }

  @SuppressWarnings("JdkObsolete") // SequenceInputStream takes no Iterator.
  private static InputStream tar(int count, IntFunction<byte[]> piece) {
    return new SequenceInputStream(
        new Enumeration<InputStream>() {
          private int next;

          @Override
          public boolean hasMoreElements() {
            return next <= count;
          }

          @Override
          public InputStream nextElement() {
            int at = next++;
            return new ByteArrayInputStream(at < count ? piece.apply(at) : new byte[1024]);
          }
        });
  }
}
