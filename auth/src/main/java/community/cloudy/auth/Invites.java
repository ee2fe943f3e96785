package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Invitations: who has the code chooses a login and a password, or another password for the account
 * that it is for. It is good once and for some days, and can be read out by phone: its 59 random
 * bits are more than anybody can guess by then. The SHA-256 is kept in a private file of one line
 * each; {@code login} is empty where people choose one:
 *
 * <pre>
 * sha256:role:login:created:expires:issuer
 * 5f0c...:viewer::20261124T101500Z:20261201T101500Z:maria
 * </pre>
 *
 * <p>A line that never expires is a code of {@link PasswordRecovery}. It ends with the other reset
 * codes of its account, but is neither listed nor accepted as an invitation. Thread-safe.
 */
public final class Invites {
  private static final Logger log = LoggerFactory.getLogger(Invites.class);

  private static final int LENGTH = 12;
  private static final int GROUP = 4;
  private static final int RECOVERY_LENGTH = 20;
  private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");
  private static final int ID = 12;
  private static final int MOST = 100;
  private static final Duration USUAL_LIFE = Duration.ofDays(7);
  private static final Duration LONGEST_LIFE = Duration.ofDays(31);

  private final LineFile file;
  private final LocalUsers users;
  private final InstantSource clock;
  private final SecureRandom random;
  private List<Entry> entries = new ArrayList<>();

  private Invites(LineFile file, LocalUsers users, InstantSource clock, SecureRandom random) {
    this.file = file;
    this.users = users;
    this.clock = clock;
    this.random = random;
  }

  /**
   * An invitation, without its code.
   *
   * @param id by which it can be withdrawn
   * @param role of the account that is made by it
   * @param login of the account that gets another password; empty where one is made
   * @param expires from when on it is good for nothing
   */
  public record UserInvitation(
      String id, Role role, Optional<String> login, Instant created, Instant expires) {}

  private record Entry(String digest, UserInvitation invite, String issuer) {
    boolean recovers(String login) {
      return invite.expires().equals(NEVER) && invite.login().equals(Optional.of(login));
    }

    List<String> fields() {
      return List.of(
          digest,
          invite.role().word(),
          invite.login().orElse(""),
          LineFile.text(invite.created()),
          LineFile.text(invite.expires()),
          issuer);
    }
  }

  /**
   * What its maker passes on.
   *
   * @param code is not kept, and must be shown now
   */
  public record Made(UserInvitation invite, Secret code) {}

  /**
   * Reads {@code path}, which need not exist.
   *
   * @param users among whom accounts are made
   * @throws AuthException {@link Code#STORAGE} if it cannot be read or is damaged
   */
  public static Invites open(
      Path path, LocalUsers users, InstantSource clock, SecureRandom random) {
    LineFile file =
        new LineFile(
            path,
            Message.of("part-invitations"),
            "Cloudy: sha256:role:login:created:expires:issuer",
            5,
            1);
    Invites invites = new Invites(file, users, clock, random);
    file.read().forEach(fields -> invites.entries.add(entry(file, fields)));
    return invites;
  }

  private static Entry entry(LineFile file, List<String> fields) {
    if (!fields.get(0).matches("[0-9a-f]{64}")) {
      throw file.damaged(Message.of("digest-form"));
    }
    return entry(
        fields.get(0),
        file.role(fields.get(1)),
        Optional.of(fields.get(2)).filter(login -> !login.isEmpty()),
        file.time(fields.get(3)),
        file.time(fields.get(4)),
        fields.size() > 5 ? fields.get(5) : "");
  }

  private static Entry entry(
      String digest,
      Role role,
      Optional<String> login,
      Instant created,
      Instant expires,
      String issuer) {
    return new Entry(
        digest, new UserInvitation(digest.substring(0, ID), role, login, created, expires), issuer);
  }

  /**
   * Makes one for a new account, which ends when {@code issuer} is shut out or demoted.
   *
   * @param life until it expires, at most 31 days; empty means seven
   * @throws AuthException {@link Code#INVALID}, {@link Code#FULL} or {@link Code#STORAGE}
   */
  public Made create(Role role, Optional<Duration> life, String issuer) {
    return create(role, Optional.empty(), life, issuer);
  }

  /**
   * Makes one for another password, which ends when {@code issuer} is shut out or demoted.
   *
   * @throws AuthException as the other, and {@link Code#NOT_FOUND}
   */
  public Made create(String login, Optional<Duration> life, String issuer) {
    return create(users.get(login).role(), Optional.of(login), life, issuer);
  }

  private synchronized Made create(
      Role role, Optional<String> login, Optional<Duration> life, String issuer) {
    Duration lasting = life.orElse(USUAL_LIFE);
    if (lasting.isNegative() || lasting.isZero() || lasting.compareTo(LONGEST_LIFE) > 0) {
      throw new AuthException(Code.INVALID, Message.of("invitation-life"));
    }
    // To the second, as the file has it.
    Instant now = Instant.ofEpochSecond(clock.instant().getEpochSecond());
    List<Entry> next = new ArrayList<>(entries);
    next.removeIf(old -> !now.isBefore(old.invite().expires()));
    if (next.size() >= MOST) {
      throw new AuthException(Code.FULL, Message.of("too-many-invitations-unused", MOST));
    }
    Secret secret = Opaque.spelled(LENGTH, GROUP, random);
    Entry made = entry(Opaque.digestOfSpelled(secret), role, login, now, now.plus(lasting), issuer);
    next.add(made);
    replace(next);
    return new Made(made.invite(), secret);
  }

  /** Replaces a user's recovery code with one of 99 random bits. */
  synchronized Secret renewRecovery(String login) {
    Secret code = Opaque.spelled(RECOVERY_LENGTH, GROUP, random);
    Instant now = Instant.ofEpochSecond(clock.instant().getEpochSecond());
    List<Entry> next = new ArrayList<>(entries);
    next.removeIf(old -> old.recovers(login));
    next.add(
        entry(
            Opaque.digestOfSpelled(code),
            users.get(login).role(),
            Optional.of(login),
            now,
            NEVER,
            login));
    replace(next);
    return code;
  }

  synchronized Optional<Instant> recoveryCreated(String login) {
    return entries.stream()
        .filter(it -> it.recovers(login))
        .map(it -> it.invite().created())
        .findFirst();
  }

  synchronized boolean recovers(String login, Secret code) {
    String digest = Opaque.digestOfSpelled(code);
    return entries.stream().anyMatch(it -> it.recovers(login) && it.digest().equals(digest));
  }

  private void replace(List<Entry> next) {
    file.write(next.stream().map(Entry::fields).toList());
    entries = next;
  }

  /** Returns those that are good still, in the order they were made. */
  public synchronized List<UserInvitation> list() {
    Instant now = clock.instant();
    return entries.stream()
        .map(Entry::invite)
        .filter(invite -> now.isBefore(invite.expires()) && !invite.expires().equals(NEVER))
        .toList();
  }

  /**
   * Makes one good for nothing.
   *
   * @throws AuthException {@link Code#NOT_FOUND} or {@link Code#STORAGE}
   */
  public synchronized void withdraw(String id) {
    List<Entry> next = new ArrayList<>(entries);
    if (!next.removeIf(entry -> entry.invite().id().equals(id))) {
      throw new AuthException(Code.NOT_FOUND, Message.of("invitation-not-withdrawn"));
    }
    replace(next);
  }

  synchronized List<String> issuers() {
    return entries.stream().map(Entry::issuer).toList();
  }

  void withdrawIssuedBy(String issuer) {
    withdrawAll(entry -> entry.issuer().equals(issuer));
  }

  /** Withdraws the codes that would set the password of {@code login}. */
  void withdrawResets(String login) {
    withdrawAll(entry -> entry.invite().login().equals(Optional.of(login)));
  }

  /** They end in memory even if the disk is full. */
  private synchronized void withdrawAll(Predicate<Entry> which) {
    if (entries.removeIf(which)) {
      replace(entries);
    }
  }

  /** Returns the invitation that a code is good for, or throws {@link Code#NOT_FOUND}. */
  synchronized UserInvitation find(Secret code) {
    String digest = Opaque.digestOfSpelled(code);
    return entries.stream()
        .filter(entry -> entry.digest().equals(digest))
        .map(Entry::invite)
        .filter(
            known -> clock.instant().isBefore(known.expires()) && !known.expires().equals(NEVER))
        .findFirst()
        .orElseThrow(() -> new AuthException(Code.NOT_FOUND, Message.of("invitation-not-known")));
  }

  /**
   * Makes the account that a code is good for, or gives it another password; then the code is good
   * for nothing. Blocks as long as {@link PasswordHash} does.
   *
   * @param login that people choose, or that of their account
   * @throws AuthException {@link Code#NOT_FOUND} for the code, {@link Code#REFUSED} if it is for
   *     another account, and as {@link LocalUsers#add}; then the code is good still
   */
  public void accept(Secret code, String login, Secret password) {
    accept(code, login, password, role -> users.add(login, role, password));
  }

  synchronized void accept(Secret code, String login, Secret password, Consumer<Role> addUser) {
    UserInvitation invite = find(code);
    if (invite.login().isEmpty()) {
      addUser.accept(invite.role());
    } else if (invite.login().get().equals(login)) {
      users.passwd(login, password);
    } else {
      throw new AuthException(
          Code.FORBIDDEN, Message.of("invitation-for-another", invite.login().get()));
    }
    try {
      withdrawAll(entry -> entry.invite().equals(invite));
    } catch (AuthException e) {
      // They have their account. Until this ends, the code is good for nothing all the same.
      log.warn("Could not record that an invitation was used reason={}", e.getMessage());
    }
  }
}
