package community.cloudy.containers.backup.repository;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Mappers;
import community.cloudy.gossip.discovery.store.Sha256;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the trees of a repository's snapshots, as restic's design document describes them. Restic's
 * own listings lack hard links and extended attributes. No tree is held in memory.
 */
public final class TreeReader implements AutoCloseable {
  private static final ObjectMapper JSON = Mappers.STRICT;
  private static final int COMPRESSED = 2;

  /** Callers recurse, on a small stack. */
  private static final int MAX_OPEN = 400;

  private final Path repository;
  private final ResticCipher cipher;
  private final Path work;
  private final TreeIndex index;
  private int open;

  /** Reads the index; keeps temporary files in {@code work}. */
  TreeReader(Path repository, ResticCipher cipher, Path work) throws IOException {
    this.repository = repository;
    this.cipher = cipher;
    this.work = work;
    index = new TreeIndex(work.resolve("index"));
    try {
      for (Path file : Packs.files(repository, "index")) {
        readIndex(file);
      }
    } catch (IOException e) {
      index.close();
      throw e;
    }
  }

  private void readIndex(Path file) throws IOException {
    try (JsonParser parser = unpacked(file)) {
      parser.nextToken();
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.START_OBJECT) {
          index.add(JSON.readTree(parser));
        }
      }
    }
  }

  private JsonParser unpacked(Path file) throws IOException {
    if (!Packs.damaged(List.of(file)).isEmpty()) {
      throw new IOException(file + " is damaged");
    }
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      InputStream plain = new BufferedInputStream(cipher.open(in, Files.size(file)));
      plain.mark(1);
      boolean compressed = plain.read() == COMPRESSED;
      if (!compressed) {
        plain.reset();
      }
      return parser(spool(plain, compressed));
    }
  }

  private Path spool(InputStream plain, boolean compressed) throws IOException {
    Path file = Files.createTempFile(work, "tree", "");
    try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
      (compressed ? new ZstdInputStream(plain) : plain).transferTo(out);
    } catch (RuntimeException e) {
      throw new IOException("a list of files cannot be decompressed", e);
    }
    return file;
  }

  private static JsonParser parser(Path spooled) throws IOException {
    return JSON.createParser(Files.newInputStream(spooled, StandardOpenOption.DELETE_ON_CLOSE));
  }

  boolean has(String tree) throws IOException {
    return index.find(tree).isPresent();
  }

  public ObjectNode snapshot(String name) throws IOException {
    try (JsonParser parser = unpacked(repository.resolve("snapshots").resolve(name))) {
      return JSON.readTree(parser);
    }
  }

  /** Returns the folders of a snapshot that lead to {@code path}, and last the one at it. */
  public List<TreeNode> walk(String snapshot, String path) throws IOException {
    String tree = snapshot(snapshot).path("tree").asText();
    List<TreeNode> way = new ArrayList<>();
    for (Path name : Path.of(path)) {
      way.add(child(tree, name.toString()));
      tree = way.get(way.size() - 1).subtree();
    }
    return way;
  }

  /** Returns the folder at {@code path} in a snapshot. */
  public TreeNode folder(String snapshot, String path) throws IOException {
    List<TreeNode> way = walk(snapshot, path);
    return way.get(way.size() - 1);
  }

  private TreeNode child(String tree, String name) throws IOException {
    try (Nodes nodes = nodes(tree)) {
      while (nodes.hasNext()) {
        TreeNode node = nodes.next();
        if (node.name().equals(name) && node.isFolder()) {
          return node;
        }
      }
    }
    throw new IOException("the backup has no folder " + name);
  }

  /** Returns the entries of a tree, sorted by name. To be closed. */
  public Nodes nodes(String tree) throws IOException {
    if (open == MAX_OPEN) {
      throw new IOException("folders are nested too deeply");
    }
    TreeIndex.Location at =
        index.find(tree).orElseThrow(() -> new IOException("a list of files is missing"));
    try (InputStream in =
        new BufferedInputStream(Files.newInputStream(Packs.pack(repository, at.pack())))) {
      in.skipNBytes(at.offset());
      Path file = spool(cipher.open(in, at.length()), at.compressed());
      if (!Sha256.of(file).equals(tree)) {
        throw new IOException("a list of files is damaged");
      }
      return new Nodes(parser(file));
    }
  }

  /** A cursor over one tree. */
  public final class Nodes implements AutoCloseable {
    private final JsonParser parser;
    private Optional<TreeNode> next = Optional.empty();
    private String last = "";

    private Nodes(JsonParser parser) throws IOException {
      this.parser = parser;
      parser.nextToken();
      open++;
    }

    public boolean hasNext() throws IOException {
      while (next.isEmpty() && parser.nextToken() != null) {
        if (parser.isExpectedStartObjectToken()) {
          next = Optional.of(TreeNode.of(JSON.readTree(parser)));
        }
      }
      return next.isPresent();
    }

    /** Returns the name of the entry that {@link #hasNext} found. */
    String peek() {
      return next.orElseThrow().name();
    }

    public TreeNode next() throws IOException {
      TreeNode node = next.orElseThrow();
      if (node.name().compareTo(last) <= 0) {
        throw new IOException("a list of files is not sorted");
      }
      last = node.name();
      next = Optional.empty();
      return node;
    }

    @Override
    public void close() throws IOException {
      open--;
      parser.close();
    }
  }

  @Override
  public void close() throws IOException {
    index.close();
  }
}
