package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import community.cloudy.auth.Account;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.LoginName;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.UserDirectory;
import community.cloudy.auth.UserDirectory.Missing;
import community.cloudy.auth.UserDirectory.Presence;
import community.cloudy.auth.Verdict;
import community.cloudy.auth.ldap.LdapStep.Kind;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The community's directory (LDAPv3, RFC 4511): several servers, asked in order. A server's answer
 * is final, whatever it is; only where there is none is the next one asked, for the whole of it:
 * connection, TLS, search, password and groups. A server that failed is passed by for some seconds,
 * then tried again, so logins move back to the first one by themselves. Thread-safe; calls block
 * for as long as the configured timeouts let them.
 */
public final class Directory implements UserDirectory, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Directory.class);
  private static final int MAX_PASSWORD_BYTES = 1024;

  private final EntryAuthenticator authenticator;
  private final String base;
  private final String settings;
  private final Set<String> grants;
  private final InstantSource clock;
  private final List<LdapServer> servers;
  private volatile Consumer<Result> listener = any -> {};

  private Directory(LdapConfig config, Roles roles, InstantSource clock) {
    this.clock = clock;
    servers = config.servers().stream().map(url -> new LdapServer(url, config, clock)).toList();
    authenticator = new EntryAuthenticator(config, roles, clock);
    base = config.base();
    settings = config.digest(roles);
    grants = config.grants(roles);
  }

  /**
   * Makes ready to ask, without connecting.
   *
   * @throws AuthException {@link RefusedException.Code#STORAGE} if the CA file cannot be used
   */
  public static Directory open(LdapConfig config, Roles roles, InstantSource clock) {
    return new Directory(config, roles, clock);
  }

  /**
   * What is known of a server from the logins there were.
   *
   * @param server its URL
   * @param state as the last login found it
   * @param since when that began; empty if it was never asked
   * @param reason why it fails; empty if it does not
   * @param certificateEnds when the certificate expires that it showed last
   */
  public record ServerState(
      String server,
      State state,
      Optional<Instant> since,
      String reason,
      Optional<Instant> certificateEnds) {}

  /** How a server is. */
  public enum State {
    /** It answered. */
    OK,
    /** It did not answer. */
    FAILING,
    /** It was never asked. */
    UNKNOWN
  }

  /** Returns what is known of each server, without asking. */
  public List<ServerState> servers() {
    return servers.stream().map(Directory::state).toList();
  }

  private static ServerState state(LdapServer server) {
    Optional<Diagnosis> failure = server.breaker().failure();
    Optional<Instant> since = server.breaker().since();
    State state = since.isEmpty() ? State.UNKNOWN : State.OK;
    return new ServerState(
        server.url().toString(),
        failure.isPresent() ? State.FAILING : state,
        since,
        failure.map(it -> it.reason().toString()).orElse(""),
        server.certificateEnds());
  }

  /**
   * What a login or a probe found of a server.
   *
   * @param failure why nobody can log in there; empty if it works
   * @param wrongPassword whether it refused the searching account's password
   */
  public record Result(String server, Optional<Message> failure, boolean wrongPassword) {}

  /** Tells one listener of each result, on the thread of the login or probe. */
  public void onResult(Consumer<Result> listener) {
    this.listener = listener;
  }

  /** Connects to one of the {@link #servers}, binds and searches, as a login does. */
  public void probe(String url) {
    LdapServer server =
        servers.stream().filter(it -> it.url().toString().equals(url)).findFirst().orElseThrow();
    Steps steps = new Steps(url, clock);
    try (LDAPConnection connection = server.connect(steps)) {
      authenticator.probe(server.lease(connection), steps);
      listener.accept(new Result(url, Optional.empty(), false));
    } catch (LDAPException e) {
      tellFailure(server, steps, e);
    }
  }

  private void tellFailure(LdapServer server, Steps steps, LDAPException e) {
    listener.accept(
        new Result(
            server.url().toString(),
            Optional.of(Diagnosis.of(steps.kind(), e).reason()),
            e.getResultCode().equals(ResultCode.INVALID_CREDENTIALS)));
  }

  @Override
  public Verdict authenticate(LoginName name, Secret password) {
    if (!isFit(password)) {
      return new Verdict.Refused("the password is empty, too long or has a NUL in it");
    }
    for (LdapServer server : servers) {
      if (server.breaker().admits()) {
        Optional<Verdict> verdict = ask(server, name, password);
        if (verdict.isPresent()) {
          return verdict.get();
        }
      }
    }
    return unreachable();
  }

  @Override
  public Optional<Presence> find(LoginName name) {
    return search(
        lease ->
            authenticator
                .lookup()
                .find(lease, name)
                .<Presence>map(Present::new)
                .orElse(Missing.GONE));
  }

  @Override
  public Optional<Map<Account, Presence>> recheck(List<Account> accounts) {
    return search(
        lease -> {
          Map<Account, Presence> answers = new HashMap<>();
          for (Account account : accounts) {
            answers.put(account, authenticator.lookup().recheck(lease, account));
          }
          return answers;
        });
  }

  @Override
  public Optional<String> id() {
    return search(lease -> authenticator.lookup().directoryId(lease).orElse(""));
  }

  @Override
  public boolean seesGroups() {
    return authenticator.lookup().seesGroups();
  }

  @Override
  public boolean searchesAtLogin() {
    return authenticator.lookup().searchesAtLogin();
  }

  @Override
  public Optional<Role> role(Set<String> groups, Optional<Role> granted) {
    return authenticator.roles().highest(DnParser.parseAll(groups), granted);
  }

  @Override
  public boolean givesTenancy(Set<String> groups) {
    return authenticator.roles().gives(Role.TENANT, DnParser.parseAll(groups));
  }

  @Override
  public String settings() {
    return settings;
  }

  @Override
  public Set<String> grants() {
    return grants;
  }

  @Override
  public String address() {
    return base + " " + servers.stream().map(server -> server.url().toString()).sorted().toList();
  }

  /**
   * Runs searches at the first server that can answer them; empty if none can. A failure here does
   * not make logins pass that server by.
   */
  <T> Optional<T> search(LdapServer.Work<T> work) {
    for (LdapServer server : servers) {
      try {
        return Optional.of(server.call(new Steps(server.url().toString(), clock), work));
      } catch (LDAPException e) {
        log.debug("LDAP search failed server={} result={}", server.url(), e.getResultCode());
      }
    }
    return Optional.empty();
  }

  @Override
  public InstantSource clock() {
    return clock;
  }

  /** An empty password would be no authentication at all (RFC 4513, 5.1.2). */
  private static boolean isFit(Secret password) {
    return password.length() > 0
        && password.length() <= MAX_PASSWORD_BYTES
        && password.revealText().indexOf('\0') < 0;
  }

  private Optional<Verdict> ask(LdapServer server, LoginName name, Secret password) {
    Steps steps = new Steps(server.url().toString(), clock);
    try {
      Verdict verdict =
          server.call(
              steps, lease -> authenticator.judge(lease, name, Optional.of(password), steps));
      server.breaker().succeeded();
      listener.accept(new Result(server.url().toString(), Optional.empty(), false));
      return Optional.of(verdict);
    } catch (LDAPException e) {
      Diagnosis why = Diagnosis.of(steps.kind(), e);
      if (Diagnosis.isUnreachable(e)) {
        server.breaker().failed(why);
        tellFailure(server, steps, e);
        return Optional.empty();
      }
      server.breaker().succeeded();
      return Optional.of(
          new Verdict.Unable(
              Message.of("part-labelled", server.url(), why.reason()), why.remedy()));
    }
  }

  private Verdict unreachable() {
    List<Message> reasons = new ArrayList<>();
    Message remedy = Message.of("try-again-soon");
    for (LdapServer server : servers) {
      Optional<Diagnosis> failure = server.breaker().failure();
      if (failure.isPresent()) {
        reasons.add(Message.of("part-separated", server.url(), ": ", failure.get().reason()));
        remedy = failure.get().remedy();
      }
    }
    return new Verdict.Unreachable(Message.join("; ", reasons), remedy);
  }

  /**
   * Asks each server afresh and tells each step: all of them for the first that works, whether they
   * work for the others. Changes nothing, and the password, if given, is tried once.
   *
   * @param login whom to look for
   * @param password theirs; empty leaves that step out
   */
  public List<LdapStep> test(String login, Optional<Secret> password) {
    List<LdapStep> all = new ArrayList<>();
    boolean asked = false;
    for (LdapServer server : servers) {
      Steps steps = new Steps(server.url().toString(), clock);
      asked |= test(server, steps, asked ? Optional.empty() : Optional.of(login), password);
      all.addAll(steps.done());
    }
    return all;
  }

  /** Asks each server afresh whether it works, without looking for anybody. */
  public List<LdapStep> check() {
    List<LdapStep> all = new ArrayList<>();
    for (LdapServer server : servers) {
      Steps steps = new Steps(server.url().toString(), clock);
      test(server, steps, Optional.empty(), Optional.empty());
      all.addAll(steps.done());
    }
    return all;
  }

  private boolean test(
      LdapServer server, Steps steps, Optional<String> login, Optional<Secret> password) {
    try {
      server.reach(steps);
      try (LDAPConnection connection = server.connect(steps)) {
        if (login.isPresent()) {
          testLogin(server.lease(connection), login.get(), password, steps);
        }
      }
      return true;
    } catch (LDAPException e) {
      steps.failed(Diagnosis.of(steps.kind(), e));
      return !Diagnosis.isUnreachable(e);
    }
  }

  private void testLogin(Lease lease, String login, Optional<Secret> password, Steps steps)
      throws LDAPException {
    Optional<LoginName> name = LoginName.parse(login);
    if (name.isEmpty()) {
      steps.begin(Kind.SEARCH);
      steps.failed(new Diagnosis(Message.of("login-invalid"), Message.of("login-form")));
    } else if (password.filter(secret -> !isFit(secret)).isPresent()) {
      steps.begin(Kind.PASSWORD);
      steps.failed(
          new Diagnosis(Message.of("password-invalid"), Message.of("password-bytes-form")));
    } else {
      authenticator.judge(lease, name.get(), password, steps);
    }
  }

  /** Closes the connections; logins under way end on theirs. */
  @Override
  public void close() {
    servers.forEach(LdapServer::close);
  }
}
