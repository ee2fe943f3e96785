package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldif.LDIFException;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DisabledEntryTest {
  @ParameterizedTest
  @CsvSource({
    "pwdAccountLockedTime: 000001010000Z, true",
    "pwdAccountLockedTime: 20260101120000Z, false",
    "nsAccountLock: TRUE, true",
    "nsAccountLock: false, false",
    "userAccountControl: 514, true",
    "userAccountControl: 66048, false",
    "shadowExpire: 20000, true",
    "shadowExpire: 20001, false",
    "shadowExpire: -1, false",
    "shadowExpire: 0, false",
    "shadowExpire: 9223372036854775807, false",
    "accountExpires: 133724736000000000, true",
    "accountExpires: 133724736010000000, false",
    "accountExpires: 0, false",
    "accountExpires: 9223372036854775807, false",
    "krbPrincipalExpiration: 20241003235959Z, true",
    "pwdEndTime: 20241004000001Z, false",
  })
  void onlyAnAdminsMarkCounts(String line, boolean disabled) throws LDIFException {
    Instant day20000 = Instant.ofEpochSecond(20_000L * 86_400);

    assertThat(DisabledEntry.is(new Entry("dn: uid=a", line), day20000)).isEqualTo(disabled);
  }
}
