package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Who may add and remove second factors, and whether admins must have one. Thread-safe; every
 * method throws {@link AuthException} to refuse.
 *
 * <p>Where they must, an admin without one only looks, and cannot add one by the password alone: so
 * could who has stolen it. Another admin, or root, lets them for a day.
 */
public final class FactorRules {
  private static final Duration LET = Duration.ofDays(1);

  /** Stands for the login in the line that says that admins must. */
  private static final String ALL = "";

  private final LineFile file;
  private final Factors factors;
  private final InstantSource clock;
  private Map<String, Instant> lines = new TreeMap<>();

  /** Reads {@code path}, which need not exist. */
  public FactorRules(Path path, Factors factors, InstantSource clock) {
    file =
        new LineFile(
            path,
            Message.of("part-factor-rules"),
            "Cloudy: who may add one:until; without a login: since when admins must",
            2);
    this.factors = factors;
    this.clock = clock;
    file.read().forEach(fields -> lines.put(fields.get(0), file.time(fields.get(1))));
  }

  /** Returns the factors. */
  public Factors factors() {
    return factors;
  }

  /** Tells whether admins must have one. */
  public synchronized boolean isRequired() {
    return lines.containsKey(ALL);
  }

  /**
   * Says whether they must; who says so by a session must have one, or would shut themselves out.
   */
  public void require(boolean wanted, Person by) {
    if (wanted && by.means() != Person.Means.SOCKET && factors.of(by.login()).isEmpty()) {
      throw new AuthException(Code.CONFLICT, Message.of("second-factor-own-first"));
    }
    note(ALL, wanted ? Optional.of(clock.instant()) : Optional.empty());
  }

  /** Tells whether somebody would be an admin, but for a second factor. */
  public boolean isLacking(Person person) {
    return person.role() == Role.ADMIN && isRequired() && factors.of(person.login()).isEmpty();
  }

  /** Returns somebody as a viewer if they lack a second factor. */
  Person limited(Person person) {
    return isLacking(person)
        ? new Person(person.login(), person.display(), Role.VIEWER, person.means())
        : person;
  }

  /** Adds an app for codes to the account of who has typed their password just now. */
  public void addCodes(Person owner, String name, String key, String code) {
    add(owner, () -> factors.addCodes(owner.login(), name, key, code));
  }

  /** Adds a passkey in the same way. */
  public void addPasskey(Person owner, String name, String answer) {
    add(owner, () -> factors.addPasskey(owner.login(), name, answer));
  }

  private synchronized void add(Person owner, Runnable adding) {
    if (isLacking(owner)
        && !clock.instant().isBefore(lines.getOrDefault(owner.login(), Instant.MIN))) {
      throw new AuthException(Code.FORBIDDEN, Message.of("second-factor-not-let", owner.login()));
    }
    adding.run();
    note(owner.login(), Optional.empty());
  }

  /** Removes one of who has typed their password just now. */
  public synchronized void remove(Person owner, String name) {
    if (owner.role() == Role.ADMIN && isRequired() && factors.of(owner.login()).size() == 1) {
      throw new AuthException(Code.CONFLICT, Message.of("second-factor-last"));
    } else if (!factors.remove(it -> it.owner().equals(owner.login()) && it.name().equals(name))) {
      throw new AuthException(Code.NOT_FOUND, Message.of("no-such-device"));
    }
    if (factors.of(owner.login()).isEmpty()) {
      factors.backupCodes().forget(owner.login());
    }
  }

  /** Replaces the backup codes of who has typed their password just now, and has a factor. */
  public synchronized List<Secret> renewBackupCodes(Person owner) {
    if (factors.of(owner.login()).isEmpty()) {
      throw new AuthException(Code.CONFLICT, Message.of("second-factor-own-first"));
    }
    return factors.backupCodes().renew(owner.login());
  }

  /** Returns how many unused backup codes somebody has. */
  public int backupCodesLeft(String login) {
    return factors.backupCodes().left(login);
  }

  /** Removes all of somebody who has lost them, and lets them add one for a day. */
  public void reset(String login) {
    String name =
        LoginName.parse(login)
            .map(LoginName::text)
            .orElseThrow(() -> new AuthException(Code.INVALID, Message.of("not-a-login")));
    forget(name);
    note(name, Optional.of(clock.instant().plus(LET)));
  }

  /** Removes all of somebody whose account has gone. */
  public void forget(String login) {
    boolean unused = factors.remove(it -> it.owner().equals(login));
    factors.backupCodes().forget(login);
    note(login, Optional.empty());
  }

  private synchronized void note(String login, Optional<Instant> time) {
    Map<String, Instant> next = new TreeMap<>(lines);
    next.compute(login, (any, before) -> time.orElse(null));
    if (!next.equals(lines)) {
      file.write(
          next.entrySet().stream()
              .map(line -> List.of(line.getKey(), LineFile.text(line.getValue())))
              .toList());
      lines = next;
    }
  }
}
