package community.cloudy.services.images.store;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Parts of images, each in a file that has the name of its digest; what is there is whole. When the
 * room is full, those go first that were not used for longest. Thread-safe.
 */
public final class BlobStore {
  private final Path whole;
  private final Path parts;
  private final InstantSource clock;
  private final LongFunction<Optional<String>> fullDisk;
  private final Map<Digest, Long> coming = new HashMap<>();
  private long room;

  /**
   * Opens the store in {@code folder}.
   *
   * @param room bytes that it may take
   * @param fullDisk says why so many more bytes should not come onto the disk, if they should not
   */
  public BlobStore(
      Path folder, long room, InstantSource clock, LongFunction<Optional<String>> fullDisk)
      throws IOException {
    whole = folder.resolve("whole");
    parts = folder.resolve("parts");
    this.room = room;
    this.clock = clock;
    this.fullDisk = fullDisk;
    SafeFile.createFolder(whole);
    SafeFile.createFolder(parts);
  }

  /** What is kept. */
  public record Kept(int count, long bytes) {}

  private record Blob(Path file, long bytes, FileTime used) {}

  /** Returns the file of a content, and notes that it was used; empty if it is not here. */
  public synchronized Optional<Path> find(Digest digest) {
    Path file = whole.resolve(digest.hex());
    try {
      Files.setLastModifiedTime(file, FileTime.from(clock.instant()));
      return Optional.of(file);
    } catch (IOException e) {
      return Files.exists(file) ? Optional.of(file) : Optional.empty();
    }
  }

  /** Returns the file in which a content is gathered; what it holds survives a restart. */
  public Path part(Digest digest) {
    return parts.resolve(digest.hex());
  }

  /** Takes a content whose part is whole and was held against its digest. */
  public synchronized Path keep(Digest digest) throws IOException {
    Path file = whole.resolve(digest.hex());
    Files.move(part(digest), file, StandardCopyOption.ATOMIC_MOVE);
    coming.remove(digest);
    SafeFile.sync(whole);
    return find(digest).orElseThrow(() -> new NoSuchFileException(file.toString()));
  }

  /** Sets how many bytes it may take; what is too much goes at once. */
  public synchronized void resize(long bytes) throws IOException {
    room = bytes;
    clear();
  }

  /**
   * Makes room for a content that begins to come in; its part stays until {@link #keep} or {@link
   * #leave}.
   *
   * @param bytes all that it has
   * @throws IOException if there is no room, with the reason
   */
  public synchronized void expect(Digest digest, long bytes) throws IOException {
    check(bytes);
    coming.put(digest, bytes);
    clear();
    long here = Files.exists(part(digest)) ? Files.size(part(digest)) : 0;
    Optional<String> full = fullDisk.apply(bytes - here);
    if (full.isPresent()) {
      coming.remove(digest);
      throw new IOException(full.get());
    }
  }

  /**
   * Checks that so many bytes can be kept at all.
   *
   * @throws IOException if not
   */
  public synchronized void check(long bytes) throws IOException {
    if (bytes > room) {
      throw new IOException(
          "it has %d MiB, and room is set to %d".formatted(bytes >> 20, room >> 20));
    }
  }

  /** Notes that a content comes in no more, for now; what there is of it stays while it can. */
  public synchronized void leave(Digest digest) {
    coming.remove(digest);
  }

  private void clear() throws IOException {
    List<Blob> blobs = blobs();
    long bytes =
        Stream.concat(blobs.stream().map(Blob::bytes), coming.values().stream())
            .mapToLong(Long::longValue)
            .sum();
    blobs.sort(Comparator.comparing(Blob::used));
    for (Blob blob : blobs) {
      if (bytes > room) {
        Files.deleteIfExists(blob.file);
        bytes -= blob.bytes;
      }
    }
  }

  /** Returns how much is here. */
  public synchronized Kept kept() throws IOException {
    List<Blob> blobs = blobs();
    return new Kept(blobs.size(), blobs.stream().mapToLong(Blob::bytes).sum());
  }

  /** Returns all but those that come in just now. */
  private List<Blob> blobs() throws IOException {
    List<Blob> blobs = new ArrayList<>();
    for (Path folder : List.of(whole, parts)) {
      try (Stream<Path> files = Files.list(folder)) {
        for (Path file : files.filter(file -> !isComing(file)).toList()) {
          BasicFileAttributes seen = Files.readAttributes(file, BasicFileAttributes.class);
          blobs.add(new Blob(file, seen.size(), seen.lastModifiedTime()));
        }
      } catch (NoSuchFileException e) {
        // One became whole meanwhile; the next look counts it.
      }
    }
    return blobs;
  }

  private boolean isComing(Path file) {
    return file.startsWith(parts) && coming.keySet().stream().anyMatch(d -> part(d).equals(file));
  }
}
