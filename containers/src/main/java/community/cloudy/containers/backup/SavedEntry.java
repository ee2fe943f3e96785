package community.cloudy.containers.backup;

import community.cloudy.containers.backup.archive.RawName;
import java.time.Instant;

/**
 * One of the files, folders and links among the data of a backup.
 *
 * @param path from the backup's root, with the volume's name: {@code /data/2026/roof.jpg}. A byte
 *     of a name that is no UTF-8 is a character from U+EF80 to U+EFFF
 * @param size bytes of a file, -1 where an archive does not tell; else 0
 */
public record SavedEntry(String path, Kind kind, long size, Instant modified) {
  /** What there can be. */
  public enum Kind {
    /** One that can be opened. */
    FOLDER,
    /** One that can be taken out. */
    FILE,
    /** A symbolic link. */
    LINK,
    /** A pipe or a socket. */
    OTHER
  }

  /** Returns what it is called. */
  public String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Returns what it is called for people, who do not see bytes that are no UTF-8. */
  public String shown() {
    return RawName.known(name());
  }

  /** Returns by what a page begins behind it, as {@link SavedFiles.Asked} takes it. */
  public String mark() {
    return isFolder() ? path + "/" : path;
  }

  public boolean isFolder() {
    return kind == Kind.FOLDER;
  }

  /** Returns it as it is below another folder. */
  SavedEntry below(String folder) {
    return new SavedEntry(folder + "/" + path, kind, size, modified);
  }
}
