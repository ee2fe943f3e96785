package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.Entry;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How directories mark a person whom an admin has disabled. Tokens need no bind, and OpenLDAP
 * leaves {@code shadowExpire} to its clients. A lockout after wrong passwords does not count:
 * anybody can cause one.
 */
final class DisabledEntry {
  /** Those of OpenLDAP's ppolicy, 389-ds and FreeIPA, Active Directory, and RFC 2307. */
  static final List<String> ATTRIBUTES =
      List.of(
          "pwdAccountLockedTime",
          "pwdEndTime",
          "nsAccountLock",
          "krbPrincipalExpiration",
          "userAccountControl",
          "accountExpires",
          "shadowExpire");

  private static final String LOCKED_FOR_GOOD = "000001010000Z";
  private static final int ACCOUNT_DISABLED = 2;
  private static final Instant WINDOWS_EPOCH = Instant.parse("1601-01-01T00:00:00Z");
  private static final long TICKS_A_SECOND = 10_000_000;
  private static final long DAYS_TO_NEVER = 1_000_000;
  private static final Instant NEVER = Instant.EPOCH.plus(Duration.ofDays(DAYS_TO_NEVER));

  private DisabledEntry() {}

  static boolean is(Entry entry, Instant now) {
    return LOCKED_FOR_GOOD.equals(entry.getAttributeValue("pwdAccountLockedTime"))
        || "true".equalsIgnoreCase(entry.getAttributeValue("nsAccountLock"))
        || positive(entry, "userAccountControl").anyMatch(it -> (it & ACCOUNT_DISABLED) != 0)
        || expiry(entry).filter(it -> !now.isBefore(it)).isPresent();
  }

  /** Directories write "never" as zero, as a negative number or as the largest one. */
  static Optional<Instant> expiry(Entry entry) {
    return Stream.of(
            positive(entry, "shadowExpire")
                .map(it -> Instant.EPOCH.plus(Duration.ofDays(Math.min(it, DAYS_TO_NEVER)))),
            positive(entry, "accountExpires")
                .map(it -> WINDOWS_EPOCH.plusSeconds(it / TICKS_A_SECOND)),
            Stream.of("pwdEndTime", "krbPrincipalExpiration")
                .flatMap(it -> Stream.ofNullable(entry.getAttributeValueAsDate(it)))
                .map(it -> it.toInstant().truncatedTo(ChronoUnit.SECONDS)))
        .flatMap(times -> times)
        .filter(NEVER::isAfter)
        .min(Comparator.naturalOrder());
  }

  private static Stream<Long> positive(Entry entry, String attribute) {
    return Stream.ofNullable(entry.getAttributeValueAsLong(attribute)).filter(it -> it > 0);
  }
}
