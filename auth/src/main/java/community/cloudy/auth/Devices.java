package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passwords for devices: for programs that cannot pass a login page. One opens the sites that its
 * owner may open, and never the API. Its 99 random bits are shown once; their SHA-256 is kept in a
 * private file of one line each. Thread-safe.
 *
 * <p>Only a login shows whether the directory has disabled somebody. So those of its people hold
 * for 90 days after they last logged in, with the groups of then.
 */
public final class Devices {
  private static final Logger log = LoggerFactory.getLogger(Devices.class);
  private static final int LENGTH = 20;
  private static final int GROUP = 5;
  private static final int PER_OWNER = 20;
  private static final int TOTAL = 1000;
  private static final Duration UNSEEN = Duration.ofDays(90);
  private static final Duration NOTED_EVERY = Duration.ofHours(1);

  private final LineFile file;
  private final LocalUsers users;
  private final InstantSource clock;
  private final SecureRandom random;
  private List<Entry> entries;
  private Predicate<String> isDistrusted = issuer -> false;

  /**
   * A device's password, without what it is known by.
   *
   * @param name of the device; unique among its owner's
   * @param used when last, to the hour
   * @param expires unless its owner logs in before; empty for a local user's
   */
  public record Device(
      String owner,
      String name,
      Instant created,
      Optional<Instant> used,
      Optional<Instant> expires) {}

  private record Entry(
      String digest,
      String name,
      LoginResult.Accepted who,
      Instant created,
      Optional<Instant> used,
      Instant seen,
      String issuer) {
    Entry with(String newName, String login, Role role) {
      Person person = new Person(login, who.person().display(), role, who.person().means());
      return new Entry(
          digest,
          newName,
          new LoginResult.Accepted(person, who.units()),
          created,
          used,
          seen,
          issuer);
    }

    boolean isLocal() {
      return who.person().means() == Person.Means.LOCAL;
    }

    boolean isOf(String owner) {
      return who.person().login().equals(owner);
    }

    List<String> fields() {
      Person person = who.person();
      return List.of(
          person.login(),
          name,
          person.display(),
          person.role().word(),
          isLocal() ? "local" : "ldap",
          LineFile.text(created),
          used.map(LineFile::text).orElse(""),
          LineFile.text(seen),
          String.join("\n", who.units()),
          digest,
          issuer);
    }
  }

  private Devices(LineFile file, LocalUsers users, InstantSource clock, SecureRandom random) {
    this.file = file;
    this.users = users;
    this.clock = clock;
    this.random = random;
    entries = file.read().stream().map(fields -> entry(file, fields)).toList();
  }

  /**
   * Reads {@code path}, which need not exist.
   *
   * @throws AuthException {@link Code#STORAGE} if it cannot be read or is damaged
   */
  public static Devices open(
      Path path, LocalUsers users, InstantSource clock, SecureRandom random) {
    String header = "Cloudy: owner:name:display:role:means:created:used:seen:groups:sha256:issuer";
    return new Devices(
        new LineFile(path, Message.of("part-devices"), header, 10, 1), users, clock, random);
  }

  private static Entry entry(LineFile file, List<String> fields) {
    Person.Means means = fields.get(4).equals("local") ? Person.Means.LOCAL : Person.Means.LDAP;
    Person person = new Person(fields.get(0), fields.get(2), file.role(fields.get(3)), means);
    return new Entry(
        fields.get(9),
        fields.get(1),
        new LoginResult.Accepted(person, fields.get(8).lines().collect(Collectors.toSet())),
        file.time(fields.get(5)),
        file.timeIfAny(fields.get(6)),
        file.time(fields.get(7)),
        fields.size() > 10 ? fields.get(10) : "");
  }

  /**
   * Makes one that the admin {@code issuer} has seen, and that ends when they are shut out.
   *
   * @return the password, which is not kept and must be shown now
   * @throws AuthException {@link Code#INVALID}, {@link Code#EXISTS}, {@link Code#FORBIDDEN}, {@link
   *     Code#FULL} or {@link Code#STORAGE}
   */
  public synchronized Secret create(LoginResult.Accepted owner, String name, String issuer) {
    Person person = owner.person();
    if (person.means() != Person.Means.LOCAL && person.means() != Person.Means.LDAP) {
      throw new AuthException(Code.FORBIDDEN, Message.of("device-needs-checked-login"));
    }
    GivenName.check(
        name,
        list().stream()
            .filter(one -> one.owner().equals(person.login()))
            .map(Device::name)
            .toList(),
        PER_OWNER);
    if (entries.size() >= TOTAL) {
      throw GivenName.tooMany();
    }
    Secret secret = Opaque.spelled(LENGTH, GROUP, random);
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    Entry made =
        new Entry(Opaque.digestOfSpelled(secret), name, owner, now, Optional.empty(), now, issuer);
    replace(Stream.concat(entries.stream(), Stream.of(made)).toList());
    return secret;
  }

  /** Returns whose password that is, if they may still come in. */
  public synchronized Optional<LoginResult.Accepted> verify(Secret password) {
    String digest = Opaque.digestOfSpelled(password);
    Instant now = clock.instant();
    Optional<Entry> found =
        entries.stream()
            .filter(entry -> entry.digest().equals(digest))
            .findFirst()
            .filter(entry -> holds(entry, now))
            .filter(this::hasTrustedIssuer);
    found
        .filter(
            entry ->
                Duration.between(entry.used().orElse(Instant.EPOCH), now)
                        .abs()
                        .compareTo(NOTED_EVERY)
                    >= 0)
        .ifPresent(
            used ->
                note(
                    used::equals,
                    it ->
                        new Entry(
                            it.digest(),
                            it.name(),
                            it.who(),
                            it.created(),
                            Optional.of(now),
                            it.seen(),
                            it.issuer())));
    return found.map(Entry::who);
  }

  private boolean holds(Entry entry, Instant now) {
    Optional<LocalUsers.LocalUser> local =
        users.list().stream().filter(user -> entry.isOf(user.name())).findFirst();
    return entry.isLocal()
        ? local.filter(user -> !user.locked()).isPresent()
        : local.isEmpty() && now.isBefore(entry.seen().plus(UNSEEN));
  }

  /** Hears what the directory has said of somebody just now. */
  synchronized void renew(LoginResult.Accepted who) {
    if (who.person().means() == Person.Means.LDAP) {
      note(
          entry -> !entry.isLocal() && entry.isOf(who.person().login()),
          it ->
              new Entry(
                  it.digest(),
                  it.name(),
                  who,
                  it.created(),
                  it.used(),
                  clock.instant(),
                  it.issuer()));
    }
  }

  /** A full disk keeps nobody out. */
  private void note(Predicate<Entry> which, UnaryOperator<Entry> change) {
    if (entries.stream().anyMatch(which)) {
      entries =
          entries.stream().map(entry -> which.test(entry) ? change.apply(entry) : entry).toList();
      try {
        replace(entries);
      } catch (AuthException e) {
        log.warn("Could not record the use of a device reason={}", e.getMessage());
      }
    }
  }

  /** Returns all, in the order they were made. */
  public synchronized List<Device> list() {
    return entries.stream()
        .map(
            it ->
                new Device(
                    it.who().person().login(),
                    it.name(),
                    it.created(),
                    it.used(),
                    it.isLocal() ? Optional.empty() : Optional.of(it.seen().plus(UNSEEN))))
        .toList();
  }

  /**
   * Ends one.
   *
   * @throws AuthException {@link Code#NOT_FOUND} or {@link Code#STORAGE}
   */
  public void revoke(String owner, String name) {
    if (!revoke(entry -> entry.isOf(owner) && entry.name().equals(name))) {
      throw new AuthException(Code.NOT_FOUND, Message.of("no-such-device"));
    }
  }

  /** Ends all of {@code owner}. */
  public void revokeAll(String owner) {
    boolean unused = revoke(entry -> entry.isOf(owner));
  }

  /** Ends those that an admin made for other people. */
  void revokeIssuedBy(String issuer) {
    boolean unused = revoke(entry -> entry.issuer().equals(issuer) && !entry.isOf(issuer));
  }

  /** Refuses, but keeps, those that these issuers made for other people. */
  synchronized void distrust(Predicate<String> issuers) {
    isDistrusted = issuers;
  }

  private boolean hasTrustedIssuer(Entry entry) {
    return entry.isOf(entry.issuer()) || !isDistrusted.test(entry.issuer());
  }

  /** Leaves out when each was used, and who issued it. */
  synchronized List<List<String>> export(Set<String> logins) {
    return entries.stream()
        .filter(it -> it.isLocal() && logins.contains(it.who().person().login()))
        .filter(this::hasTrustedIssuer)
        .map(
            it ->
                new Entry(
                        it.digest(),
                        it.name(),
                        it.who(),
                        it.created(),
                        Optional.empty(),
                        it.created(),
                        "")
                    .fields())
        .toList();
  }

  synchronized List<Person> owners() {
    return entries.stream().map(entry -> entry.who().person()).toList();
  }

  synchronized List<String> ownersAndIssuers() {
    return entries.stream()
        .flatMap(entry -> Stream.of(entry.who().person().login(), entry.issuer()))
        .toList();
  }

  synchronized void setRole(String owner, Role role) {
    note(entry -> entry.isOf(owner), entry -> entry.with(entry.name(), owner, role));
  }

  /** Gives the devices of one account to another. */
  synchronized void transfer(String from, String to) {
    Set<String> taken =
        new HashSet<>(entries.stream().filter(entry -> entry.isOf(to)).map(Entry::name).toList());
    note(
        entry -> entry.isOf(from),
        entry ->
            entry.with(GivenName.unique(entry.name(), taken), to, entry.who().person().role()));
  }

  private synchronized boolean revoke(Predicate<Entry> which) {
    boolean any = entries.stream().anyMatch(which);
    if (any) {
      replace(entries.stream().filter(which.negate()).toList());
    }
    return any;
  }

  private void replace(List<Entry> next) {
    file.write(next.stream().map(Entry::fields).toList());
    entries = next;
  }
}
