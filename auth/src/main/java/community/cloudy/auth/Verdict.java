package community.cloudy.auth;

import community.cloudy.base.Message;
import java.util.Optional;
import java.util.Set;

/** What the directory says of a login and a password. */
public sealed interface Verdict {
  /**
   * They are right, and the person has a role.
   *
   * @param person who
   * @param units the DNs of the groups they are in and of what their entry lies in
   * @param entry what identifies them
   * @param tenant whether their groups give the right to be hosted
   */
  record Accepted(Person person, Set<String> units, LdapEntry entry, boolean tenant)
      implements Verdict {
    /** Makes one of an entry of which only the login is known. */
    public Accepted(Person person, Set<String> units) {
      this(person, units, LdapEntry.named(person.login()), false);
    }

    /** Copies the set. */
    public Accepted {
      units = Set.copyOf(units);
    }
  }

  /**
   * A server said no, or nobody has that name, or a role is missing: final.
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
