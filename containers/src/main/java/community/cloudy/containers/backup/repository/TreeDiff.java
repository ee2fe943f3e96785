package community.cloudy.containers.backup.repository;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/** Finds what must be replaced to make one folder of a snapshot equal to another. */
public final class TreeDiff {
  private final TreeReader reader;
  private final TreeWriter writer;
  private final Writer paths;
  private final Writer folders;

  /**
   * Inodes of which one name is restored, so that all must be: else they would be separate files.
   */
  private final Set<Long> relinked;

  private final Set<Long> linked = new HashSet<>();
  private long replaced;
  private long touched;
  private long bytes;

  /**
   * What differs.
   *
   * @param wanted the wanted folder with only what must be restored
   * @param replaced how many paths are replaced, added or deleted
   * @param bytes about how many are written
   */
  public record Result(TreeNode wanted, long replaced, long bytes) {}

  private TreeDiff(
      TreeReader reader, TreeWriter writer, Writer paths, Writer folders, Set<Long> relinked) {
    this.reader = reader;
    this.writer = writer;
    this.paths = paths;
    this.folders = folders;
    this.relinked = relinked;
  }

  /**
   * Compares two folders, and writes two NUL-separated files into {@code lists}: {@code paths} to
   * replace, and {@code folders} that stay and only get their metadata.
   */
  public static Result of(
      TreeReader reader, TreeWriter writer, TreeNode present, TreeNode wanted, Path lists)
      throws IOException {
    Files.createDirectories(lists);
    Set<Long> relinked = Set.of();
    while (true) {
      try (Writer paths =
              Files.newBufferedWriter(lists.resolve("paths"), StandardCharsets.ISO_8859_1);
          Writer folders =
              Files.newBufferedWriter(lists.resolve("folders"), StandardCharsets.ISO_8859_1)) {
        TreeDiff diff = new TreeDiff(reader, writer, paths, folders, relinked);
        TreeNode pruned = diff.folder(".", present, wanted);
        folders.write(".\0");
        if (relinked.containsAll(diff.linked)) {
          return new Result(pruned, diff.replaced, diff.bytes);
        }
        relinked = diff.linked;
      }
    }
  }

  private TreeNode folder(String path, TreeNode present, TreeNode wanted) throws IOException {
    return wanted.withSubtree(
        writer.tree(
            out -> {
              try (TreeReader.Nodes is = reader.nodes(present.subtree());
                  TreeReader.Nodes should = reader.nodes(wanted.subtree())) {
                while (should.hasNext()) {
                  TreeNode node = should.next();
                  while (is.hasNext() && is.peek().compareTo(node.name()) < 0) {
                    replace(path + "/" + is.next().name());
                  }
                  if (is.hasNext() && is.peek().equals(node.name())) {
                    compare(path + "/" + node.name(), is.next(), node, out);
                  } else {
                    restore(path + "/" + node.name(), node, out);
                  }
                }
                while (is.hasNext()) {
                  replace(path + "/" + is.next().name());
                }
              }
            }));
  }

  private void compare(String path, TreeNode present, TreeNode wanted, TreeWriter.Tree out)
      throws IOException {
    boolean same = wanted.isSameAs(present);
    // Tar sets a folder's extended attributes, but removes none.
    boolean stays =
        present.isFolder()
            && wanted.isFolder()
            && wanted.attributes().keySet().containsAll(present.attributes().keySet());
    if (!stays) {
      if (!same || wanted.hardLink().filter(relinked::contains).isPresent()) {
        restore(path, wanted, out);
      }
    } else if (!same || !present.subtree().equals(wanted.subtree()) || !relinked.isEmpty()) {
      long before = replaced + touched;
      TreeNode pruned = folder(path, present, wanted);
      if (!same || replaced + touched > before) {
        out.add(pruned);
        folders.append(path).append('\0');
        touched++;
        bytes += wanted.diskSize();
      }
    }
  }

  private void restore(String path, TreeNode node, TreeWriter.Tree out) throws IOException {
    replace(path);
    out.add(node);
    count(node);
  }

  private void replace(String path) throws IOException {
    paths.append(path).append('\0');
    replaced++;
  }

  private void count(TreeNode node) throws IOException {
    if (node.hardLink().map(linked::add).orElse(true)) {
      bytes += node.diskSize();
    }
    if (node.isFolder()) {
      try (TreeReader.Nodes nodes = reader.nodes(node.subtree())) {
        while (nodes.hasNext()) {
          count(nodes.next());
        }
      }
    }
  }
}
