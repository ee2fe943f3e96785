package community.cloudy.auth.ldap;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.controls.PasswordExpiredControl;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ErrorType;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import community.cloudy.auth.Refusal;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads why a directory refuses a password. Each says so in its own way: a control (OpenLDAP,
 * 389-ds), a number in its message (Active Directory), or in words (FreeIPA).
 */
final class BindResponse {
  private BindResponse() {}

  /** Reads the reason from the answer to a password, which may have been taken. */
  static Optional<Refusal> refusal(LDAPResult answer) {
    boolean taken = answer.getResultCode().intValue() == 0;
    Optional<Refusal> told = byControl(answer, taken);
    if (taken || told.isPresent()) {
      return told;
    }
    String said = String.valueOf(answer.getDiagnosticMessage()).toLowerCase(Locale.ROOT);
    return Arrays.stream(Refusal.values())
        .filter(it -> Pattern.compile(words(it)).matcher(said).find())
        .findFirst();
  }

  private static String words(Refusal refusal) {
    return switch (refusal) {
      case MUST_CHANGE -> "data 773\\b|must (be )?change|has been reset";
      case LOCKED -> "data 775\\b|locked|retry limit|too many failed";
      case DISABLED ->
          "data (533|701)\\b|inactivated|disabled|(account|principal) (is|has) expired";
      case EXPIRED -> "data 532\\b|expired";
    };
  }

  private static Optional<Refusal> byControl(LDAPResult answer, boolean taken) {
    try {
      var policy = DraftBeheraLDAPPasswordPolicy10ResponseControl.get(answer);
      DraftBeheraLDAPPasswordPolicy10ErrorType error =
          policy == null ? null : policy.getErrorType();
      if (error != null) {
        return switch (error) {
          case CHANGE_AFTER_RESET -> Optional.of(Refusal.MUST_CHANGE);
          case ACCOUNT_LOCKED -> Optional.of(Refusal.LOCKED);
          case PASSWORD_EXPIRED -> Optional.of(Refusal.EXPIRED);
          default -> Optional.empty();
        };
      }
      return Optional.ofNullable(PasswordExpiredControl.get(answer))
          .map(expired -> taken ? Refusal.MUST_CHANGE : Refusal.EXPIRED);
    } catch (LDAPException e) {
      return Optional.empty();
    }
  }
}
