package community.cloudy.auth;

import community.cloudy.auth.Sessions.Session;
import community.cloudy.base.Message;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions that go on for apps after they have ended for the API, by the hash of their id. Each
 * change is written at once, so that they outlast a power cut. Thread-safe.
 */
final class RememberedDevices {
  private static final Logger log = LoggerFactory.getLogger(RememberedDevices.class);
  private static final int PER_PERSON = 20;
  private static final int TOTAL = 1000;
  private static final int NAME = 10;

  private final LineFile file;
  private final InstantSource clock;
  private final Map<String, Sessions.Remembered> all = new LinkedHashMap<>();

  RememberedDevices(Path path, InstantSource clock) {
    this.clock = clock;
    file = fileAt(path);
    try {
      file.read()
          .forEach(
              it ->
                  all.put(
                      it.get(0),
                      new Sessions.Remembered(
                          it.get(NAME), Sessions.parse(file, it.subList(0, NAME)))));
    } catch (AuthException | IllegalArgumentException e) {
      log.warn("Remembered devices have to log in again reason={}", e.getMessage());
      all.clear();
      discard();
    }
  }

  static LineFile fileAt(Path path) {
    return new LineFile(path, Message.of("part-sessions"), Sessions.HEADER + ":device", NAME + 1);
  }

  synchronized void add(String key, Session session, String device) {
    all.remove(key);
    makeRoom(it -> it.person().login().equals(session.person().login()), PER_PERSON);
    makeRoom(any -> true, TOTAL);
    all.put(key, new Sessions.Remembered(device + " (" + key.substring(0, 6) + ")", session));
    save();
  }

  private void makeRoom(Predicate<Session> among, int most) {
    List<String> keys =
        all.entrySet().stream()
            .filter(it -> among.test(it.getValue().session()))
            .map(Map.Entry::getKey)
            .toList();
    if (keys.size() >= most) {
      all.remove(keys.get(0));
    }
  }

  synchronized Optional<Session> find(String key) {
    return Optional.ofNullable(all.get(key)).filter(this::holds).map(Sessions.Remembered::session);
  }

  synchronized List<Sessions.Remembered> list() {
    return all.values().stream().filter(this::holds).toList();
  }

  /** An expired one is kept, because the clock may be wrong after a boot. */
  private boolean holds(Sessions.Remembered device) {
    return clock.instant().isBefore(device.expires());
  }

  /** Forgets some, and returns their keys. */
  synchronized List<String> remove(BiPredicate<String, Sessions.Remembered> which) {
    List<String> keys =
        all.entrySet().stream()
            .filter(it -> which.test(it.getKey(), it.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (!keys.isEmpty()) {
      keys.forEach(all::remove);
      save();
    }
    return keys;
  }

  private void save() {
    try {
      file.write(
          all.entrySet().stream()
              .map(
                  it ->
                      Stream.concat(
                              Sessions.fields(it.getKey(), it.getValue().session()).stream(),
                              Stream.of(it.getValue().device()))
                          .toList())
              .toList());
    } catch (AuthException e) {
      log.warn("Remembered devices will have to log in after a restart reason={}", e.getMessage());
      discard();
    }
  }

  /** On a full disk, the old file would bring back those that were ended. */
  private void discard() {
    try {
      file.delete();
    } catch (AuthException e) {
      log.error("Revoked devices may be accepted again after a restart reason={}", e.getMessage());
    }
  }
}
