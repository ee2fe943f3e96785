package community.cloudy.auth.ldap;

import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.Control;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.controls.PasswordExpiredControl;
import community.cloudy.auth.Refusal;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways in which directories say why they refuse a password. */
final class BindResponseTest {
  private static LDAPResult answer(int code, String said, Control... controls) {
    return new BindResult(1, ResultCode.valueOf(code), said, null, null, controls);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "49 | 80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, data 52e, v2580 |",
        "49 | 80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, data 525, v2580 |",
        "49 | 80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, data 532, v2580 | EXPIRED",
        "49 | 80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, data 533, v2580 | DISABLED",
        "49 | 80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, data 701, v2580 | DISABLED",
        "49 | 80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, data 773, v2580 | MUST_CHANGE",
        "49 | 80090308: LdapErr: DSID-0C09044E, comment: AcceptSecurityContext error, data 775, v2580 | LOCKED",
        "19 | Exceed password retry limit. Please try later. | LOCKED",
        "49 | password expired! | EXPIRED",
        "53 | Account inactivated. Contact system administrator. | DISABLED",
        "53 | Too many failed logins. | LOCKED",
        "53 | Principal has expired | DISABLED",
        "49 | | ",
      })
  void readsTheWordsOfEach(int code, String said, Refusal refusal) {
    assertThat(BindResponse.refusal(answer(code, said))).isEqualTo(Optional.ofNullable(refusal));
  }

  @Test
  void readsTheControlOfAPasswordThatWasTakenButMustBeAnother() {
    assertThat(BindResponse.refusal(answer(0, null, new PasswordExpiredControl())))
        .contains(Refusal.MUST_CHANGE);
    assertThat(BindResponse.refusal(answer(0, "expired"))).isEmpty();
  }
}
