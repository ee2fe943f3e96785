package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchResultEntry;
import community.cloudy.auth.DirectoryState;
import community.cloudy.auth.LdapEntry;
import community.cloudy.auth.LoginName;
import community.cloudy.auth.Refusal;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Verdict;
import community.cloudy.auth.ldap.LdapStep.Kind;
import community.cloudy.base.Message;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds people in a directory, checks their passwords and gives them roles. Thread-safe. */
final class EntryAuthenticator {
  private static final Logger log = LoggerFactory.getLogger(EntryAuthenticator.class);
  private static final Set<ResultCode> REJECTIONS =
      Set.of(
          ResultCode.INVALID_CREDENTIALS,
          ResultCode.NO_SUCH_OBJECT,
          ResultCode.INVALID_DN_SYNTAX,
          ResultCode.INAPPROPRIATE_AUTHENTICATION,
          ResultCode.INSUFFICIENT_ACCESS_RIGHTS,
          ResultCode.UNWILLING_TO_PERFORM,
          ResultCode.CONSTRAINT_VIOLATION);

  private final LdapConfig config;
  private final Roles roles;
  private final GroupSearch groups;
  private final InstantSource clock;
  private final EntryLookup lookup;

  EntryAuthenticator(LdapConfig config, Roles roles, InstantSource clock) {
    this.clock = clock;
    this.config = config;
    this.roles = roles;
    this.groups = new GroupSearch(config.groupBase().orElse(config.base()));
    lookup = new EntryLookup(config, this);
  }

  EntryLookup lookup() {
    return lookup;
  }

  /**
   * A person's entry.
   *
   * @param dn its name
   * @param login the name to know them by
   * @param uids their names in groups that hold names, not DNs
   * @param display their full name
   * @param memberOf groups the entry itself names
   * @param gid the number of their primary group, which need not list them
   * @param primarySid the same in Active Directory: that group's SID, in hexadecimal
   */
  record Found(
      DN dn,
      String login,
      Set<String> uids,
      String display,
      List<String> memberOf,
      Optional<String> gid,
      Optional<String> primarySid) {}

  /**
   * Judges a login and a password. Without a password, finds out all the rest.
   *
   * @throws LDAPException if the server did not answer or could not judge
   */
  Verdict judge(Lease lease, LoginName name, Optional<Secret> password, Steps steps)
      throws LDAPException {
    return config.users() instanceof UserMatch.ByDn direct
        ? judgeDirectly(direct.dn(name), lease, name, password, steps)
        : search(lease, name, password, steps);
  }

  /** Does as much of a login as needs no person, and throws if no login could succeed. */
  void probe(Lease lease, Steps steps) throws LDAPException {
    steps.begin(Kind.SEARCH);
    if (config.users() instanceof UserMatch.ByFilter match) {
      var unused =
          lease.below(
              config.base(),
              match.filter(LoginName.parse("cloudy-health").orElseThrow()),
              2,
              "1.1");
      return;
    }
    try {
      var unused = lease.entry(DN.NULL_DN, "1.1");
    } catch (LDAPException e) {
      // People bind as themselves here, so the server may refuse everybody else.
      if (Diagnosis.isUnreachable(e)) {
        throw e;
      }
    }
  }

  private Verdict search(Lease lease, LoginName name, Optional<Secret> password, Steps steps)
      throws LDAPException {
    steps.begin(Kind.SEARCH);
    UserMatch.ByFilter match = (UserMatch.ByFilter) config.users();
    List<SearchResultEntry> found = lease.below(config.base(), match.filter(name), 2, attributes());
    if (found.size() != 1) {
      if (password.isPresent()) {
        pretend(lease);
      }
      return found.isEmpty()
          ? refused(
                  steps,
                  Message.of("ldap-nobody-found", match.filter(name)),
                  Message.of("ldap-check-filter"))
              .asMissing()
          : refused(
              steps,
              Message.of("ldap-several-found", match.filter(name)),
              Message.of("ldap-narrow-filter"));
    }
    SearchResultEntry entry = found.get(0);
    steps.ok(entry.getDN());
    DN dn = entry.getParsedDN();
    Optional<Verdict> no = check(lease, dn, password, steps);
    return no.isPresent() ? no.get() : admitted(lease, entry, name, password, steps);
  }

  boolean isDisabled(SearchResultEntry entry) {
    return DisabledEntry.is(entry, clock.instant());
  }

  private Verdict admitted(
      Lease lease, SearchResultEntry entry, LoginName name, Optional<Secret> password, Steps steps)
      throws LDAPException {
    if (isDisabled(entry)) {
      Refusal why = Refusal.DISABLED;
      steps.begin(Kind.PASSWORD);
      steps.failed(new Diagnosis(Message.uncoded(why.reason()), Message.uncoded(why.remedy())));
      return new Verdict.Refused(why.reason(), Optional.of(why));
    }
    return rank(
        lease, found(entry.getParsedDN(), entry, name), Optional.of(entry), name, password, steps);
  }

  /** Without a searching account, notes which groups a recheck will not see. */
  private LdapEntry afterLogin(
      Lease lease,
      Found person,
      Optional<SearchResultEntry> read,
      LoginName name,
      Set<String> groups)
      throws LDAPException {
    if (read.isEmpty()) {
      DirectoryState state =
          new DirectoryState(
              EntryLookup.parentOf(person.dn()),
              groups,
              groups,
              PasswordStamps.NONE,
              Optional.empty());
      return new LdapEntry(
          person.login(),
          name.text(),
          Set.of(person.login()),
          Set.of(),
          false,
          person.display(),
          "",
          state);
    }
    SearchResultEntry entry = read.get();
    if (lookup.seesGroups()) {
      return lookup.identify(lease, entry, person, name, true, lookup.state(lease, entry, groups));
    }
    Optional<SearchResultEntry> anonymous = lookup.withoutPassword(lease, entry);
    DirectoryState searched =
        anonymous.isPresent()
            ? lookup.searched(lease, anonymous.get(), found(person.dn(), anonymous.get(), name))
            : lookup.state(lease, entry, Set.of());
    return lookup.identify(
        lease, entry, person, name, anonymous.isPresent(), searched.withHidden(groups));
  }

  private Verdict judgeDirectly(
      DN dn, Lease lease, LoginName name, Optional<Secret> password, Steps steps)
      throws LDAPException {
    Optional<Verdict> no = check(lease, dn, password, steps);
    if (no.isPresent()) {
      return no.get();
    }
    steps.begin(Kind.SEARCH);
    Optional<SearchResultEntry> entry = lease.entry(dn, attributes());
    if (entry.isEmpty() && isBlind(password)) {
      return unknown(steps, dn + "; the user's password is needed to check that this entry exists");
    }
    if (entry.isEmpty() && password.isEmpty()) {
      return refused(steps, Message.of("ldap-entry-missing", dn), Message.of("ldap-check-user-dn"));
    }
    steps.ok(dn.toString());
    if (entry.isPresent()) {
      return admitted(lease, entry.get(), name, password, steps);
    }
    return rank(
        lease,
        new Found(
            dn,
            name.text(),
            Set.of(name.text()),
            name.text(),
            List.of(),
            Optional.empty(),
            Optional.empty()),
        Optional.empty(),
        name,
        password,
        steps);
  }

  /**
   * Tells whether nobody looks here whom the directory knows: what people may read themselves does
   * not show then, and may well be all that is needed.
   */
  private boolean isBlind(Optional<Secret> password) {
    return password.isEmpty() && config.account().isEmpty();
  }

  private static Verdict unknown(Steps steps, String what) {
    steps.ok(what);
    return new Verdict.Refused(what);
  }

  /** Checks the password, and is the searching account afterwards where there is one. */
  private Optional<Verdict> check(Lease lease, DN dn, Optional<Secret> password, Steps steps)
      throws LDAPException {
    if (password.isEmpty()) {
      return Optional.empty();
    }
    steps.begin(Kind.PASSWORD);
    LDAPResult answer = answer(lease, dn, password.get());
    Optional<Refusal> refusal = BindResponse.refusal(answer);
    if (refusal.isPresent()) {
      boolean taken = answer.getResultCode().equals(ResultCode.SUCCESS);
      Message why =
          Message.of(
              "part-joined",
              Message.uncoded(refusal.get().reason()),
              taken ? "" : ": " + Diagnosis.words(answer));
      steps.failed(new Diagnosis(why, Message.uncoded(refusal.get().remedy())));
      return Optional.of(new Verdict.Refused(why.toString(), refusal));
    }
    if (!answer.getResultCode().equals(ResultCode.SUCCESS)) {
      return Optional.of(
          refused(
              steps,
              Message.of("ldap-password-refused", Diagnosis.words(answer)),
              Message.of("ldap-check-password")));
    }
    steps.ok("accepted");
    // Without an account to search with, people read their groups themselves.
    if (config.account().isPresent()) {
      lease.revert();
    }
    return Optional.empty();
  }

  private static LDAPResult answer(Lease lease, DN dn, Secret password) throws LDAPException {
    try {
      return lease.bindAs(dn, password);
    } catch (LDAPException e) {
      if (!REJECTIONS.contains(e.getResultCode())) {
        throw e;
      }
      return e.toLDAPResult();
    }
  }

  /** Binds as nobody who is there, so that the time does not tell that nobody was found. */
  private void pretend(Lease lease) throws LDAPException {
    DN nobody = new DN(new RDN("cn", "cloudy-nobody"), new DN(config.base()));
    try {
      lease.bindAs(nobody, Secret.of("not a password"));
    } catch (LDAPException e) {
      if (Diagnosis.isUnreachable(e)) {
        throw e;
      }
    }
  }

  private Verdict rank(
      Lease lease,
      Found person,
      Optional<SearchResultEntry> entry,
      LoginName name,
      Optional<Secret> password,
      Steps steps)
      throws LDAPException {
    steps.begin(Kind.GROUPS);
    GroupSearch.Membership membership;
    try {
      membership = groups(lease, person, true);
    } catch (LDAPException e) {
      if (Diagnosis.isUnreachable(e) || !isBlind(password)) {
        throw e;
      }
      return unknown(steps, "the user's password is needed to read the groups");
    }
    steps.ok(membership.describe());
    steps.begin(Kind.ROLE);
    Optional<Role> role = roles.highest(membership.groups());
    boolean mayBeHigher =
        isBlind(password) && roles.needGroups() && !role.equals(Optional.of(Role.ADMIN));
    LdapEntry identified = afterLogin(lease, person, entry, name, membership.names());
    String more = mayBeHigher ? "; more groups may be visible with the user's password" : "";
    if (role.isPresent() || mayBeHigher) {
      steps.ok(role.map(Role::word).orElse("no visible group has a role") + more);
    } else if (roles.groups().values().stream().allMatch(Set::isEmpty)) {
      steps.ok("none, which is enough for the web proxy; cloudy user role gives one");
    } else {
      steps.failed(new Diagnosis(Message.of("ldap-no-role"), Message.of("ldap-give-role")));
    }
    return new Verdict.Accepted(identified, role);
  }

  /**
   * Finds the groups, also where no role needs them, for services have rules for groups. Where no
   * role does, or the search need not see all, a directory that refuses it keeps nobody out.
   */
  GroupSearch.Membership groups(Lease lease, Found person, boolean mustSeeAll)
      throws LDAPException {
    try {
      return groups.of(lease, person);
    } catch (LDAPException e) {
      if ((mustSeeAll && roles.needGroups()) || Diagnosis.isUnreachable(e)) {
        throw e;
      }
      log.debug(
          "Groups cannot be searched login={} reason={}",
          person.login(),
          Diagnosis.of(Kind.GROUPS, e).reason());
      return GroupSearch.namedBy(person);
    }
  }

  Roles roles() {
    return roles;
  }

  String[] attributes() {
    return Stream.concat(
            Stream.of(
                config.users().attribute(),
                "uid",
                "cn",
                "displayName",
                "memberOf",
                "gidNumber",
                "objectSid",
                "primaryGroupID",
                "mail"),
            Stream.of(
                    EntryLookup.UUID_ATTRIBUTES,
                    DisabledEntry.ATTRIBUTES,
                    PasswordStamps.ATTRIBUTES)
                .flatMap(List::stream))
        .toArray(String[]::new);
  }

  Found found(DN dn, SearchResultEntry entry, LoginName name) {
    String login =
        values(entry, config.users().attribute())
            .flatMap(value -> LoginName.parse(value).stream())
            .map(LoginName::text)
            .reduce((first, other) -> other.equals(name.text()) ? other : first)
            .orElse(name.text());
    Set<String> uids =
        Set.copyOf(Stream.concat(values(entry, "uid"), Stream.of(login)).limit(8).toList());
    String display =
        Stream.concat(values(entry, "displayName"), values(entry, "cn"))
            .filter(text -> !text.isBlank())
            .findFirst()
            .orElse(login);
    return new Found(
        dn,
        login,
        uids,
        display,
        values(entry, "memberOf").toList(),
        values(entry, "gidNumber").findFirst(),
        GroupSearch.primarySid(entry));
  }

  static Stream<String> values(SearchResultEntry entry, String attribute) {
    String[] values = entry.getAttributeValues(attribute);
    return values == null ? Stream.empty() : Arrays.stream(values);
  }

  private static Verdict.Refused refused(Steps steps, Message reason, Message remedy) {
    Diagnosis why = new Diagnosis(reason, remedy);
    steps.failed(why);
    return new Verdict.Refused(why.reason().toString());
  }
}
