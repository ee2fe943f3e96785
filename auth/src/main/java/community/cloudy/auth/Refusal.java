package community.cloudy.auth;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPResult;
import com.unboundid.ldap.sdk.controls.PasswordExpiredControl;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ErrorType;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10ResponseControl;
import community.cloudy.base.Message;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Why a directory refuses somebody who can do something about it. Each says so in its own way: a
 * control (OpenLDAP, 389-ds), a number in its message (Active Directory), or in words (FreeIPA).
 */
public enum Refusal {
  /** Somebody else set the password, and the person must choose another one first. */
  MUST_CHANGE(
      Message.of("password-change-needed").toString(),
      Message.of("ldap-change-password").toString(),
      "data 773\\b|must (be )?change|has been reset"),
  /** The account is locked, mostly after wrong passwords. */
  LOCKED(
      Message.of("account-locked").toString(),
      Message.of("ldap-ask-to-unlock").toString(),
      "data 775\\b|locked|retry limit|too many failed"),
  /** The account may not be used any more, or not yet. */
  DISABLED(
      Message.of("account-disabled").toString(),
      Message.of("ldap-ask-admin").toString(),
      "data (533|701)\\b|inactivated|disabled|(account|principal) (is|has) expired"),
  /** The password is too old. */
  EXPIRED(
      Message.of("password-expired").toString(),
      Message.of("ldap-change-password").toString(),
      "data 532\\b|expired");

  private final String reason;
  private final String remedy;
  private final Pattern words;

  Refusal(String reason, String remedy, String words) {
    this.reason = reason;
    this.remedy = remedy;
    this.words = Pattern.compile(words);
  }

  /** Returns why, without a full stop. */
  public String reason() {
    return reason;
  }

  /** Returns what the person can do, a sentence. */
  public String remedy() {
    return remedy;
  }

  /** Reads it from the answer to a password, which may have been taken. */
  static Optional<Refusal> of(LDAPResult answer) {
    boolean taken = answer.getResultCode().intValue() == 0;
    Optional<Refusal> told = byControl(answer, taken);
    if (taken || told.isPresent()) {
      return told;
    }
    String said = String.valueOf(answer.getDiagnosticMessage()).toLowerCase(Locale.ROOT);
    return Arrays.stream(values()).filter(one -> one.words.matcher(said).find()).findFirst();
  }

  private static Optional<Refusal> byControl(LDAPResult answer, boolean taken) {
    try {
      var policy = DraftBeheraLDAPPasswordPolicy10ResponseControl.get(answer);
      DraftBeheraLDAPPasswordPolicy10ErrorType error =
          policy == null ? null : policy.getErrorType();
      if (error != null) {
        return switch (error) {
          case CHANGE_AFTER_RESET -> Optional.of(MUST_CHANGE);
          case ACCOUNT_LOCKED -> Optional.of(LOCKED);
          case PASSWORD_EXPIRED -> Optional.of(EXPIRED);
          default -> Optional.empty();
        };
      }
      return Optional.ofNullable(PasswordExpiredControl.get(answer))
          .map(expired -> taken ? MUST_CHANGE : EXPIRED);
    } catch (LDAPException e) {
      return Optional.empty();
    }
  }
}
