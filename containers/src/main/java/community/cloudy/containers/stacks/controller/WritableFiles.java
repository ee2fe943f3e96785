package community.cloudy.containers.stacks.controller;

import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.stacks.StackFiles;
import community.cloudy.containers.stacks.StackFolder;
import community.cloudy.containers.stacks.store.LineFile;
import community.cloudy.containers.stacks.store.StackStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The files of a stack's versions that its containers may write, and that are therefore data too.
 */
record WritableFiles(String name, StackStore store) {

  /**
   * Returns those of a version's files that are different in the stack's folder, as they are there.
   */
  Map<String, byte[]> changed(int version) {
    StackFiles files = store.versions(name).files(version);
    Map<String, byte[]> live = live(files);
    live.entrySet().removeIf(it -> has(files, it));
    return live;
  }

  /**
   * Returns a version's files without those that are in place, and so keep owner, mode and inode.
   */
  StackFiles toWrite(int version) {
    StackFiles files = store.versions(name).files(version);
    TreeMap<String, byte[]> rest = new TreeMap<>(files.content());
    live(files).entrySet().stream()
        .filter(it -> has(files, it))
        .forEach(it -> rest.remove(it.getKey()));
    return new StackFiles(rest);
  }

  /**
   * Makes what a version wrote during its update part of it, before files are written over that.
   */
  void keepWritten(int version, int previous) {
    StackFiles before = store.versions(name).files(previous);
    Map<String, byte[]> written = changed(version);
    written.entrySet().removeIf(it -> has(before, it));
    store.versions(name).amend(version, written);
  }

  /** Tells whether the app has written any, into this version or an earlier one. */
  boolean areWritten(int version) {
    return Files.exists(noted().file()) || (version != 0 && !changed(version).isEmpty());
  }

  /** Remembers that the app writes these, which no comparison shows once a version has them. */
  void noteWritten(Set<String> files) {
    Set<String> all = new TreeSet<>(noted().read());
    all.addAll(files);
    noted().write(all);
  }

  private LineFile noted() {
    return new LineFile(store.state(name).resolve("written"));
  }

  private static boolean has(StackFiles files, Map.Entry<String, byte[]> file) {
    return Arrays.equals(file.getValue(), files.content().get(file.getKey()));
  }

  private Map<String, byte[]> live(StackFiles files) {
    StackFolder folder = store.folder(name, store.journal(name));
    Path home = folder.path();
    Set<Path> writable = new DeclaredMounts(store.lastRun(name)).writable();
    Map<String, byte[]> live = new TreeMap<>();
    for (String file : files.content().keySet()) {
      Path path = home.resolve(file);
      // One that no version can hold must not block a rollback. An update has refused it before.
      if (writable.stream().anyMatch(it -> !home.startsWith(it) && path.startsWith(it))
          && Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
          && Files.isReadable(path)
          && path.toFile().length() <= StackFiles.MAX_FILE) {
        folder.read(file).ifPresent(bytes -> live.put(file, bytes));
      }
    }
    return live;
  }
}
