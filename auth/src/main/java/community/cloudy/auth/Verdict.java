package community.cloudy.auth;

import community.cloudy.base.Message;
import java.util.Optional;

/** What the directory says of a login and a password. */
public sealed interface Verdict {
  /**
   * They are right.
   *
   * @param role the one that their groups give them
   */
  record Accepted(LdapEntry entry, Optional<Role> role) implements Verdict {}

  /**
   * A server said no, or nobody has that name: final.
   *
   * @param why for the audit log, never for who tries
   * @param refusal what the directory has who tries do about it, if anything
   * @param missing whether the search found no entry
   */
  record Refused(String why, Optional<Refusal> refusal, boolean missing) implements Verdict {
    /** Makes one for an entry that was found. */
    public Refused(String why, Optional<Refusal> refusal) {
      this(why, refusal, false);
    }

    /** Makes one that the person can do nothing about. */
    public Refused(String why) {
      this(why, Optional.empty());
    }

    /** Returns the same for a search that found no entry. */
    public Refused asMissing() {
      return new Refused(why, refusal, true);
    }
  }

  /** No server could be reached; {@code reason} has each server's. */
  record Unreachable(Message reason, Message remedy) implements Verdict {}

  /** A server answered, but could not judge: something is set up wrong. */
  record Unable(Message reason, Message remedy) implements Verdict {}
}
