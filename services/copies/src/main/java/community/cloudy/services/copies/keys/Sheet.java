package community.cloudy.services.copies.keys;

import community.cloudy.base.InvalidValueException;
import community.cloudy.base.Message;
import io.nayuki.qrcodegen.QrCode;
import io.nayuki.qrcodegen.QrSegment;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The sheet of paper that brings a node back.
 *
 * @param node whose it is
 * @param key the recovery key, as people copy it
 * @param places where copies are; a neighbour may be listed with several addresses
 */
public record Sheet(String node, String key, List<Place> places) {
  private static final Pattern KEY = Pattern.compile("(?im)^\\s*key:?\\s+(\\S.*?)\\s*$");
  private static final Pattern PLACE =
      Pattern.compile(
          "(?im)^(?:\\s*copies:?)?\\s+(\\S+)\\s+at\\s+(?:((?:/|"
              + Place.RCLONE
              + ").*?)|(\\S+):([0-9]{1,5}))\\s*$");

  /** Its QR code must fit a terminal. */
  private static final int MOST_OTHER_ADDRESSES = 2;

  // Without it, readers guess what an accent is.
  private static final QrSegment UTF_8 = QrSegment.makeEci(26);

  /** Copies the list. */
  public Sheet {
    places = List.copyOf(places);
  }

  /**
   * Where a neighbour answers; or a place of this node's own, whose host is a folder on a disk or
   * an address such as {@code rclone:nas:backups}.
   */
  public record Place(String node, String host, int port) {
    /** What an address begins with that rclone knows; restic writes it so, too. */
    public static final String RCLONE = "rclone:";

    /** Returns a place of this node's own. */
    public static Place own(String name, String at) {
      return new Place(name, at, 0);
    }

    /** Tells whether that is where a place of this node's own can be. */
    public static boolean isOwn(String at) {
      return at.startsWith("/") || at.startsWith(RCLONE);
    }

    /** Tells whether it is one of this node's own. */
    public boolean isOwn() {
      return isOwn(host);
    }

    @Override
    public String toString() {
      return isOwn() ? host : (host.contains(":") ? "[" + host + "]:" : host + ":") + port;
    }
  }

  /** Adds more addresses of each neighbour, after all others: older releases read the first. */
  public Sheet withOtherAddresses(Function<String, List<InetSocketAddress>> ofNode) {
    List<Place> all = new ArrayList<>(places);
    for (Place first : places) {
      if (!first.isOwn()) {
        ofNode.apply(first.node()).stream()
            .map(it -> new Place(first.node(), it.getAddress().getHostAddress(), it.getPort()))
            .filter(it -> !it.host().equals(first.host()))
            .limit(MOST_OTHER_ADDRESSES)
            .forEach(all::add);
      }
    }
    return new Sheet(node, key, all);
  }

  private String copies() {
    return places.isEmpty()
        ? "none yet: ask a neighbour, then print this again"
        : places.stream()
            .map(place -> place.node() + " at " + place)
            .collect(Collectors.joining("\n         "));
  }

  /**
   * Returns what {@link #read} needs of it as a QR code: a row a text, its dark squares {@code #}.
   */
  public List<String> squares() {
    String text = "RECOVERY SHEET OF %s\nKey:     %s\nCopies:  %s\n".formatted(node, key, copies());
    QrSegment bytes = QrSegment.makeBytes(text.getBytes(StandardCharsets.UTF_8));
    QrCode code = QrCode.encodeSegments(List.of(UTF_8, bytes), QrCode.Ecc.MEDIUM);
    return IntStream.range(0, code.size)
        .mapToObj(
            y ->
                IntStream.range(0, code.size)
                    .mapToObj(x -> code.getModule(x, y) ? "#" : " ")
                    .collect(Collectors.joining()))
        .toList();
  }

  /** Returns it as a text to print. */
  public String text() {
    String first = places.isEmpty() ? "NEIGHBOUR" : places.get(0).node();
    return """
    RECOVERY SHEET OF %s

    Whoever has this key can read all backups of the node. Keep this sheet safe, and not beside
    the box.

    Key:     %s
    Copies:  %s

    When the box is gone: take a new one with Debian, connect it to the community's network, and
    type this as root. It asks for the key, and for an address that stands above.

      apt install ./cloudy_*_all.deb restic
      apt install docker.io docker-compose        (only if it ran containers)
      cloudy restore --from %s

    The old box must not run any more.

        Without Cloudy: the folder of this node's copies, on a disk below cloudy-copies or
        handed over by a neighbour, is a restic repository with this password:

          %s
          restic --repo FOLDER snapshots
    """
        .formatted(node, key, copies(), first, password());
  }

  /** Returns what plain restic opens the copies with. */
  public String password() {
    return RecoveryKey.read(key).password();
  }

  /**
   * Reads the key and the places from the text of a sheet.
   *
   * @throws IllegalArgumentException if there is no key in it
   */
  public static Sheet read(String text) {
    Matcher key = KEY.matcher(text);
    if (!key.find()) {
      throw new InvalidValueException(Message.of("sheet-key-missing"));
    }
    List<Place> places = new ArrayList<>();
    for (Matcher place = PLACE.matcher(text); place.find(); ) {
      places.add(
          Optional.ofNullable(place.group(2))
              .map(own -> Place.own(place.group(1), own))
              .orElseGet(
                  () ->
                      new Place(
                          place.group(1),
                          place.group(3).replaceAll("[\\[\\]]", ""),
                          Integer.parseInt(place.group(4)))));
    }
    return new Sheet("", key.group(1), places);
  }

  /** Returns where a neighbour answers, if the sheet says it. */
  public Optional<Place> place(String neighbour) {
    return places(neighbour).stream().findFirst();
  }

  /** Returns all addresses of a neighbour. */
  public List<Place> places(String neighbour) {
    return places.stream().filter(place -> place.node().equalsIgnoreCase(neighbour)).toList();
  }
}
