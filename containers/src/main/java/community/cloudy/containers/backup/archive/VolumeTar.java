package community.cloudy.containers.backup.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Judges the tar of a volume before any of it is unpacked. It must be as the engine writes it:
 * depth first from one root folder. So each entry's folder is the one being walked, which keeps
 * everything from being written through a link, and what is kept in memory are the names of the
 * folders on the way.
 */
public final class VolumeTar {
  private static final int MAX_NAMES = 1_000_000;
  private static final int MAX_PATH = 4096;
  private static final int MAX_DEPTH = 200;

  private static final int MANY_NAMES = 50_000;

  /** Each tenant has a thread for jobs, so only two of all may keep many names at once. */
  private static final Semaphore LARGE = new Semaphore(2, true);

  private final String root;
  private final Deque<Folder> way = new ArrayDeque<>();
  private boolean begun;
  private int kept;
  private boolean isLarge;

  private record Folder(String path, NameSet names) {}

  private VolumeTar(String root) {
    this.root = root;
  }

  /**
   * Reads a tar to its end.
   *
   * @param root the name its root folder must have
   * @throws IOException if it is damaged or holds what must not be unpacked
   */
  public static void check(InputStream in, String root) throws IOException {
    VolumeTar check = new VolumeTar(root);
    TarHeads heads = new TarHeads(in);
    try {
      for (Optional<TarHeads.Head> head = heads.next(); head.isPresent(); head = heads.next()) {
        check.entry(head.get());
      }
    } finally {
      if (check.isLarge) {
        LARGE.release();
      }
    }
    if (!check.begun) {
      throw new IOException("the tar is empty");
    }
  }

  private void entry(TarHeads.Head entry) throws IOException {
    String path = path(entry.name(), entry.isFolder());
    switch (entry.kind()) {
      case '3', '4' -> throw refused(path, "is a device");
      // A file, a folder, a link to a name, and a pipe.
      case '0', '\0', '7', 'S', '5', '2', '6' -> {}
      case '1' -> path(entry.link(), false);
      default -> throw refused(path, "is of a kind that volumes do not hold");
    }
    place(path, entry.isFolder());
  }

  /** Returns a path without the slash that folders have; it must be plain and relative. */
  private static String path(String name, boolean folder) throws IOException {
    String path = folder && name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
    if (path.isEmpty() || path.length() > MAX_PATH || path.indexOf('\0') >= 0) {
      throw refused(path, "is no path");
    }
    String[] parts = path.split("/", -1);
    if (parts.length > MAX_DEPTH) {
      throw refused(path, "is too deep");
    }
    for (String part : parts) {
      if (part.isEmpty() || part.equals(".") || part.equals("..")) {
        throw refused(path, "is not plain and relative");
      }
    }
    return path;
  }

  private void place(String path, boolean folder) throws IOException {
    if (!begun) {
      if (!folder || !path.equals(root)) {
        throw refused(path, "is not the root folder " + root);
      }
      begun = true;
      way.push(new Folder(path, new NameSet()));
      return;
    }
    int slash = path.lastIndexOf('/');
    String parent = slash < 0 ? "" : path.substring(0, slash);
    while (!way.isEmpty() && !way.element().path().equals(parent)) {
      kept -= way.pop().names().size();
    }
    if (way.isEmpty()) {
      throw refused(path, "does not lie in a folder that came before it");
    }
    if (!way.element().names().add(path.substring(slash + 1))) {
      throw refused(path, "is there twice");
    }
    kept++;
    if (kept > MANY_NAMES && !isLarge) {
      awaitMemory();
    }
    if (kept > MAX_NAMES) {
      throw refused(path, "is one of too many in a folder");
    }
    if (folder) {
      way.push(new Folder(path, new NameSet()));
    }
  }

  private void awaitMemory() throws IOException {
    try {
      LARGE.acquire();
      isLarge = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the check was cancelled", e);
    }
  }

  private static IOException refused(String path, String reason) {
    String shown = path.replaceAll("[^ -~]", "?");
    return new IOException(
        "its entry " + shown.substring(0, Math.min(100, shown.length())) + " " + reason);
  }
}
