package community.cloudy.containers;

import community.cloudy.base.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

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
      Path parent = path.getParent();
      if (parent == null || path.endsWith("..")) {
        return Path.of("/");
      }
      // What dangles is not "missing": the engine would make it where it points.
      if (Files.isSymbolicLink(path)) {
        return follow(target(path));
      }
      Path above = follow(parent);
      // Nobody knows where ".." leads from a missing folder; the root stands for anywhere.
      boolean unknown = above.getNameCount() == 0 && !Files.exists(parent);
      return unknown ? above : above.resolve(path.getFileName().toString()).normalize();
    } catch (IOException e) {
      throw unseen(path, e);
    }
  }

  /** Returns where each link really is that {@link #follow} passes. */
  public static Set<Path> passed(Path path) {
    Set<Path> links = new HashSet<>();
    addPassed(path, links);
    return links;
  }

  private static void addPassed(Path path, Set<Path> links) {
    Path parent = path.getParent();
    if (parent != null) {
      addPassed(parent, links);
      // Linux follows no more than 40.
      if (links.size() <= 40
          && Files.isSymbolicLink(path)
          && links.add(followIfSeen(parent).resolve(path.getFileName()))) {
        addPassed(target(path), links);
      }
    }
  }

  private static Path target(Path link) {
    try {
      return link.resolveSibling(Files.readSymbolicLink(link));
    } catch (IOException e) {
      throw unseen(link, e);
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
