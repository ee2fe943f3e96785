package community.cloudy.containers.backup.repository;

import community.cloudy.containers.backup.repository.Folders.Folder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Completes a pass with the folders that it skipped, as the one before it has saved them. */
public record SkippedFolders(TreeReader reader, TreeWriter writer) {
  /** Returns the ID of the tree {@code second} at {@code path}, with the skipped ones below it. */
  public String addTo(String second, String first, String path, List<Folder> skipped)
      throws IOException {
    TreeMap<String, List<Folder>> byName =
        skipped.stream()
            .collect(
                Collectors.groupingBy(
                    it -> it.path().substring(path.length() + 1).split("/", 2)[0],
                    TreeMap::new,
                    Collectors.toList()));
    Map<String, TreeNode> earlier = folders(first, byName);
    return writer.tree(
        out -> {
          try (TreeReader.Nodes nodes = reader.nodes(second)) {
            for (Map.Entry<String, List<Folder>> below : byName.entrySet()) {
              String name = below.getKey();
              while (nodes.hasNext() && nodes.peek().compareTo(name) < 0) {
                out.add(nodes.next());
              }
              TreeNode saved = earlier.get(name);
              String child = path + "/" + name;
              Folder one = below.getValue().get(0);
              if (one.path().equals(child)) {
                out.add(same(saved, one.inode(), one));
              } else if (nodes.hasNext() && nodes.peek().equals(name)) {
                TreeNode now = nodes.next();
                // The folders above the places are each helper container's own.
                boolean isAbove = path.lastIndexOf('/') <= 0;
                String before =
                    same(saved, isAbove && saved != null ? inode(saved) : inode(now), one)
                        .subtree();
                out.add(now.withSubtree(addTo(now.subtree(), before, child, below.getValue())));
              }
            }
            while (nodes.hasNext()) {
              out.add(nodes.next());
            }
          }
        });
  }

  /** An app that keeps still by its own command may yet move folders. */
  private static TreeNode same(@Nullable TreeNode saved, String inode, Folder skipped)
      throws IOException {
    if (saved == null || !inode(saved).equals(inode)) {
      throw new IOException(
          skipped.text() + " or a folder above it was moved meanwhile. Try again");
    }
    return saved;
  }

  private static String inode(TreeNode node) {
    return node.json().path("inode").asText();
  }

  private Map<String, TreeNode> folders(String tree, Map<String, ?> names) throws IOException {
    Map<String, TreeNode> found = new TreeMap<>();
    try (TreeReader.Nodes nodes = reader.nodes(tree)) {
      while (found.size() < names.size() && nodes.hasNext()) {
        TreeNode node = nodes.next();
        if (node.isFolder() && names.containsKey(node.name())) {
          found.put(node.name(), node);
        }
      }
    }
    return found;
  }
}
