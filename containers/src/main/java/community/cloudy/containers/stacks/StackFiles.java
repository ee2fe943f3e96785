package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.compose.FormerFolders;
import community.cloudy.containers.compose.ProjectFile;
import community.cloudy.containers.data.LinkedFolders;
import community.cloudy.gossip.discovery.store.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Files of a stack by their path in its folder. Only files count of which a version is made: the
 * Compose file, {@code .env}, what they name, and secrets.
 */
public record StackFiles(SortedMap<String, byte[]> content) {
  /** Not empty while the first visitor of the stack could become its admin. */
  public static final String UNCLAIMED = ".unclaimed";

  /** The Compose file's usual name. */
  public static final String COMPOSE = "compose.yaml";

  /** The names that Compose looks for, in its order. */
  public static final List<String> COMPOSE_FILES = ProjectFile.USUAL;

  /** The file of variables. */
  public static final String ENV = ".env";

  public static final int MAX_FILE = 512 * 1024;
  private static final int MAX_FILES = 64;
  private static final int MAX_TOTAL = 4 << 20;
  private static final Pattern PATH =
      Pattern.compile(
          "[A-Za-z0-9_.@+-][A-Za-z0-9_.@+ -]*(/[A-Za-z0-9_.@+-][A-Za-z0-9_.@+ -]*){0,7}");

  public static final StackFiles NONE = new StackFiles(new TreeMap<>());

  /** Checks names and sizes. */
  public StackFiles {
    content = Collections.unmodifiableSortedMap(new TreeMap<>(content));
    long total = 0;
    for (Map.Entry<String, byte[]> file : content.entrySet()) {
      checkPath(file.getKey());
      if (file.getValue().length > MAX_FILE) {
        throw invalid(Message.of("stack-file-too-large", file.getKey(), MAX_FILE));
      }
      total += file.getValue().length;
    }
    if (content.size() > MAX_FILES || total > MAX_TOTAL) {
      throw invalid(Message.of("stack-files-bounds"));
    }
  }

  /** Returns the files of a stack that is one Compose file. */
  public static StackFiles of(String compose) {
    return new StackFiles(new TreeMap<>(Map.of(COMPOSE, compose.getBytes(StandardCharsets.UTF_8))));
  }

  /** Returns one of them. */
  public Optional<byte[]> read(String path) {
    return Optional.ofNullable(content.get(path));
  }

  /** Returns these with one more, or another content of one. */
  public StackFiles with(String path, String text) {
    return with(path, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns these without one. */
  public StackFiles without(String path) {
    TreeMap<String, byte[]> fewer = new TreeMap<>(content);
    fewer.remove(path);
    return new StackFiles(fewer);
  }

  /** Returns those whose names pass. */
  public StackFiles only(Predicate<String> names) {
    TreeMap<String, byte[]> rest = new TreeMap<>(content);
    rest.keySet().removeIf(names.negate());
    return new StackFiles(rest);
  }

  /** Returns these with another name for one of them. */
  public StackFiles renamed(String from, String to) {
    TreeMap<String, byte[]> more = new TreeMap<>(content);
    byte[] bytes = more.remove(from);
    if (bytes != null) {
      more.put(to, bytes);
    }
    return new StackFiles(more);
  }

  /** Returns these with one more, or another content of one. */
  public StackFiles with(String path, byte[] bytes) {
    return with(Map.of(path, bytes));
  }

  /** Returns these with {@code others} laid over them. */
  public StackFiles with(Map<String, byte[]> others) {
    TreeMap<String, byte[]> more = new TreeMap<>(content);
    more.putAll(others);
    return new StackFiles(more);
  }

  /**
   * Returns a hash of all names and contents: the same exactly if all are the same. Where the
   * folder has been and where its links lead do not count, for a replica gains that on its way.
   */
  public String hash() {
    MessageDigest all = Sha256.begin();
    for (Map.Entry<String, byte[]> file : content.entrySet()) {
      if (file.getKey().equals(FormerFolders.NAME) || file.getKey().equals(LinkedFolders.FILE)) {
        continue;
      }
      all.update(
          (file.getKey() + '\0' + file.getValue().length + '\0').getBytes(StandardCharsets.UTF_8));
      all.update(file.getValue());
    }
    return Sha256.end(all);
  }

  /** Checks that {@code path} stays in the folder and is none of ours. */
  public static void checkPath(String path) {
    boolean up = ("/" + path + "/").contains("/../") || ("/" + path + "/").contains("/./");
    if (!PATH.matcher(path).matches() || up || path.length() > 255 || path.endsWith(".new")) {
      throw invalid(Message.of("stack-path-form", clean(path)));
    }
  }

  /** Returns whether only its owner may read {@code path}. */
  static boolean isSecret(String path) {
    return path.equals(ENV) || path.endsWith(".env") || path.startsWith("secrets/");
  }

  private static String clean(String path) {
    return path.substring(0, Math.min(80, path.length())).replaceAll("[^ -~]", "?");
  }

  static StackException invalid(Message reason) {
    return new StackException(Code.INVALID, Message.of("stack-files-not-taken", reason));
  }

  // Files hold passwords.
  @Override
  public String toString() {
    return "StackFiles" + content.keySet();
  }

  /** Returns the text of the file of variables; empty if there is none. */
  public String env() {
    return new String(content.getOrDefault(ENV, new byte[0]), StandardCharsets.UTF_8);
  }

  /** Tells whether the stack waits for its first admin, and so publishes only on loopback. */
  public boolean isUnclaimed() {
    return content.getOrDefault(UNCLAIMED, new byte[0]).length > 0;
  }
}
