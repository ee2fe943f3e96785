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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passwords for devices: for programs that cannot pass a login page. One opens the sites that its
 * owner may open, and never the API. Its 99 random bits are shown once; their SHA-256 is kept in a
 * private file of one line each. {@link AccountService#device} says who its owner is now.
 * Thread-safe.
 */
public final class Devices {
  private static final Logger log = LoggerFactory.getLogger(Devices.class);
  private static final int LENGTH = 20;
  private static final int GROUP = 5;
  private static final int PER_OWNER = 20;
  private static final int TOTAL = 1000;
  private static final Duration NOTED_EVERY = Duration.ofHours(1);

  private final LineFile file;
  private final InstantSource clock;
  private final SecureRandom random;
  private volatile Consumer<String> onRevoke = owner -> {};
  private volatile List<Entry> entries;
  private volatile Predicate<String> isDistrusted = issuer -> false;

  /**
   * A device's password, without what it is known by.
   *
   * @param isLocal whether its owner was a local user; before accounts had ids, a login could pass
   *     from an LDAP user to a local one
   * @param name of the device; unique among its owner's
   * @param used when last, to the hour
   */
  public record Device(
      String owner, boolean isLocal, String name, Instant created, Optional<Instant> used) {}

  private record Entry(String digest, Device device, String issuer) {
    Entry with(String owner, String name, Optional<Instant> used) {
      return new Entry(
          digest, new Device(owner, device.isLocal(), name, device.created(), used), issuer);
    }

    boolean isOf(String owner) {
      return device.owner().equals(owner);
    }

    /** Only standby nodes of the last release read a display name, a role and a last login. */
    List<String> fields(Optional<Role> role) {
      return List.of(
          device.owner(),
          device.name(),
          role.map(any -> device.owner()).orElse(""),
          role.map(Role::word).orElse(""),
          device.isLocal() ? "local" : "ldap",
          LineFile.text(device.created()),
          device.used().map(LineFile::text).orElse(""),
          role.map(any -> LineFile.text(device.created())).orElse(""),
          "",
          digest,
          issuer);
    }
  }

  private Devices(LineFile file, InstantSource clock, SecureRandom random) {
    this.file = file;
    this.clock = clock;
    this.random = random;
    entries = file.read().stream().map(fields -> entry(file, fields)).toList();
  }

  /**
   * Reads {@code path}, which need not exist.
   *
   * @throws AuthException {@link Code#STORAGE} if it cannot be read or is damaged
   */
  public static Devices open(Path path, InstantSource clock, SecureRandom random) {
    return new Devices(fileAt(path), clock, random);
  }

  static LineFile fileAt(Path path) {
    String header = "Cloudy: owner:name:::means:created:used:::sha256:issuer";
    return new LineFile(path, Message.of("part-devices"), header, 10, 1);
  }

  private static Entry entry(LineFile file, List<String> fields) {
    return new Entry(
        fields.get(9),
        new Device(
            fields.get(0),
            fields.get(4).equals("local"),
            fields.get(1),
            file.time(fields.get(5)),
            file.timeIfAny(fields.get(6))),
        fields.size() > 10 ? fields.get(10) : "");
  }

  /**
   * Makes one that the admin {@code issuer} has seen, and that ends when they are shut out.
   *
   * @return the password, which is not kept and must be shown now
   * @throws AuthException {@link Code#INVALID}, {@link Code#EXISTS}, {@link Code#FORBIDDEN}, {@link
   *     Code#FULL} or {@link Code#STORAGE}
   */
  public synchronized Secret create(Person person, String name, String issuer) {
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
    boolean isLocal = person.means() == Person.Means.LOCAL;
    Entry made =
        new Entry(
            Opaque.digestOfSpelled(secret),
            new Device(person.login(), isLocal, name, now, Optional.empty()),
            issuer);
    replace(Stream.concat(entries.stream(), Stream.of(made)).toList());
    return secret;
  }

  /** Returns the device with that password, if {@code isAdmitted} holds for it. */
  Optional<Device> verify(Secret password, Predicate<Device> isAdmitted) {
    String digest = Opaque.digestOfSpelled(password);
    Optional<Entry> found =
        entries.stream()
            .filter(entry -> entry.digest().equals(digest))
            .findFirst()
            .filter(entry -> hasTrustedIssuer(entry) && isAdmitted.test(entry.device()));
    Instant now = clock.instant();
    found
        .filter(
            it ->
                Duration.between(it.device().used().orElse(Instant.EPOCH), now)
                        .abs()
                        .compareTo(NOTED_EVERY)
                    >= 0)
        .ifPresent(
            used ->
                note(
                    used::equals,
                    it -> it.with(it.device().owner(), it.device().name(), Optional.of(now))));
    return found.map(Entry::device);
  }

  /** A full disk keeps nobody out. */
  private synchronized void note(Predicate<Entry> which, UnaryOperator<Entry> change) {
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
    return entries.stream().map(Entry::device).toList();
  }

  /**
   * Ends one.
   *
   * @throws AuthException {@link Code#NOT_FOUND} or {@link Code#STORAGE}
   */
  public void revoke(String owner, String name) {
    if (!revoke(entry -> entry.isOf(owner) && entry.device().name().equals(name))) {
      throw new AuthException(Code.NOT_FOUND, Message.of("no-such-device"));
    }
    onRevoke.accept(owner);
  }

  /** Has {@code listener} told the owner of each device that is revoked by its name. */
  void onRevoke(Consumer<String> listener) {
    onRevoke = listener;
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
  synchronized List<List<String>> export(Account owner) {
    return entries.stream()
        .filter(it -> it.device().isLocal() && it.isOf(owner.login()))
        .filter(this::hasTrustedIssuer)
        .map(it -> new Entry(it.digest(), it.device(), ""))
        .map(it -> it.with(owner.login(), it.device().name(), Optional.empty()))
        .map(it -> it.fields(Optional.of(owner.role())))
        .toList();
  }

  synchronized List<String> ownersAndIssuers() {
    return entries.stream()
        .flatMap(entry -> Stream.of(entry.device().owner(), entry.issuer()))
        .toList();
  }

  /** Gives the devices of one account to another. */
  synchronized void transfer(String from, String to) {
    Set<String> taken =
        new HashSet<>(
            entries.stream()
                .filter(entry -> entry.isOf(to))
                .map(it -> it.device().name())
                .toList());
    note(
        entry -> entry.isOf(from),
        entry ->
            entry.with(to, GivenName.unique(entry.device().name(), taken), entry.device().used()));
  }

  private synchronized boolean revoke(Predicate<Entry> which) {
    boolean any = entries.stream().anyMatch(which);
    if (any) {
      replace(entries.stream().filter(which.negate()).toList());
    }
    return any;
  }

  private void replace(List<Entry> next) {
    file.write(next.stream().map(it -> it.fields(Optional.empty())).toList());
    entries = next;
  }
}
