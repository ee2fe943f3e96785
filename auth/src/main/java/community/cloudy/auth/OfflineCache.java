package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whom the directory let in within the last days, so that they get in while no server of it can be
 * reached. An entry is written after a real success alone, holds a slow verifier from which no
 * password can be had, expires, and goes with the first rejection. The clock may be wrong, so what
 * has expired is deleted a year later. The private file has one line each:
 *
 * <pre>
 * name:login:display:role:since:verifier:(unused)
 * maria:maria:Maria Puig:operator:20261124T101500Z:$argon2id$v=19$m=7168,t=5,p=1$...:
 * </pre>
 *
 * <p>{@code name} is what was typed, {@code since} the time of the success. A line without a name
 * says for which directory and roles the entries hold, and when it was written: entries of another
 * directory or other roles are dropped. Thread-safe.
 */
public final class OfflineCache {
  private static final Logger log = LoggerFactory.getLogger(OfflineCache.class);
  private static final int MAX_ENTRIES = 1000;
  private static final Duration REFRESHED_EVERY = Duration.ofHours(1);
  private static final Duration KEPT = Duration.ofDays(366);

  private final LineFile file;
  private final String origin;
  private final Duration life;
  private final PasswordHash hash;
  private final byte[] processKey;
  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final Map<String, byte[]> macs = new HashMap<>();
  private final Set<String> hashing = new HashSet<>();
  private final InstantSource clock;
  private boolean unsaved;

  private OfflineCache(
      LineFile file,
      String origin,
      Duration life,
      PasswordHash hash,
      InstantSource clock,
      SecureRandom random) {
    this.file = file;
    this.origin = origin;
    this.life = life;
    this.hash = hash;
    this.clock = clock;
    this.processKey = Opaque.key(random);
  }

  private record Entry(Person person, Instant since, String verifier) {
    List<String> fields(String name) {
      return List.of(
          name,
          person.login(),
          person.display(),
          person.role().word(),
          LineFile.text(since),
          verifier,
          "");
    }
  }

  /**
   * Reads {@code path}, which need not exist. A damaged file is forgotten with a warning: it is a
   * cache.
   *
   * @param origin identifies the directory and the roles
   * @param life how long a login is remembered; zero deletes the file and remembers nobody
   */
  public static OfflineCache open(
      Path path,
      String origin,
      Duration life,
      PasswordHash hash,
      InstantSource clock,
      SecureRandom random) {
    OfflineCache cache = new OfflineCache(fileAt(path), origin, life, hash, clock, random);
    if (life.isZero()) {
      cache.delete();
    } else {
      cache.load();
    }
    return cache;
  }

  static LineFile fileAt(Path path) {
    String header = "Cloudy: name:login:display:role:since:verifier:(unused)";
    return new LineFile(path, Message.of("part-offline-logins"), header, 7);
  }

  private void load() {
    try {
      boolean ours = false;
      for (List<String> fields : file.read()) {
        if (fields.get(0).isEmpty()) {
          ours = fields.get(1).equals(origin);
        } else if (ours) {
          entries.put(fields.get(0), entry(fields));
        }
      }
    } catch (AuthException | IllegalArgumentException e) {
      entries.clear();
      log.warn("Discarded the offline login cache reason={}", e.getMessage());
    }
  }

  private Entry entry(List<String> fields) {
    Role role = file.role(fields.get(3));
    Person person = new Person(fields.get(1), fields.get(2), role, Person.Means.LDAP_OFFLINE);
    return new Entry(person, file.time(fields.get(4)), fields.get(5));
  }

  /** Returns how many people can log in offline. */
  public synchronized int size() {
    return (int) entries.keySet().stream().filter(name -> fresh(name).isPresent()).count();
  }

  /**
   * Notes that the directory let somebody in just now, who typed {@code name}. The same password
   * again costs no slow hash within one process, and no write within an hour. Where the hasher is
   * busy nothing is remembered: the login counts, not the memory of it.
   */
  void remember(LoginName name, Person person, Secret password) {
    if (life.isZero()) {
      return;
    }
    Person offline = person.with(Person.Means.LDAP_OFFLINE);
    byte[] mac = Opaque.mac(processKey, name.text() + '\0' + password.revealText());
    if (refreshed(name.text(), offline, mac)) {
      return;
    }
    String verifier;
    try {
      verifier = hash.hash(password);
    } catch (AuthException e) {
      log.debug("Offline login is not remembered reason={}", e.getMessage());
      drop(name.text());
      return;
    }
    put(name.text(), new Entry(offline, clock.instant(), verifier), mac);
  }

  private synchronized boolean refreshed(String name, Person person, byte[] mac) {
    Optional<Entry> entry = Optional.ofNullable(entries.get(name));
    byte[] known = macs.getOrDefault(name, new byte[0]);
    if (entry.isEmpty() || !MessageDigest.isEqual(mac, known)) {
      hashing.add(name);
      return false;
    }
    Instant now = clock.instant();
    boolean old = Duration.between(entry.get().since(), now).abs().compareTo(REFRESHED_EVERY) >= 0;
    boolean same = entry.get().person().equals(person);
    if (old || !same || unsaved) {
      entries.put(name, new Entry(person, now, entry.get().verifier()));
      save();
    }
    return true;
  }

  /** Puts an entry in, unless a rejection came while the password was hashed. */
  private synchronized void put(String name, Entry entry, byte[] mac) {
    if (!hashing.remove(name)) {
      return;
    }
    entries.put(name, entry);
    macs.put(name, mac);
    Instant gone = entry.since().minus(life).minus(KEPT);
    entries.entrySet().stream()
        .filter(other -> other.getValue().since().isBefore(gone))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(this::dropQuietly);
    while (entries.size() > MAX_ENTRIES) {
      entries.entrySet().stream()
          .min((a, b) -> a.getValue().since().compareTo(b.getValue().since()))
          .ifPresent(oldest -> dropQuietly(oldest.getKey()));
    }
    save();
  }

  /**
   * Returns who {@code name} is, if the directory took this password not too long ago. Costs the
   * same work whether there is an entry or not. To be asked when no server can be reached only.
   *
   * @throws AuthException {@link Code#BUSY}
   */
  Optional<Person> verify(LoginName name, Secret password) {
    Optional<Entry> entry = fresh(name.text());
    boolean right = hash.verify(password, entry.map(Entry::verifier).orElse(""));
    return entry.filter(found -> right).map(Entry::person);
  }

  private synchronized Optional<Entry> fresh(String name) {
    return Optional.ofNullable(entries.get(name))
        .filter(entry -> clock.instant().isBefore(entry.since().plus(life)));
  }

  /**
   * Forgets {@code name} and every other name the same person typed: the directory refused them.
   */
  synchronized void forget(LoginName name) {
    hashing.remove(name.text());
    Optional<Entry> entry = Optional.ofNullable(entries.get(name.text()));
    forgetAccount(entry.map(found -> found.person().login()).orElse(name.text()));
  }

  synchronized List<Person> people() {
    return entries.values().stream().map(Entry::person).toList();
  }

  /** Forgets every name that was typed for the account {@code login}. */
  synchronized void forgetAccount(String login) {
    List<String> names =
        entries.entrySet().stream()
            .filter(other -> other.getValue().person().login().equals(login))
            .map(Map.Entry::getKey)
            .toList();
    names.forEach(this::dropQuietly);
    if (!names.isEmpty()) {
      saveForgotten();
    }
  }

  private synchronized void drop(String name) {
    hashing.remove(name);
    if (dropQuietly(name)) {
      saveForgotten();
    }
  }

  private boolean dropQuietly(String name) {
    macs.remove(name);
    return entries.remove(name) != null;
  }

  private void save() {
    String now = LineFile.text(clock.instant());
    List<List<String>> lines = new ArrayList<>();
    lines.add(List.of("", origin, "", "", now, now, ""));
    entries.forEach((name, entry) -> lines.add(entry.fields(name)));
    try {
      file.write(lines);
      unsaved = false;
    } catch (AuthException e) {
      log.error("Could not save the offline login cache reason={}", e.getMessage());
      unsaved = true;
    }
  }

  /** Saves that somebody is forgotten, and rather forgets all than lets them in again. */
  private void saveForgotten() {
    save();
    if (unsaved) {
      delete();
    }
  }

  private void delete() {
    try {
      file.delete();
    } catch (AuthException e) {
      log.error("Could not delete the offline login cache reason={}", e.getMessage());
    }
  }
}
