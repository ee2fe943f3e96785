package community.cloudy.auth;

import community.cloudy.base.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** How a login ended. */
public sealed interface LoginResult {
  /**
   * They are in.
   *
   * @param person who; {@link Person#means} tells whether the directory was reached
   */
  record Accepted(Person person) implements LoginResult {}

  /**
   * They are not, for a reason that only the audit log knows, unless the directory has them do
   * something.
   *
   * @param refusal what that is about
   * @param words what they are told instead, where it was a second factor
   */
  record Rejected(Optional<Refusal> refusal, Optional<String> words) implements LoginResult {
    /** Rejects a password. */
    public Rejected(Optional<Refusal> refusal) {
      this(refusal, Optional.empty());
    }

    /** Rejects without a word. */
    public Rejected() {
      this(Optional.empty());
    }

    /** Returns what to tell them, the same for all reasons but those. */
    public Message said() {
      return refusal
          .map(
              why ->
                  Message.of(
                      "not-logged-in",
                      Message.uncoded(why.reason()),
                      Message.uncoded(why.remedy())))
          .or(() -> words.map(Message::uncoded))
          .orElse(Message.of("login-wrong"));
    }
  }

  /**
   * The password is right, and they have a second factor; only {@link SignIn} says this.
   *
   * @param ticket to be shown with it, within five minutes
   * @param kinds those that they have; backup codes count as codes
   */
  record Challenged(Secret ticket, Set<Factors.Kind> kinds) implements LoginResult {}

  /**
   * They tried too often.
   *
   * @param delay how long to wait before the next try
   */
  record Throttled(Duration delay) implements LoginResult {}

  /**
   * Nobody could judge.
   *
   * @param cause why, without a full stop
   * @param fix what to do, a sentence
   */
  record Unavailable(Message cause, Message fix) implements LoginResult {

    /** Returns the cause in English. */
    public String reason() {
      return cause.toString();
    }

    /** Returns the fix in English. */
    public String remedy() {
      return fix.toString();
    }
  }
}
