package community.cloudy.containers.stacks;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.data.DeclaredMounts;
import community.cloudy.gossip.discovery.store.Sha256;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which files of an upload replace those that the app may have written: a three-way
 * comparison of the last upload, the new one and the file as it is now.
 */
record UploadedFiles(String name, StackStore store) {
  /**
   * What an upload does.
   *
   * @param written the files to write, with the conflicts
   * @param kept those that only the app has changed
   * @param conflicts those that both sides have changed
   */
  record Merge(StackFiles written, List<String> kept, List<String> conflicts) {
    void requireNoConflict() {
      if (!conflicts.isEmpty()) {
        throw new StackException(Code.CONFLICT, conflict());
      }
    }

    Message conflict() {
      return Message.of("files-changed-on-both-sides", String.join(", ", conflicts));
    }
  }

  private enum Outcome {
    WRITTEN,
    SAME,
    KEPT,
    CONFLICT
  }

  Merge merge(StackFiles given) {
    int version = store.exists(name) ? store.journal(name).applied() : 0;
    if (version == 0) {
      return new Merge(given, List.of(), List.of());
    }
    StackFiles applied = store.versions(name).files(version);
    Map<String, Outcome> outcomes = new TreeMap<>();
    Map<String, String> hashes = hashes();
    Predicate<String> deleted = new WritableFiles(name, store).deleted(version);
    for (Map.Entry<String, byte[]> it : given.only(mayBeWritten()).content().entrySet()) {
      String file = it.getKey();
      Optional<String> last = Optional.ofNullable(hashes.get(file));
      outcomes.put(
          file,
          deleted.test(file)
              ? ofDeleted(it.getValue(), last.or(() -> applied.read(file).map(Sha256::of)))
              : outcome(file, it.getValue(), last, applied.read(file)));
    }
    List<String> kept = with(outcomes, Outcome.KEPT);
    List<String> same = with(outcomes, Outcome.SAME);
    return new Merge(
        given.only(it -> !kept.contains(it) && !same.contains(it)),
        kept,
        with(outcomes, Outcome.CONFLICT));
  }

  private static List<String> with(Map<String, Outcome> outcomes, Outcome wanted) {
    return outcomes.keySet().stream().filter(it -> outcomes.get(it) == wanted).toList();
  }

  /** Where the whole folder is mounted, the files that describe the stack are still the owner's. */
  Predicate<String> mayBeWritten() {
    Path home = folder().path();
    DeclaredMounts mounts = new DeclaredMounts(store.lastRun(name));
    boolean isWhole = mounts.writable().stream().anyMatch(home::startsWith);
    return new WritableFiles(name, store)
        .appFiles(store.journal(name).applied())
        .or(it -> isWhole && !it.matches("[^/]*(compose[^/]*\\.ya?ml|\\.env)|\\.[^/]*"));
  }

  /** Without an earlier upload, it is a new file. */
  private static Outcome ofDeleted(byte[] given, Optional<String> last) {
    return last.map(it -> it.equals(Sha256.of(given)) ? Outcome.KEPT : Outcome.CONFLICT)
        .orElse(Outcome.WRITTEN);
  }

  private Outcome outcome(
      String file, byte[] given, Optional<String> last, Optional<byte[]> applied) {
    Path path = folder().path().resolve(file);
    if (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
      return Outcome.WRITTEN;
    }
    Optional<byte[]> now = WritableFiles.fitsVersion(path) ? folder().read(file) : Optional.empty();
    if (is(now, given)) {
      return applied.isPresent() ? Outcome.SAME : Outcome.WRITTEN;
    }
    if (last.isPresent()) {
      Outcome changed = now.map(Sha256::of).equals(last) ? Outcome.WRITTEN : Outcome.CONFLICT;
      return last.get().equals(Sha256.of(given)) ? Outcome.KEPT : changed;
    }
    // Nothing is noted for an adopted stack, after a rollback, and by earlier releases.
    if (applied.filter(it -> is(now, it)).isPresent()
        && !new WritableFiles(name, store).isNoted(file)) {
      return Outcome.WRITTEN;
    }
    return is(applied, given) || is(first(file), given) ? Outcome.KEPT : Outcome.CONFLICT;
  }

  private static boolean is(Optional<byte[]> content, byte[] other) {
    return content.filter(it -> Arrays.equals(it, other)).isPresent();
  }

  private Optional<byte[]> first(String file) {
    Versions versions = store.versions(name);
    return versions.numbers().stream()
        .flatMap(it -> versions.files(it).read(file).stream())
        .findFirst();
  }

  /** Says what an upload would overwrite, keep or be refused for. */
  List<Message> preview(Merge merge) {
    List<String> overwritten = new ArrayList<>();
    merge.written().content().keySet().stream()
        .filter(it -> !merge.conflicts().contains(it))
        .filter(it -> WritableFiles.fitsVersion(folder().path().resolve(it)))
        .filter(it -> !is(folder().read(it), merge.written().read(it).orElseThrow()))
        .forEach(overwritten::add);
    List<Message> all = new ArrayList<>();
    if (!overwritten.isEmpty()) {
      all.add(Message.of("files-overwritten", String.join(", ", overwritten)));
    }
    if (!merge.kept().isEmpty()) {
      all.add(Message.of("files-kept", String.join(", ", merge.kept())));
    }
    if (!merge.conflicts().isEmpty()) {
      all.add(merge.conflict());
    }
    return all;
  }

  /** Notes the files that an upload has written. */
  void note(StackFiles written) {
    Map<String, String> all = hashes();
    written.content().forEach((file, bytes) -> all.put(file, Sha256.of(bytes)));
    file()
        .write(
            all.entrySet().stream()
                .map(it -> it.getValue() + " " + it.getKey())
                .collect(Collectors.toSet()));
  }

  /** A rollback brings the files of an earlier upload. */
  void forget() {
    file().write(Set.of());
  }

  /** A restore brings files that may be the app's, as a version of the stack. */
  void restored(StackFiles files) {
    Map<String, String> last = hashes();
    new WritableFiles(name, store)
        .noteWritten(
            files.only(mayBeWritten()).content().entrySet().stream()
                .filter(it -> !Sha256.of(it.getValue()).equals(last.get(it.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
  }

  private Map<String, String> hashes() {
    Map<String, String> hashes = new TreeMap<>();
    for (String line : file().read()) {
      String[] parts = line.split(" ", 2);
      hashes.put(parts[parts.length - 1], parts[0]);
    }
    return hashes;
  }

  private LineFile file() {
    return new LineFile(store.state(name).resolve("uploaded"));
  }

  private StackFolder folder() {
    return store.folder(name, store.journal(name));
  }
}
