package community.cloudy.containers.backup;

import community.cloudy.containers.backup.repository.EmptiedFiles;
import community.cloudy.containers.backup.repository.TreeNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Makes a view of a backup in which media files and documents are empty: apps start without them.
 */
final class WithoutMedia {
  private static final Pattern MEDIA =
      Pattern.compile(
          "(?is).*\\.(jpe?g|jxl|png|gif|webp|avif|hei[cf]|tiff?|bmp|psd|dng|cr[23]|nef|arw|orf|raf|rw2"
              + "|mp[34g]|mpeg|m4[abv]|mkv|mov|avi|webm|wmv|3gp|m2?ts|vob|flac|og[agv]|opus|wav|aac|wma"
              + "|pdf|epub|mobi|cb[rz]|djvu|docx?|xlsx?|pptx?|od[pst]|iso)");

  /** Smaller files save little, and are often part of the app itself. */
  private static final int SMALL = 32 << 10;

  private long kept;

  private WithoutMedia() {}

  /** Returns the view, which must be closed before {@code scratch}. */
  static Night of(Night backup, ScratchSnapshots scratch) throws IOException {
    Map<String, Manifest.Part> parts = new HashMap<>();
    String excerpt =
        scratch.trees(
            (reader, writer) -> {
              List<TreeNode> places = new ArrayList<>();
              for (Manifest.Data data : backup.manifest().data()) {
                WithoutMedia walk = new WithoutMedia();
                places.add(
                    new EmptiedFiles(reader, writer, (path, node) -> walk.empties(node))
                        .in(
                            "",
                            reader.folder(
                                backup.snapshot(),
                                Night.place(backup.manifest().stack(), data.volume()))));
                Manifest.Part part = data.part();
                parts.put(
                    part.name(),
                    new Manifest.Part(part.name(), "", Math.min(part.size(), walk.kept)));
              }
              return backup.excerpt(scratch, reader, writer, places);
            });
    return backup.reduced(excerpt, parts);
  }

  private boolean empties(TreeNode node) {
    boolean isMedia = node.diskSize() > SMALL && MEDIA.matcher(node.name()).matches();
    kept += isMedia ? 0 : node.diskSize();
    return isMedia;
  }
}
