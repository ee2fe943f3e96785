package community.cloudy.containers.backup;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.BoundedTar;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.archive.ImageTar;
import community.cloudy.containers.backup.archive.RawName;
import community.cloudy.containers.backup.archive.TarHeads;
import community.cloudy.containers.backup.archive.VolumeTar;
import community.cloudy.containers.data.Filling;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * An archive to be read. Nothing of it is to be believed before {@link #verify} has read all of it.
 */
final class Archive implements Opened {
  /** The end of the year 9999: more has no form that all know. */
  private static final long LAST = 253_402_300_799L;

  private static final int END_BYTES = 22;
  private static final int END_MARK = 0x06054b50;
  private static final int MAX_INDEX_ENTRIES = 1024;
  private static final int MAX_INDEX_BYTES = 1 << 20;

  private final Path path;
  private final ZipFile zip;
  private final Manifest manifest;

  private Archive(Path path, ZipFile zip, Manifest manifest) {
    this.path = path;
    this.zip = zip;
    this.manifest = manifest;
  }

  /**
   * Opens an archive and reads its manifest.
   *
   * @throws BackupException if it is cut short or no archive of ours
   */
  static Archive open(Path path) {
    try {
      checkIndex(path);
      ZipFile zip = new ZipFile(path.toFile());
      try {
        return new Archive(path, zip, manifest(path, zip));
      } catch (IOException | RuntimeException e) {
        zip.close();
        throw e;
      }
    } catch (NoSuchFileException e) {
      throw new BackupException(
          RefusedException.Code.NOT_FOUND, Message.of("backup-not-found", path.getFileName()), e);
    } catch (ZipException e) {
      throw damaged(path, Message.of("archive-truncated"), e);
    } catch (IOException e) {
      throw new BackupException(
          RefusedException.Code.FAILED,
          Message.of("backup-not-read", path.getFileName(), FileTrouble.message(e)),
          e);
    }
  }

  /** {@link ZipFile} loads the whole central directory, whose size the end record tells. */
  private static void checkIndex(Path path) throws IOException {
    ByteBuffer tail;
    try (InputStream in = Files.newInputStream(path)) {
      in.skipNBytes(Math.max(0, Files.size(path) - END_BYTES - 0xffff));
      tail = ByteBuffer.wrap(in.readNBytes(END_BYTES + 0xffff)).order(ByteOrder.LITTLE_ENDIAN);
    }
    int end = tail.limit() - END_BYTES;
    while (end >= 0 && tail.getInt(end) != END_MARK) {
      end--;
    }
    if (end < 0 || end + END_BYTES + tail.getChar(end + 20) != tail.limit()) {
      throw new ZipException("no end record");
    } else if (tail.getChar(end + 10) > MAX_INDEX_ENTRIES
        || Integer.toUnsignedLong(tail.getInt(end + 12)) > MAX_INDEX_BYTES) {
      throw damaged(path, Message.of("manifest-mismatch"), null);
    }
  }

  /** Returns a view of it under another manifest, whose parts must be its own. */
  Archive describedBy(Manifest other) {
    return new Archive(path, zip, other);
  }

  private static Manifest manifest(Path path, ZipFile zip) throws IOException {
    ZipEntry entry = zip.getEntry(Manifest.NAME);
    if (entry == null) {
      throw damaged(path, Message.of("manifest-missing"), null);
    }
    try (InputStream in = zip.getInputStream(entry)) {
      byte[] json = in.readNBytes(Manifest.MAX + 1);
      if (json.length > Manifest.MAX) {
        throw damaged(path, Message.of("manifest-too-long"), null);
      }
      Manifest manifest = Manifest.read(json);
      if (zip.size() != manifest.parts().size() + 1) {
        throw damaged(path, Message.of("manifest-mismatch"), null);
      }
      return manifest;
    } catch (IllegalArgumentException e) {
      throw damaged(path, Message.from(e), e);
    }
  }

  @Override
  public Manifest manifest() {
    return manifest;
  }

  /**
   * Reads all of it: every part must have the size and the hash its manifest says, and every
   * volume's tar must be fit to unpack.
   *
   * @throws BackupException if anything is not as it must be
   */
  @Override
  public void verify(Progress progress) {
    check(progress);
  }

  @Override
  public void check(Progress progress) {
    Optional<Fault> fault = fault(progress);
    if (fault.isPresent()) {
      throw fault.get().unfit()
          ? new BackupException(
              RefusedException.Code.UNFIT,
              Message.of("backup-unfit", path.getFileName(), Message.uncoded(fault.get().reason())))
          : damaged(path, Message.uncoded(fault.get().reason()), null);
    }
  }

  /**
   * What is wrong with an archive.
   *
   * @param unfit whether it is as it was written, and holds what must not be unpacked
   */
  record Fault(boolean unfit, String reason) {}

  /** Reads all of it, and returns the first thing that is not as it must be. */
  Optional<Fault> fault(Progress progress) {
    long done = 0;
    for (Manifest.Part part : manifest.parts()) {
      progress.report(Message.of("step-check-archive"), done, manifest.size());
      Optional<Fault> fault = fault(part);
      if (fault.isPresent()) {
        return fault;
      }
      done += part.size();
    }
    return Optional.empty();
  }

  private Optional<Fault> fault(Manifest.Part part) {
    MessageDigest digest = Sha256.begin();
    Optional<String> unfit;
    try (InputStream in = new DigestInputStream(read(part), digest)) {
      unfit = unfit(part, in);
      drain(in);
    } catch (IOException e) {
      return Optional.of(new Fault(false, part.name() + ": " + e.getMessage()));
    }
    return Sha256.end(digest).equals(part.sha256())
        ? unfit.map(reason -> new Fault(true, part.name() + ": " + reason))
        : Optional.of(new Fault(false, Message.of("entry-changed", part.name()).toString()));
  }

  /** Returns why a part must not be unpacked: damage, or not, if it was saved like that. */
  private Optional<String> unfit(Manifest.Part part, InputStream in) {
    Optional<Manifest.Data> tar =
        manifest.data().stream().filter(volume -> volume.part().equals(part)).findFirst();
    try {
      if (tar.isPresent()) {
        VolumeTar.check(in, tar.get().root());
      }
      for (Manifest.Image image : manifest.savedImages()) {
        if (image.part().equals(part)) {
          ImageTar.check(in, image.name());
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static void drain(InputStream in) throws IOException {
    byte[] buffer = new byte[64 * 1024];
    int read = in.read(buffer);
    while (read >= 0) {
      read = in.read(buffer);
    }
  }

  @Override
  public StackFiles files() throws IOException {
    TreeMap<String, byte[]> files = new TreeMap<>();
    long left = 4 << 20;
    for (Manifest.Part part : manifest.files()) {
      left -= part.size();
      if (left < 0) {
        throw new IOException(part.name() + " is too long");
      }
      try (InputStream in = read(part)) {
        files.put(part.name().substring(Manifest.FILES.length()), in.readAllBytes());
      }
    }
    return new StackFiles(files);
  }

  @Override
  public InputStream image(Manifest.Image image) throws IOException {
    return read(image.part());
  }

  @Override
  public Data data(Manifest.Data place) {
    return new Data(
        (carrier, folder) -> {
          try (InputStream tar = read(place.part())) {
            Filling.of(tar).into(carrier, folder);
          }
        },
        place.root());
  }

  @Override
  public Tools tools() {
    return Tools.NONE;
  }

  @Override
  public boolean has(Manifest.Data place, String file) throws IOException {
    return find(place, file, OutputStream.nullOutputStream());
  }

  @Override
  public void write(Manifest.Data place, String file, OutputStream out) throws IOException {
    boolean unused = find(place, file, out);
  }

  @Override
  public Tar tar(Manifest.Data place, String folder) throws IOException {
    return new Tar(read(place.part()), place.root() + (folder.isEmpty() ? "" : "/" + folder));
  }

  /** Writes a file of a place's tar, if it is there. */
  private boolean find(Manifest.Data place, String file, OutputStream out) throws IOException {
    String name = place.root() + "/" + file;
    // The reader knows UTF-8 alone.
    long number = RawName.isOdd(name) ? numberOf(place, file) : -1;
    Optional<String> same = Optional.empty();
    try (InputStream in = read(place.part())) {
      TarArchiveInputStream tar = new BoundedTar(in);
      long at = 0;
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        boolean found = number < 0 ? entry.getName().equals(name) : at == number;
        at++;
        if (found && entry.isFile() && !entry.isLink()) {
          tar.transferTo(out);
          return true;
        } else if (found && entry.isLink()) {
          // Another name of a file that came before.
          same = Optional.of(entry.getLinkName().substring(place.root().length() + 1));
          break;
        }
      }
    }
    return same.isPresent() && find(place, same.get(), out);
  }

  private long numberOf(Manifest.Data place, String file) throws IOException {
    long[] found = {Long.MAX_VALUE, 0};
    list(
        place,
        entry -> {
          found[1]++;
          if (entry.path().equals(file)) {
            found[0] = found[1];
          }
        });
    return found[0];
  }

  /** Tells of all that a place has; of paths within it. */
  void list(Manifest.Data place, Consumer<SavedEntry> seen) throws IOException {
    list(place, seen, () -> false);
  }

  private void list(Manifest.Data place, Consumer<SavedEntry> seen, BooleanSupplier enough)
      throws IOException {
    try (InputStream in = read(place.part())) {
      TarHeads heads = new TarHeads(in);
      for (Optional<TarHeads.Head> head = heads.next(); head.isPresent(); head = heads.next()) {
        String name =
            RawName.read(head.get().name().getBytes(StandardCharsets.ISO_8859_1))
                .replaceFirst("/$", "");
        if (name.startsWith(place.root() + "/")) {
          seen.accept(entry(head.get(), name.substring(place.root().length() + 1)));
        }
        if (enough.getAsBoolean()) {
          return;
        }
      }
    }
  }

  @Override
  public Set<Entry> existing(Set<Entry> wanted) throws IOException {
    Set<Entry> found = new HashSet<>(wanted);
    for (Manifest.Data place : wanted.stream().map(Entry::place).distinct().toList()) {
      Set<Entry> unseen = new HashSet<>(wanted);
      unseen.removeIf(it -> !it.place().equals(place) || it.path().isEmpty());
      list(place, it -> unseen.remove(new Entry(place, it.path())), unseen::isEmpty);
      found.removeAll(unseen);
    }
    return found;
  }

  private static SavedEntry entry(TarHeads.Head head, String path) {
    Instant modified = Instant.ofEpochSecond(Math.max(0, Math.min(head.modified(), LAST)));
    if (head.isFile()) {
      return new SavedEntry(path, SavedEntry.Kind.FILE, head.size(), modified);
    }
    return switch (head.kind()) {
      case '1' -> new SavedEntry(path, SavedEntry.Kind.FILE, -1, modified);
      case '2' -> new SavedEntry(path, SavedEntry.Kind.LINK, 0, modified);
      case '5' -> new SavedEntry(path, SavedEntry.Kind.FOLDER, 0, modified);
      default -> new SavedEntry(path, SavedEntry.Kind.OTHER, 0, modified);
    };
  }

  /** Returns a part's content, which fails unless it has exactly the size it should. */
  InputStream read(Manifest.Part part) throws IOException {
    ZipEntry entry = zip.getEntry(part.name());
    if (entry == null) {
      throw new IOException(Message.of("io-absent").toString());
    }
    return new Exactly(zip.getInputStream(entry), part.size());
  }

  @Override
  public void close() {
    try {
      zip.close();
    } catch (IOException e) {
      throw damaged(path, Message.from(e), e);
    }
  }

  private static BackupException damaged(
      Path path, Message reason, @org.jspecify.annotations.Nullable Throwable cause) {
    Message message = Message.of("backup-unusable-take-another", path.getFileName(), reason);
    return cause == null
        ? new BackupException(RefusedException.Code.DAMAGED, message)
        : new BackupException(RefusedException.Code.DAMAGED, message, cause);
  }

  /** Ends with an error where the content is longer or shorter than it should be. */
  private static final class Exactly extends FilterInputStream {
    private long left;

    Exactly(InputStream in, long size) {
      super(in);
      this.left = size;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      int read = in.read(buffer, from, length);
      left -= Math.max(0, read);
      if (left < 0 || (read < 0 && left > 0)) {
        throw new IOException(Message.of("entry-wrong-length", "it").toString());
      }
      return read;
    }

    @Override
    public long skip(long bytes) throws IOException {
      long skipped = 0;
      byte[] buffer = new byte[(int) Math.min(8192, Math.max(1, bytes))];
      while (skipped < bytes) {
        int read = read(buffer, 0, (int) Math.min(buffer.length, bytes - skipped));
        if (read < 0) {
          break;
        }
        skipped += read;
      }
      return skipped;
    }
  }
}
