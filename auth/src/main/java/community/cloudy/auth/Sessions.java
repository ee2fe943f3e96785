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
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who is logged in. A session is known by 256 random bits that its owner alone holds; here stands
 * their SHA-256. Sessions live in memory, and in a private file only from an orderly end to the
 * next start: after a crash people log in again, and none that was ended comes back. Their time
 * runs by a clock that nobody sets, and is told by the one that people read. One that is
 * {@linkplain #remember remembered} goes on for apps. Thread-safe.
 */
public final class Sessions implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Sessions.class);

  /** For how long after its login a device is remembered. */
  public static final Duration REMEMBERED = Duration.ofDays(90);

  static final String HEADER =
      "Cloudy: sha256:login:display:role:means:from:opened:used:(unused):browser";

  private final LineFile file;
  private final RememberedDevices remembered;
  private final Limits limits;
  private final InstantSource clock;
  private final InstantSource running;
  private final SecureRandom random;
  private final Map<String, Session> sessions = new LinkedHashMap<>();
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

  private Sessions(
      LineFile file,
      RememberedDevices remembered,
      Limits limits,
      InstantSource clock,
      InstantSource running,
      SecureRandom random) {
    this.file = file;
    this.remembered = remembered;
    this.limits = limits;
    this.clock = clock;
    this.running = running;
    this.random = random;
  }

  /**
   * Starts with those whom {@link #close} has written to {@code path}, if anything, and deletes it;
   * if that fails, with nobody, or whoever is logged out would be in again after the next start.
   *
   * @param clock the time of day, which may be set
   * @param running goes on as time does, whatever happens to {@code clock}
   */
  public static Sessions open(
      Path path, Limits limits, InstantSource clock, InstantSource running, SecureRandom random) {

    LineFile file = new LineFile(path, Message.of("part-sessions"), HEADER, 8, 2);
    Sessions sessions =
        new Sessions(
            file,
            new RememberedDevices(path.resolveSibling("remembered"), clock),
            limits,
            clock,
            running,
            random);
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
    sessions.put(fields.get(0), parse(file, fields).later(-ahead()).notAfter(running.instant()));
  }

  static Session parse(LineFile file, List<String> fields) {
    Person.Means means =
        Arrays.stream(Person.Means.values())
            .filter(known -> known.name().equals(fields.get(4)))
            .findFirst()
            .orElseThrow(() -> file.damaged(Message.of("not-a-login-method", fields.get(4))));
    Person person = new Person(fields.get(1), fields.get(2), file.role(fields.get(3)), means);
    return new Session(
        person,
        fields.get(5),
        file.time(fields.get(6)),
        file.time(fields.get(7)),
        fields.size() > 9 ? fields.get(9) : "");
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
      file.write(
          sessions.entrySet().stream()
              .map(it -> fields(it.getKey(), it.getValue().later(ahead())))
              .toList());
    } catch (AuthException e) {
      log.warn("People will have to log in again reason={}", e.getMessage());
    }
  }

  static List<String> fields(String key, Session session) {
    Person person = session.person();
    return List.of(
        key,
        person.login(),
        person.display(),
        person.role().word(),
        person.means().name(),
        session.from(),
        LineFile.text(session.opened()),
        LineFile.text(session.used()),
        "",
        session.browser());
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
   * @param person who, and the highest role that this login may have; {@link
   *     AccountService#current} says what they are now
   * @param from where they logged in from, as the caller of {@link #open} said
   * @param opened when
   * @param used when last
   * @param browser its User-Agent without version numbers; empty if unknown
   */
  public record Session(Person person, String from, Instant opened, Instant used, String browser) {
    /** Makes one of an unknown browser. */
    public Session(Person person, String from, Instant opened, Instant used) {
      this(person, from, opened, used, "");
    }

    private Session later(long seconds) {
      return new Session(
          person, from, opened.plusSeconds(seconds), used.plusSeconds(seconds), browser);
    }

    private Session notAfter(Instant now) {
      return new Session(
          person,
          from,
          opened.isAfter(now) ? now : opened,
          used.isAfter(now) ? now : used,
          browser);
    }

    /**
     * A browser has several addresses, such as IPv4, IPv6 and a VPN's, and no cookie that all hosts
     * get.
     */
    private boolean mayShareDevice(Session other) {
      return person.login().equals(other.person.login())
          && (from.equals(other.from) || (!browser.isEmpty() && browser.equals(other.browser)));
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
  public synchronized Opened open(Person person, String from) {
    Instant now = running.instant();
    purge(now);
    makeRoom(session -> session.person().login().equals(person.login()), limits.perPerson());
    makeRoom(session -> true, limits.total());
    Secret id = Opaque.next("", random);
    sessions.put(key(id), new Session(person, Printable.cut(from, 64), now, now));
    return new Opened(id, csrf(id));
  }

  /**
   * Logs in somebody whose browser showed the session {@code before}. If that is theirs, it begins
   * anew and keeps its id, by which the sites and apps that they are in know them; another's ends.
   */
  public Opened openAfter(Optional<Secret> before, Person person, String from) {
    Optional<Opened> same = before.flatMap(id -> beginAnew(id, person, from));
    if (same.isEmpty()) {
      before.ifPresent(this::close);
    }
    return same.orElseGet(() -> open(person, from));
  }

  private synchronized Optional<Opened> beginAnew(Secret id, Person person, String from) {
    Instant now = running.instant();
    purge(now);
    if (findForApps(id).filter(old -> old.person().login().equals(person.login())).isEmpty()) {
      return Optional.empty();
    }
    sessions.put(key(id), new Session(person, Printable.cut(from, 64), now, now));
    return Optional.of(new Opened(id, csrf(id)));
  }

  /** Returns the session known by {@code id}, and notes that it was used. */
  public synchronized Optional<Session> find(Secret id) {
    Instant now = running.instant();
    purge(now);
    return Optional.ofNullable(
            sessions.computeIfPresent(
                key(id),
                (k, old) ->
                    new Session(old.person(), old.from(), old.opened(), now, old.browser())))
        .map(session -> session.later(ahead()));
  }

  /** A session that goes on for apps, and the name of its device. */
  public record Remembered(String device, Session session) {
    /** Returns when it ends. */
    public Instant expires() {
      return session.opened().plus(REMEMBERED);
    }
  }

  /** Lets a session go on for apps, unless the directory could not confirm its login. */
  public synchronized void remember(Secret id, String device) {
    find(id)
        .filter(it -> it.person().means() != Person.Means.LDAP_OFFLINE)
        .ifPresent(it -> remembered.add(key(id), it, device));
  }

  /**
   * Returns the same as {@link #find}, or else the remembered session. Never use it for the API.
   */
  public Optional<Session> findForApps(Secret id) {
    return find(id).or(() -> remembered.find(key(id)));
  }

  /** Tells whether a session is remembered. */
  public boolean isRemembered(Secret id) {
    return remembered.find(key(id)).isPresent();
  }

  /** Returns the remembered ones, the oldest first. */
  public List<Remembered> remembered() {
    return remembered.list();
  }

  /** Ends the session of a remembered device; tells whether there was one. */
  public boolean forget(String login, String device) {
    List<String> keys =
        remembered.remove(
            (key, it) -> it.session().person().login().equals(login) && it.device().equals(device));
    synchronized (this) {
      keys.forEach(sessions::remove);
    }
    return told(keys.size()) > 0;
  }

  /** Tells whether there is such a session still; that is no use of it. */
  public synchronized boolean isOpen(Secret id) {
    purge(running.instant());
    return sessions.containsKey(key(id));
  }

  /**
   * Calls {@code watcher} whenever somebody has ended sessions or a person's groups have changed,
   * before whoever did so hears of it. Those that end by themselves are not told.
   *
   * @return ends the calls
   */
  public Runnable onClose(Runnable watcher) {
    watchers.add(watcher);
    return () -> watchers.remove(watcher);
  }

  /** Ends one session; tells whether there was one. */
  public boolean close(Secret id) {
    String own = key(id);
    return end((key, it) -> key.equals(own)) > 0;
  }

  private int told(int ended) {
    if (ended > 0) {
      tellWatchers();
    }
    return ended;
  }

  /** Tells that somebody may have lost access. */
  void tellWatchers() {
    watchers.forEach(Runnable::run);
  }

  /** Ends all sessions of {@code login}; returns how many. */
  public int closeAll(String login) {
    return close(session -> session.person().login().equals(login));
  }

  /** Notes which browser has a session, for {@link #closeDevice}. */
  public synchronized void setBrowser(Secret id, String userAgent) {
    String browser = Printable.cut(userAgent.replaceAll("[^A-Za-z]", ""), 200);
    sessions.computeIfPresent(
        key(id),
        (k, old) -> new Session(old.person(), old.from(), old.opened(), old.used(), browser));
  }

  /**
   * Ends a session, and the same person's others from the same address or kind of browser; returns
   * how many.
   */
  public int closeDevice(Secret id) {
    return findForApps(id).map(own -> close(own::mayShareDevice)).orElse(0);
  }

  /** Ends the other sessions of whose that is. */
  public void closeOthers(Secret id) {
    String ownKey = key(id);
    find(id)
        .ifPresent(
            own ->
                end(
                    (key, it) ->
                        !key.equals(ownKey) && it.person().login().equals(own.person().login())));
  }

  /** Ends all sessions that {@code which} holds for; returns how many. */
  public int close(Predicate<Session> which) {
    return end((key, it) -> which.test(it));
  }

  private int end(BiPredicate<String, Session> which) {
    Set<String> ended = new HashSet<>();
    synchronized (this) {
      sessions.forEach(
          (key, it) -> {
            if (which.test(key, it)) {
              ended.add(key);
            }
          });
      ended.addAll(
          remembered.remove((key, it) -> ended.contains(key) || which.test(key, it.session())));
      sessions.keySet().removeAll(ended);
    }
    return told(ended.size());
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
