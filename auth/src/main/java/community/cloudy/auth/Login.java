package community.cloudy.auth;

import community.cloudy.auth.AuditEntry.Outcome;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException.Code;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets people in by login and password: the throttle first, then the local user of that name, else
 * the directory, else, where none of its servers can be reached, the memory of the last days.
 * Writes each decision to the audit log, with the reason that the person is not told. Every refusal
 * costs the same work. Thread-safe; blocks as long as {@link UserDirectory} and {@link
 * PasswordHash} do.
 */
public final class Login {
  private static final Logger log = LoggerFactory.getLogger(Login.class);
  private static final int MAX_PASSWORD_BYTES = 1024;

  private final Throttle throttle;
  private final LocalUsers locals;
  private final Optional<BiFunction<LoginName, Secret, Verdict>> directory;
  private final OfflineCache offline;
  private final PasswordHash hash;
  private final AuditLog audit;
  private volatile Optional<AccountService> accounts = Optional.empty();

  Login(
      Throttle throttle,
      LocalUsers locals,
      Optional<BiFunction<LoginName, Secret, Verdict>> directory,
      OfflineCache offline,
      PasswordHash hash,
      AuditLog audit) {
    this.throttle = throttle;
    this.locals = locals;
    this.directory = directory;
    this.offline = offline;
    this.hash = hash;
    this.audit = audit;
  }

  /** Puts the parts together. */
  public static Login of(
      Throttle throttle,
      LocalUsers locals,
      Optional<? extends UserDirectory> directory,
      OfflineCache offline,
      PasswordHash hash,
      AuditLog audit) {
    return new Login(
        throttle, locals, directory.map(asked -> asked::authenticate), offline, hash, audit);
  }

  /** Maps logins to accounts from now on. It comes late, because it ends what logins begin. */
  void use(AccountService service) {
    accounts = Optional.of(service);
  }

  /** Returns the process's one hasher, which bounds the memory that logins take. */
  public PasswordHash hasher() {
    return hash;
  }

  LocalUsers locals() {
    return locals;
  }

  OfflineCache offline() {
    return offline;
  }

  AuditLog audit() {
    return audit;
  }

  /**
   * Tries a login and a password.
   *
   * @param typed the login as somebody typed it, in whatever case
   * @param from the address they come from; empty for a unix socket
   */
  public LoginResult attempt(String typed, Secret password, Optional<InetAddress> from) {
    return attempt(typed, password, from, Purpose.NODE);
  }

  /**
   * Tries them for a service of the whole community, which a member of the directory needs no role
   * for. Never open a session with the result.
   */
  public LoginResult identify(String typed, Secret password, Optional<InetAddress> from) {
    return attempt(typed, password, from, Purpose.COMMUNITY);
  }

  /** What somebody logs in to. */
  enum Purpose {
    NODE,
    COMMUNITY
  }

  private LoginResult attempt(
      String typed, Secret password, Optional<InetAddress> from, Purpose purpose) {
    Optional<LoginName> name =
        LoginName.parse(typed).filter(good -> password.length() <= MAX_PASSWORD_BYTES);
    String account = name.map(this::counted).orElse("");
    Throttle.Attempt attempt =
        throttle.begin(account, from, name.map(LoginName::text).orElse(""), password);
    Duration wait = attempt.delay();
    if (!wait.isZero()) {
      log.debug("Login must wait from={} wait={}", origin(from), wait);
      return new LoginResult.Throttled(wait);
    }
    Judgement judgement =
        judgeOrUnavailable(
            () ->
                name.isEmpty()
                    ? refuse(password, "not a login")
                    : judge(name.get(), new LoginName(account), password, purpose));
    settle(judgement, attempt);
    return judgement.result();
  }

  /** Returns who has to wait. Unknown logins are left out, because people type passwords there. */
  public List<Throttle.Delay> delays() {
    return throttle.delays().stream()
        .filter(
            it ->
                it.scope() == Throttle.Scope.ADDRESS
                    || accounts.flatMap(all -> all.names().known(it.login())).isPresent())
        .toList();
  }

  /**
   * Returns the one name under which all spellings are throttled: a local user's is their login.
   */
  private String counted(LoginName name) {
    return accounts
        .map(all -> all.localLogin(name.text()))
        .orElse(name.text())
        .replaceAll(" +", " ");
  }

  /**
   * A decision.
   *
   * @param result what the person is told
   * @param why what the audit log is told
   * @param counts whether the throttle counts it as a guess
   */
  private record Judgement(LoginResult result, String why, boolean counts) {}

  private static Judgement judgeOrUnavailable(Supplier<Judgement> work) {
    try {
      return work.get();
    } catch (AuthException e) {
      return new Judgement(
          e.reason() == Code.STORAGE
              ? new LoginResult.Unavailable(
                  Message.of("account-not-saved"), Message.of("ask-admin-about-disk"))
              : new LoginResult.Unavailable(
                  Message.of("password-checks-busy"), Message.of("try-again-soon")),
          e.reason().name(),
          false);
    }
  }

  /** "Núria Puig" is the local user nuria-puig, or else may be somebody new from the directory. */
  private Judgement judge(LoginName name, LoginName local, Secret password, Purpose purpose) {
    if (directory.isEmpty() || LocalUsers.isName(name.text()) || !LocalUsers.isName(local.text())) {
      return judge(locals.has(local) ? local : name, password, purpose);
    }
    Optional<Person> person = locals.verify(local, password);
    if (person.isPresent()) {
      return accept(person.get());
    }
    // That was a guess at the local user's password, whatever the directory says.
    Judgement second = judgeOrUnavailable(() -> judge(name, password, purpose));
    return new Judgement(second.result(), second.why(), true);
  }

  private Judgement judge(LoginName name, Secret password, Purpose purpose) {
    if (locals.has(name)) {
      return locals
          .verify(name, password)
          .map(Login::accept)
          .orElse(reject("wrong password of a local user, or locked"));
    }
    if (directory.isEmpty()) {
      return refuse(password, "no such local user");
    }
    Verdict verdict = directory.get().apply(name, password);
    if (verdict instanceof Verdict.Accepted accepted) {
      return welcome(name, accepted, password, purpose);
    }
    if (verdict instanceof Verdict.Refused refused) {
      offline.forget(name);
      accounts.filter(any -> refused.missing()).ifPresent(all -> all.recheck(name));
      Judgement no = refuse(password, refused.why());
      return new Judgement(new LoginResult.Rejected(refused.refusal()), no.why(), no.counts());
    }
    if (verdict instanceof Verdict.Unreachable unreachable) {
      return recall(name, password, unreachable, purpose);
    }
    Verdict.Unable why = (Verdict.Unable) verdict;
    return new Judgement(
        new LoginResult.Unavailable(why.reason(), why.remedy()), why.reason().toString(), false);
  }

  private Judgement welcome(
      LoginName name, Verdict.Accepted accepted, Secret password, Purpose purpose) {
    LdapEntry entry = accepted.entry();
    // The filter may find an entry by another name than its login.
    if (LoginName.parse(entry.login()).filter(locals::has).isPresent()) {
      return refuse(password, "the directory calls them " + entry.login() + ", as a local user is");
    }
    Person person =
        accounts
            .map(all -> all.link(entry))
            .orElseGet(
                () ->
                    new Person(
                        entry.login(),
                        entry.display(),
                        accepted.role().orElseThrow(),
                        Person.Means.LDAP));
    Optional<String> refusal = accounts.flatMap(all -> all.refusal(person, purpose));
    if (refusal.isPresent()) {
      return refuse(password, refusal.get());
    }
    offline.remember(name, person, password);
    return accept(person);
  }

  /** Asks the memory. A guess counts here, and looks the same as not being remembered. */
  private Judgement recall(
      LoginName name, Secret password, Verdict.Unreachable why, Purpose purpose) {
    return offline
        .verify(name, password)
        .filter(known -> LoginName.parse(known.login()).filter(locals::has).isEmpty())
        .filter(known -> accounts.flatMap(all -> all.refusal(known, purpose)).isEmpty())
        .map(known -> accept(accounts.flatMap(all -> all.current(known)).orElse(known)))
        .orElse(
            new Judgement(
                new LoginResult.Unavailable(
                    Message.of("ldap-unreachable-not-cached", why.reason()), why.remedy()),
                why.reason().toString(),
                true));
  }

  private static Judgement accept(Person person) {
    return new Judgement(new LoginResult.Accepted(person), "", false);
  }

  private static Judgement reject(String why) {
    return new Judgement(new LoginResult.Rejected(), why, true);
  }

  /** Rejects, after the work that checking a local user's password costs. */
  private Judgement refuse(Secret password, String why) {
    try {
      hash.burn(password);
    } catch (AuthException e) {
      log.debug("Refused without the work reason={}", e.getMessage());
    }
    return reject(why);
  }

  private void settle(Judgement judgement, Throttle.Attempt attempt) {
    Optional<InetAddress> from = attempt.from();
    if (judgement.result() instanceof LoginResult.Accepted accepted) {
      if (!judgement.counts()) {
        throttle.succeeded(attempt);
      }
      Person person = accepted.person();
      log.info(
          "Login accepted login={} means={} role={} from={}",
          person.login(),
          person.means(),
          person.role(),
          origin(from));
      audit.record(person, origin(from), "login", "", Outcome.DONE, "");
      return;
    }
    if (judgement.counts()) {
      throttle.failed(attempt);
    } else {
      throttle.forgive(attempt);
    }
    boolean rejected = judgement.result() instanceof LoginResult.Rejected;
    // No login here: people type their password there.
    log.info("Login {} from={}", rejected ? "rejected" : "could not be checked", origin(from));
    Outcome outcome = rejected ? Outcome.REFUSED : Outcome.FAILED;
    audit.recordUnknown(
        attempt.guess().account(), origin(from), "login", "", outcome, judgement.why());
  }

  private static String origin(Optional<InetAddress> from) {
    return from.map(InetAddress::getHostAddress).orElse("socket");
  }
}
