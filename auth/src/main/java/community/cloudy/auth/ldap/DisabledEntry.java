package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * How directories mark a person whom an admin has disabled. Tokens need no bind, and OpenLDAP
 * leaves {@code shadowExpire} to its clients. A lockout after wrong passwords does not count:
 * anybody can cause one.
 */
final class DisabledEntry {
  /** Those of OpenLDAP's ppolicy, 389-ds and FreeIPA, Active Directory, and RFC 2307. */
  static final List<String> ATTRIBUTES =
      List.of("pwdAccountLockedTime", "nsAccountLock", "userAccountControl", "shadowExpire");

  private static final String LOCKED_FOR_GOOD = "000001010000Z";
  private static final int ACCOUNT_DISABLED = 2;

  private DisabledEntry() {}

  static boolean is(Entry entry, Instant now) {
    long expiry = number(entry, "shadowExpire");
    return LOCKED_FOR_GOOD.equals(entry.getAttributeValue("pwdAccountLockedTime"))
        || "true".equalsIgnoreCase(entry.getAttributeValue("nsAccountLock"))
        || (number(entry, "userAccountControl") & ACCOUNT_DISABLED) != 0
        || (expiry > 0 && expiry <= Duration.between(Instant.EPOCH, now).toDays());
  }

  private static long number(Entry entry, String attribute) {
    return Objects.requireNonNullElse(entry.getAttributeValueAsLong(attribute), 0L);
  }
}
