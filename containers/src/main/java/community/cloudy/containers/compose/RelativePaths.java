package community.cloudy.containers.compose;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Pattern;

/** Paths relative to a stack's folder, as texts; the folder itself is the empty one. */
final class RelativePaths {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_.@+-][A-Za-z0-9_.@+/ -]*");

  private RelativePaths() {}

  /** Returns the normal form of {@code path} in {@code directory}; it may begin with "..". */
  static String resolve(String directory, String path) {
    Deque<String> parts = new ArrayDeque<>();
    for (String part : (directory + "/" + path).split("/", -1)) {
      if (part.equals("..") && !parts.isEmpty() && !parts.getLast().equals("..")) {
        parts.removeLast();
      } else if (!part.isEmpty() && !part.equals(".")) {
        parts.addLast(part);
      }
    }
    return String.join("/", parts);
  }

  /** Returns the same if it is a plain path that stays in the stack's folder. */
  static Optional<String> inside(String directory, String path) {
    return Optional.of(resolve(directory, path))
        .filter(it -> PLAIN.matcher(path).matches() && !(it + "/").startsWith("../"));
  }

  /** Returns the directory of a file. */
  static String parent(String file) {
    return file.substring(0, Math.max(0, file.lastIndexOf('/')));
  }
}
