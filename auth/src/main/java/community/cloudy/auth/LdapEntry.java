package community.cloudy.auth;

import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.SearchResultEntry;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What identifies a person's entry in the LDAP directory.
 *
 * @param login what the directory calls them
 * @param typed the name by which it was found
 * @param logins all names that find this entry and no other, with {@code login}
 * @param uuids each as a search filter; empty if the directory shows none
 * @param visible whether it can be read without its owner's password
 * @param mail its first address, which identifies nobody; empty if none shows
 */
record LdapEntry(
    String login,
    String typed,
    Set<String> logins,
    Set<String> uuids,
    boolean visible,
    String mail) {
  /** RFC 4530's attribute, then those of Active Directory and of 389 Directory Server. */
  static final List<String> UUID_ATTRIBUTES = List.of("entryUUID", "objectGUID", "nsUniqueId");

  private static final int MAX_UUID_BYTES = 64;

  /** Returns an entry of which only the login is known. */
  static LdapEntry named(String login) {
    return new LdapEntry(login, login, Set.of(login), Set.of(), false, "");
  }

  static Set<String> uuidsOf(SearchResultEntry entry) {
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

  /** Tells whether this is the account's entry: by UUID, or by name where either has none. */
  boolean belongsTo(Account account) {
    if (!uuids.isEmpty() && !account.uuids().isEmpty()) {
      return uuids.stream().anyMatch(account.uuids()::contains);
    }
    return !account.isLocal()
        && account.exists()
        && (typed.equals(account.typed()) || logins.contains(account.typed()));
  }
}
