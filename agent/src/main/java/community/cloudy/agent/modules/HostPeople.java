package community.cloudy.agent.modules;

import community.cloudy.auth.Account;
import community.cloudy.auth.AccountNames;
import community.cloudy.auth.AuthException;
import community.cloudy.auth.Factors;
import community.cloudy.auth.Family;
import community.cloudy.auth.Invites;
import community.cloudy.auth.LocalUsers;
import community.cloudy.auth.Login;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.ldap.Directory;
import community.cloudy.auth.ldap.LdapConfig;
import community.cloudy.auth.ldap.LdapUrl;
import community.cloudy.auth.ldap.UserMatch;
import community.cloudy.containers.stores.Imported;
import community.cloudy.services.spi.AccountReference;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.People;
import community.cloudy.services.spi.SelfService;
import community.cloudy.services.spi.SiteDirectory;
import community.cloudy.services.spi.carry.PortableAccounts;
import community.cloudy.services.spi.settings.PersonName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Lets modules ask the node's own login; their groups are the directory's, and the word for their
 * role.
 */
public record HostPeople(community.cloudy.agent.people.People people, Optional<LdapConfig> ldap)
    implements People, PortableAccounts {
  private static final String FRIEND = "friend";

  /** Services know no search, so the entry is taken to lie right below the base. */
  @Override
  public Optional<Directory> directory() {
    return ldap.map(
        config -> {
          LdapUrl server = config.servers().get(0);
          Directory.Security security =
              server.tls()
                  ? Directory.Security.TLS
                  : config.security().startTls()
                      ? Directory.Security.STARTTLS
                      : Directory.Security.PLAIN;
          String entry =
              config.users() instanceof UserMatch.ByDn direct
                  ? direct.pattern()
                  : config.users().attribute() + "={user}," + config.base();
          return new Directory(server.host() + ":" + server.port(), security, entry);
        });
  }

  @Override
  public Login login(String name, String password, String from) {
    return told(people.login().identify(name, Secret.of(password), address(from)), this::known);
  }

  private Login known(LoginResult.Accepted accepted) {
    Person person = accepted.person();
    Account account = names().owner(person.login()).orElseThrow();
    Family family = people.accounts().family();
    return new Known(
        person.login(),
        account.state() == Account.State.ACTIVE && family.hasRole(account)
            ? groupsAtSites(account, person.role())
            : account.directory().names(),
        person.means() == Person.Means.LDAP_OFFLINE,
        account.aliases(),
        account.origin() == Account.Origin.LDAP || family.includes(account));
  }

  private static Set<String> groups(Role role, Set<String> units) {
    Set<String> groups = new HashSet<>(units);
    groups.add(role.word());
    return groups;
  }

  @Override
  public Login enter(String name, String password, String from) {
    return enter(name, password, from, Optional.empty());
  }

  @Override
  public Login enter(String name, String password, String from, Optional<String> before) {
    return entered(
        people.signIn().byPassword(name, Secret.of(password), address(from)), from, before);
  }

  @Override
  public Login confirm(String ticket, String code, String from, Optional<String> before) {
    return entered(people.signIn().byCode(Secret.of(ticket), code, from), from, before);
  }

  @Override
  public Optional<String> challenge() {
    Factors factors = people.rules().factors();
    return factors.hasPasskeys() ? Optional.of(factors.challenge()) : Optional.empty();
  }

  @Override
  public Login enterByPasskey(String ticket, String answer, String from, Optional<String> before) {
    return entered(
        people.signIn().byPasskey(Optional.of(Secret.of(ticket)), answer, from), from, before);
  }

  @Override
  public Optional<Visitor> device(String password) {
    return people
        .accounts()
        .device(Secret.of(password))
        .flatMap(who -> visitor(who, Instant.EPOCH));
  }

  private Login entered(LoginResult result, String from, Optional<String> before) {
    return told(
        result,
        accepted ->
            new Entered(
                people
                    .sessions()
                    .openAfter(before.map(Secret::of), accepted.person(), from)
                    .id()
                    .revealText()));
  }

  @Override
  public Login welcome(String code, String name, String password, String from) {
    try {
      people.welcome(Secret.of(code), name, Secret.of(password));
      return enter(name, password, from);
    } catch (AuthException e) {
      return switch (e.reason()) {
        case NOT_FOUND -> new Unwelcome(Unwelcome.Part.CODE);
        case EXISTS, FORBIDDEN -> new Unwelcome(Unwelcome.Part.NAME);
        case INVALID ->
            new Unwelcome(
                LocalUsers.isName(AccountNames.username(name))
                    ? Unwelcome.Part.PASSWORD
                    : Unwelcome.Part.NAME);
        default -> new Unavailable(String.valueOf(e.getMessage()));
      };
    }
  }

  @Override
  public Optional<Visitor> visitor(String session) {
    return people
        .sessions()
        .findForApps(Secret.of(session))
        .flatMap(found -> visitor(found.person(), found.opened()));
  }

  /** Returns somebody as rules see them; empty unless they have an active account. */
  public Optional<Visitor> visitor(Person shown, Instant since) {
    return people
        .accounts()
        .current(shown)
        .flatMap(
            person ->
                names()
                    .owner(person.login())
                    .map(
                        account ->
                            new Visitor(
                                person.login(),
                                person.display(),
                                groupsAtSites(account, person.role()),
                                since,
                                id(account))));
  }

  /**
   * The account says who is of the household, because a session or device may be older than its
   * role. A guest who is hosted has both words; higher roles include them. A friend has that word
   * in place of guest.
   */
  private Set<String> groupsAtSites(Account account, Role shown) {
    Set<String> units = account.directory().names();
    if (account.role() == Role.TENANT) {
      return groups(Role.TENANT, units);
    }
    if (shown.includes(Role.VIEWER)) {
      return groups(shown, units);
    }
    Set<String> groups = new HashSet<>(units);
    groups.add(people.accounts().family().includes(account) ? Role.GUEST.word() : FRIEND);
    return people.accounts().isTenant(account) ? groups(Role.TENANT, groups) : groups;
  }

  private AccountId id(Account account) {
    return new AccountId(
        account.sharedId(),
        account.origin() == Account.Origin.LOCAL,
        names().ids(account),
        account.aliases());
  }

  private AccountNames names() {
    return people.accounts().names();
  }

  @Override
  public String reference(String typed) {
    String name = AccountNames.fold(typed);
    return AccountReference.parse(name).isPresent()
        ? name
        : names().resolve(name).map(HostPeople::shortest).orElse(name);
  }

  @Override
  public String display(String stored) {
    return AccountReference.parse(stored)
        .map(reference -> names().withId(reference.id()))
        .orElseGet(() -> names().owner(stored))
        .map(HostPeople::shortest)
        .orElse(stored);
  }

  /** Returns the bare login if a rule can hold it and nobody else may be meant by it. */
  private static String shortest(Account account) {
    return account.state() != Account.State.REMOVED && fitsRule(account.login())
        ? account.login()
        : new AccountReference(account.login(), account.sharedId()).text();
  }

  private static boolean fitsRule(String login) {
    try {
      return AccountReference.parse(new PersonName(login).text()).isEmpty();
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public String portable(String stored) {
    if (AccountReference.parse(stored).isPresent()) {
      return stored;
    }
    String id =
        names()
            .linkedOwner(stored)
            .map(Account::sharedId)
            .orElseGet(() -> names().idOfName(stored));
    return new AccountReference(stored, id).text();
  }

  @Override
  public Optional<String> unknownLogin(String stored) {
    Optional<AccountReference> reference = AccountReference.parse(stored);
    String login = reference.map(AccountReference::label).orElse(stored);
    // Any other reference is to an account, here or at another node.
    boolean isByName = reference.stream().allMatch(it -> it.id().equals(names().idOfName(login)));
    return isByName && names().owner(login).isEmpty() ? Optional.of(login) : Optional.empty();
  }

  @Override
  public List<Visitor> directoryAccounts() {
    return active(Account.Origin.LDAP);
  }

  @Override
  public List<Visitor> restrictedAccounts() {
    return people.accounts().restricted().stream()
        .map(it -> new Visitor(it.login(), "", it.directory().names(), Instant.EPOCH, id(it)))
        .toList();
  }

  @Override
  public List<Visitor> localAccounts() {
    return active(Account.Origin.LOCAL);
  }

  @Override
  public String export(Set<String> ids) {
    return ImportedAccounts.text(people.accounts().export(ids));
  }

  @Override
  public Imported imported(Path folder) {
    return new ImportedAccounts(this, folder);
  }

  private List<Visitor> active(Account.Origin origin) {
    return people.accounts().list().stream()
        .filter(it -> it.origin() == origin)
        .flatMap(it -> asVisitor(it).stream())
        .toList();
  }

  /** Returns an account as rules would see it after a login; empty unless it is active. */
  public Optional<Visitor> asVisitor(Account account) {
    return Optional.of(account)
        .filter(it -> it.state() == Account.State.ACTIVE)
        .map(
            it -> new Visitor(it.login(), "", groupsAtSites(it, it.role()), Instant.EPOCH, id(it)));
  }

  /** Tells whether a private site would admit an account that has no role. */
  boolean isAdmittedAsFriend(Account account, SiteDirectory sites) {
    Set<String> groups = new HashSet<>(account.directory().names());
    groups.add(FRIEND);
    Visitor who = new Visitor(account.login(), "", groups, Instant.EPOCH, id(account));
    return !sites.publicSites().containsAll(sites.sitesOf(who));
  }

  @Override
  public Optional<String> directoryId() {
    return names().directoryId();
  }

  @Override
  public Friend inviteFriend(String name, String by) {
    // Never the directory's: a first name may well be a stranger's login there.
    Optional<Account> known =
        names()
            .owner(people.accounts().localLogin(name))
            .filter(it -> it.origin() == Account.Origin.LOCAL && it.state() == Account.State.ACTIVE)
            .filter(people.accounts().family()::isFriend);
    String login = known.orElseGet(() -> people.accounts().addFriend(name)).login();
    // A repeated request gets another code, because the first answer may be lost.
    boolean needsCode =
        known.isEmpty()
            || people.invites().list().stream()
                .anyMatch(it -> it.login().equals(Optional.of(login)));
    Optional<Invites.Made> made =
        Optional.of(login)
            .filter(any -> needsCode)
            .map(it -> people.invites().create(it, Optional.empty(), issuer(by)));
    return new Friend(
        login, made.map(it -> it.code().revealText()), made.map(it -> it.invite().expires()));
  }

  /** Modules know their caller by a signature, which has no blanks or accents. */
  private String issuer(String signature) {
    return people.accounts().list().stream()
        .filter(it -> it.role() == Role.ADMIN)
        .map(Account::login)
        .filter(it -> it.replaceAll("[^!-~]", "_").equals(signature))
        .findFirst()
        .orElse(signature);
  }

  @Override
  public Optional<Visitor> visitorOf(String login) {
    return names().owner(login).flatMap(this::asVisitor);
  }

  @Override
  public long withdrawals(String login) {
    return people.accounts().withdrawals().of(login);
  }

  @Override
  public void openedApp(Visitor who) {
    people.accounts().visitors().add(who.login());
  }

  @Override
  public void leave(String session) {
    people.sessions().close(Secret.of(session));
  }

  @Override
  public void leaveDevice(String session) {
    people.sessions().closeDevice(Secret.of(session));
  }

  @Override
  public Optional<SelfService> selfService() {
    return Optional.of(new HostSelfService(people));
  }

  @Override
  public ModuleContext.Cancellable onLeave(Runnable listener) {
    return people.sessions().onClose(listener)::run;
  }

  private static Login told(LoginResult result, Function<LoginResult.Accepted, Login> welcome) {
    if (result instanceof LoginResult.Accepted accepted) {
      return welcome.apply(accepted);
    } else if (result instanceof LoginResult.Challenged challenged) {
      return new Challenged(
          challenged.ticket().revealText(), challenged.kinds().contains(Factors.Kind.CODE));
    } else if (result instanceof LoginResult.Throttled throttled) {
      return new Unavailable("too many wrong passwords", Optional.of(throttled.delay()));
    } else if (result instanceof LoginResult.Unavailable unavailable) {
      return new Unavailable(unavailable.reason());
    }
    return new Refused();
  }

  /** A name is not resolved. */
  static Optional<InetAddress> address(String from) {
    try {
      return from.matches("[0-9A-Fa-f:.]{2,45}")
          ? Optional.of(InetAddress.getByName(from))
          : Optional.empty();
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }
}
