package community.cloudy.containers;

import community.cloudy.base.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Says where a path really leads. */
public final class Links {
  private Links() {}

  /** Follows them where the agent may look, and else takes the path as it is. */
  public static Path followIfSeen(Path path) {
    try {
      return follow(path);
    } catch (UncheckedIOException e) {
      return path.normalize();
    }
  }

  /** Follows every link in {@code path}, which is absolute, as far as it exists. */
  public static Path follow(Path path) {
    try {
      return path.toRealPath();
    } catch (NoSuchFileException e) {
      if (HostFiles.isInHiddenHome(path)) {
        throw unseen(path, e);
      }
      // What dangles is not "missing": the engine would make it where it points.
      Path parent = path.getParent();
      if (parent == null || Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
        return Path.of("/");
      }
      return follow(parent).resolve(path.getFileName().toString());
    } catch (IOException e) {
      throw unseen(path, e);
    }
  }

  private static UncheckedIOException unseen(Path path, IOException e) {
    return PathTrouble.reading(path)
        .filter(it -> !it.isAbsence())
        .<UncheckedIOException>map(it -> new UnseenException(it.clause(), e))
        .orElseGet(() -> new UncheckedIOException(e));
  }

  /** Says why the agent may not look there, and what to do. */
  private static final class UnseenException extends UncheckedIOException
      implements Message.Source {
    private static final long serialVersionUID = 1;

    private final transient Message why;

    UnseenException(Message why, IOException cause) {
      super(why.toString(), cause);
      this.why = why;
    }

    @Override
    public Message message() {
      return why;
    }
  }
}
