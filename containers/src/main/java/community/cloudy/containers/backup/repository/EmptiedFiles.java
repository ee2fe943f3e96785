package community.cloudy.containers.backup.repository;

import java.io.IOException;

/** Rewrites a tree so that restic restores some of its files empty. */
public record EmptiedFiles(TreeReader reader, TreeWriter writer, Choice choice) {
  /** Is shown every entry. */
  public interface Choice {
    boolean empties(String path, TreeNode node) throws IOException;
  }

  public TreeNode in(String path, TreeNode node) throws IOException {
    if (choice.empties(path, node)) {
      return node.emptied();
    } else if (!node.isFolder()) {
      return node;
    }
    return node.withSubtree(
        writer.tree(
            tree -> {
              try (TreeReader.Nodes nodes = reader.nodes(node.subtree())) {
                while (nodes.hasNext()) {
                  TreeNode next = nodes.next();
                  tree.add(in(path + "/" + next.name(), next));
                }
              }
            }));
  }
}
