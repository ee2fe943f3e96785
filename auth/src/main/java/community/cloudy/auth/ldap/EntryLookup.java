package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchResultEntry;
import community.cloudy.auth.Account;
import community.cloudy.auth.DirectoryState;
import community.cloudy.auth.LdapEntry;
import community.cloudy.auth.LoginName;
import community.cloudy.auth.UserDirectory;
import community.cloudy.auth.UserDirectory.Missing;
import community.cloudy.auth.UserDirectory.Presence;
import community.cloudy.auth.UserDirectory.Present;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds and identifies people's LDAP entries without their passwords. Thread-safe. */
final class EntryLookup {
  /** RFC 4530's attribute, then those of Active Directory and of 389 Directory Server. */
  static final List<String> UUID_ATTRIBUTES = List.of("entryUUID", "objectGUID", "nsUniqueId");

  private static final int MAX_UUID_BYTES = 64;
  private static final int MAX_LOGINS = 16;

  private final LdapConfig config;
  private final EntryAuthenticator authenticator;
  private final PasswordStamps stamps = new PasswordStamps();

  EntryLookup(LdapConfig config, EntryAuthenticator authenticator) {
    this.config = config;
    this.authenticator = authenticator;
  }

  boolean seesGroups() {
    return config.account().isPresent();
  }

  boolean searchesAtLogin() {
    return config.users() instanceof UserMatch.ByFilter;
  }

  /** Returns the one entry that {@code name} logs in to. */
  Optional<LdapEntry> find(Lease lease, LoginName name) throws LDAPException {
    List<SearchResultEntry> found = search(lease, name);
    if (found.size() != 1) {
      return Optional.empty();
    }
    return Optional.of(read(lease, found.get(0), name));
  }

  /** Looks for an account's entry, under a new name if it was renamed. */
  Presence recheck(Lease lease, Account account) throws LDAPException {
    Presence usual = recheck(lease, account, new LoginName(account.typed()));
    if (usual instanceof Present || usual == Missing.UNKNOWN) {
      return usual;
    } else if (usual == Missing.GONE && !searchesAtLogin() && !account.visible()) {
      // A server answers "no such entry" for what it hides, too.
      return Missing.UNKNOWN;
    }
    for (SearchResultEntry entry :
        lease.below(config.base(), identifying(account), 2, authenticator.attributes())) {
      if (account.uuids().isEmpty()) {
        return Missing.UNKNOWN;
      }
      for (LoginName name : logins(entry)) {
        Presence renamed = recheck(lease, account, name);
        if (renamed instanceof Present || renamed == Missing.UNKNOWN) {
          return renamed;
        }
      }
    }
    return usual;
  }

  private Presence recheck(Lease lease, Account account, LoginName name) throws LDAPException {
    List<SearchResultEntry> found = search(lease, name);
    if (found.size() != 1) {
      return found.isEmpty() ? Missing.GONE : Missing.UNKNOWN;
    }
    if (authenticator.isDisabled(found.get(0))) {
      return Missing.GONE;
    }
    LdapEntry entry = read(lease, found.get(0), name);
    return entry.belongsTo(account) ? new Present(entry) : new UserDirectory.Replaced(entry);
  }

  private Filter identifying(Account account) throws LDAPException {
    return account.uuids().isEmpty()
        ? Filter.createEqualityFilter(config.users().attribute(), account.typed())
        : Filter.create("(|" + String.join("", account.uuids()) + ")");
  }

  private LdapEntry read(Lease lease, SearchResultEntry entry, LoginName name)
      throws LDAPException {
    EntryAuthenticator.Found person = authenticator.found(entry.getParsedDN(), entry, name);
    return identify(lease, entry, person, name, true, searched(lease, entry, person));
  }

  /** Returns what the searching account, or nobody, sees of an entry. */
  DirectoryState searched(Lease lease, SearchResultEntry entry, EntryAuthenticator.Found person)
      throws LDAPException {
    return state(lease, entry, authenticator.groups(lease, person, seesGroups()).names());
  }

  DirectoryState state(Lease lease, SearchResultEntry entry, Set<String> groups)
      throws LDAPException {
    return new DirectoryState(
        parentOf(entry.getParsedDN()),
        groups,
        Set.of(),
        stamps.of(lease, entry),
        DisabledEntry.expiry(entry));
  }

  static String parentOf(DN dn) {
    return Objects.requireNonNullElse(dn.getParentString(), "");
  }

  /**
   * Identifies an entry. Its other logins count only if they find it alone, because people can
   * often edit their own entry and could add somebody else's name.
   */
  LdapEntry identify(
      Lease lease,
      SearchResultEntry entry,
      EntryAuthenticator.Found person,
      LoginName typed,
      boolean visible,
      DirectoryState state)
      throws LDAPException {
    String login = person.login();
    Set<String> logins = new HashSet<>(Set.of(login));
    for (LoginName other : logins(entry)) {
      if (!other.text().equals(login)) {
        List<SearchResultEntry> found = search(lease, other);
        if (found.size() == 1 && found.get(0).getParsedDN().equals(entry.getParsedDN())) {
          logins.add(other.text());
        }
      }
    }
    return new LdapEntry(
        login,
        typed.text(),
        logins,
        uuidsOf(entry),
        visible,
        person.display(),
        EntryAuthenticator.values(entry, "mail").findFirst().orElse(""),
        state);
  }

  /** Reads an entry again that its owner has just read; empty if that needs their password. */
  Optional<SearchResultEntry> withoutPassword(Lease lease, SearchResultEntry entry)
      throws LDAPException {
    try {
      lease.revert();
      return searchesAtLogin()
          ? Optional.of(entry)
          : lease.entry(entry.getParsedDN(), authenticator.attributes());
    } catch (LDAPException e) {
      if (Diagnosis.isUnreachable(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns the id of the entry at {@code base}, which tells one directory from another. */
  Optional<String> directoryId(Lease lease) throws LDAPException {
    return lease
        .entry(new DN(config.base()), authenticator.attributes())
        .flatMap(base -> uuidsOf(base).stream().sorted().findFirst())
        .map(Account::idOf);
  }

  private static Set<String> uuidsOf(SearchResultEntry entry) {
    Set<String> uuids = new HashSet<>();
    for (String attribute : UUID_ATTRIBUTES) {
      byte[] value = entry.getAttributeValueBytes(attribute);
      if (value != null && value.length > 0 && value.length <= MAX_UUID_BYTES) {
        String text =
            attribute.equals("objectGUID")
                ? HexFormat.of().withPrefix("\\").formatHex(value)
                : Filter.encodeValue(value).toLowerCase(Locale.ROOT);
        uuids.add("(" + attribute + "=" + text + ")");
      }
    }
    return Set.copyOf(uuids);
  }

  private List<LoginName> logins(SearchResultEntry entry) {
    return EntryAuthenticator.values(entry, config.users().attribute())
        .flatMap(value -> LoginName.parse(value).stream())
        .limit(MAX_LOGINS)
        .toList();
  }

  private List<SearchResultEntry> search(Lease lease, LoginName name) throws LDAPException {
    return config.users() instanceof UserMatch.ByDn direct
        ? lease.entry(direct.dn(name), authenticator.attributes()).stream().toList()
        : lease.below(
            config.base(),
            ((UserMatch.ByFilter) config.users()).filter(name),
            2,
            authenticator.attributes());
  }
}
