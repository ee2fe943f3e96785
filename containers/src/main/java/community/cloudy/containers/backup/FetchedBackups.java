package community.cloudy.containers.backup;

import community.cloudy.base.SafeFile;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.Origin;
import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Backups that come to a box while it becomes the node they are of, beside whatever agent runs
 * there. If the folder has a repository that the node's key opens, say on a disk that outlived the
 * old box, they go into that; else into one beside, which takes its place in {@link #settle}. Needs
 * root. To be used by one thread.
 */
public final class FetchedBackups {
  private static final String REPOSITORY = "repository";
  private static final String ASIDE = "repository.before-restore";

  private static final int MOST_KEY = 1024;

  private final Path folder;
  private final Path key;
  private final boolean isNode;
  private final DiskFloor floor;

  /**
   * Prepares.
   *
   * @param folder where the node has its backups
   * @param key the file of their password, which is made if the node had none
   * @param isNode whether this box is the node already
   */
  public FetchedBackups(Path folder, Path key, boolean isNode, DiskFloor floor) {
    this.folder = folder;
    this.key = key;
    this.isNode = isNode;
    this.floor = floor;
  }

  /** Uses the node's own key, if it had one, from the folder of its keys. */
  public void use(Path identity) throws IOException {
    Path own = identity.resolve(key.getFileName());
    if (Files.exists(own)) {
      Path origin = Origin.beside(own).folder();
      SafeFile.createFolder(key.resolveSibling("."));
      SafeFile.write(key, SafeFile.read(own, MOST_KEY), "rw-------");
      SafeFile.deleteTree(Origin.beside(key).folder());
      if (Files.exists(origin)) {
        Origin.beside(key).keep(origin);
      }
    }
  }

  private Path beside() {
    return folder.resolve("repository.restored");
  }

  private Repository repository(Path at) {
    Keeping keeping = new Keeping(Optional.of(Form.REPOSITORY), key, Keeping.RESTIC);
    return new Repository(at, keeping, InstantSource.system());
  }

  private boolean isOpened(Path at) {
    try {
      return Files.exists(key)
          && !repository(at).restic().run("cat", "config", "--no-lock").isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Takes a backup in, as {@link ResticBackups#take} does.
   *
   * @param like a folder of the agent's: the files are to belong to the same user and group; root's
   *     if it is not there
   */
  public SavedStack take(String id, Path like, ResticBackups.Coming coming) throws IOException {
    Path there = folder.resolve(REPOSITORY);
    boolean isIts = isNode || isOpened(there);
    Repository repository = repository(isIts ? there : beside());
    boolean isNew = !repository.isThere();
    repository.make();
    List<Path> made = tree(Origin.beside(key).folder());
    made.add(key);
    if (isNew) {
      made.add(folder);
      made.addAll(tree(repository.restic().repository().resolveSibling("")));
    }
    own(like, made);
    SavedStack saved =
        ResticBackups.of(repository, floor)
            .take(id, (to, watch) -> repository.claim().during(() -> coming.copy(to, watch)));
    // What lies beside restic's folder is for its owner alone.
    Path restic = repository.restic().repository();
    own(like, tree(restic.resolveSibling("notes")));
    own(like, Stream.of(restic.resolveSibling("reading.json")).filter(Files::exists).toList());
    return saved;
  }

  /**
   * Writes a backup that was taken into a folder of its own as an archive; the engine unpacks it
   * there.
   */
  public void export(String id, Engine engine, OutputStream out) throws IOException {
    Repository repository = repository(folder.resolve(REPOSITORY));
    try (Night night = new Night(repository, repository.find(id).orElseThrow())) {
      ZipParts zip = new ZipParts(out);
      zip.end(new Laid(night, repository, floor, engine, folder).write(zip, Progress.NONE));
    }
  }

  private static List<Path> tree(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return new ArrayList<>(files.toList());
    }
  }

  private static void own(Path like, List<Path> files) throws IOException {
    if (Files.exists(like)) {
      PosixFileAttributes wanted = Files.readAttributes(like, PosixFileAttributes.class);
      for (Path file : files) {
        PosixFileAttributeView view =
            Files.getFileAttributeView(file, PosixFileAttributeView.class);
        view.setOwner(wanted.owner());
        view.setGroup(wanted.group());
      }
    }
  }

  /**
   * Makes what came the repository of the node, whose state is in its place by now. No agent may
   * run. Where nothing came, one that this box had made under another key goes aside all the same.
   *
   * @param identity the folder of the node's keys
   * @param before the folder of the keys that this box had until now, if it had any
   * @return where that is now which was in its place, and which the node's key does not open
   */
  public Optional<Path> settle(Path identity, Optional<Path> before) throws IOException {
    Path there = folder.resolve(REPOSITORY);
    boolean isNew = Files.exists(beside());
    Optional<Path> aside = Optional.empty();
    if (Files.exists(there)
        && (isNew || (before.isPresent() && isOther(before.get(), identity) && !isOpened(there)))) {
      aside =
          Stream.iterate(1, i -> i + 1)
              .map(this::aside)
              .filter(it -> !Files.exists(it))
              .findFirst();
      Files.move(there, aside.orElseThrow());
    }
    if (isNew) {
      Files.move(beside(), there);
    }
    if (isNew || aside.isPresent()) {
      SafeFile.sync(folder);
    }
    // A node that was copied before its first backup had none.
    for (Path made : List.of(Origin.beside(key).folder(), key)) {
      Path wanted = identity.resolve(made.getFileName());
      if (Files.exists(made) && !Files.exists(wanted)) {
        Files.move(made, wanted);
      }
    }
    return aside;
  }

  private boolean isOther(Path before, Path identity) throws IOException {
    Path old = before.resolve(key.getFileName());
    Path own = identity.resolve(key.getFileName());
    // Each box has a key from its first start; only one that made a repository has its origin.
    return Origin.beside(old).isKept()
        && Files.exists(old)
        && !(Files.exists(own) && (Files.mismatch(old, own) < 0 || isDamaged(own)));
  }

  /** It may open the repository once it is repaired. */
  private static boolean isDamaged(Path key) throws IOException {
    byte[] content = SafeFile.read(key, MOST_KEY);
    return content.length == 0 || content[content.length - 1] == 0;
  }

  private Path aside(int number) {
    return folder.resolve(number == 1 ? ASIDE : ASIDE + "-" + number);
  }
}
