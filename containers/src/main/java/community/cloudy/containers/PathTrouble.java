package community.cloudy.containers;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why the agent cannot use a folder, file or device of the node.
 *
 * @param cause a clause that names the path
 * @param fix what to do, without a full stop; under the packaged unit, usually root's command
 */
public record PathTrouble(Message cause, Message fix) {
  /** Where root's command opens nothing. */
  private static final List<String> SYSTEM =
      List.of(
          "/bin /boot /etc /lib /proc /run /sbin /sys /tmp /usr /var/cache /var/lib/cloudy /var/lib/docker /var/log /var/tmp"
              .split(" ", -1));

  /** Asks the kernel whether a path can be read. */
  public static Optional<PathTrouble> reading(Path path) {
    return of(path, false, Sandbox.now());
  }

  /** Asks the kernel whether a folder can be written, or made. Nothing is written. */
  public static Optional<PathTrouble> writing(Path folder) {
    return of(folder, true, Sandbox.now());
  }

  static Optional<PathTrouble> of(Path given, boolean writes, Sandbox sandbox) {
    Path path = given.toAbsolutePath().normalize();
    String name = Printable.of(path.toString());
    Message open = opening(path, writes, sandbox);
    boolean isAbsent = Files.notExists(path);
    // The unit's own /tmp and /dev have some things that can be used.
    if (sandbox.hidesHome(path) || (isAbsent && sandbox.hides(path))) {
      return Optional.of(new PathTrouble(Message.of("path-hidden", name), open));
    }
    Path nearest = nearest(path);
    if (isAbsent && (!writes || (sandbox.isOpen(path, true) && !Files.isWritable(nearest)))) {
      return Optional.of(
          new PathTrouble(Message.of("path-absent", name), Message.of("path-absent-fix")));
    }
    boolean canEnter = !Files.isDirectory(nearest) || Files.isExecutable(nearest);
    if (canEnter && (writes ? Files.isWritable(nearest) : Files.isReadable(nearest))) {
      return Optional.empty();
    } else if (writes && sandbox.protects(path)) {
      return Optional.of(new PathTrouble(Message.of("path-protected", name), open));
    } else if (writes && isReadOnly(nearest)) {
      return Optional.of(
          new PathTrouble(Message.of("path-read-only", name), Message.of("path-read-only-fix")));
    }
    return Optional.of(
        new PathTrouble(
            Message.of("path-denied", Printable.of(nearest.toString()), owner(nearest)), open));
  }

  /** Returns the path, or the nearest folder above it that can be seen. */
  static Path nearest(Path path) {
    Path parent = path.getParent();
    return parent == null || Files.exists(path) ? path : nearest(parent);
  }

  private static boolean isReadOnly(Path folder) {
    try {
      folder.getFileSystem().provider().checkAccess(folder, AccessMode.WRITE);
      return false;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains("Read-only file system");
    }
  }

  private static String owner(Path path) {
    try {
      return Printable.of(Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).getName());
    } catch (IOException e) {
      return "?";
    }
  }

  private static Message opening(Path path, boolean writes, Sandbox sandbox) {
    if (!sandbox.isConfined()) {
      return Message.of("path-denied-fix");
    } else if (isSystem(path)) {
      return writes || sandbox.hides(path)
          ? Message.of("path-system-fix")
          : Message.of("path-denied-fix");
    }
    String name = Printable.of(path.toString());
    String word =
        name.matches("[\\p{L}\\p{N}_./:+%@=,-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
    return writes || path.startsWith("/dev")
        ? Message.of("path-open-fix", word)
        : Message.of("path-open-read-fix", word);
  }

  static boolean isSystem(Path path) {
    return !path.startsWith("/run/media") && SYSTEM.stream().anyMatch(path::startsWith);
  }

  /** Tells whether the path may well be right, and only its disk or device is away. */
  public boolean isAbsence() {
    return cause.has("path-absent");
  }

  /** Returns cause and fix, for a sentence that has its own full stop. */
  public Message clause() {
    return Message.join(". ", List.of(cause, fix));
  }

  /** Returns cause and fix as the end of a sentence. */
  public Message message() {
    return Message.of("part-sentence", clause());
  }

  /**
   * Tells whether a message blames the sandbox or a file's owner, which is no fault of the node.
   */
  public static boolean isIn(Message message) {
    return Stream.of("path-hidden", "path-protected", "path-denied").anyMatch(message::has);
  }
}
