package community.cloudy.agent.state;

import community.cloudy.base.SafeFile;
import community.cloudy.base.state.ClosedFiles;
import community.cloudy.base.state.StateEntry;
import community.cloudy.containers.stacks.StackStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last good copy of each checked decision and identity file. Only a person puts one back: it
 * may grant what was withdrawn since. Names are relative to the state folder.
 */
public record GoodCopies(Inventory inventory) {
  /** Where they are in the state folder. */
  public static final String FOLDER = "last-good";

  private static final Logger log = LoggerFactory.getLogger(GoodCopies.class);

  /** Returns where the copy of a file is, if it has one. */
  public Path of(Path name) {
    return inventory.root().resolve(FOLDER).resolve(name);
  }

  /** Copies the intact files that have changed, and deletes the copies of removed ones. */
  void refresh() {
    new StateCheck(inventory)
        .files()
        .forEach(
            (name, entry) -> {
              try {
                if (entry.kind() != StateEntry.Kind.CACHE) {
                  refresh(name, entry);
                }
              } catch (IOException e) {
                // A full or read-only disk is an issue of its own.
                log.debug("No good copy made file={} reason={}", name, e.toString());
              }
            });
  }

  private void refresh(Path name, StateEntry entry) throws IOException {
    Path file = inventory.root().resolve(name);
    Path copy = of(name);
    if (ClosedFiles.has(file)) {
      return;
    }
    if (Files.notExists(file) && !entry.required()) {
      delete(copy);
    } else if (!Files.exists(copy) || Files.mismatch(file, copy) >= 0) {
      byte[] content = SafeFile.read(file, StateCheck.MAX_BYTES);
      if (new StateCheck(inventory).isIntact(name, entry, content)) {
        SafeFile.createFolder(copy.resolveSibling(""));
        SafeFile.write(copy, content, "rw-------");
      }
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
    StateEntry entry = entryOf(name);
    Path copy = of(name);
    if (!Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)
        || !new StateCheck(inventory)
            .isIntact(name, entry, SafeFile.read(copy, StateCheck.MAX_BYTES))) {
      throw new IOException("it has no good copy");
    }
    Path file = inventory.root().resolve(name);
    createFolder(file.resolveSibling(""));
    setAside(file);
    // A move keeps the owner. The agent makes a new copy.
    Files.move(copy, file);
    SafeFile.sync(file.resolveSibling(""));
    if (entry.path().equals("stacks/.state/*/stack.json")) {
      StackStorage.catchUp(inventory.root().resolve("stacks"), name.getName(2).toString());
    }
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
