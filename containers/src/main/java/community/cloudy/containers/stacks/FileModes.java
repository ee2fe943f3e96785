package community.cloudy.containers.stacks;

import community.cloudy.base.SafeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Permissions in a stack's folder. Containers read what they mount as any user, and run its
 * scripts; neither a request nor a backup carries modes, so they follow from name and content.
 */
final class FileModes {
  private static final String FOLDER = "rwxr-xr-x";

  /** How many of its first bytes tell a program. */
  static final int HEAD = 4;

  private FileModes() {}

  /** Returns the mode of the file of that relative path, which begins with {@code bytes}. */
  static String of(String file, byte[] bytes) {
    if (StackFiles.isSecret(file)) {
      return "rw-------";
    }
    String head = new String(bytes, 0, Math.min(HEAD, bytes.length), StandardCharsets.ISO_8859_1);
    return head.startsWith("#!") || head.equals("\177ELF") ? "rwxr-xr-x" : "rw-r--r--";
  }

  /** Sets a mode, whatever the service's umask is; follows no link. */
  static void set(Path path, String mode) throws IOException {
    Files.getFileAttributeView(path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
        .setPermissions(PosixFilePermissions.fromString(mode));
  }

  /** Makes a folder within a stack's own, and those on the way; one that is there stays so. */
  static void createFolders(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      createFolders(folder.resolveSibling(""));
      SafeFile.createFolder(folder);
      set(folder, FOLDER);
    }
  }

  /** As {@link #createFolders}, for a caller that syncs the file system afterwards. */
  static void createUnsyncedFolders(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      createUnsyncedFolders(folder.resolveSibling(""));
      set(Files.createDirectory(folder), FOLDER);
    }
  }
}
