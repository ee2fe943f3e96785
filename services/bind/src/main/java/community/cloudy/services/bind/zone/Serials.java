package community.cloudy.services.bind.zone;

import com.fasterxml.jackson.core.type.TypeReference;
import community.cloudy.base.Mappers;
import community.cloudy.base.state.StateFile;
import community.cloudy.base.state.StateFormat;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.bind.settings.View;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Which serial each zone's content has: a zone has a new one exactly when its content is another.
 * Numbers are kept before named sees them, so that none is given out twice, even if named is put
 * back to what was there before. Used by one thread at a time.
 *
 * <p>They are kept twice, once where no backup of the node looks. Where the two differ a backup was
 * restored, and others may have copied later versions than it knows: all zones get a new one then.
 */
public final class Serials {
  /** What must not be in a backup of the module's folder. */
  public static final String HERE = "served.json";

  private static final int MAX_FILE = 16 << 20;

  private final Path file;
  private final Path here;
  private final InstantSource clock;
  private final Map<String, Given> given;
  private final Map<String, Given> next = new HashMap<>();
  private boolean isRestored;

  /**
   * The serial of a content.
   *
   * @param content its hash
   * @param serial what it was given
   */
  record Given(String content, long serial) {
    Given later(Given other) {
      return new Serial(serial).isAfter(new Serial(other.serial)) ? this : other;
    }
  }

  /**
   * Reads what was given out.
   *
   * @param folder of the module
   * @throws IOException if a file cannot be read
   */
  public Serials(Path folder, InstantSource clock) throws IOException {
    this.clock = clock;
    file = folder.resolve("serials.json");
    here = folder.resolve(HERE);
    given = read(file);
    Map<String, Given> served = read(here);
    isRestored = !given.equals(served);
    if (isRestored) {
      served.forEach((zone, one) -> given.merge(zone, one, Given::later));
      given.replaceAll((zone, one) -> new Given("", one.serial()));
    }
  }

  private static Map<String, Given> read(Path file) throws IOException {
    return stored(file).read();
  }

  private static StateFile<Map<String, Given>> stored(Path file) {
    return new StateFile<>(
        file,
        StateFormat.json(Mappers.STRICT, new TypeReference<Map<String, Given>>() {}),
        new TreeMap<>(),
        MAX_FILE);
  }

  /**
   * Tells whether what is in the module's folder may be older than what others have copied; no
   * longer once new serials are kept.
   */
  public boolean isRestored() {
    return isRestored;
  }

  /** Returns the serial of a zone as it is, which is only given out once it is kept. */
  public Serial of(Zone.Primary zone) {
    String key = key(zone.view(), zone);
    String content = hash(ZoneFile.of(zone, new Serial(zone.serial())));
    Optional<Given> before = Optional.ofNullable(given.get(key));
    if (before.isPresent() && before.get().content().equals(content)) {
      return new Serial(before.get().serial());
    }
    Serial serial = next(zone);
    next.put(key, new Given(content, serial.number()));
    return serial;
  }

  /** Who saw the zone as part of another view goes on with this one, so it is above all of them. */
  private Serial next(Zone.Primary zone) {
    List<Long> others = new ArrayList<>();
    for (View view : View.values()) {
      Optional.ofNullable(given.get(key(view, zone))).ifPresent(one -> others.add(one.serial()));
    }
    if (zone.serial() > 0) {
      others.add(zone.serial());
    }
    Serial next = Serial.at(clock.instant());
    for (long number : others) {
      Serial other = new Serial(number);
      next = next.isAfter(other) ? next : other.next(clock.instant());
    }
    return next;
  }

  private static String key(View view, Zone zone) {
    return view.word() + "/" + zone.name();
  }

  /**
   * Keeps what is given out from now on.
   *
   * @throws IOException if it cannot be written; then it must not be used
   */
  public void keep() throws IOException {
    given.putAll(next);
    next.clear();
    stored(file).write(given);
    stored(here).write(given);
    isRestored = false;
  }

  private static String hash(String text) {
    return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
  }
}
