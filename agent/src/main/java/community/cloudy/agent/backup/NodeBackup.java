package community.cloudy.agent.backup;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.state.GoodCopies;
import community.cloudy.agent.state.Inventory;
import community.cloudy.agent.state.StateCheck;
import community.cloudy.base.Message;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a node's backup, a gzipped tar: {@code config/} is the folder of the configuration, {@code
 * state/} that of the state, without the data of stacks. The agent may run meanwhile: it replaces
 * its files whole.
 */
public final class NodeBackup {
  static final String LOCK = "agent.lock";

  private static final Logger log = LoggerFactory.getLogger(NodeBackup.class);

  private static final int BUFFER = 64 * 1024;

  /** Folders that are saved also through a link. Any other link may lead to a whole disk. */
  private static final Set<String> FOLLOWED =
      Set.of("config/conf.d", "state/auth", "state/identity", "state/services", "state/stacks");

  private final TarArchiveOutputStream tar;
  private final StackFolders stacks;
  private final Inventory inventory;
  private final Set<Path> leftOut;
  private final List<Path> secrets;
  private final Optional<Consumer<Path>> unread;
  private final Consumer<Message> notes;
  private final EntryCheck check = new EntryCheck();
  private final Set<Path> versioned = new HashSet<>();
  private final Set<Path> withData = new HashSet<>();
  private long files;

  /** A folder that may be on a disk of its own, and which folder it was when the walk began. */
  private record Tree(Path folder, Object key) {
    /** Files that vanish were removed by the running agent, unless their disk was lost. */
    void requireSame() throws IOException {
      if (!Files.exists(folder) || !key.equals(Files.getAttribute(folder, "fileKey"))) {
        throw new IOException(Message.of("node-backup-disk-lost", folder).toString());
      }
    }
  }

  private NodeBackup(
      OutputStream out,
      AgentConfig config,
      Set<Path> leftOut,
      Optional<Consumer<Path>> unread,
      Consumer<Message> notes) {
    tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    inventory = Inventory.of(config);
    secrets =
        Stream.concat(config.secretFiles(), config.containers().registryCredentialsFile().stream())
            .map(it -> it.toAbsolutePath().normalize())
            .toList();
    stacks = new StackFolders(inventory.root());
    this.leftOut = new HashSet<>(leftOut);
    this.leftOut.addAll(inventory.notSaved());
    this.unread = unread;
    this.notes = notes;
  }

  /**
   * Writes {@code to}, for its owner only; it must not exist.
   *
   * @param config what the configuration says
   * @param saved what it is of
   * @param notes is told of each link whose target is not in it, and of each damaged file
   * @return how many files are in it
   * @throws IOException if anything cannot be read or written, or a restore would refuse it; then
   *     there is no such file
   */
  public static long write(AgentConfig config, Saved saved, Path to, Consumer<Message> notes)
      throws IOException {
    Files.createFile(
        to, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try {
      Set<Path> leftOut = Set.of(to.toRealPath());
      long files;
      try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(to), BUFFER)) {
        files = new NodeBackup(out, config, leftOut, Optional.empty(), notes).write(saved);
      }
      try (FileChannel file = FileChannel.open(to, StandardOpenOption.WRITE)) {
        file.force(true);
      }
      Unpacked.verify(to);
      return files;
    } catch (IOException | RuntimeException e) {
      Files.deleteIfExists(to);
      throw e;
    }
  }

  /**
   * Writes the same without compression: that of two days is nearly the same bytes.
   *
   * @return what the agent may not read, and is not in it
   */
  static List<Path> writePlain(AgentConfig config, Saved saved, OutputStream out)
      throws IOException {

    List<Path> unread = new ArrayList<>();
    long unused =
        new NodeBackup(out, config, Set.of(), Optional.of(unread::add), it -> log.warn("{}", it))
            .write(saved);
    return unread;
  }

  /** Returns what of this node is to be saved now. */
  public static Saved of(AgentConfig config, Path configFile, String version, Clock clock)
      throws IOException {
    Path state = config.node().data().toAbsolutePath();
    Path name = state.resolve("identity").resolve("node.name");
    String node = Files.exists(name) ? Files.readString(name).strip() : "";
    return new Saved(node, clock.instant(), version, configFile.toAbsolutePath(), state);
  }

  private long write(Saved saved) throws IOException {
    head(saved);
    configuration(saved.config().resolveSibling("").normalize());
    tree(inventory.root(), Path.of(Saved.STATE));
    goodCopies();
    check.end();
    tar.finish();
    tar.flush();
    return files;
  }

  /** Secret files from elsewhere go into its folder, because a restore writes nowhere else. */
  private void configuration(Path folder) throws IOException {
    Map<String, Path> elsewhere = new TreeMap<>();
    secrets.stream()
        .filter(it -> !it.startsWith(folder) && !it.startsWith(inventory.root()))
        .filter(it -> Files.isRegularFile(it) && Files.isReadable(it))
        .forEach(it -> elsewhere.put("saved" + it.toString().replace('/', '_'), it));
    // An earlier restore may have left one.
    elsewhere.keySet().forEach(name -> leftOut.add(folder.resolve(name)));
    tree(folder, Path.of(Saved.CONFIG));
    for (Map.Entry<String, Path> it : elsewhere.entrySet()) {
      file(it.getValue(), entry(it.getValue(), Saved.CONFIG + "/" + it.getKey()));
    }
  }

  /** A restored node finds the same damage, so it needs the same remedy. */
  private void goodCopies() throws IOException {
    Set<Path> added = new HashSet<>();
    for (Path name : new StateCheck(inventory).damaged()) {
      requireRepairable(inventory, name);
      notes.accept(Message.of("state-damaged", inventory.root().resolve(name)));
      Path copy = Path.of(GoodCopies.FOLDER).resolve(name);
      for (int depth = 1; depth <= copy.getNameCount(); depth++) {
        Path path = inventory.root().resolve(copy.subpath(0, depth));
        String inTar = Saved.STATE + "/" + copy.subpath(0, depth);
        if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
          file(path, entry(path, inTar), LinkOption.NOFOLLOW_LINKS);
        } else if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
          break;
        } else if (added.add(path)) {
          putEmpty(entry(path, inTar + "/"));
        }
      }
    }
  }

  /** Throws for a damaged file that the node can neither get back nor do without. */
  static void requireRepairable(Inventory inventory, Path name) throws IOException {
    if (!GoodCopies.canReset(name) && !Files.exists(new GoodCopies(inventory).of(name))) {
      throw new IOException(Message.of("node-backup-no-key", name.getFileName()).toString());
    }
  }

  private void head(Saved saved) throws IOException {
    byte[] json = saved.write();
    TarArchiveEntry entry = new TarArchiveEntry(Saved.ENTRY);
    entry.setSize(json.length);
    entry.setMode(0600);
    tar.putArchiveEntry(entry);
    tar.write(json);
    tar.closeArchiveEntry();
  }

  private void tree(Path folder, Path name) throws IOException {
    Tree tree = new Tree(folder, Files.getAttribute(folder, "fileKey"));
    folder(tree, folder, name, entry(folder, name + "/"));
    tree.requireSame();
  }

  private void folder(Tree tree, Path folder, Path name, TarArchiveEntry entry) throws IOException {
    if (stacks.isFolder(folder)) {
      versioned.addAll(stacks.versioned(folder));
    }
    Path real = folder.toRealPath();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder)) {
      putEmpty(entry);
      for (Path path : paths) {
        boolean isLeftOut =
            leftOut.contains(path)
                || leftOut.contains(real.resolve(path.getFileName()))
                || (name.getNameCount() == 1 && ReplacedFolder.isForeign(path));
        if (!isLeftOut && (versioned.contains(path) || stacks.folderOf(path).isEmpty())) {
          visit(tree, path, name.resolve(path.getFileName()));
        } else if (!isLeftOut) {
          withData.add(stacks.folderOf(path).orElseThrow());
        }
      }
    } catch (DirectoryIteratorException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (withData.remove(folder) && name.startsWith(Saved.STATE)) {
      TarArchiveEntry mark = new TarArchiveEntry(name + "/" + StackFolders.HAD_DATA);
      mark.setUserName(entry.getUserName());
      mark.setGroupName(entry.getGroupName());
      mark.setModTime(0);
      putEmpty(mark);
    }
  }

  private void visit(Tree tree, Path path, Path name) throws IOException {
    try {
      BasicFileAttributes kind =
          Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (kind.isDirectory()) {
        folder(tree, path, name, entry(path, name + "/"));
      } else if (kind.isSymbolicLink()) {
        link(path, name);
      } else if (kind.isRegularFile()) {
        file(path, entry(path, name.toString()), LinkOption.NOFOLLOW_LINKS);
      }
    } catch (NoSuchFileException e) {
      tree.requireSame();
    } catch (AccessDeniedException e) {
      unread.orElseThrow(() -> e).accept(path);
    }
  }

  private void link(Path path, Path name) throws IOException {
    Path target = Files.readSymbolicLink(path);
    TarArchiveEntry link = new TarArchiveEntry(name.toString(), TarArchiveEntry.LF_SYMLINK);
    link.setLinkName(target.toString());
    describe(link, path, LinkOption.NOFOLLOW_LINKS);
    boolean leadsOut = EntryCheck.leadsOut(name, target);
    // Root must not read files for the agent's user, who could make a link to any.
    boolean isTrusted =
        link.getLongUserId() == 0 || link.getUserName().equals(System.getProperty("user.name"));
    if (leadsOut && isTrusted && FOLLOWED.contains(name.toString()) && Files.isDirectory(path)) {
      tree(path, name);
    } else if (leadsOut && isTrusted && isSetting(path, name)) {
      file(path, entry(path, name.toString()));
    } else {
      putEmpty(link);
      if (leadsOut) {
        notes.accept(Message.of("node-backup-link-not-saved", path, target));
      }
    }
  }

  private boolean isSetting(Path path, Path name) {
    return name.startsWith(Saved.CONFIG)
        && !path.startsWith(stacks.root())
        && Files.isRegularFile(path);
  }

  private static TarArchiveEntry entry(Path path, String name) throws IOException {
    return describe(new TarArchiveEntry(name), path);
  }

  private static TarArchiveEntry describe(TarArchiveEntry entry, Path path, LinkOption... options)
      throws IOException {
    PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class, options);
    entry.setUserName(attributes.owner().getName());
    entry.setGroupName(attributes.group().getName());
    entry.setUserId(Integer.toUnsignedLong((int) Files.getAttribute(path, "unix:uid", options)));
    entry.setGroupId(Integer.toUnsignedLong((int) Files.getAttribute(path, "unix:gid", options)));
    entry.setModTime(attributes.lastModifiedTime());
    entry.setMode(Mode.of(attributes.permissions()));
    return entry;
  }

  private void put(TarArchiveEntry entry) throws IOException {
    Path unused = check.accept(entry);
    tar.putArchiveEntry(entry);
    files++;
  }

  private void putEmpty(TarArchiveEntry entry) throws IOException {
    put(entry);
    tar.closeArchiveEntry();
  }

  /** Adds what the file holds now; it may grow meanwhile, or be replaced. */
  private void file(Path path, TarArchiveEntry entry, LinkOption... options) throws IOException {
    try (FileChannel content = FileChannel.open(path, options);
        InputStream in = Channels.newInputStream(content)) {
      long left = content.size();
      entry.setSize(left);
      put(entry);
      byte[] buffer = new byte[BUFFER];
      while (left > 0) {
        int read = in.read(buffer, 0, (int) Math.min(buffer.length, left));
        if (read < 0) {
          throw new IOException(path + " became shorter while it was read; try again");
        }
        tar.write(buffer, 0, read);
        left -= read;
      }
      tar.closeArchiveEntry();
    }
  }
}
