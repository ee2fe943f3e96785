package community.cloudy.services.copies.store;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** This node's copies on another disk of its box. */
public final class DiskStore implements OwnStore.Place {
  /** In which folder copies lie; what else is beside it belongs to others. */
  static final String FOLDER = "cloudy-copies";

  private static final String NOTE = "README.txt";
  private static final String ID = "disk-id";
  private static final String TEXT =
      """
      Encrypted copies of the backups of a Cloudy node. Do not change or rename anything here.
      With the key of the recovery sheet they are read by: cloudy restore --from disk --at FOLDER
      where FOLDER is the one that cloudy-copies lies in.
      """;

  private final String access;
  private final Path disk;
  private final Blobs blobs;
  private final Optional<String> id;

  /**
   * Opens it.
   *
   * @param disk a folder on it, which has more than this
   * @param access the public half of the owner's key
   * @throws NoSuchFileException if there is none: another disk is there, or the empty folder below
   */
  DiskStore(Path disk, String access) throws IOException {
    this.disk = disk;
    this.access = access;
    id = id(disk);
    if (!isThere()) {
      throw new NoSuchFileException(
          disk.toString(), null, "there are no copies that this key opens");
    }
    blobs = new Blobs(folder(disk, access));
  }

  private boolean isThere() {
    return isPrepared(disk, access) && id.equals(id(disk));
  }

  /** Tells whether a disk has a place for the copies of that key. */
  public static boolean isPrepared(Path disk, String access) {
    return Files.exists(folder(disk, access).resolve(NOTE));
  }

  /** Returns the ID of the disk that is at a folder now, if it has one. */
  public static Optional<String> id(Path disk) {
    try {
      return Optional.of(
          new String(SafeFile.read(disk.resolve(FOLDER).resolve(ID), 64), StandardCharsets.UTF_8));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the ID of a prepared disk, which gets one if it has none. */
  public static String identify(Path disk, RandomGenerator random) throws IOException {
    Optional<String> known = id(disk);
    if (known.isPresent()) {
      return known.get();
    }
    String made = HexFormat.of().toHexDigits(random.nextLong());
    SafeFile.write(
        disk.resolve(FOLDER).resolve(ID), made.getBytes(StandardCharsets.UTF_8), "rw-r--r--");
    return made;
  }

  private static Path folder(Path disk, String access) {
    return disk.resolve(FOLDER).resolve(owned(access));
  }

  /** Returns the name of a node's own folder: several may share a place. */
  static String owned(String access) {
    return access.substring(0, 16);
  }

  /** Makes the place on a disk, or finds the one that is there from before. */
  public static void prepare(Path disk, String access) throws IOException {
    Path folder = Files.createDirectories(folder(disk, access));
    // The disk is known by this file, and may be pulled out right away.
    SafeFile.write(folder.resolve(NOTE), TEXT.getBytes(StandardCharsets.UTF_8), "rw-r--r--");
  }

  @Override
  public long room() throws IOException {
    return blobs.used() + DiskFloor.USUAL.room(disk);
  }

  @Override
  public long used() throws IOException {
    return blobs.used();
  }

  @Override
  public long removed() throws IOException {
    return blobs.removed();
  }

  @Override
  public void answer(Exchange exchange, String path) throws IOException {
    if (isThere()) {
      new Repository(blobs, room(), today(), "", UnaryOperator.identity()).answer(exchange, path);
    } else {
      // The empty folder in its place would say that all copies are lost.
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      exchange.answer(403, missing(disk.toString(), now.toString()));
    }
  }

  /** Says for people that a disk is not there. */
  public static String missing(String disk, String since) {
    return Message.of("copies-disk-missing", disk, since).toString();
  }

  private static LocalDate today() {
    return LocalDate.now(ZoneOffset.UTC);
  }

  /** What was given up goes at once: whoever has this box has the disk, too. */
  @Override
  public void close() throws IOException {
    if (isThere()) {
      blobs.forgetOld(today().plusDays(Blobs.KEPT_DAYS + 1L));
    }
  }

  /**
   * Recognises how releases without the field {@code unplugged} stored and sent that a disk is
   * missing. The text must not follow the phrase.
   */
  public static boolean isReleasedMissingText(String problem) {
    return problem.startsWith("the disk for copies at ");
  }
}
