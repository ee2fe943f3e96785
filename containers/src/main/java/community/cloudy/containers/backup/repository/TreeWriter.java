package community.cloudy.containers.backup.repository;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.SafeFile;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes snapshots that list some of another's files and refer to the same data. Restic then
 * restores exactly those in one run, whereas it would match each {@code --include} against each
 * file.
 */
public final class TreeWriter implements AutoCloseable {
  private static final int TREES_IN_PACK = 5000;

  private final Restic restic;
  private final ResticCipher cipher;
  private final Path work;
  private final TreeReader reader;
  private final Set<String> inPack = new HashSet<>();
  private PackWriter pack;

  /** Adds the entries of a tree, sorted by name. */
  public interface Entries {
    void addTo(Tree tree) throws IOException;
  }

  /** Reads and writes trees. */
  public interface Work<T> {
    T with(TreeReader reader, TreeWriter writer) throws IOException;
  }

  /** A tree that is being written. */
  public static final class Tree {
    private final Writer out;
    private boolean empty = true;

    private Tree(Writer out) {
      this.out = out;
    }

    public void add(TreeNode node) throws IOException {
      out.append(empty ? "" : ",").append(node.json().toString());
      empty = false;
    }
  }

  TreeWriter(Restic restic, ResticCipher cipher, Path work, TreeReader reader) throws IOException {
    this.restic = restic;
    this.cipher = cipher;
    this.work = work;
    this.reader = reader;
    pack = new PackWriter(restic, cipher, work.resolve("pack"));
  }

  /** Does {@code work}, with temporary files in {@code folder}. */
  public static <T> T with(Restic restic, Path folder, Work<T> work) throws IOException {
    ResticCipher cipher = ResticCipher.of(restic);
    try (TreeReader reader = new TreeReader(restic.repository(), cipher, folder);
        TreeWriter writer = new TreeWriter(restic, cipher, folder, reader)) {
      return work.with(reader, writer);
    }
  }

  /** Writes a tree, and returns its ID. */
  public String tree(Entries entries) throws IOException {
    Path file = Files.createTempFile(work, "tree", "");
    try (Writer out = Files.newBufferedWriter(file, StandardOpenOption.APPEND)) {
      out.write("{\"nodes\":[");
      entries.addTo(new Tree(out));
      out.write("]}\n");
    }
    String id = Sha256.of(file);
    if (!reader.has(id) && inPack.add(id)) {
      pack.addTree(id, file);
    }
    Files.delete(file);
    if (pack.blobs() == TREES_IN_PACK) {
      flush();
    }
    return id;
  }

  private void flush() throws IOException {
    if (pack.blobs() > 0) {
      ObjectNode index = JsonNodeFactory.instance.objectNode();
      index.putArray("packs").add(pack.finish());
      String unused = store("index", index);
      pack.close();
      inPack.clear();
      pack = new PackWriter(restic, cipher, work.resolve("pack"));
    }
  }

  /**
   * Writes a snapshot that has only {@code entries}, in the last folder of {@code way}; returns its
   * ID.
   */
  public String snapshot(List<TreeNode> way, List<TreeNode> entries, String tag)
      throws IOException {
    String root =
        tree(
            tree -> {
              for (TreeNode node :
                  entries.stream().sorted(Comparator.comparing(TreeNode::name)).toList()) {
                tree.add(node);
              }
            });
    for (int i = way.size() - 1; i >= 0; i--) {
      TreeNode folder = way.get(i).withSubtree(root);
      root = tree(tree -> tree.add(folder));
    }
    ObjectNode snapshot = JsonNodeFactory.instance.objectNode();
    // Neither "latest" nor the search for a backup's parent may find it.
    snapshot.put("time", Instant.EPOCH.toString()).put("tree", root).putArray("paths").add("/");
    snapshot.putArray("tags").add(tag);
    return snapshot(snapshot);
  }

  /** Writes the trees so far, and then a snapshot's file; returns its ID. */
  public String snapshot(ObjectNode content) throws IOException {
    flush();
    return store("snapshots", content);
  }

  private String store(String kind, JsonNode content) throws IOException {
    byte[] sealed = cipher.seal(content.toString().getBytes(StandardCharsets.UTF_8));
    String id = Sha256.of(sealed);
    SafeFile.write(restic.repository().resolve(kind).resolve(id), sealed, Origin.SHARED);
    return id;
  }

  @Override
  public void close() throws IOException {
    pack.close();
  }
}
