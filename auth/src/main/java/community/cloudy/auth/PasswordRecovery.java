package community.cloudy.auth;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException.Code;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets a local admin who forgot the password choose another, with a code that they have kept. The
 * code works once, and replaces only the password, not a second factor. Thread-safe; blocks while a
 * password is hashed.
 */
public final class PasswordRecovery {
  private static final String ACTION = "password.recover";

  private final AccountService accounts;
  private final Invites invites;
  private final SignIn signIn;
  private final Throttle throttle;
  private volatile Optional<Use> last = Optional.empty();

  /** A recovery, and whether the node's owner has had an alert about it. */
  public record Use(String login, String from, Instant at, boolean alerted) {
    /** Returns what the owner is told. */
    public Message message() {
      return Message.of("recovery-code-used", login, from, login);
    }
  }

  PasswordRecovery(AccountService accounts, Invites invites, SignIn signIn) {
    this.accounts = accounts;
    this.invites = invites;
    this.signIn = signIn;
    // Its own: who comes here has just tried many passwords.
    throttle = new Throttle(signIn.running());
  }

  /**
   * Returns a new code, which ends the earlier one; throws {@link AuthException} for all but active
   * local admins.
   */
  public Secret renew(String login) {
    if (!isAdmin(login)) {
      throw new AuthException(Code.CONFLICT, Message.of("recovery-code-for-admins", login));
    }
    return invites.renewRecovery(login);
  }

  /** Returns when the account's code was created; empty if it has none. */
  public Optional<Instant> created(String login) {
    return invites.recoveryCreated(login);
  }

  private boolean isAdmin(String login) {
    return accounts
        .names()
        .owner(login)
        .filter(it -> it.isLocal() && it.state() == Account.State.ACTIVE && it.role() == Role.ADMIN)
        .isPresent();
  }

  /**
   * Sets the password if the code is that account's, and signs in.
   *
   * @param changed is given the login once the password is set
   * @throws AuthException if the password is not acceptable; the code stays valid
   */
  public synchronized LoginResult recover(
      String typed,
      Secret code,
      Secret password,
      Optional<InetAddress> address,
      Consumer<String> changed) {
    String login = Printable.cut(accounts.localLogin(typed), Person.MAX_LOGIN);
    // Anything else may be a secret in the wrong field, and stays out of the audit log.
    String who = isAdmin(login) ? login : "?";
    String from = address.map(InetAddress::getHostAddress).orElse("socket");
    AuditLog audit = signIn.login().audit();
    Duration wait = throttle.admit(login, address);
    if (!wait.isZero()) {
      return new LoginResult.Throttled(wait);
    } else if (!invites.recovers(login, code) || !isAdmin(login)) {
      audit.recordUnknown(who, from, ACTION, "", AuditEntry.Outcome.REFUSED, "wrong code");
      return new LoginResult.Rejected(
          Optional.empty(), Optional.of(Message.of("recovery-code-wrong").toString()));
    }
    throttle.succeeded(login, address);
    accounts.passwd(login, password);
    audit.recordUnknown(who, from, ACTION, "", AuditEntry.Outcome.DONE, "");
    changed.accept(login);
    return signIn.afterRecovery(login);
  }

  /** Remembers the latest recovery until the agent stops. */
  public void note(Use use) {
    last = Optional.of(use);
  }

  /** Returns what was noted last. */
  public Optional<Use> last() {
    return last;
  }
}
