package community.cloudy.auth;

import community.cloudy.base.Message;

/** Why a directory refuses somebody who can do something about it. */
public enum Refusal {
  /** Somebody else set the password, and the person must choose another one first. */
  MUST_CHANGE(Message.of("password-change-needed"), Message.of("ldap-change-password")),
  /** The account is locked, mostly after wrong passwords. */
  LOCKED(Message.of("account-locked"), Message.of("ldap-ask-to-unlock")),
  /** The account may not be used any more, or not yet. */
  DISABLED(Message.of("account-disabled"), Message.of("ldap-ask-admin")),
  /** The password is too old. */
  EXPIRED(Message.of("password-expired"), Message.of("ldap-change-password"));

  private final String reason;
  private final String remedy;

  Refusal(Message reason, Message remedy) {
    this.reason = reason.toString();
    this.remedy = remedy.toString();
  }

  /** Returns why, without a full stop. */
  public String reason() {
    return reason;
  }

  /** Returns what the person can do, a sentence. */
  public String remedy() {
    return remedy;
  }
}
