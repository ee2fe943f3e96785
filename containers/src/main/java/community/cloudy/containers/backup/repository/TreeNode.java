package community.cloudy.containers.backup.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file, folder or link in one of restic's trees.
 *
 * @param name one character for each byte, so that names sort as restic sorts them
 */
public record TreeNode(String name, ObjectNode json) {
  private static final int BLOCK = 4096;

  /** Restic cuts a run of zeros into chunks of its smallest size, whatever the repository. */
  private static final int ZERO_CHUNK = 512 << 10;

  private static final String ZEROS = Sha256.of(new byte[ZERO_CHUNK]);
  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(x\\p{XDigit}{2}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}|[abfnrtv\\\\\"])");

  /** What a restore sets. Inode, access time and change time differ in every copy. */
  private static final List<String> RESTORED =
      List.of(
          "type",
          "mode",
          "uid",
          "gid",
          "mtime",
          "content",
          "linktarget",
          "linktarget_raw",
          "device");

  /** Reads one. Restic escapes the name as Go's {@code strconv.Quote} does. */
  static TreeNode of(ObjectNode json) throws IOException {
    String name =
        ESCAPE
            .matcher(bytes(json.path("name").asText()))
            .replaceAll(it -> Matcher.quoteReplacement(unescaped(it.group(1))));
    if (List.of("", ".", "..").contains(name) || name.contains("/") || name.contains("\0")) {
      throw new IOException("the backup has an invalid file name");
    }
    return new TreeNode(name, json);
  }

  private static String unescaped(String escape) {
    if (escape.length() == 1) {
      return String.valueOf("\007\b\f\n\r\t\013\\\"".charAt("abfnrtv\\\"".indexOf(escape)));
    }
    String character = Character.toString(Integer.parseInt(escape.substring(1), 16));
    return escape.startsWith("x") ? character : bytes(character);
  }

  private static String bytes(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  boolean isFolder() {
    return json.path("type").asText().equals("dir");
  }

  public String subtree() {
    return json.path("subtree").asText();
  }

  public TreeNode withSubtree(String id) {
    return new TreeNode(name, json.deepCopy().put("subtree", id));
  }

  /** Returns the same file without content, and without other names that might have some. */
  TreeNode emptied() {
    ObjectNode empty = json.deepCopy().put("size", 0).put("links", 1);
    empty.putArray("content");
    return new TreeNode(name, empty);
  }

  /** Returns about how many bytes it takes on a disk, without what is in a folder. */
  public long diskSize() {
    return isFolder() ? BLOCK : (json.path("size").asLong() + BLOCK - 1) / BLOCK * BLOCK;
  }

  /** Returns how many of its bytes are long runs of zeros, at least. */
  public long zeros() {
    return ZERO_CHUNK
        * json.path("content").valueStream().filter(it -> it.asText().equals(ZEROS)).count();
  }

  /** Returns the inode of a file that has several names. */
  public Optional<Long> hardLink() {
    return links() > 1 ? Optional.of(json.path("inode").asLong()) : Optional.empty();
  }

  private long links() {
    return json.path("type").asText().equals("file") ? json.path("links").asLong() : 1;
  }

  /** Returns the extended attributes, whose order depends on the file system. */
  Map<String, String> attributes() {
    Map<String, String> all = new HashMap<>();
    json.path("extended_attributes")
        .forEach(it -> all.put(it.path("name").asText(), it.path("value").asText()));
    return all;
  }

  /** Tells whether both restore to the same, apart from what is in a folder. */
  boolean isSameAs(TreeNode other) {
    // Restic 0.14 garbles link targets that are not UTF-8, so that different ones look alike.
    boolean garbled = json.path("linktarget").asText().indexOf(0xfffd) >= 0;
    return RESTORED.stream().allMatch(field -> json.path(field).equals(other.json.path(field)))
        && links() == other.links()
        && attributes().equals(other.attributes())
        && (!garbled || json.path("ctime").equals(other.json.path("ctime")));
  }
}
