package community.cloudy.containers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.backup.archive.TarHeads;
import community.cloudy.containers.backup.archive.VolumeTar;
import community.cloudy.gossip.serf.host.Exec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tars that real programs write of files as databases and virtual machines keep them. */
final class HolesTest {
  private static final long GIB = 1L << 30;

  @TempDir private Path folder;

  /** Writes a file of {@code size} bytes that has four bytes at each of some places. */
  private static void file(Path path, long size, long... places) throws IOException {
    Files.createDirectories(path.resolveSibling("."));
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(size);
      for (long place : places) {
        file.seek(place);
        file.writeInt(11);
      }
    }
  }

  private Path volume() throws IOException {
    Path root = Files.createDirectory(folder.resolve("v"));
    file(root.resolve("beginning"), 900_000, 800_000);
    file(root.resolve("middle"), 900_001, 0, 700_000);
    file(root.resolve("end"), 5_000_003, 0);
    file(root.resolve("nothing-else"), 300 * GIB);
    long[] many = new long[3000];
    for (int i = 0; i < many.length; i++) {
      many[i] = i * 20_000L;
    }
    file(root.resolve("many"), 70_000_000, many);
    file(root.resolve("long".repeat(50)).resolve("name".repeat(60)), 400_000, 9, 390_000);
    file(root.resolve("empty"), 0);
    file(root.resolve("plain"), 700, 0);
    return root;
  }

  private static List<String> names(InputStream tar) throws IOException {
    List<String> names = new ArrayList<>();
    TarHeads heads = new TarHeads(tar);
    for (Optional<TarHeads.Head> head = heads.next(); head.isPresent(); head = heads.next()) {
      names.add(head.get().name());
    }
    return names;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--format=posix --sparse-version=1.0",
        "--format=posix --sparse-version=0.1",
        "--format=posix --sparse-version=0.0",
        "--format=gnu",
        "--format=oldgnu"
      })
  void holesAndLongNamesAreNoDamage(String format) throws Exception {
    Path tar = folder.resolve("v.tar");
    List<String> command = new ArrayList<>(List.of("tar", "--create", "--sparse"));
    command.addAll(List.of(format.split(" ", -1)));
    command.addAll(
        List.of("--file=" + tar, "--directory=" + folder, volume().getFileName().toString()));
    Exec.run(command);

    try (InputStream whole = new InPieces(Files.newInputStream(tar))) {
      VolumeTar.check(whole, "v");
      assertThat(whole.readAllBytes()).as("what follows the end").containsOnly(0);
    }
    try (InputStream whole = Files.newInputStream(tar)) {
      String list = Exec.run("tar", "--list", "--file=" + tar);
      assertThat(names(whole)).containsExactly(list.strip().split("\n", -1));
    }
  }

  @Test
  void aFileMayHaveMoreThanEightGigabytes() throws IOException {
    long size = 9 * GIB + 1;
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    TarArchiveOutputStream tar = new TarArchiveOutputStream(head);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
    tar.putArchiveEntry(new TarArchiveEntry("v/"));
    tar.closeArchiveEntry();
    TarArchiveEntry large = new TarArchiveEntry("v/large");
    large.setSize(size);
    tar.putArchiveEntry(large);
    tar.flush();
    byte[] end = new byte[511 + 1024];

    VolumeTar.check(
        new SequenceInputStream(
            new ByteArrayInputStream(head.toByteArray()),
            new SequenceInputStream(new Zeros(size), new ByteArrayInputStream(end))),
        "v");
  }

  /** Gives less than is asked for, as pipes and archives do. */
  private static final class InPieces extends FilterInputStream {
    private final Random random = new Random(3);

    InPieces(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      return super.read(buffer, from, Math.min(length, 1 + random.nextInt(5000)));
    }

    @Override
    public long skip(long bytes) throws IOException {
      return super.skip(Math.min(bytes, random.nextInt(5000)));
    }
  }

  /** So many of them, of which none is written anywhere. */
  private static final class Zeros extends InputStream {
    private long left;

    Zeros(long size) {
      left = size;
    }

    @Override
    public int read() {
      return left-- > 0 ? 0 : -1;
    }

    @Override
    public int read(byte[] buffer, int from, int length) {
      int read = (int) Math.min(length, left);
      left -= read;
      return read > 0 ? read : -1;
    }
  }
}
