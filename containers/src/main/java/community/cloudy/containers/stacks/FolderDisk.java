package community.cloudy.containers.stacks;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.Mounted;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The disk on which a folder of this node lies. Where it is missing, its mount point is an empty
 * folder of another disk: whoever wrote there would fill that one, and find nothing once the disk
 * is back. Thread-safe.
 */
public final class FolderDisk {
  private static final Logger log = LoggerFactory.getLogger(FolderDisk.class);
  private static final int MAX_BYTES = 16 * 1024;

  private final Path folder;
  private final Path note;

  /**
   * Looks at a folder, which need not exist.
   *
   * @param note the file that says where its disk was last; on another disk
   */
  public FolderDisk(Path folder, Path note) {
    this.folder = folder.toAbsolutePath().normalize();
    this.note = note;
  }

  /** Returns where the disk of the folder was mounted, if it is not there any more. */
  public synchronized Optional<Path> missing() {
    if (HostFiles.isInHiddenHome(folder)) {
      return Optional.empty();
    }
    List<Mounted> mounted = Mounted.all();
    List<String> noted = noted();
    // What another machine noted, or for another folder, says nothing of this one.
    boolean counts =
        noted.size() == 3 && noted.subList(0, 2).equals(List.of(Disks.machine(), folder + ""));
    if (counts && !Disks.isMounted(Path.of(noted.get(2)), mounted)) {
      return Optional.of(Path.of(noted.get(2)));
    }
    Optional<Path> disk = Disks.disk(Disks.real(folder), mounted);
    disk.map(it -> List.of(Disks.machine(), folder + "", it + ""))
        .filter(now -> !now.equals(noted))
        .ifPresent(this::write);
    return Optional.empty();
  }

  private List<String> noted() {
    try {
      return Files.exists(note)
          ? new String(SafeFile.read(note, MAX_BYTES), StandardCharsets.UTF_8).lines().toList()
          : List.of();
    } catch (IOException e) {
      log.warn("Could not read {}: {}", note, FileTrouble.of(e));
      return List.of();
    }
  }

  private void write(List<String> lines) {
    try {
      byte[] text = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
      SafeFile.write(note, text, "rw-------");
    } catch (IOException e) {
      // It is written the next time; the disk is there.
      log.warn("Could not write {}: {}", note, FileTrouble.of(e));
    }
  }
}
