package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.process.Command;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/**
 * What a new stack's folder begins with, where that is too much for a version: a zip that comes in
 * pieces. From then on these files are data of the stack, as if its containers had written them.
 */
public final class Uploads {
  /** How many files one may have. */
  public static final int MAX_FILES = 50_000;

  /** How many bytes they may have together. */
  public static final long MAX_BYTES = 256 << 20;

  // What does not compress grows by its names.
  private static final long MAX_PACKED = MAX_BYTES + 1024L * MAX_FILES;
  private static final Duration ABANDONED = Duration.ofDays(1);

  private final Path work;

  /** Keeps them in {@code work}, which is {@link Stacks#work}. */
  public Uploads(Path work) {
    this.work = work;
  }

  private Path zip(String stack) {
    StackNames.check(stack);
    return work.resolve(stack + ".upload");
  }

  /**
   * Takes a piece in place of all from {@code offset} on, so one may be sent again.
   *
   * @return how many bytes have come
   * @throws StackException if those before it have not, or they are too many
   */
  public long add(String stack, long offset, byte[] piece) {
    Path zip = zip(stack);
    if (offset <= zip.toFile().length() && offset + piece.length > MAX_PACKED) {
      throw tooMuch();
    }
    return append(zip, offset, piece);
  }

  /** Does the same, without a bound, for a file in its folder that ends in {@code .upload}. */
  public long append(Path zip, long offset, byte[] piece) {
    if (offset > zip.toFile().length()) {
      throw StackFiles.invalid(Message.of("upload-has-gap", offset));
    }
    try (RandomAccessFile file = new RandomAccessFile(zip.toFile(), "rw")) {
      file.setLength(offset);
      file.seek(offset);
      file.write(piece);
      if (offset == 0) {
        sweep(Files.getLastModifiedTime(zip).toInstant().minus(ABANDONED));
      }
      return file.length();
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-write"), zip, e);
    }
  }

  private void sweep(Instant before) throws IOException {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(work, "*.{upload,unpacking}")) {
      for (Path one : all) {
        if (one.toFile().lastModified() < before.toEpochMilli()) {
          SafeFile.deleteTree(one);
        }
      }
    }
  }

  /** Makes {@code home} of the upload with that SHA-256, whole or not at all, and uses it up. */
  public void unpack(String stack, String hash, Path home) {
    Path zip = zip(stack);
    StackFolder beside = new StackFolder(work.resolve(stack + ".unpacking"));
    try {
      if (!Files.exists(zip) || !Sha256.of(zip).equals(hash)) {
        throw StackFiles.invalid(Message.of("upload-incomplete"));
      } else if (new StackFolder(home).holdsMoreThan(Set.of())) {
        throw StackFiles.invalid(Message.of("upload-folder-not-empty", home));
      }
      beside.delete();
      extract(zip, beside.path());
      sync(beside.path());
      Files.move(beside.path(), home, StandardCopyOption.ATOMIC_MOVE);
      SafeFile.sync(home.resolveSibling("."));
    } catch (ZipException | IllegalArgumentException e) {
      throw StackFiles.invalid(Message.of("upload-not-zip"));
    } catch (IOException e) {
      throw StackStore.failed(Message.of("action-write"), home, e);
    } finally {
      beside.delete();
      new StackFolder(zip).delete();
    }
  }

  private static void extract(Path zip, Path folder) throws IOException {
    SafeFile.createFolder(folder);
    int count = 0;
    long room = MAX_BYTES;
    try (ZipInputStream in =
        new ZipInputStream(new BufferedInputStream(Files.newInputStream(zip)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path file = folder.resolve(entry.getName()).normalize();
        if (++count > MAX_FILES) {
          throw tooMuch();
        } else if (!file.startsWith(folder)) {
          throw StackFiles.invalid(Message.of("upload-path-outside"));
        } else if (!entry.isDirectory()) {
          room -= write(in, folder.relativize(file).toString(), file, room);
        }
      }
    }
    if (count == 0) {
      throw new ZipException();
    }
  }

  private static long write(InputStream in, String name, Path file, long room) throws IOException {
    FileModes.createUnsyncedFolders(file.resolveSibling(""));
    byte[] bytes = in.readNBytes(FileModes.HEAD);
    long size = 0;
    try (OutputStream out = Files.newOutputStream(file)) {
      FileModes.set(file, FileModes.of(name, bytes));
      for (; bytes.length > 0; bytes = in.readNBytes(8192)) {
        size += bytes.length;
        if (size > room) {
          throw tooMuch();
        }
        out.write(bytes);
      }
    }
    return size;
  }

  /** All at once: a memory card takes minutes for thousands of files, one by one. */
  private static void sync(Path folder) throws IOException {
    List<String> sync = List.of("/bin/sync", "--file-system", ".");
    Command.Result result = Command.run(sync, Map.of(), folder, Duration.ofMinutes(30), 1024);
    if (!result.succeeded()) {
      throw new IOException(result.errors().strip());
    }
  }

  private static StackException tooMuch() {
    return StackFiles.invalid(Message.of("upload-bounds", MAX_FILES, MAX_BYTES >> 20));
  }
}
