package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.backup.archive.RawName;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is in backups, file by file. Reads lists as they come, and keeps no more of them than is
 * asked for. Thread-safe.
 */
public final class SavedFiles {
  private static final Logger LOG = LoggerFactory.getLogger(SavedFiles.class);
  private static final ObjectMapper JSON = Mappers.STRICT;

  private final Shelf shelf;
  private final Repository repository;
  private final ArchiveFiles archives = new ArchiveFiles();

  /**
   * Each takes a restic with its list of the repository, and a small box has no memory for many.
   */
  private final Semaphore turns = new Semaphore(2);

  private final Map<String, About> known = new ConcurrentHashMap<>();

  /**
   * Which files are asked for.
   *
   * @param path of a folder, with the volume's name before it if several have one of that name;
   *     empty for all
   * @param wanted a part of the names that are looked for, in all folders below that one; empty for
   *     what is in the folder itself
   * @param after the {@link SavedEntry#mark} of the last entry of the page before; empty for the
   *     first page
   * @param limit how many at most
   */
  public record Asked(String path, String wanted, String after, int limit) {
    /** Returns what {@code after} means. */
    private Optional<SavedEntry> last() {
      SavedEntry.Kind kind = after.endsWith("/") ? SavedEntry.Kind.FOLDER : SavedEntry.Kind.FILE;
      return after.isEmpty()
          ? Optional.empty()
          : Optional.of(new SavedEntry(after.replaceFirst("/$", ""), kind, 0, Instant.EPOCH));
    }
  }

  /**
   * Some files of a backup.
   *
   * @param path of the folder that they are in
   * @param top the path of the folder that has all; it is a volume if there is only one
   * @param entries folders first, by their names
   * @param more whether there are more
   */
  public record Found(String path, String top, List<SavedEntry> entries, boolean more) {}

  /**
   * A file as it was in a backup.
   *
   * @param id the newest backup that has it so
   */
  public record Version(String id, Instant made, long size, Instant modified) {}

  SavedFiles(Shelf shelf, Repository repository) {
    this.shelf = shelf;
    this.repository = repository;
  }

  /**
   * What lists tell of a backup beside its name.
   *
   * @param reason why it was made, in the words of {@link Manifest#reason}
   * @param size bytes of all that it holds, unpacked
   */
  public record About(String reason, long size) {}

  /** Tells of each of these backups, by its ID. One that cannot be read is left out. */
  public Map<String, About> about(List<SavedStack> backups) {
    Set<String> there = backups.stream().map(SavedStack::id).collect(Collectors.toSet());
    known.keySet().retainAll(there);
    for (String id : there) {
      if (!known.containsKey(id)) {
        try {
          Manifest manifest = shelf.manifest(id);
          known.put(id, new About(manifest.reason(), manifest.size()));
        } catch (BackupException e) {
          LOG.debug("backup not read id={} reason={}", id, e.getMessage());
        }
      }
    }
    return Map.copyOf(known);
  }

  /**
   * Tells what is in a folder of a backup, or which files below it are called so.
   *
   * @throws BackupException if there is no such backup or folder
   */
  public Found list(String id, Asked asked) {
    turns.acquireUninterruptibly();
    try (Opened backup = shelf.open(id)) {
      List<Manifest.Data> places =
          backup.manifest().data().stream().filter(it -> !ContainerFiles.isPart(it)).toList();
      String top = places.size() == 1 ? "/" + Spot.key(places.get(0)) : "/";
      String path = plain(asked.path());
      FilePage page = new FilePage(asked.wanted(), asked.last(), asked.limit());
      if (!path.isEmpty() || places.size() == 1) {
        String found = look(backup, path, asked, page);
        return new Found(found, top, page.entries(), page.isFull());
      }
      for (Manifest.Data place : places) {
        if (asked.wanted().isEmpty()) {
          page.accept(volume(backup.manifest(), place));
        } else {
          Optional<SavedEntry> unused = walk(backup, new Spot(place, ""), true, page);
        }
      }
      return new Found(top, top, page.entries(), page.isFull());
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-read-backup", id), e);
    } finally {
      turns.release();
    }
  }

  private static SavedEntry volume(Manifest manifest, Manifest.Data place) {
    return new SavedEntry("/" + Spot.key(place), SavedEntry.Kind.FOLDER, 0, manifest.made());
  }

  private static String plain(String path) {
    return Spot.plain(path)
        .map(plain -> plain.replaceFirst("/$", ""))
        .orElseThrow(
            () ->
                new BackupException(
                    RefusedException.Code.INVALID, Message.of("backup-folder-not-named")));
  }

  /** Fills a page with what is at a path, and returns where that is. */
  private String look(Opened backup, String path, Asked asked, FilePage page) throws IOException {
    List<String> found = new ArrayList<>();
    for (Spot spot : Spot.of(backup.manifest(), path)) {
      Optional<SavedEntry> there = walk(backup, spot, !asked.wanted().isEmpty(), page);
      there.filter(entry -> !entry.isFolder()).ifPresent(page);
      if (there.isPresent()) {
        found.add(spot.whole());
        if (spot.isNamed(path)) {
          break;
        }
      }
    }
    if (found.size() == 1) {
      return found.get(0);
    }
    throw found.isEmpty()
        ? missing(backup, path)
        : new BackupException(
            RefusedException.Code.CONFLICT,
            Message.of("backup-folder-in-several-volumes", path, String.join(", ", found)));
  }

  /** Where a file or folder is in a backup, and the bytes of all its files. */
  record Extent(Spot spot, long bytes) {}

  /** Finds what {@code path} means, as {@link #list} does. */
  Extent measure(Opened backup, String path) {
    String id = SavedStack.idOf(backup.manifest().stack(), backup.manifest().made());
    String plain = plain(path);
    List<Extent> found = new ArrayList<>();
    turns.acquireUninterruptibly();
    try {
      for (Spot spot : Spot.of(backup.manifest(), plain)) {
        long[] below = {0};
        Optional<SavedEntry> there = walk(backup, spot, true, entry -> below[0] += entry.size());
        if (there.isPresent()) {
          found.add(new Extent(spot, there.get().size() + below[0]));
          if (spot.isNamed(plain)) {
            break;
          }
        }
      }
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-read-backup", id), e);
    } finally {
      turns.release();
    }
    if (found.size() == 1) {
      return found.get(0);
    }
    String volumes =
        found.stream().map(it -> Spot.key(it.spot().place())).collect(Collectors.joining(", "));
    throw found.isEmpty()
        ? new BackupException(
            RefusedException.Code.NOT_FOUND, Message.of("backup-file-not-found", plain, id))
        : new BackupException(
            RefusedException.Code.CONFLICT,
            Message.of("backup-file-in-several-volumes", plain, volumes));
  }

  /** Tells of what is below a spot, with whole paths; returns what is at the spot itself. */
  private Optional<SavedEntry> walk(
      Opened backup, Spot spot, boolean all, Consumer<SavedEntry> seen) throws IOException {
    String volume = "/" + Spot.key(spot.place());
    Consumer<SavedEntry> whole = entry -> seen.accept(entry.below(volume));
    if (backup instanceof Night night) {
      return night.list(spot.place(), spot.path(), all, whole).map(it -> it.below(volume));
    }
    List<SavedEntry> there = new ArrayList<>();
    if (spot.path().isEmpty()) {
      there.add(volume(backup.manifest(), spot.place()));
    }
    String folder = spot.path().isEmpty() ? "" : spot.path() + "/";
    archives.list(
        (Archive) backup,
        spot.place(),
        entry -> {
          String path = entry.path();
          if (path.equals(spot.path())) {
            there.add(entry.below(volume));
          } else if (path.startsWith(folder) && (all || path.indexOf('/', folder.length()) < 0)) {
            whole.accept(entry);
          }
        });
    return there.stream().findFirst();
  }

  /**
   * Writes a folder with all that is below it as a ZIP.
   *
   * @param path as {@link #list} tells it
   * @throws BackupException if there is no such folder, or too much in it
   */
  public void writeFolder(String id, String path, OutputStream out) throws IOException {
    try (Opened backup = shelf.open(id)) {
      Spot spot =
          Spot.of(backup.manifest(), plain(path)).stream()
              .findFirst()
              .orElseThrow(() -> missing(backup, path));
      long[] files = {0};
      Optional<SavedEntry> there = walk(backup, spot, true, entry -> files[0]++);
      if (there.filter(SavedEntry::isFolder).isEmpty()) {
        throw missing(backup, path);
      }
      if (files[0] > FolderZip.MOST) {
        throw new BackupException(
            RefusedException.Code.CONFLICT,
            Message.of("backup-folder-too-large", path, FolderZip.MOST));
      }
      new FolderZip(backup, spot.place(), out).write(spot.path());
    }
  }

  private static BackupException missing(Opened backup, String path) {
    String id = SavedStack.idOf(backup.manifest().stack(), backup.manifest().made());
    return new BackupException(
        RefusedException.Code.NOT_FOUND, Message.of("backup-folder-not-found", path, id));
  }

  /**
   * Tells which other versions of a file the repository has, the newest first: one for each time
   * that it was changed between two backups.
   *
   * @param path with the volume's name before it, or that of the first volume that has it
   */
  public List<Version> versions(String id, String path) {
    Map<String, SavedStack> backups = new HashMap<>();
    turns.acquireUninterruptibly();
    try (Opened backup = shelf.open(id)) {
      String plain = plain(path);
      Manifest manifest = backup.manifest();
      if (!(backup instanceof Night) || plain.isEmpty()) {
        return List.of();
      }
      for (Snapshot one : repository.all()) {
        one.saved()
            .filter(saved -> saved.stack().equals(manifest.stack()))
            .ifPresent(saved -> backups.put(one.name(), saved));
      }
      List<Version> found = List.of();
      for (Spot spot : Spot.of(manifest, plain)) {
        if (found.isEmpty() && !spot.path().isEmpty()) {
          String folder = Night.place(manifest.stack(), spot.place().volume());
          found = differing(find(folder + "/" + spot.path(), backups));
        }
      }
      return found;
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-read-backup", id), e);
    } finally {
      turns.release();
    }
  }

  private List<Version> find(String path, Map<String, SavedStack> backups) throws IOException {
    // What would be a pattern is taken as it is.
    String pattern = path.replaceAll("[\\\\*?\\[\\]]", "\\\\$0");
    List<Version> found = new ArrayList<>();
    for (JsonNode one :
        JSON.readTree(repository.restic().run("find", "--no-lock", "--json", pattern))) {
      Optional<SavedStack> saved = Optional.ofNullable(backups.get(one.path("snapshot").asText()));
      for (JsonNode match : one.path("matches")) {
        if (saved.isPresent()
            && match.path("type").asText().equals("file")
            && match.path("path").asText().equals(RawName.known(path))) {
          found.add(
              new Version(
                  saved.get().id(),
                  saved.get().made(),
                  match.path("size").asLong(),
                  NightFiles.time(match)));
        }
      }
    }
    found.sort(Comparator.comparing(Version::made).reversed());
    return found;
  }

  private static List<Version> differing(List<Version> all) {
    List<Version> versions = new ArrayList<>();
    for (Version next : all) {
      boolean same =
          !versions.isEmpty()
              && versions.get(versions.size() - 1).size() == next.size()
              && versions.get(versions.size() - 1).modified().equals(next.modified());
      if (!same) {
        versions.add(next);
      }
    }
    return versions;
  }
}
