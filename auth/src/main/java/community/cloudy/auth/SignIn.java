package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException.Code;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets people have a session: by their password, and then by a second factor if they have one; a
 * local user by a passkey alone, or by a link in place of the password. Thread-safe; blocks as
 * {@link Login} does.
 */
public final class SignIn {
  /** For how long a {@link #link} is good. */
  public static final Duration LINK_LIFE = Duration.ofHours(1);

  private static final Logger log = LoggerFactory.getLogger(SignIn.class);
  private static final Duration TICKET_LIFE = Duration.ofMinutes(5);
  private static final int FREE_GUESSES = 5;
  private static final Duration LONGEST_WAIT = Duration.ofHours(1);
  private static final String ACTION = "login.second-factor";
  private static final LoginResult LATE =
      new LoginResult.Rejected(
          Optional.empty(), Optional.of(Message.of("second-factor-late").toString()));
  private static final LoginResult NO_PASSKEY =
      new LoginResult.Rejected(
          Optional.empty(), Optional.of(Message.of("passkey-unknown").toString()));
  private static final LoginResult NO_LINK =
      new LoginResult.Rejected(
          Optional.empty(), Optional.of(Message.of("login-link-unknown").toString()));

  private final Login login;
  private final LocalUsers users;
  private final FactorRules rules;
  private final Devices devices;
  private final AuditLog audit;
  private final InstantSource running;
  private final SecureRandom random;
  private final Map<Secret, Ticket> tickets = new HashMap<>();
  private final Map<Secret, Ticket> links = new HashMap<>();
  private final Map<String, Guesses> guesses = new HashMap<>();

  private record Ticket(LoginResult.Accepted who, Instant until) {
    String login() {
      return who.person().login();
    }
  }

  /** Six digits are few: unlike those of passwords, these are not forgotten until one is right. */
  private record Guesses(int count, Instant last) {
    Duration left(Instant now) {
      Duration wait =
          count < FREE_GUESSES
              ? Duration.ZERO
              : Duration.ofSeconds(30L << Math.min(count - FREE_GUESSES, 10));
      return Duration.between(
          now, last.plus(wait.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : wait));
    }
  }

  /** Puts the parts together; {@code running} is a clock that nobody sets. */
  public SignIn(
      Login login,
      LocalUsers users,
      FactorRules rules,
      Devices devices,
      AuditLog audit,
      InstantSource running,
      SecureRandom random) {
    this.login = login;
    this.users = users;
    this.rules = rules;
    this.devices = devices;
    this.audit = audit;
    this.running = running;
    this.random = random;
  }

  Login login() {
    return login;
  }

  InstantSource running() {
    return running;
  }

  /** Goes on as after a local user's right password. */
  LoginResult afterRecovery(String name) {
    return local(name).map(this::afterFirstFactor).orElseGet(LoginResult.Rejected::new);
  }

  FactorRules rules() {
    return rules;
  }

  Devices devices() {
    return devices;
  }

  /** Ends a login of that account which waits for its second factor, and its link. */
  synchronized void cancel(String account) {
    links.values().removeIf(link -> link.login().equals(account));
    tickets.values().removeIf(ticket -> ticket.login().equals(account));
  }

  /** Tries a password as {@link Login#attempt} does; who has a second factor is asked for it. */
  public LoginResult byPassword(String typed, Secret password, Optional<InetAddress> from) {
    LoginResult result = login.attempt(typed, password, from);
    return result instanceof LoginResult.Accepted who ? afterFirstFactor(who) : result;
  }

  /**
   * Returns a code that takes the place of a local user's password once, and ends their earlier
   * one. It is kept in memory only.
   *
   * @throws AuthException if there is no such user, or they are locked
   */
  public synchronized Secret link(String name) {
    LoginResult.Accepted who =
        local(users.get(name).name())
            .orElseThrow(
                () -> new AuthException(Code.FORBIDDEN, Message.of("login-link-locked", name)));
    return issue(links, who, LINK_LIFE);
  }

  /** Tries the code of a {@link #link}; who has a second factor is asked for it. */
  public synchronized LoginResult byLink(Secret code, String from) {
    Optional<LoginResult.Accepted> found =
        Optional.ofNullable(links.remove(code))
            .filter(link -> running.instant().isBefore(link.until()))
            .flatMap(link -> local(link.login()));
    found.ifPresent(
        who -> audit.record(who.person(), from, "login.link", "", AuditEntry.Outcome.DONE, ""));
    return found.map(this::afterFirstFactor).orElse(NO_LINK);
  }

  private LoginResult afterFirstFactor(LoginResult.Accepted who) {
    Set<Factors.Kind> kinds =
        rules.factors().of(who.person().login()).stream()
            .map(Factors.Factor::kind)
            .collect(Collectors.toCollection(() -> EnumSet.noneOf(Factors.Kind.class)));
    if (kinds.isEmpty()) {
      return admitted(who);
    }
    if (rules.backupCodesLeft(who.person().login()) > 0) {
      kinds.add(Factors.Kind.CODE);
    }
    return new LoginResult.Challenged(issue(tickets, who, TICKET_LIFE), kinds);
  }

  private synchronized Secret issue(
      Map<Secret, Ticket> open, LoginResult.Accepted who, Duration life) {
    Instant now = running.instant();
    // One for each person: so there are no more than people whose password is known.
    open.values()
        .removeIf(old -> old.login().equals(who.person().login()) || !now.isBefore(old.until()));
    Secret id = Opaque.next("", random);
    open.put(id, new Ticket(who, now.plus(life)));
    return id;
  }

  private Optional<Ticket> find(Secret id) {
    return Optional.ofNullable(tickets.get(id))
        .filter(ticket -> running.instant().isBefore(ticket.until()))
        .filter(
            ticket ->
                ticket.who().person().means() != Person.Means.LOCAL
                    || local(ticket.login()).isPresent());
  }

  /**
   * Tries an app's code or a backup code, after the password for which {@code ticket} was given.
   */
  public synchronized LoginResult byCode(Secret ticket, String code, String from) {
    Optional<Ticket> found = find(ticket);
    if (found.isEmpty()) {
      return LATE;
    }
    String name = found.get().login();
    Instant now = running.instant();
    Guesses before = guesses.getOrDefault(name, new Guesses(0, now));
    if (before.left(now).compareTo(Duration.ZERO) > 0) {
      return new LoginResult.Throttled(before.left(now));
    } else if (rules.factors().takeCode(name, code)) {
      return confirmed(found.get().who(), "code", from);
    } else if (rules.factors().backupCodes().take(name, Secret.of(code))) {
      return confirmed(found.get().who(), "backup code", from);
    }
    guesses.put(name, new Guesses(before.count() + 1, now));
    audit.recordUnknown(name, from, ACTION, "code", AuditEntry.Outcome.REFUSED, "wrong code");
    return new LoginResult.Rejected(
        Optional.empty(), Optional.of(rules.factors().wrongCode().toString()));
  }

  /**
   * Tries what a browser has answered to a {@link Factors#challenge}.
   *
   * @param ticket of the password; people of the directory need it, for only that can say who they
   *     are
   */
  public synchronized LoginResult byPasskey(Optional<Secret> ticket, String answer, String from) {
    String owner;
    try {
      owner = rules.factors().takePasskey(answer);
    } catch (IllegalArgumentException e) {
      log.info(
          "A passkey was refused from={} reason={}",
          from,
          Printable.of(String.valueOf(e.getMessage())));
      return NO_PASSKEY;
    }
    return ticket
        .flatMap(this::find)
        .filter(it -> it.login().equals(owner))
        .map(Ticket::who)
        .or(() -> local(owner))
        .map(who -> confirmed(who, "passkey", from))
        .orElse(NO_PASSKEY);
  }

  private Optional<LoginResult.Accepted> local(String name) {
    return users.list().stream()
        .filter(user -> user.name().equals(name) && !user.locked())
        .findFirst()
        .map(
            user ->
                new LoginResult.Accepted(new Person(name, name, user.role(), Person.Means.LOCAL)));
  }

  private LoginResult confirmed(LoginResult.Accepted who, String by, String from) {
    cancel(who.person().login());
    guesses.remove(who.person().login());
    audit.record(who.person(), from, ACTION, by, AuditEntry.Outcome.DONE, "");
    return admitted(who);
  }

  private LoginResult admitted(LoginResult.Accepted who) {
    return new LoginResult.Accepted(rules.limited(who.person()));
  }
}
