package community.cloudy.containers.data;

import community.cloudy.containers.Links;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Exchanges what is in a place for what a tar holds, so that it can be taken back until it is
 * confirmed. Both lie side by side in the place meanwhile, and are moved; only what goes to a disk
 * mounted inside it is copied there first. Each step leaves a trace there, so that whoever comes
 * after a crash knows how far it was.
 */
final class Exchange {
  /** Where both lie meanwhile. */
  static final String FOLDER = ".cloudy-restore";

  private final Carrier carrier;
  private final int place;
  private final Place exchanged;

  /** The carrier has, at {@code place}, what {@link #mounted} returns for {@code exchanged}. */
  Exchange(Carrier carrier, int place, Place exchanged) {
    this.carrier = carrier;
    this.place = place;
    this.exchanged = exchanged;
  }

  /** A file may be missing, and the work folder lies beside it: so its folder is mounted. */
  static Place mounted(Place place) {
    return isFile(place)
        ? Place.folder(place.key(), real(place).resolveSibling(".").normalize().toString())
        : place;
  }

  private static boolean isFile(Place place) {
    return place.kind() == Place.Kind.FILE;
  }

  private static Path real(Place file) {
    return Links.followIfSeen(Path.of(file.source()));
  }

  /** Returns the folder that has {@link #FOLDER}. Several files may be in one folder. */
  private String holder() {
    return carrier.within(place, isFile(exchanged) ? ".cloudy-" + exchanged.key() + "/" : "");
  }

  /** Lays data beside what is there, which stays as it is. */
  void prepare(Filling filling) throws IOException {
    run("prepare");
    filling.into(carrier, holder() + FOLDER + "/after");
  }

  /**
   * Puts the new in the place of the old.
   *
   * @param root the folder among what was laid there that is to be the place's
   */
  void change(String root) throws IOException {
    run("change", root);
  }

  /** Does the same for only the paths in {@code lists}. */
  void merge(String root, String lists) throws IOException {
    run("merge", root, lists);
  }

  /** Moves one path of what was laid there into the place, as {@link Exchanges#add} tells. */
  Optional<byte[]> add(String root, byte[] path) throws IOException {
    HexFormat hex = HexFormat.of();
    String name =
        carrier.run(
            Script.EXCHANGE.argv("add", carrier.within(place, ""), root, hex.formatHex(path)));
    return Optional.of(name).filter(it -> !it.isEmpty()).map(hex::parseHex);
  }

  /** Deletes the paths in {@code lists}. */
  void discard(String lists) throws IOException {
    run("discard", lists);
  }

  Exchanges.Space space(Optional<String> lists) throws IOException {
    String paths = lists.map(it -> it + "/paths").orElse("/dev/null");
    long[] said =
        Stream.of(
                carrier
                    .run(Script.EXCHANGE.argv("space", carrier.within(place, ""), paths))
                    .strip()
                    .split(" ", -1))
            .mapToLong(Long::parseLong)
            .toArray();
    return new Exchanges.Space(said[0], said[1] * said[2], said[3]);
  }

  /** Puts back what was there before, however far the change was. */
  void undo() throws IOException {
    run("undo");
  }

  private void run(String step, String... arguments) throws IOException {
    String[] script =
        isFile(exchanged)
            ? Script.EXCHANGE_FILE.argv(
                step, carrier.within(place, "" + real(exchanged).getFileName()), holder())
            : Script.EXCHANGE.argv(step, holder());
    carrier.runOn(List.of(arguments), script);
  }

  /**
   * Deletes what was there before, and all that was prepared, in the places of a carrier: there is
   * no way back after that.
   */
  static void confirm(Carrier carrier, List<Place> places) throws IOException {
    List<String> folders = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      if (isFile(places.get(i))) {
        new Exchange(carrier, i, places.get(i)).run("confirm");
      } else {
        folders.add(carrier.within(i, ""));
      }
    }
    carrier.runOn(folders, Script.EXCHANGE.argv("confirm"));
  }
}
