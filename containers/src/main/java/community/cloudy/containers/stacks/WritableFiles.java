package community.cloudy.containers.stacks;

import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.containers.policy.Yaml;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

  /** Tells which files are gone from a mounted folder that has others: the app has deleted them. */
  Predicate<String> deleted(int version) {
    Path home = folder().path();
    List<Path> filled =
        new DeclaredMounts(model(version))
            .writable().stream()
                .filter(it -> it.startsWith(home) && !it.equals(home) && hasEntries(it))
                .toList();
    return file ->
        filled.stream().anyMatch(home.resolve(file)::startsWith)
            && Files.notExists(home.resolve(file), LinkOption.NOFOLLOW_LINKS);
  }

  private static boolean hasEntries(Path folder) {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      return entries.iterator().hasNext();
    } catch (IOException e) {
      return false;
    }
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
    return Files.exists(noted().file())
        || (version != 0
            && (!changed(version).isEmpty()
                || store.versions(name).files(version).content().keySet().stream()
                    .anyMatch(deleted(version))));
  }

  /** Tells whether a version's other files, which only the owner writes, differ in the folder. */
  boolean areOthersChanged(int version) {
    if (version == 0) {
      return false;
    }
    StackFiles others = store.versions(name).files(version).only(appFiles(version).negate());
    return others.content().entrySet().stream()
        .filter(it -> fitsVersion(folder().path().resolve(it.getKey())))
        .anyMatch(it -> !Arrays.equals(it.getValue(), folder().read(it.getKey()).orElse(null)));
  }

  /** Remembers that the app writes these, which no comparison shows once a version has them. */
  void noteWritten(Set<String> files) {
    Set<String> all = new TreeSet<>(noted().read());
    all.addAll(files);
    noted().write(all);
  }

  boolean isNoted(String file) {
    return noted().read().contains(file);
  }

  private LineFile noted() {
    return new LineFile(store.state(name).resolve("written"));
  }

  private static boolean has(StackFiles files, Map.Entry<String, byte[]> file) {
    return Arrays.equals(file.getValue(), files.content().get(file.getKey()));
  }

  /**
   * Returns a version's files without the app's own, which the restored data have as they were
   * last.
   */
  StackFiles toWriteAfterRestore(int version) {
    Path home = folder().path();
    Predicate<String> apps = appFiles(version);
    return store
        .versions(name)
        .files(version)
        .only(deleted(version).negate())
        .only(it -> !apps.test(it) || Files.notExists(home.resolve(it), LinkOption.NOFOLLOW_LINKS));
  }

  /**
   * Returns the files that the app has made too large for a version, or closed to the agent. They
   * are only data from then on.
   */
  List<String> beyondVersions(StackFolder folder, Set<String> files, int version) {
    return files.stream()
        .filter(
            it ->
                !fitsVersion(folder.path().resolve(it))
                    && !Files.notExists(folder.path().resolve(it), LinkOption.NOFOLLOW_LINKS))
        .filter(it -> store.exists(name) && appFiles(version).test(it))
        .toList();
  }

  /** Returns those among these files, for the applied version. */
  List<String> beyondVersions(StackFiles files, Journal journal) {
    return beyondVersions(store.folder(name, journal), files.content().keySet(), journal.applied());
  }

  /**
   * Tells whether one of the app's files, or a folder above it, has an owner that only a backup of
   * the data brings back.
   */
  boolean haveOtherOwners(Set<String> files, int version) {
    Path home = folder().path();
    Set<Object> usual = new HashSet<>(List.of(0, owner(store.work())));
    return files.stream()
        .filter(appFiles(version))
        .flatMap(
            it ->
                Stream.iterate(
                    home.resolve(it), at -> !at.equals(home), at -> at.resolveSibling("")))
        .anyMatch(it -> !usual.contains(owner(it)));
  }

  private static Object owner(Path path) {
    try {
      return Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    } catch (IOException e) {
      return 0;
    }
  }

  static boolean fitsVersion(Path path) {
    return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
        && Files.isReadable(path)
        && path.toFile().length() <= StackFiles.MAX_FILE;
  }

  private StackFolder folder() {
    return store.folder(name, store.journal(name));
  }

  Predicate<String> appFiles(int version) {
    return appFiles(model(version));
  }

  private Yaml.Fields model(int version) {
    Versions versions = store.versions(name);
    return versions.numbers().contains(version)
        ? Deployment.model(versions.runText(version))
        : store.lastRun(name);
  }

  private Predicate<String> appFiles(Yaml.Fields run) {
    return new DeclaredMounts(run).appFiles(folder().path());
  }

  private Map<String, byte[]> live(StackFiles files) {
    StackFolder folder = folder();
    Map<String, byte[]> live = new TreeMap<>();
    for (String file : files.only(appFiles(store.lastRun(name))).content().keySet()) {
      // One that no version can hold must not block a rollback.
      if (fitsVersion(folder.path().resolve(file))) {
        folder.read(file).ifPresent(bytes -> live.put(file, bytes));
      }
    }
    return live;
  }
}
