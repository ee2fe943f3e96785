package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10RequestControl;
import community.cloudy.base.Printable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a value from an entry that changes with its password. Where the directory records no such
 * time, as a plain OpenLDAP, any change of the entry has to count. Thread-safe.
 */
final class PasswordStamps {
  /** Those of Active Directory, OpenLDAP's ppolicy, FreeIPA and 389-ds. */
  private static final List<String> PASSWORD_TIMES =
      List.of("pwdLastSet", "pwdChangedTime", "krbLastPwdChange", "pwdUpdateTime");

  /** With one of these, a mere login changes the entry. */
  private static final List<String> LOGIN_TIMES =
      List.of("pwdLastSuccess", "authTimestamp", "lastLoginTime");

  /** OpenLDAP's own is finer than a second. */
  private static final List<String> CHANGE_TIMES = List.of("entryCSN", "modifyTimestamp");

  static final List<String> ATTRIBUTES =
      Stream.of(PASSWORD_TIMES, LOGIN_TIMES, CHANGE_TIMES).flatMap(List::stream).toList();

  /** The stamp of an entry that shows none. */
  static final String NONE = "none";

  private static final int MAX_LENGTH = 64;

  private volatile Optional<Boolean> hasPasswordPolicy = Optional.empty();

  String of(Lease lease, Entry entry) throws LDAPException {
    Optional<String> exact = first(entry, PASSWORD_TIMES);
    if (exact.isPresent()) {
      return exact.get();
    }
    // Under ppolicy a wrong password changes the entry, and the first new one adds its time.
    if (first(entry, LOGIN_TIMES).isPresent()
        || (entry.hasAttribute("entryCSN") && hasPasswordPolicy(lease))) {
      return NONE;
    }
    return first(entry, CHANGE_TIMES).orElse(NONE);
  }

  private boolean hasPasswordPolicy(Lease lease) throws LDAPException {
    if (hasPasswordPolicy.isEmpty()) {
      hasPasswordPolicy =
          Optional.of(
              lease.entry(DN.NULL_DN, "supportedControl").stream()
                  .flatMap(root -> EntryAuthenticator.values(root, "supportedControl"))
                  .anyMatch(
                      DraftBeheraLDAPPasswordPolicy10RequestControl.PASSWORD_POLICY_REQUEST_OID
                          ::equals));
    }
    return hasPasswordPolicy.orElseThrow();
  }

  private static Optional<String> first(Entry entry, List<String> attributes) {
    return attributes.stream()
        .flatMap(it -> Stream.ofNullable(entry.getAttributeValue(it)))
        .filter(it -> !it.isEmpty())
        .map(it -> Printable.cut(it, MAX_LENGTH))
        .findFirst();
  }
}
