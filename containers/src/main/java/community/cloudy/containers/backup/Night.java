package community.cloudy.containers.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.BoundedTar;
import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.archive.RawName;
import community.cloudy.containers.backup.repository.TreeNode;
import community.cloudy.containers.backup.repository.TreeReader;
import community.cloudy.containers.backup.repository.TreeWriter;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Script;
import community.cloudy.containers.data.Tools;
import community.cloudy.containers.stacks.StackFiles;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * A backup in the repository. Restic checks each piece when it reads it, so that what comes out of
 * it is what was saved or an error.
 *
 * <p>A snapshot has {@code /cloudy/STACK/VOLUME} with the data as they are, and {@code
 * /cloudy/STACK/_backup} with all else. No two stacks share a path, by which restic finds what was
 * saved before.
 */
final class Night implements Opened {
  /** The list of files with holes, which older restics fill. */
  static final String HOLES = "holes";

  private static final int MAX_FILE = 4 << 20;

  private final Repository repository;
  private final Snapshot snapshot;
  private final Manifest manifest;

  /** The snapshot from which data are restored. */
  private final String source;

  private Optional<StackFiles> files = Optional.empty();
  private boolean listed;
  private Unpacked unpacked = (place, carrier, target) -> false;

  /** Data of this backup that are on the disk already. */
  interface Unpacked {
    /** Makes those of a place the folder {@code target}; tells whether it could. */
    boolean moveTo(Manifest.Data place, Carrier carrier, String target) throws IOException;
  }

  /** Opens one: the thread that does must close it. */
  Night(Repository repository, Snapshot snapshot) throws IOException {
    this(repository, snapshot, snapshot.manifest().orElseThrow(), snapshot.name());
  }

  private Night(Repository repository, Snapshot snapshot, Manifest manifest, String source)
      throws IOException {
    this.repository = repository;
    this.snapshot = snapshot;
    this.manifest = manifest;
    this.source = source;
    repository.hold(snapshot);
  }

  /** Returns where a snapshot has all of a stack. */
  static String home(String stack) {
    return "/cloudy/" + stack;
  }

  /** Returns where a snapshot has what is no data; no volume has such a name. */
  static String beside(String stack) {
    return home(stack) + "/_backup";
  }

  /** Returns where a snapshot has the data of a volume, or of the stack's folder. */
  static String place(String stack, String key) {
    return home(stack) + "/" + Spot.key(key);
  }

  @Override
  public Manifest manifest() {
    return manifest;
  }

  @Override
  public void verify(Progress progress) {
    try {
      repository.restic().checkProgram();
    } catch (IOException e) {
      throw Shelf.failed(Message.of("action-read-backup-of", manifest.stack()), e);
    }
  }

  @Override
  public void check(Progress progress) {
    try {
      checkFolders();
      read(progress);
    } catch (IOException e) {
      throw new BackupException(
          RefusedException.Code.DAMAGED,
          Message.of("backup-damaged", SavedStack.idOf(manifest.stack(), manifest.made()), e),
          e);
    }
  }

  /** Reads the lists of files: a {@code dump} passes over what it cannot list, and ends well. */
  private void checkFolders() throws IOException {
    if (!listed) {
      try (InputStream in = output("stats", snapshot.name())) {
        in.transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        throw new IOException("a list of its files cannot be read", e);
      }
      listed = true;
    }
  }

  private void read(Progress progress) throws IOException {
    long all = manifest.size();
    try (InputStream in = output("dump", "--archive", "tar", snapshot.name(), home())) {
      byte[] buffer = new byte[1 << 20];
      long done = 0;
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        done += read;
        progress.report(Message.of("step-check-backup"), Math.min(done, all), all);
      }
    }
  }

  private String home() {
    return home(manifest.stack());
  }

  /** Restic's options for reading: nobody need wait for whoever does. */
  private InputStream output(String command, String... arguments) throws IOException {
    String[] whole = new String[arguments.length + 2];
    whole[0] = command;
    whole[1] = "--no-lock";
    System.arraycopy(arguments, 0, whole, 2, arguments.length);
    return repository.restic().output(whole);
  }

  @Override
  public StackFiles files() throws IOException {
    if (files.isEmpty()) {
      files = Optional.of(readFiles());
    }
    return files.get();
  }

  private StackFiles readFiles() throws IOException {
    TreeMap<String, byte[]> files = new TreeMap<>();
    if (manifest.files().isEmpty()) {
      return new StackFiles(files);
    }
    String folder = beside(manifest.stack()) + "/" + Manifest.FILES;
    try (InputStream all =
        output("dump", "--archive", "tar", snapshot.name(), folder.replaceAll("/$", ""))) {
      TarArchiveInputStream tar = new BoundedTar(new Open(all));
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (entry.isFile() && entry.getSize() <= MAX_FILE) {
          String name = entry.getName().replaceFirst("^.*?_backup/files/", "");
          files.put(name.replaceFirst("^/", ""), tar.readAllBytes());
        }
      }
      all.transferTo(OutputStream.nullOutputStream());
    }
    if (files.size() != manifest.files().size()) {
      throw new IOException("the backup does not hold all files of the stack");
    }
    return new StackFiles(files);
  }

  @Override
  public InputStream image(Manifest.Image image) throws IOException {
    return output("dump", snapshot.name(), beside(manifest.stack()) + "/" + image.part().name());
  }

  @Override
  public Data data(Manifest.Data place) {
    return data(place, Optional.empty());
  }

  @Override
  public Data data(Manifest.Data place, Optional<List<String>> damaged) {
    Data whole = data(source, place, damaged);
    return new Data(
        (carrier, folder) -> {
          if (!unpacked.moveTo(place, carrier, folder + "/" + whole.root())) {
            whole.filling().into(carrier, folder);
          }
        },
        whole.root());
  }

  /** Has whole places come from there, where they can. */
  void tryFirst(Unpacked other) {
    unpacked = other;
  }

  /** Opens it again with the data of {@code excerpt}, whose sizes {@code parts} has. */
  Night reduced(String excerpt, Map<String, Manifest.Part> parts) throws IOException {
    return new Night(repository, snapshot, manifest.with(parts), excerpt);
  }

  Repository repository() {
    return repository;
  }

  /** Returns restic's ID of it. */
  String snapshot() {
    return snapshot.name();
  }

  /** Writes a snapshot like this one that has only these places, and returns its ID. */
  String excerpt(
      ScratchSnapshots scratch, TreeReader reader, TreeWriter writer, List<TreeNode> places)
      throws IOException {
    TreeNode beside = reader.folder(snapshot.name(), beside(manifest.stack()));
    String holes =
        writer.tree(
            tree -> {
              try (TreeReader.Nodes nodes = reader.nodes(beside.subtree())) {
                while (nodes.hasNext()) {
                  TreeNode node = nodes.next();
                  if (node.name().startsWith(HOLES)) {
                    tree.add(node);
                  }
                }
              }
            });
    List<TreeNode> entries = new ArrayList<>(places);
    entries.add(beside.withSubtree(holes));
    return scratch.write(writer, reader.walk(snapshot.name(), home()), entries);
  }

  /** Returns what brings the data of a place from {@code excerpt}, a snapshot with some of them. */
  Data data(String excerpt, Manifest.Data place, Optional<List<String>> damaged) {
    return data(excerpt, place, "", damaged);
  }

  @Override
  public Data part(Manifest.Data place, String path) {
    // Restic takes a pattern, and Docker only UTF-8.
    String pattern = RawName.known(path).replaceAll("[\\\\*\\[\\]\\ufffd]", "?");
    return data(source, place, "/" + pattern, Optional.empty());
  }

  private Data data(
      String excerpt, Manifest.Data place, String below, Optional<List<String>> damaged) {
    String path = place(manifest.stack(), place.volume());
    String holes = beside(manifest.stack()) + "/" + HOLES;
    return new Data(
        (carrier, folder) -> {
          List<String> restore =
              repository
                  .restic()
                  .runner()
                  .urgentlyInContainer(
                      "--no-lock",
                      "--quiet",
                      "restore",
                      excerpt,
                      "--target=" + folder,
                      "--include=" + path + below,
                      "--include=" + holes + "*");
          List<String> lost =
              new PartialRestore(repository, snapshot).run(carrier, restore, folder, path);
          for (String file : lost) {
            String name = (place.shared().isEmpty() ? Spot.key(place) : place.shared()) + file;
            damaged
                .orElseThrow(() -> new IOException(name + " is damaged in the backup"))
                .add(name);
          }
          String unused = carrier.run(Script.FINISH_RESTORE.argv(folder, holes));
        },
        path.substring(1));
  }

  @Override
  public Tools tools() {
    return repository.tools();
  }

  @Override
  public boolean has(Manifest.Data place, String path) throws IOException {
    Optional<SavedEntry> there = list(place, path, false, entry -> {});
    if (there.isEmpty()) {
      // Not without having looked everywhere.
      checkFolders();
    }
    return there.filter(it -> it.kind() == SavedEntry.Kind.FILE).isPresent();
  }

  @Override
  public Set<Entry> existing(Set<Entry> wanted) throws IOException {
    Map<String, Entry> byPath = new HashMap<>();
    for (Entry entry : wanted) {
      byPath.put(
          Path.of(place(manifest.stack(), entry.place().volume()), entry.path()).toString(), entry);
    }
    // Without a path restic would list everything.
    if (byPath.isEmpty()) {
      return Set.of();
    }
    List<String> arguments = new ArrayList<>(List.of("--json", snapshot.name()));
    arguments.addAll(byPath.keySet());
    Set<Entry> found = new HashSet<>();
    try (InputStream in = output("ls", arguments.toArray(String[]::new));
        MappingIterator<JsonNode> nodes = Mappers.STRICT.readerFor(JsonNode.class).readValues(in)) {
      while (nodes.hasNextValue()) {
        Optional.ofNullable(byPath.get(nodes.nextValue().path("path").asText()))
            .ifPresent(found::add);
      }
    }
    return found;
  }

  /** Tells of a place what {@link NightFiles#list} does. */
  Optional<SavedEntry> list(
      Manifest.Data place, String path, boolean all, Consumer<SavedEntry> seen) throws IOException {
    String root = place(manifest.stack(), place.volume());
    return new NightFiles(repository.restic(), snapshot.name(), root).list(path, all, seen);
  }

  @Override
  public void write(Manifest.Data place, String path, OutputStream out) throws IOException {
    String whole = place(manifest.stack(), place.volume()) + "/" + path;
    try (InputStream in = output("dump", snapshot.name(), whole)) {
      in.transferTo(out);
    }
  }

  @Override
  public Tar tar(Manifest.Data place, String path) throws IOException {
    String whole = place(manifest.stack(), place.volume()) + (path.isEmpty() ? "" : "/" + path);
    return new Tar(output("dump", "--archive", "tar", snapshot.name(), whole), whole.substring(1));
  }

  @Override
  public void close() {
    repository.release(snapshot);
  }

  private static final class Open extends FilterInputStream {
    Open(InputStream in) {
      super(in);
    }

    @Override
    public void close() {}
  }
}
