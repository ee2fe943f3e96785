package community.cloudy.agent.state;

import community.cloudy.base.SafeFile;
import community.cloudy.base.state.GoodCopy;
import community.cloudy.base.state.StateEntry;
import community.cloudy.base.state.WatchedFolder;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;

/**
 * The last good copy of each checked decision and identity file. Only a person puts one back: it
 * may grant what was withdrawn since. Names are relative to the state folder.
 */
public record GoodCopies(Inventory inventory) {
  /** Where they are in the state folder. */
  public static final String FOLDER = "last-good";

  /** Returns where the copy of a file is, if it has one. */
  public Path of(Path name) {
    return inventory.root().resolve(FOLDER).resolve(name);
  }

  /** Returns where the agent notes the hash of content that the file's reader has refused. */
  private GoodCopy refusal(Path name) {
    return copy(Path.of(name + ".refused"));
  }

  GoodCopy copy(Path name) {
    return new GoodCopy(of(name), StateCheck.MAX_BYTES);
  }

  /** Tells whether a file is the same as its copy. */
  boolean isCurrent(Path name) throws IOException {
    return Files.exists(of(name)) && Files.mismatch(inventory.root().resolve(name), of(name)) < 0;
  }

  /** Copies a file if it has changed and is intact, or deletes the copy of a removed one. */
  void refresh(Path name, StateEntry entry) throws IOException {
    Path file = inventory.root().resolve(name);
    if (Files.notExists(file) && !entry.required()) {
      delete(of(name));
    } else if (!isCurrent(name)) {
      byte[] content = SafeFile.read(file, StateCheck.MAX_BYTES);
      if (new StateCheck(inventory).isIntact(name, entry, content)) {
        copy(name).keep(content);
      }
    }
    boolean unused = refusal(name).path().toFile().delete();
  }

  /** Lets commands, which do not run a file's reader, know that it has refused the file. */
  void noteRefusal(Path name, WatchedFolder folder) throws IOException {
    byte[] content = SafeFile.read(inventory.root().resolve(name), StateCheck.MAX_BYTES);
    if (folder.refuses(name, content)) {
      refusal(name).keep(hash(content));
    }
  }

  boolean hasRefusal(Path name, byte[] content) {
    return refusal(name).has(hash(content));
  }

  private static byte[] hash(byte[] content) {
    return Sha256.begin().digest(content);
  }

  /** Tells whether a file has a copy that is itself intact. */
  boolean has(Path name, StateEntry entry) {
    try {
      return Files.isRegularFile(of(name), LinkOption.NOFOLLOW_LINKS)
          && new StateCheck(inventory)
              .isIntact(name, entry, SafeFile.read(of(name), StateCheck.MAX_BYTES));
    } catch (IOException e) {
      return false;
    }
  }

  private void delete(Path copy) throws IOException {
    Files.deleteIfExists(copy);
    Path folder = copy.resolveSibling("");
    while (!folder.equals(inventory.root()) && folder.toFile().delete()) {
      folder = folder.resolveSibling("");
    }
  }

  /** Puts the good copy in the place of a file, which is kept beside it. */
  public void restore(Path name) throws IOException {
    if (!has(name, entryOf(name))) {
      throw new IOException("it has no good copy");
    }
    Path file = inventory.root().resolve(name);
    createFolder(file.resolveSibling(""));
    setAside(file);
    // A move keeps the owner. The agent makes a new copy.
    Files.move(of(name), file);
    SafeFile.sync(file.resolveSibling(""));
  }

  private void createFolder(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      createFolder(folder.resolveSibling(""));
      SafeFile.createFolder(folder);
      Files.getFileAttributeView(folder, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setOwner(Files.getOwner(inventory.root()));
    }
  }

  /** Tells whether the node can do without the file: with another key it would be another node. */
  public static boolean canReset(Path name) {
    return !name.equals(Path.of("identity/node.key"));
  }

  /** Sets a file aside, so that its part begins as on a new node. */
  public void reset(Path name) throws IOException {
    StateEntry unused = entryOf(name);
    if (!canReset(name)) {
      throw new IOException("it is the node's key; restore it, or the node's backup");
    }
    setAside(inventory.root().resolve(name));
    setAside(of(name));
  }

  private StateEntry entryOf(Path name) throws IOException {
    StateEntry entry = new StateCheck(inventory).files().get(name);
    if (entry == null) {
      throw new IOException("cloudy state check --all lists no such file");
    }
    requireOwnFolder(inventory.root().resolve(name));
    requireOwnFolder(of(name));
    return entry;
  }

  /** Root must not follow a link of the agent's user into somebody else's folder. */
  private void requireOwnFolder(Path file) throws IOException {
    Path folder = file.resolveSibling("");
    if (!Files.exists(folder)) {
      requireOwnFolder(folder);
    } else if (!Files.getOwner(folder).equals(Files.getOwner(inventory.root()))) {
      throw new IOException(folder + " has another owner than the state folder");
    }
  }

  private static void setAside(Path file) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      Files.move(
          file,
          file.resolveSibling(file.getFileName() + ".damaged"),
          StandardCopyOption.ATOMIC_MOVE);
    }
  }
}
