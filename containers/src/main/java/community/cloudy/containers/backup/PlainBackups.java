package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.BoundedTar;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Backups as tars without compression, the manifest first: what two of them have in common is the
 * same bytes in both, so whoever keeps many need keep it only once. Works on files alone, beside an
 * agent or without one. Thread-safe.
 */
public final class PlainBackups {
  private final Path folder;
  private final DiskFloor floor;

  /** Works on the backups in {@code folder}, which is made when it is needed. */
  public PlainBackups(Path folder, DiskFloor floor) {
    this.folder = folder;
    this.floor = floor;
  }

  private Path path(String id) {
    return folder.resolve(id + ".zip");
  }

  /**
   * Writes all that a backup holds.
   *
   * @throws BackupException if it is not sound; part of it may be written by then
   * @throws IOException if {@code out} takes no more
   */
  public void write(String id, OutputStream out) throws IOException {
    if (!SavedStack.isId(id)) {
      throw new BackupException(RefusedException.Code.NOT_FOUND, Message.of("backup-not-known"));
    }
    try (Archive archive = Archive.open(path(id))) {
      write(id, archive.manifest(), archive::read, out);
    }
  }

  /** Returns the content of a part. */
  @FunctionalInterface
  interface Source {
    /** Returns it, to be closed. */
    InputStream read(Manifest.Part part) throws IOException;
  }

  static void write(String id, Manifest manifest, Source source, OutputStream out)
      throws IOException {
    TarArchiveOutputStream tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    tar.setAddPaxHeadersForNonAsciiNames(true);
    byte[] first = manifest.write();
    tar.putArchiveEntry(entry(Manifest.NAME, first.length));
    tar.write(first);
    tar.closeArchiveEntry();
    for (Manifest.Part part : manifest.parts()) {
      MessageDigest digest = Sha256.begin();
      tar.putArchiveEntry(entry(part.name(), part.size()));
      try (InputStream in = new DigestInputStream(source.read(part), digest)) {
        in.transferTo(tar);
      }
      tar.closeArchiveEntry();
      check(id, part, Sha256.end(digest));
    }
    tar.finish();
    tar.flush();
  }

  /** Every time the same head for the same file: no clock has a say in it. */
  private static TarArchiveEntry entry(String name, long size) {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(size);
    entry.setMode(0600);
    entry.setModTime(0L);
    return entry;
  }

  /**
   * Makes a backup again of what {@link #write} wrote. One that is there already and whole is left
   * as it is, and no more of {@code in} is read than says which it is; a damaged one is replaced
   * once the new one is whole.
   *
   * @throws BackupException if it is not what was written, or there is no room; then there is none
   * @throws IOException if {@code in} or the disk fails
   */
  public SavedStack read(InputStream in) throws IOException {
    TarArchiveInputStream tar = new BoundedTar(in);
    Manifest manifest = manifest(tar);
    String id = SavedStack.idOf(manifest.stack(), manifest.made());
    if (!isWhole(id)) {
      SafeFile.createFolder(folder);
      floor.check(Message.of("action-bring-back", manifest.stack()), folder, manifest.size());
      try (ArchiveWriter archive = new ArchiveWriter(path(id))) {
        for (Manifest.Part part : manifest.parts()) {
          next(tar, part.name());
          Manifest.Part read = archive.add(part.name(), tar, size -> {});
          if (read.size() != part.size()) {
            throw damaged(id, Message.of("entry-wrong-length", part.name()));
          }
          check(id, part, read.sha256());
        }
        archive.finish(manifest);
      }
    }
    return SavedStack.of(path(id)).orElseThrow();
  }

  /** Reads how many bytes a backup has unpacked, and no more than its beginning. */
  public static long size(InputStream in) throws IOException {
    return manifest(new BoundedTar(in)).size();
  }

  /** Reads all of a backup: what a power cut left may have its name and its length. */
  private boolean isWhole(String id) {
    if (!Files.exists(path(id))) {
      return false;
    }
    try (Archive archive = Archive.open(path(id))) {
      for (Manifest.Part part : archive.manifest().parts()) {
        MessageDigest digest = Sha256.begin();
        try (InputStream in = new DigestInputStream(archive.read(part), digest)) {
          in.transferTo(OutputStream.nullOutputStream());
        }
        check(id, part, Sha256.end(digest));
      }
      return true;
    } catch (BackupException | IOException e) {
      return false;
    }
  }

  private static Manifest manifest(TarArchiveInputStream tar) throws IOException {
    long size = next(tar, Manifest.NAME).getSize();
    if (size > Manifest.MAX) {
      throw damaged("that was read", Message.of("manifest-too-long"));
    }
    try {
      return Manifest.read(tar.readNBytes((int) size));
    } catch (IllegalArgumentException e) {
      throw damaged("that was read", Message.from(e));
    }
  }

  private static TarArchiveEntry next(TarArchiveInputStream tar, String name) throws IOException {
    try {
      TarArchiveEntry entry = tar.getNextEntry();
      if (entry != null && entry.isFile() && entry.getName().equals(name)) {
        return entry;
      }
    } catch (IllegalArgumentException e) {
      throw new IOException("the tar is damaged: " + e.getMessage(), e);
    }
    throw damaged("that was read", Message.of("entry-misplaced", name));
  }

  private static void check(String id, Manifest.Part part, String sha256) {
    if (!sha256.equals(part.sha256())) {
      throw damaged(id, Message.of("entry-changed", part.name()));
    }
  }

  private static BackupException damaged(String id, Message reason) {
    return new BackupException(
        RefusedException.Code.DAMAGED, Message.of("backup-unusable", id, reason));
  }
}
