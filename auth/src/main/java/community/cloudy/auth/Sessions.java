package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who is logged in. A session is known by 256 random bits that its owner alone holds; here stands
 * their SHA-256. Sessions live in memory, and in a private file only from an orderly end to the
 * next start: after a crash people log in again, and none that was ended comes back. Their time
 * runs by a clock that nobody sets, and is told by the one that people read. Thread-safe.
 */
public final class Sessions implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Sessions.class);

  private final LineFile file;
  private final Limits limits;
  private final InstantSource clock;
  private final InstantSource running;
  private final SecureRandom random;
  private final Map<String, Session> sessions = new LinkedHashMap<>();
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

  private Sessions(
      LineFile file,
      Limits limits,
      InstantSource clock,
      InstantSource running,
      SecureRandom random) {
    this.file = file;
    this.limits = limits;
    this.clock = clock;
    this.running = running;
    this.random = random;
  }

  /**
   * Starts with those whom {@link #close} has written to {@code path}, if anything, and deletes it;
   * if that fails, with nobody, or whoever is logged out would be in again after the next start.
   */
  public static Sessions open(Path path, Limits limits, InstantSource clock, SecureRandom random) {
    return open(path, limits, clock, clock, random);
  }

  /**
   * Starts in the same way.
   *
   * @param clock the time of day, which may be set
   * @param running goes on as time does, whatever happens to {@code clock}
   */
  public static Sessions open(
      Path path, Limits limits, InstantSource clock, InstantSource running, SecureRandom random) {
    String header = "Cloudy: sha256:login:display:role:means:from:opened:used:groups";
    LineFile file = new LineFile(path, Message.of("part-sessions"), header, 8, 1);
    Sessions sessions = new Sessions(file, limits, clock, running, random);
    try {
      file.read().forEach(fields -> sessions.resume(file, fields));
    } catch (AuthException | IllegalArgumentException e) {
      log.warn("People have to log in again reason={}", e.getMessage());
    }
    try {
      file.delete();
    } catch (AuthException e) {
      sessions.sessions.clear();
      log.warn("People have to log in again reason={}", e.getMessage());
    }
    return sessions;
  }

  private void resume(LineFile file, List<String> fields) {
    Person.Means means =
        Arrays.stream(Person.Means.values())
            .filter(known -> known.name().equals(fields.get(4)))
            .findFirst()
            .orElseThrow(() -> file.damaged(Message.of("not-a-login-method", fields.get(4))));
    Person person = new Person(fields.get(1), fields.get(2), file.role(fields.get(3)), means);
    Session kept =
        new Session(
            person,
            fields.stream().skip(8).flatMap(String::lines).collect(Collectors.toSet()),
            fields.get(5),
            file.time(fields.get(6)),
            file.time(fields.get(7)));
    sessions.put(fields.get(0), kept.later(-ahead()).notAfter(running.instant()));
  }

  /** Returns by how many seconds the clock is ahead of the one that nobody sets. */
  private long ahead() {
    return Duration.between(running.instant(), clock.instant()).plusMillis(500).toSeconds();
  }

  /** Writes down who is logged in, for the next start. */
  @Override
  public synchronized void close() {
    purge(running.instant());
    if (sessions.isEmpty()) {
      return;
    }
    try {
      file.write(sessions.entrySet().stream().map(this::fields).toList());
    } catch (AuthException e) {
      log.warn("People will have to log in again reason={}", e.getMessage());
    }
  }

  private List<String> fields(Map.Entry<String, Session> entry) {
    Session session = entry.getValue().later(ahead());
    Person person = session.person();
    return List.of(
        entry.getKey(),
        person.login(),
        person.display(),
        person.role().word(),
        person.means().name(),
        session.from(),
        LineFile.text(session.opened()),
        LineFile.text(session.used()),
        String.join("\n", session.units()));
  }

  /**
   * How long and how many.
   *
   * @param idle a session ends when it is not used for this long
   * @param absolute a session ends after this long, used or not
   * @param perPerson one more ends the person's least recently used one
   * @param total one more ends the least recently used one of all
   */
  public record Limits(Duration idle, Duration absolute, int perPerson, int total) {
    /** An hour idle, twelve in all, ten a person, a thousand together. */
    public static final Limits DEFAULT =
        new Limits(Duration.ofHours(1), Duration.ofHours(12), 10, 1000);

    /** Checks that a session can be. */
    public Limits {
      if (idle.isNegative() || idle.isZero() || absolute.compareTo(idle) < 0) {
        throw new IllegalArgumentException(
            "a session's idle time must be more than nothing and at most its absolute time");
      }
      if (perPerson < 1 || total < perPerson) {
        throw new IllegalArgumentException("there must be room for one session at least");
      }
    }
  }

  /**
   * A session, without what it is known by.
   *
   * @param person who; {@link Person#means} tells whether they logged in offline
   * @param units the DNs of their groups and of what their entry lies in, as {@link
   *     LoginResult.Accepted} has them
   * @param from where they logged in from, as the caller of {@link #open} said
   * @param opened when
   * @param used when last
   */
  public record Session(
      Person person, Set<String> units, String from, Instant opened, Instant used) {
    /** Copies the set. */
    public Session {
      units = Set.copyOf(units);
    }

    private Session later(long seconds) {
      return new Session(
          person, units, from, opened.plusSeconds(seconds), used.plusSeconds(seconds));
    }

    private Session notAfter(Instant now) {
      return new Session(
          person, units, from, opened.isAfter(now) ? now : opened, used.isAfter(now) ? now : used);
    }
  }

  /**
   * What the owner of a new session is given.
   *
   * @param id for a cookie that scripts cannot read
   * @param csrf for a page to send along with every change; see {@link #csrf}
   */
  public record Opened(Secret id, String csrf) {}

  /** Logs {@code person} in. */
  public Opened open(Person person, String from) {
    return open(person, Set.of(), from);
  }

  /** Logs {@code person} in, whose groups are {@code units}. */
  public synchronized Opened open(Person person, Set<String> units, String from) {
    Instant now = running.instant();
    purge(now);
    makeRoom(session -> session.person().login().equals(person.login()), limits.perPerson());
    makeRoom(session -> true, limits.total());
    Secret id = Opaque.next("", random);
    sessions.put(key(id), new Session(person, units, Printable.cut(from, 64), now, now));
    return new Opened(id, csrf(id));
  }

  /**
   * Logs in somebody whose browser showed the session {@code before}. If that is theirs, it begins
   * anew and keeps its id, by which the sites and apps that they are in know them; another's ends.
   */
  public Opened openAfter(Optional<Secret> before, Person person, Set<String> units, String from) {
    Optional<Opened> same = before.flatMap(id -> beginAnew(id, person, units, from));
    if (same.isEmpty()) {
      before.ifPresent(this::close);
    }
    return same.orElseGet(() -> open(person, units, from));
  }

  private synchronized Optional<Opened> beginAnew(
      Secret id, Person person, Set<String> units, String from) {
    Instant now = running.instant();
    purge(now);
    Session old = sessions.get(key(id));
    if (old == null || !old.person().login().equals(person.login())) {
      return Optional.empty();
    }
    sessions.put(key(id), new Session(person, units, Printable.cut(from, 64), now, now));
    return Optional.of(new Opened(id, csrf(id)));
  }

  /** Returns the session known by {@code id}, and notes that it was used. */
  public synchronized Optional<Session> find(Secret id) {
    Instant now = running.instant();
    purge(now);
    return Optional.ofNullable(
            sessions.computeIfPresent(
                key(id),
                (k, old) -> new Session(old.person(), old.units(), old.from(), old.opened(), now)))
        .map(session -> session.later(ahead()));
  }

  /** Tells whether there is such a session still; that is no use of it. */
  public synchronized boolean isOpen(Secret id) {
    purge(running.instant());
    return sessions.containsKey(key(id));
  }

  /**
   * Calls {@code watcher} whenever somebody has ended sessions, before whoever did so hears of it.
   * Those that end by themselves are not told.
   *
   * @return ends the calls
   */
  public Runnable onClose(Runnable watcher) {
    watchers.add(watcher);
    return () -> watchers.remove(watcher);
  }

  /** Ends one session; tells whether there was one. */
  public boolean close(Secret id) {
    String key = key(id);
    boolean was;
    synchronized (this) {
      was = sessions.remove(key) != null;
    }
    return told(was ? 1 : 0) > 0;
  }

  private int told(int ended) {
    if (ended > 0) {
      watchers.forEach(Runnable::run);
    }
    return ended;
  }

  /** Ends all sessions of {@code login}; returns how many. */
  public int closeAll(String login) {
    return close(session -> session.person().login().equals(login));
  }

  /** Ends a session, and the same person's others that were opened from the same address. */
  public void closeDevice(Secret id) {
    find(id)
        .ifPresent(
            own ->
                close(
                    it ->
                        it.person().login().equals(own.person().login())
                            && it.from().equals(own.from())));
  }

  /** Ends the other sessions of whose that is. */
  public void closeOthers(Secret id) {
    String own = key(id);
    boolean any;
    synchronized (this) {
      Optional<String> login =
          Optional.ofNullable(sessions.get(own)).map(it -> it.person().login());
      any =
          sessions
              .entrySet()
              .removeIf(
                  it ->
                      !it.getKey().equals(own)
                          && login.equals(Optional.of(it.getValue().person().login())));
    }
    int unused = told(any ? 1 : 0);
  }

  /** Ends all sessions that {@code which} holds for; returns how many. */
  public int close(Predicate<Session> which) {
    int ended;
    synchronized (this) {
      ended = sessions.size();
      sessions.values().removeIf(which);
      ended -= sessions.size();
    }
    return told(ended);
  }

  /** Returns the sessions there are, the oldest first. */
  public synchronized List<Session> list() {
    purge(running.instant());
    long ahead = ahead();
    return sessions.values().stream().map(session -> session.later(ahead)).toList();
  }

  /**
   * Returns the token that proves that a request was made by a page of ours: another site can make
   * a browser send the cookie, but can read neither it nor this.
   */
  public static String csrf(Secret id) {
    byte[] mac = Opaque.mac(id.reveal(), "cloudy csrf");
    return Base64.getUrlEncoder().withoutPadding().encodeToString(mac);
  }

  /** Tells whether {@code token} is {@link #csrf} of {@code id}, in constant time. */
  public static boolean csrfMatches(Secret id, String token) {
    return Secret.of(csrf(id)).equals(Secret.of(token));
  }

  private static String key(Secret id) {
    return HexFormat.of().formatHex(Opaque.digest(id));
  }

  private void purge(Instant now) {
    sessions
        .values()
        .removeIf(
            session ->
                !now.isBefore(session.used().plus(limits.idle()))
                    || !now.isBefore(session.opened().plus(limits.absolute())));
  }

  private void makeRoom(Predicate<Session> among, int most) {
    List<Map.Entry<String, Session>> there =
        sessions.entrySet().stream().filter(entry -> among.test(entry.getValue())).toList();
    if (there.size() >= most) {
      there.stream()
          .min(Comparator.comparing(entry -> entry.getValue().used()))
          .ifPresent(oldest -> sessions.remove(oldest.getKey()));
    }
  }
}
