package community.cloudy.agent.people;

import community.cloudy.agent.config.AuthConfig;
import community.cloudy.auth.Account;
import community.cloudy.auth.AccountService;
import community.cloudy.auth.AuditLog;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.Devices;
import community.cloudy.auth.FactorRules;
import community.cloudy.auth.Factors;
import community.cloudy.auth.Invites;
import community.cloudy.auth.LocalUsers;
import community.cloudy.auth.Login;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.OfflineCache;
import community.cloudy.auth.PasswordHash;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Sessions;
import community.cloudy.auth.SignIn;
import community.cloudy.auth.Throttle;
import community.cloudy.auth.Tokens;
import community.cloudy.auth.ldap.Directory;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.auth.ldap.Roles;
import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.ClosedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Everything a node knows about people, kept in one private folder.
 *
 * @param folder where
 * @param users those it knows by itself
 * @param directory the community's; empty where none is configured
 * @param login lets people in by password
 * @param sessions who is in
 * @param tokens what lets scripts in
 * @param invites what lets people have an account
 * @param signIn lets people have a session, with a second factor if they have one
 * @param rules their second factors
 * @param devices what lets their programs pass the front door
 * @param audit what people did
 * @param accounts adds, changes and ends accounts with all that they hold
 */
public record People(
    Path folder,
    LocalUsers users,
    Optional<Directory> directory,
    Login login,
    Sessions sessions,
    Tokens tokens,
    Invites invites,
    SignIn signIn,
    FactorRules rules,
    Devices devices,
    AuditLog audit,
    AccountService accounts)
    implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Without one of these, a lock or a second factor might be passed over. */
  private static final List<String> RESTRICTING =
      List.of("users", "accounts", "factors", "factor-rules");

  private static final List<String> ADMITTING =
      List.of("tokens", "devices", "invites", "backup-codes", "sessions", "remembered", "offline");

  /** Puts the parts together, with the accounts that are in {@code folder}. */
  public People(
      Path folder,
      LocalUsers users,
      Optional<Directory> directory,
      Login login,
      Sessions sessions,
      Tokens tokens,
      Invites invites,
      SignIn signIn,
      FactorRules rules,
      Devices devices,
      AuditLog audit) {
    this(
        folder,
        users,
        directory,
        login,
        sessions,
        tokens,
        invites,
        signIn,
        rules,
        devices,
        audit,
        AccountService.open(
            folder.resolve("accounts"), directory, signIn, sessions, tokens, invites));
  }

  /**
   * Opens what is in {@code folder}, which is made where there is none.
   *
   * @throws community.cloudy.auth.AuthException if a file there is damaged or cannot be used
   */
  public static People open(
      AuthConfig config, Path folder, InstantSource clock, SecureRandom random) {
    return open(config, folder, clock, clock, random);
  }

  /**
   * Opens it in the same way.
   *
   * @param clock the time of day, which may be set
   * @param running goes on as time does, whatever happens to {@code clock}
   */
  public static People open(
      AuthConfig config,
      Path folder,
      InstantSource clock,
      InstantSource running,
      SecureRandom random) {
    try {
      return open(config, folder, clock, running, random, new PasswordHash(random, PATIENCE));
    } catch (AuthException e) {
      // Only its reader can tell that a line is malformed.
      ClosedFiles.close(e.damagedFile().filter(it -> !ClosedFiles.has(it)).orElseThrow(() -> e));
      LoggerFactory.getLogger(People.class).error("{}", e.getMessage());
      return open(config, folder, clock, running, random);
    }
  }

  /** Opens another node's accounts in {@code other}. They share only the hasher with these. */
  public People openImported(Path other) {
    AuthConfig local =
        new AuthConfig(
            Optional.empty(),
            Optional.empty(),
            new Roles(Map.of()),
            Sessions.Limits.DEFAULT,
            false);
    return open(
        local,
        other,
        InstantSource.system(),
        InstantSource.system(),
        new SecureRandom(),
        login.hasher());
  }

  static People open(
      AuthConfig config,
      Path folder,
      InstantSource clock,
      InstantSource running,
      SecureRandom random,
      PasswordHash hash) {
    try {
      SafeFile.createFolder(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }

    Optional<Path> damaged =
        RESTRICTING.stream()
            .flatMap(it -> ClosedFiles.damagedIn(folder.resolve(it)).stream())
            .findFirst();
    damaged.ifPresent(
        cause ->
            Stream.concat(RESTRICTING.stream(), ADMITTING.stream())
                .forEach(it -> ClosedFiles.close(folder.resolve(it), cause)));
    AuditLog audit = new AuditLog(folder.resolve("audit.jsonl"), clock);
    LocalUsers users = LocalUsers.open(folder.resolve("users"), hash, clock, random);
    Tokens tokens = Tokens.open(folder.resolve("tokens"), clock, random);
    OfflineCache offline =
        OfflineCache.open(
            folder.resolve("offline"),
            config.ldap().map(it -> it.origin(config.roles())).orElse(""),
            Duration.ofDays(config.ldap().map(LdapConfig::offlineDays).orElse(0)),
            hash,
            clock,
            random);
    Optional<Directory> directory =
        config
            .ldap()
            .filter(any -> damaged.isEmpty())
            .map(ldap -> Directory.open(ldap, config.roles(), running));
    Login login = Login.of(new Throttle(running), users, directory, offline, hash, audit);
    FactorRules rules =
        new FactorRules(
            folder.resolve("factor-rules"),
            new Factors(folder.resolve("factors"), clock, running, random),
            clock);
    Devices devices = Devices.open(folder.resolve("devices"), clock, random);
    return new People(
        folder,
        users,
        directory,
        login,
        Sessions.open(folder.resolve("sessions"), config.sessions(), clock, running, random),
        tokens,
        Invites.open(folder.resolve("invites"), users, clock, random),
        new SignIn(login, users, rules, devices, audit, running, random),
        rules,
        devices,
        audit);
  }

  /**
   * Gives somebody the account that they were invited to, or another password for theirs, which
   * logs them out.
   *
   * @throws community.cloudy.auth.AuthException as {@link AccountService#welcome}
   */
  public void welcome(Secret code, String name, Secret password) {
    FirstAdmin.forget(this, accounts.welcome(code, name, password));
  }

  /** Checks somebody's own password; that of a namesake does not count. */
  public LoginResult confirmPassword(String own, Secret password, Optional<InetAddress> from) {
    String typed = accounts.names().owner(own).map(Account::typed).orElse(own);
    LoginResult result = login.attempt(typed, password, from);
    return result instanceof LoginResult.Accepted accepted && !accepted.person().login().equals(own)
        ? new LoginResult.Rejected()
        : result;
  }

  /** Ends a remembered browser or a device password, as {@link Devices#revoke} does. */
  public void revokeDevice(String owner, String name) {
    if (!sessions.forget(owner, name)) {
      devices.revoke(owner, name);
    }
  }

  /** Names whom other settings would lock out; may ask LDAP. */
  public Optional<Message> lockouts(AuthConfig next) {
    try {
      return next.lockouts(folder);
    } catch (AuthException e) {
      // A damaged file is an issue of its own.
      return Optional.empty();
    }
  }

  /** Lets go of the directory's connections, and keeps who is logged in for the next start. */
  @Override
  public void close() {
    accounts.close();
    sessions.close();
    directory.ifPresent(Directory::close);
  }
}
