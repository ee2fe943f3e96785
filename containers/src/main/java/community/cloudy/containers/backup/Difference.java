package community.cloudy.containers.backup;

import community.cloudy.containers.Progress;
import community.cloudy.containers.backup.repository.EmptiedFiles;
import community.cloudy.containers.backup.repository.TreeDiff;
import community.cloudy.containers.backup.repository.TreeNode;
import community.cloudy.containers.backup.repository.TreeReader;
import community.cloudy.containers.backup.repository.TreeWriter;
import community.cloudy.containers.data.Carrier;
import community.cloudy.containers.data.Exclusions;
import community.cloudy.containers.data.Place;
import community.cloudy.containers.data.Script;
import community.cloudy.containers.engine.Engine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How a stopped stack's data differ from a backup in a repository. Restic takes a snapshot of them,
 * so files are compared by content.
 */
final class Difference implements AutoCloseable {
  private final Night backup;
  private final ScratchSnapshots scratch;
  private final String stack;
  private final Map<String, TreeDiff.Result> places = new LinkedHashMap<>();
  private String present = "";
  private String excerpt = "";

  /** The same with sparse files left empty, once {@link #keepHoles} has made it. */
  private Optional<String> holed = Optional.empty();

  Difference(Night backup) throws IOException {
    this.backup = backup;
    stack = backup.manifest().stack();
    scratch = new ScratchSnapshots(backup.repository());
  }

  /**
   * Compares places with those that the backup has under the same keys.
   *
   * @param saved the id of a backup that has the places as they are, which spares that snapshot
   * @param reread whether all files are read, which also finds those that the disk has corrupted
   */
  void compare(
      Engine engine,
      Path pipes,
      List<Place> live,
      Exclusions excluded,
      Optional<String> saved,
      boolean reread,
      Progress progress)
      throws IOException {
    List<String> keys = live.stream().map(Place::key).toList();
    List<String> paths = keys.stream().map(key -> Night.place(stack, key)).toList();
    Optional<Snapshot> known =
        saved.isEmpty() ? Optional.empty() : backup.repository().find(saved.get());
    if (known.isPresent()) {
      present = known.get().name();
    } else {
      try (Carrier carrier =
          Carrier.at(engine, live, paths, pipes, backup.tools().excluding(excluded))) {
        present = scratch.take(carrier, stack, reread, progress);
      }
    }
    excerpt =
        scratch.trees(
            (reader, writer) -> {
              for (String key : keys) {
                places.put(key, diff(reader, writer, present, backup.snapshot(), key, lists(key)));
              }
              return write(reader, writer, places.values());
            });
  }

  private TreeDiff.Result diff(
      TreeReader reader, TreeWriter writer, String from, String to, String key, String lists)
      throws IOException {
    String path = Night.place(stack, key);
    return TreeDiff.of(
        reader,
        writer,
        reader.folder(from, path),
        reader.folder(to, path),
        scratch.folder().resolve(lists));
  }

  private String write(TreeReader reader, TreeWriter writer, Collection<TreeDiff.Result> results)
      throws IOException {
    return backup.excerpt(
        scratch, reader, writer, results.stream().map(TreeDiff.Result::wanted).toList());
  }

  private static String lists(String key) {
    return "lists-" + Spot.key(key);
  }

  /** Tells whether no file differs. */
  boolean isEmpty() {
    return places.values().stream().allMatch(it -> it.replaced() == 0);
  }

  /** Returns how many bytes a place must get; empty if it was not compared. */
  Optional<Long> bytes(String key) {
    return Optional.ofNullable(places.get(key)).map(TreeDiff.Result::bytes);
  }

  /** Returns where a helper container finds a compared place's lists of {@link TreeDiff}. */
  Optional<String> mountedLists(String key) {
    return bytes(key).map(any -> scratch.mounted() + "/" + lists(key));
  }

  /** Returns what brings the files that differ, or all of a place that was not compared. */
  Opened.Data data(Manifest.Data place, Optional<List<String>> damaged) {
    if (!places.containsKey(place.volume())) {
      return backup.data(place, damaged);
    }
    Opened.Data data = backup.data(holed.orElse(excerpt), place, damaged);
    if (holed.isEmpty()) {
      return data;
    }
    return new Opened.Data(
        (carrier, folder) -> {
          data.filling().into(carrier, folder);
          List<String> argv =
              new ArrayList<>(
                  List.of(
                      Script.FILL_SPARSE.argv(
                          folder, mountedLists(place.volume()).orElseThrow() + "/sparse")));
          argv.addAll(
              backup.repository().restic().runner().inContainer("--no-lock", "dump", excerpt));
          String unused = carrier.run(argv.toArray(String[]::new));
        },
        data.root());
  }

  /**
   * Has sparse files written with their holes. That is slower, but restic 0.14 first allocates
   * their whole length.
   */
  void keepHoles() throws IOException {
    holed =
        Optional.of(
            scratch.trees(
                (reader, writer) -> {
                  for (Map.Entry<String, TreeDiff.Result> place : places.entrySet()) {
                    place.setValue(
                        withoutSparse(
                            reader,
                            writer,
                            place.getKey(),
                            place.getValue(),
                            lists(place.getKey())));
                  }
                  return write(reader, writer, places.values());
                }));
  }

  private TreeDiff.Result withoutSparse(
      TreeReader reader, TreeWriter writer, String key, TreeDiff.Result whole, String lists)
      throws IOException {
    AtomicLong holes = new AtomicLong();
    try (Writer list =
        Files.newBufferedWriter(
            scratch.folder().resolve(lists + "/sparse"), StandardCharsets.ISO_8859_1)) {
      EmptiedFiles.Choice sparse =
          (path, node) -> {
            if (node.zeros() == 0 || node.hardLink().isPresent()) {
              return false;
            }
            holes.addAndGet(node.zeros());
            list.append(path).append('\0');
            return true;
          };
      TreeNode wanted =
          new EmptiedFiles(reader, writer, sparse).in(Night.place(stack, key), whole.wanted());
      return new TreeDiff.Result(wanted, whole.replaced(), whole.bytes() - holes.get());
    }
  }

  /**
   * Reads both versions of all files that differ from the repository, so that the present ones may
   * be deleted.
   *
   * @return by key, how many bytes it takes to bring the present ones back
   */
  Map<String, Long> verify() throws IOException {
    Map<String, TreeDiff.Result> back = new LinkedHashMap<>();
    String reverse =
        scratch.trees(
            (reader, writer) -> {
              for (String key : places.keySet()) {
                back.put(key, diff(reader, writer, backup.snapshot(), present, key, "reverse"));
              }
              return write(reader, writer, back.values());
            });
    for (String snapshot : List.of(excerpt, reverse)) {
      try (InputStream in =
          backup.repository().restic().output("dump", "--no-lock", snapshot, Night.home(stack))) {
        in.transferTo(OutputStream.nullOutputStream());
      }
    }
    // Only a new reader knows the trees that were just written.
    return scratch.trees(
        (reader, writer) -> {
          Map<String, Long> bytes = new HashMap<>();
          for (Map.Entry<String, TreeDiff.Result> it : back.entrySet()) {
            bytes.put(
                it.getKey(),
                withoutSparse(reader, writer, it.getKey(), it.getValue(), "reverse").bytes());
          }
          return bytes;
        });
  }

  @Override
  public void close() {
    scratch.close();
  }
}
