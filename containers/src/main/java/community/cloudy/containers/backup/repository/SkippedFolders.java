package community.cloudy.containers.backup.repository;

import community.cloudy.containers.backup.repository.Folders.Folder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Completes a second pass with the folders that it skipped, as the first pass has saved them. */
record SkippedFolders(TreeReader reader, TreeWriter writer) {
  /** Returns the ID of the tree {@code second} at {@code path}, with the skipped ones below it. */
  String addTo(String second, String first, String path, List<Folder> skipped) throws IOException {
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
              TreeNode now = nodes.hasNext() && nodes.peek().equals(name) ? nodes.next() : null;
              String child = path + "/" + name;
              Folder one = below.getValue().get(0);
              boolean isSkipped = one.path().equals(child);
              if (saved == null || (isSkipped ? !is(saved, one) : now == null || !now.isFolder())) {
                throw new IOException(one.text() + " was moved during the backup. Try again");
              }
              out.add(
                  isSkipped || now == null
                      ? saved
                      : now.withSubtree(
                          addTo(now.subtree(), saved.subtree(), child, below.getValue())));
            }
            while (nodes.hasNext()) {
              out.add(nodes.next());
            }
          }
        });
  }

  private static boolean is(TreeNode saved, Folder listed) {
    return saved.json().path("inode").asText().equals(listed.inode());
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
