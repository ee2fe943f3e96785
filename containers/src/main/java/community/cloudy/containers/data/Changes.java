package community.cloudy.containers.data;

import community.cloudy.base.Printable;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.ExecResult;
import community.cloudy.gossip.discovery.store.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * How a stack's data are at one time.
 *
 * @param fingerprint is another once any file was written, made or removed, whatever the clock says
 * @param last when the newest file was written, in Unix time; 0 without files
 * @param files the newest few, by the keys of their places and their paths in these
 */
public record Changes(String fingerprint, long last, List<String> files) {
  /** Of no data. */
  public static final Changes NONE = new Changes("", 0, List.of());

  private static final int NEWEST = 5;
  private static final int MAX_NAME = 200;

  /** Bounds what may come from another node. */
  public Changes {
    files =
        files.stream()
            .limit(NEWEST)
            .map(name -> Printable.cut(Printable.plain(name), MAX_NAME))
            .toList();
  }

  /** Tells whether the app declares a database, and all its other files are the same in both. */
  public boolean sameOutsideDatabase(Changes other) {
    int end = fingerprint.indexOf('+') + 1;
    return end > 0 && other.fingerprint.regionMatches(0, fingerprint, 0, end);
  }

  private record Written(long second, String name) {}

  /** Looks at places, as often as it is asked. To be closed. */
  public static final class Reader implements AutoCloseable {
    private static final String ROOT = "/data/";

    private final Optional<Carrier> carrier;
    private final List<String> targets;

    /** Makes one, which takes a moment; {@code pipes} is a folder that the engine sees as well. */
    public Reader(Engine engine, List<Place> places, Path pipes) {
      targets =
          places.stream()
              .map(it -> ROOT + (it.key().equals(Place.STACK_FOLDER) ? "_folder" : it.key()))
              .toList();
      carrier =
          places.isEmpty()
              ? Optional.empty()
              : Optional.of(Carrier.at(engine, places, targets, pipes, Tools.NONE));
    }

    /**
     * Returns how they are now, together with whatever {@code besides} stands for. Leaves out
     * ignored files. Those whose names begin with {@code database} make a second part of the
     * fingerprint.
     */
    public Changes read(String besides, Predicate<String> ignored, Optional<String> database)
        throws IOException {
      MessageDigest all = Sha256.begin();
      MessageDigest ofDatabase = Sha256.begin();
      all.update(besides.getBytes(StandardCharsets.UTF_8));
      PriorityQueue<Written> newest = new PriorityQueue<>(Comparator.comparing(Written::second));
      if (carrier.isPresent()) {
        List<String> argv = new ArrayList<>(List.of(Script.LIST_FILES.argv()));
        argv.addAll(targets);
        try (InputStream in = carrier.get().output(argv, Reader::unlessFailed)) {
          list(
              in,
              (file, line) -> {
                if (!ignored.test(file.name())) {
                  boolean isDatabase = database.filter(file.name()::startsWith).isPresent();
                  (isDatabase ? ofDatabase : all).update(line);
                  newest.add(file);
                  if (newest.size() > NEWEST) {
                    newest.remove();
                  }
                }
              });
        }
      }
      List<Written> files =
          newest.stream().sorted(Comparator.comparing(Written::second).reversed()).toList();
      return new Changes(
          Sha256.end(all) + (database.isPresent() ? "+" + Sha256.end(ofDatabase) : ""),
          files.isEmpty() ? 0 : files.get(0).second(),
          files.stream().map(Written::name).toList());
    }

    /** The files of an app that keeps still by its own command come and go. */
    private static ExecResult unlessFailed(ExecResult result) {
      boolean gone =
          !result.stderr().isBlank()
              && result.stderr().lines().allMatch(line -> line.contains("No such file"));
      return gone ? new ExecResult(0, "", "", false) : result;
    }

    private static void list(InputStream in, BiConsumer<Written, byte[]> each) throws IOException {
      NulLines.read(
          in,
          line -> {
            String text = new String(line, 0, line.length - 1, StandardCharsets.UTF_8);
            long second = Long.parseLong(text, 0, text.indexOf('.'), 10);
            int path = text.indexOf(' ', text.indexOf(' ') + 1) + 1;
            each.accept(new Written(second, text.substring(path + ROOT.length())), line);
          });
    }

    @Override
    public void close() {
      carrier.ifPresent(Carrier::close);
    }
  }
}
