package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.base.SafeFile;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.HostFiles;
import community.cloudy.containers.PathTrouble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A stack's folder, of which a container may have mounted a part: so a path in it is walked one
 * folder at a time by open handles and no link is followed, or a container could change the way
 * while we go.
 */
public final class StackFolder {
  private final Path path;

  public StackFolder(Path path) {
    this.path = path;
  }

  public Path path() {
    return path;
  }

  /** Reads a file; empty if there is none. */
  @SuppressWarnings("StreamResourceLeak")
  public // Closed with those that it leads to.
  Optional<byte[]> read(String file) {
    StackFiles.checkPath(file);
    List<String> parts = Arrays.asList(file.split("/"));
    List<AutoCloseable> open = new ArrayList<>();
    try {
      DirectoryStream<Path> root = Files.newDirectoryStream(path);
      open.add(root);
      SecureDirectoryStream<Path> folder = secure(root);
      for (String part : parts.subList(0, parts.size() - 1)) {
        folder = folder.newDirectoryStream(Path.of(part), LinkOption.NOFOLLOW_LINKS);
        open.add(folder);
      }
      Path name = Path.of(parts.get(parts.size() - 1));
      try (SeekableByteChannel in =
          folder.newByteChannel(name, Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS))) {
        return Optional.of(content(in));
      }
    } catch (IOException e) {
      if (e instanceof NoSuchFileException && !HostFiles.isInHiddenHome(path)) {
        return Optional.empty();
      }
      throw failed(Message.of("action-read"), file, unread(file, e), e);
    } finally {
      close(open);
    }
  }

  private static SecureDirectoryStream<Path> secure(DirectoryStream<Path> stream)
      throws IOException {
    if (stream instanceof SecureDirectoryStream<Path> secure) {
      return secure;
    }
    stream.close();
    throw new IOException("this file system has no handles of folders");
  }

  private static byte[] content(SeekableByteChannel in) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(StackFiles.MAX_FILE + 1);
    while (bytes.hasRemaining() && in.read(bytes) >= 0) {}
    if (!bytes.hasRemaining()) {
      throw new IOException("it has more than " + StackFiles.MAX_FILE + " bytes");
    }
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  private static void close(List<AutoCloseable> open) {
    for (AutoCloseable one : open) {
      try {
        one.close();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /**
   * Tells whether something lies in it beside {@code files}. What may not be read counts: somebody
   * else put it there.
   */
  public boolean holdsMoreThan(Set<String> files) {
    return holdsMoreThan(path, "", files);
  }

  private static boolean holdsMoreThan(Path folder, String within, Set<String> files) {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        String name = within + entry.getFileName();
        boolean leads = files.stream().anyMatch(file -> file.startsWith(name + "/"));
        boolean enter = leads && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
        if (enter ? holdsMoreThan(entry, name + "/", files) : !files.contains(name)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException | NotDirectoryException e) {
      return false;
    } catch (IOException | DirectoryIteratorException e) {
      return true;
    }
  }

  /** Writes each file whole or not at all; those that hold secrets for their owner only. */
  public void write(StackFiles files) {
    for (Map.Entry<String, byte[]> file : files.content().entrySet()) {
      Path target = path.resolve(file.getKey());
      try {
        refuseLinks(target);
        SafeFile.createFolder(path);
        String mode = FileModes.of(file.getKey(), file.getValue());
        // Every user of the node may get into an adopted folder: there the umask holds.
        boolean closed =
            !Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_EXECUTE);
        FileModes.createFolders(target.resolveSibling(""));
        if (isOthersCopy(target, file.getValue())) {
          continue;
        }
        // Its former owner and its containers must still be able to read it.
        boolean wasPublic = has(target, PosixFilePermission.OTHERS_READ);
        if (write(target, file.getValue(), mode) && (closed || wasPublic)) {
          FileModes.set(target, mode);
        }
      } catch (IOException e) {
        throw failed(Message.of("action-write"), file.getKey(), e);
      }
    }
  }

  private static boolean has(Path file, PosixFilePermission right) throws IOException {
    return Files.exists(file) && Files.getPosixFilePermissions(file).contains(right);
  }

  /** Writing such a file again would only take it from its owner. */
  private static boolean isOthersCopy(Path file, byte[] content) throws IOException {
    return Files.isRegularFile(file)
        && Files.isReadable(file)
        && Files.size(file) == content.length
        && !Files.getOwner(file).getName().equals(System.getProperty("user.name"))
        && Arrays.equals(content, Files.readAllBytes(file));
  }

  /**
   * Writes a file whole or not at all, also by a thread that is called off. One that is so already
   * is no failure of a disk that takes no more: what ran before must start on it.
   *
   * @return whether the disk took it
   */
  public static boolean write(Path file, byte[] content, String permissions) throws IOException {
    try {
      SafeFile.write(file, content, permissions);
      return true;
    } catch (IOException e) {
      if (!Files.isRegularFile(file)
          || Files.size(file) != content.length
          || !Arrays.equals(content, Files.readAllBytes(file))) {
        throw e;
      }
      return false;
    }
  }

  /** Makes a folder in it, if there is none. */
  public void createFolder(String name) {
    try {
      SafeFile.createFolder(path.resolve(name));
    } catch (IOException e) {
      throw failed(Message.of("action-write"), name, e);
    }
  }

  private void refuseLinks(Path target) throws IOException {
    for (Path at = target; !at.equals(path); at = at.resolveSibling(".").normalize()) {
      if (Files.isSymbolicLink(at)) {
        throw new IOException(at + " is a link. Make it a plain file of this folder.");
      }
    }
  }

  /** Deletes it with all that is in it; a link goes, not what it leads to. */
  public void delete() {
    try {
      SafeFile.deleteTree(path);
    } catch (IOException e) {
      throw failed(Message.of("action-delete"), ".", e);
    }
  }

  /** Opening the folder for writing also lets the agent read its Compose and variable files. */
  private Message unread(String file, IOException e) {
    return PathTrouble.reading(path.resolve(file))
        .filter(it -> it.fix().has("path-open-read-fix"))
        .map(
            it ->
                PathTrouble.writing(path)
                    .map(all -> new PathTrouble(it.cause(), all.fix()))
                    .orElse(it))
        .map(PathTrouble::message)
        .orElseGet(() -> FileTrouble.message(e));
  }

  private StackException failed(Message verb, String file, IOException e) {
    return failed(verb, file, FileTrouble.message(e), e);
  }

  private StackException failed(Message verb, String file, Message why, IOException e) {
    return new StackException(
        Code.STORAGE, Message.of("part-stack-file-failed", verb, file, path, why), e);
  }
}
