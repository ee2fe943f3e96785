package community.cloudy.containers.data;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import community.cloudy.base.Mappers;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import community.cloudy.containers.FileTrouble;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.Volume;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The data of one stack exchanged for others, all or none. A note says which places are touched, so
 * that the next start takes back what a crash left half done.
 */
public final class Exchanges {

  private static final String ENDING = ".restoring";
  private static final int MAX_NOTE = 1 << 20;

  private final Consumer<Optional<Note>> ledger;
  private final Engine engine;
  private Note note;
  private @Nullable Carrier carrier;

  /**
   * What is on the way.
   *
   * @param made names of volumes that were not there before
   * @param confirmed whether there is no way back any more
   * @param partial set if only the files that differ are exchanged
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Note(
      String stack,
      List<Place> places,
      Set<String> made,
      boolean confirmed,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Partial partial) {
    /** Makes one for an exchange of whole places. */
    public Note(String stack, List<Place> places, Set<String> made, boolean confirmed) {
      this(stack, places, made, confirmed, null);
    }

    /** Returns this with no way back. */
    public Note confirm() {
      return new Note(stack, places, made, true, partial);
    }

    Note moved(UnaryOperator<Place> to) {
      return new Note(
          stack,
          places.stream().map(to).toList(),
          places.stream()
              .filter(it -> made.contains(it.source()))
              .map(it -> to.apply(it).source())
              .collect(Collectors.toSet()),
          confirmed,
          partial == null
              ? null
              : new Partial(
                  partial.backup(), partial.places().stream().map(to).toList(), partial.deleted()));
    }
  }

  /**
   * Moving files back undoes an exchange of differences only until an app has changed the others,
   * or if none was deleted. Otherwise the places are restored from a backup.
   *
   * @param deleted whether the old files were deleted, for lack of space
   */
  public record Partial(String backup, List<Place> places, boolean deleted) {}

  /**
   * The disk of a place.
   *
   * @param free bytes
   * @param replaced bytes of the files that are to be replaced
   */
  public record Space(long disk, long free, long replaced) {}

  private Exchanges(Consumer<Optional<Note>> ledger, Engine engine, Note note) {
    this.ledger = ledger;
    this.engine = engine;
    this.note = note;
  }

  /**
   * Begins; volumes that are not there are made.
   *
   * @param pipes a folder that the engine sees as well
   * @param tools what brings the new data
   * @param ledger keeps the note, or forgets it when given none
   */
  public static Exchanges begin(
      Path pipes,
      Engine engine,
      String stack,
      List<Place> places,
      Tools tools,
      Consumer<Optional<Note>> ledger) {
    Set<String> there =
        engine.volumes().list().stream().map(Volume::name).collect(Collectors.toSet());
    List<Place> missing =
        places.stream()
            .filter(place -> place.kind() == Place.Kind.VOLUME && !there.contains(place.source()))
            .toList();
    Set<String> made = missing.stream().map(Place::source).collect(Collectors.toSet());
    Exchanges exchanges = new Exchanges(ledger, engine, new Note(stack, places, made, false));
    exchanges.write();
    try {
      for (Place place : missing) {
        Map<String, String> labels =
            Map.of(ComposeLabels.PROJECT, stack, ComposeLabels.VOLUME, place.key());
        engine.volumes().create(place.source(), labels);
      }
      exchanges.carrier =
          Carrier.at(engine, exchanges.mounted(), pipes, withMounted(engine, stack, places, tools));
      return exchanges;
    } catch (RuntimeException e) {
      exchanges.undo();
      throw e;
    }
  }

  /**
   * A container that mounts a folder would go on seeing the old one, so only its contents are
   * exchanged.
   */
  private static Tools withMounted(Engine engine, String stack, List<Place> places, Tools tools) {
    List<List<Path>> inside = OtherWriters.mountedInside(engine, stack, places);
    List<String> targets = Carrier.targets(places);
    Map<String, String> variables = new HashMap<>(tools.variables());
    variables.put(
        "MOUNTED",
        IntStream.range(0, places.size())
            .boxed()
            .flatMap(i -> inside.get(i).stream().map(it -> targets.get(i) + "/" + it))
            .collect(Collectors.joining("\n")));
    return new Tools(tools.folders(), variables, tools.excluded());
  }

  /** Returns the exchange that a note describes. The caller keeps the note up to date. */
  public static Exchanges of(Engine engine, Note note) {
    return new Exchanges(changed -> {}, engine, note);
  }

  /** Returns where a note is that is kept in a file of its own. */
  public static Path noteFile(Path notes, String stack) {
    return notes.resolve(stack + ENDING);
  }

  /** Reads such a file. */
  public static Note read(Path file) throws IOException {
    return stored(file).readExisting();
  }

  /** Returns those that a crash left in such files. */
  public static List<Exchanges> left(Path notes, Engine engine) {
    List<Exchanges> left = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(notes, "*" + ENDING)) {
      for (Path file : files) {
        left.add(new Exchanges(inFile(file), engine, read(file)));
      }
      return left;
    } catch (IOException e) {
      throw failed(Message.of("action-read-restore-journal", notes), e);
    }
  }

  /** Returns whose data they are. */
  public String stack() {
    return note.stack();
  }

  /** Records that only differences are exchanged. */
  public void limit(Partial partial) {
    note = new Note(note.stack(), note.places(), note.made(), false, partial);
    write();
  }

  /** Measures a place, and the paths in {@code lists}, a folder of the helper container. */
  public Space space(int index, Optional<String> lists) throws IOException {
    return exchange(index).space(lists);
  }

  /** Deletes these paths, once {@link #limit} has recorded that. */
  public void discard(int index, String lists) throws IOException {
    exchange(index).discard(lists);
  }

  /** Lays new data beside what is in a place. */
  public void prepare(int index, Filling filling) throws IOException {
    exchange(index).prepare(filling);
  }

  /**
   * Puts what was prepared in its place, or only the paths in {@code lists}.
   *
   * @param root which folder of what was laid there is to be the place's
   */
  public void change(int index, String root, Optional<String> lists) throws IOException {
    if (lists.isPresent()) {
      exchange(index).merge(root, lists.get());
    } else {
      exchange(index).change(root);
    }
  }

  /**
   * Adds one file or folder of what was prepared to a place, whole or not at all. That replaces
   * nothing, so {@link #undo} leaves it.
   *
   * @param path within {@code root}, and within the place
   * @return its name, which is another if its own is taken; empty if a link or file is in its way
   */
  public Optional<byte[]> add(int index, String root, byte[] path) throws IOException {
    return exchange(index).add(root, path);
  }

  /** Puts everything back as it was. Nothing of the stack may run. */
  public void undo() {
    undo(List.of());
  }

  /**
   * Does the same before the places {@code restored} get a backup's data. A failure in these is
   * ignored: the app may have changed anything there.
   */
  public void undo(List<Place> restored) {
    // What has failed may have been the engine, and the carrier with it.
    close();
    try {
      for (int i = 0; i < note.places().size(); i++) {
        if (!note.made().contains(note.places().get(i).source())) {
          undo(i, restored.contains(note.places().get(i)));
        }
      }
      Exchange.confirm(carrier(), note.places());
    } catch (IOException e) {
      throw failed(Message.of("action-put-back-data", note.stack()), e);
    } finally {
      close();
    }
    note.made().forEach(this::remove);
    forget();
  }

  private void undo(int index, boolean mayFail) throws IOException {
    try {
      exchange(index).undo();
    } catch (IOException e) {
      if (!mayFail) {
        throw e;
      }
    }
  }

  /** Deletes what was there before. */
  public void confirm() {
    note = note.confirm();
    write();
    try {
      Exchange.confirm(carrier(), note.places());
    } catch (IOException e) {
      throw failed(Message.of("action-clean-after-restore", note.stack()), e);
    } finally {
      close();
    }
    forget();
  }

  private void remove(String volume) {
    try {
      Sizes.removeVolume(engine, volume);
    } catch (EngineException e) {
      // It never was there, or a container that does not run has it: it holds only the archive's.
      return;
    }
  }

  private Exchange exchange(int index) {
    return new Exchange(carrier(), index, note.places().get(index));
  }

  private List<Place> mounted() {
    return note.places().stream().map(Exchange::mounted).toList();
  }

  private Carrier carrier() {
    Carrier now = carrier;
    if (now == null) {
      now = Carrier.at(engine, mounted());
      carrier = now;
    }
    return now;
  }

  /** Lets go of the places. What is neither confirmed nor undone, the next start takes back. */
  public void close() {
    Carrier now = carrier;
    carrier = null;
    if (now != null) {
      now.close();
    }
  }

  private void write() {
    ledger.accept(Optional.of(note));
  }

  private void forget() {
    ledger.accept(Optional.empty());
  }

  private static Consumer<Optional<Note>> inFile(Path file) {
    return note -> note.ifPresentOrElse(it -> save(file, it), () -> delete(file));
  }

  private static StateFile<Note> stored(Path file) {
    return new StateFile<>(
        file,
        StateFormat.json(Mappers.STRICT, Note.class),
        new Note("", List.of(), Set.of(), false),
        MAX_NOTE);
  }

  private static void save(Path file, Note note) {
    try {
      SafeFile.createFolder(file.resolveSibling("."));
      stored(file).write(note);
    } catch (IOException e) {
      throw failed(Message.of("action-write-named", file), e);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw failed(Message.of("action-delete-named", file), e);
    }
  }

  private static EngineException failed(Message action, IOException e) {
    return new EngineException(
        EngineException.Code.FAILED, Message.of("deed-failed", action, FileTrouble.message(e)), e);
  }
}
