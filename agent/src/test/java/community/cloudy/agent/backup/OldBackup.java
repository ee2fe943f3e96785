package community.cloudy.agent.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Writes a node backup as releases up to 3d1c8d1 did: with the stacks' data, with every link as a
 * link, and with owners by name alone.
 */
final class OldBackup {
  private OldBackup() {}

  static void write(Path file, Path config, Path state, Consumer<TarArchiveEntry> change)
      throws IOException {
    try (TarArchiveOutputStream tar = open(file)) {
      byte[] head = new Saved("attic", Instant.EPOCH, "0.1.0", config, state).write();
      put(tar, new TarArchiveEntry(Saved.ENTRY), head);
      tree(tar, config.getParent(), Saved.CONFIG, change);
      tree(tar, state, Saved.STATE, change);
    }
  }

  static TarArchiveOutputStream open(Path file) throws IOException {
    TarArchiveOutputStream tar =
        new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)), "UTF-8");
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    return tar;
  }

  private static void tree(
      TarArchiveOutputStream tar, Path root, String as, Consumer<TarArchiveEntry> change)
      throws IOException {
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        PosixFileAttributes it =
            Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        String name = as + "/" + root.relativize(path);
        TarArchiveEntry entry =
            it.isSymbolicLink()
                ? new TarArchiveEntry(name, TarConstants.LF_SYMLINK)
                : new TarArchiveEntry(it.isDirectory() && !path.equals(root) ? name + "/" : name);
        entry.setLinkName(it.isSymbolicLink() ? Files.readSymbolicLink(path).toString() : "");
        entry.setUserName(it.owner().getName());
        entry.setGroupName(it.group().getName());
        entry.setMode(Mode.of(it.permissions()));
        change.accept(entry);
        if (!it.isOther()) {
          put(tar, entry, it.isRegularFile() ? Files.readAllBytes(path) : new byte[0]);
        }
      }
    }
  }

  static void put(TarArchiveOutputStream tar, TarArchiveEntry entry, byte[] content)
      throws IOException {
    entry.setSize(content.length);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }
}
