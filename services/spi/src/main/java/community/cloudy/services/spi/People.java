package community.cloudy.services.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Who may log in to this node, by its directory or its own list. */
public interface People {
  /** The cookie by which browsers show a session, by HTTPS at the node's own name alone. */
  String COOKIE = "__Host-cloudy";

  /** The same on the home network, at all ports of the node's address. */
  String HOME_COOKIE = "cloudy-home";

  /**
   * The directory that the node asks, for services that can ask it themselves.
   *
   * @param server host and port
   * @param security what protects the connection
   * @param entry the DN of a person's entry, with {@code {user}} for the login
   */
  record Directory(String server, Security security, String entry) {
    /** What protects a connection. */
    public enum Security {
      /** Nothing. */
      PLAIN,
      /** TLS from the beginning. */
      TLS,
      /** TLS before anything else. */
      STARTTLS
    }
  }

  /** Returns the node's directory; empty if it has none. */
  default Optional<Directory> directory() {
    return Optional.empty();
  }

  /** What came of a login. */
  sealed interface Login {}

  /**
   * It is them.
   *
   * @param name their account's login, as that of {@link Visitor}
   * @param groups the distinguished names of the groups they are in and of the unit their entry
   *     lies in, as far as the directory tells, and the word for their role on this node, if they
   *     have one
   * @param offline whether the directory was out of reach, and an earlier login had to do
   * @param aliases the other logins by which a rule may name them
   * @param isMember whether they are in the community's directory or of the household; a local
   *     friend or tenant is not
   */
  record Known(
      String name, Set<String> groups, boolean offline, Set<String> aliases, boolean isMember)
      implements Login {
    /** Copies the sets. */
    public Known {
      groups = Set.copyOf(groups);
      aliases = Set.copyOf(aliases);
    }

    /** Makes a member who has a single login. */
    public Known(String name, Set<String> groups, boolean offline) {
      this(name, groups, offline, Set.of(), true);
    }
  }

  /** It is not, or they may not; nobody is told which. */
  record Refused() implements Login {}

  /**
   * Nobody can tell now.
   *
   * @param reason for the operator
   * @param delay how long they must, for they were wrong too often; empty for every other reason
   */
  record Unavailable(String reason, Optional<Duration> delay) implements Login {
    /** Makes one of any other reason than wrong passwords. */
    public Unavailable(String reason) {
      this(reason, Optional.empty());
    }
  }

  /**
   * An invitation did not do; it is good still, unless it is that.
   *
   * @param part what they must write otherwise
   */
  record Unwelcome(Part part) implements Login {
    /** What people write who were invited. */
    public enum Part {
      /** The invitation's code: it is unknown, used or old. */
      CODE,
      /** The name: it is taken, or none that somebody here can have. */
      NAME,
      /** The password: it is too short, too long or easy to guess. */
      PASSWORD
    }
  }

  /**
   * The password is right, and they have a second factor: see {@link #confirm} and {@link
   * #enterByPasskey}.
   *
   * @param ticket stands for the password, for five minutes
   * @param hasCodes whether they have an app that shows one-time codes, or backup codes
   */
  record Challenged(String ticket, boolean hasCodes) implements Login {}

  /**
   * They are in until they leave.
   *
   * @param session what their browser is given, and nobody else
   */
  record Entered(String session) implements Login {}

  /**
   * Identifies an account.
   *
   * @param id never reused; for an LDAP entry with a UUID, the same at every node. Empty if unknown
   * @param local whether this node keeps its password, and not the LDAP directory
   * @param ids all ids by which a rule may name it
   * @param aliases the other bare logins by which a rule may name it
   */
  record AccountId(String id, boolean local, Set<String> ids, Set<String> aliases) {
    /** Copies the sets. */
    public AccountId {
      ids = Set.copyOf(ids);
      aliases = Set.copyOf(aliases);
    }
  }

  /**
   * Somebody whose session goes on.
   *
   * @param login the name they are known by here. No other account of this node ever has it: a
   *     later namesake of {@code maria} is {@code maria-2}
   * @param name their full name; comes from outside
   * @param groups as those of {@link Known}
   * @param since when they logged in
   * @param account its id and origin
   */
  record Visitor(String login, String name, Set<String> groups, Instant since, AccountId account) {
    /** Copies the groups. */
    public Visitor {
      groups = Set.copyOf(groups);
    }

    /** Tells whether a string of a rule, bare or {@link People#portable}, names this account. */
    public boolean isNamedBy(String stored) {
      return AccountReference.parse(stored)
          .map(reference -> account.ids().contains(reference.id()))
          .orElseGet(() -> login.equals(stored) || account.aliases().contains(stored));
    }
  }

  /**
   * Returns the string to store in a rule for a login as it is typed today; may block while the
   * LDAP directory is asked. Usually that is a bare login, which at this node means one account for
   * ever: the first that had it, or that gets it. An {@link AccountReference} is returned as it is.
   *
   * <p>Call it only for names that are being added. For the stored {@code maria} of a removed
   * account it would return her namesake.
   */
  default String reference(String typed) {
    return typed;
  }

  /**
   * Returns a string of a rule as people should see it; never blocks. That is the account's login.
   * For a removed account, or one unknown here, it is an {@link AccountReference}, so that passing
   * the result to {@link #reference} does not admit a namesake.
   */
  default String display(String stored) {
    return stored;
  }

  /**
   * Returns a string of this node's rules as an {@link AccountReference}, which is safe at any
   * node. Elsewhere it names the same LDAP entry, or nobody; back here it names the same account. A
   * reference is returned as it is. Blocks only for a login whose LDAP entry is not known yet, at
   * most twice a minute; until it is known, the result names nobody elsewhere.
   */
  default String portable(String stored) {
    return AccountReference.parse(stored)
        .orElseGet(() -> new AccountReference(stored, AccountReference.NOBODY))
        .text();
  }

  /** Returns the login in a string of a rule if no account here has ever had it; never blocks. */
  default Optional<String> unknownLogin(String stored) {
    return Optional.empty();
  }

  /** Returns the LDAP accounts that this node knows and has not locked, by login. Never blocks. */
  default List<Visitor> directoryAccounts() {
    return List.of();
  }

  /**
   * Returns the LDAP accounts that are locked, wait for an admin or have a second factor here, with
   * their LDAP groups. Another node knows of none of that. Never blocks.
   */
  default List<Visitor> restrictedAccounts() {
    return List.of();
  }

  /**
   * Returns an id that two nodes share if their {@code auth.ldap.base} is the same entry of the
   * same directory, so that a group's DN means the same at both. Empty without a directory, or if
   * it has never shown that entry's UUID. Until a server has answered, it blocks at most twice a
   * minute.
   */
  default Optional<String> directoryId() {
    return Optional.empty();
  }

  /**
   * Logs somebody in to the whole node, if they have a role or a rule names them: its dashboard
   * takes the session, too. Answers {@link Entered} or {@link Challenged}, never {@link Known};
   * blocks.
   */
  default Login enter(String name, String password, String from) {
    return new Unavailable("this node keeps no sessions for its modules");
  }

  /**
   * Logs somebody in whose browser showed the session {@code before}. What knows them by that goes
   * on if it is theirs; another's ends.
   */
  default Login enter(String name, String password, String from, Optional<String> before) {
    Login came = enter(name, password, from);
    if (came instanceof Entered) {
      before.ifPresent(this::leave);
    }
    return came;
  }

  /**
   * Logs somebody in who was invited, with the name and the password that they choose, or with
   * another password for the account that the invitation is for; blocks. Answers {@link Entered},
   * {@link Unwelcome} or {@link Unavailable}.
   */
  default Login welcome(String code, String name, String password, String from) {
    return new Unavailable("this node invites nobody");
  }

  /** Logs somebody in who was {@link Challenged}, by a one-time code; else like {@link #enter}. */
  default Login confirm(String ticket, String code, String from, Optional<String> before) {
    return new Refused();
  }

  /** Returns what a passkey is to sign, in URL-safe base64; empty if nobody has one. */
  default Optional<String> challenge() {
    return Optional.empty();
  }

  /**
   * Logs somebody in by what their browser has answered to that, as the JSON of WebAuthn.
   *
   * @param ticket if they were {@link Challenged}; else empty
   */
  default Login enterByPasskey(String ticket, String answer, String from, Optional<String> before) {
    return new Refused();
  }

  /** Returns whose device has that password; quick, and never blocks. */
  default Optional<Visitor> device(String password) {
    return Optional.empty();
  }

  /** Returns whose session that is, and notes that it was used; empty if it has ended. */
  default Optional<Visitor> visitor(String session) {
    return Optional.empty();
  }

  /**
   * Somebody who is to be named in a rule.
   *
   * @param code with which they choose their password; empty if they have one
   */
  record Friend(String login, Optional<String> code, Optional<Instant> expires) {}

  /**
   * Finds the local friend of that name, or makes their account; blocks.
   *
   * @param by the admin, whose lock ends the code
   * @throws ServiceException if the name cannot be had
   */
  default Friend inviteFriend(String name, String by) {
    throw new UnsupportedOperationException("these accounts take no friends");
  }

  /** Returns an account as rules see it now; empty unless it is active. Never blocks. */
  default Optional<Visitor> visitorOf(String login) {
    return Optional.empty();
  }

  /**
   * Counts how often somebody has lost access since the agent started: by a lock, a new password, a
   * revoked device, a lower role or a lost group. An account that was asked about is followed in
   * the directory for the next minutes. Never blocks.
   */
  default long withdrawals(String login) {
    return 0;
  }

  /** Notes that somebody has opened an app; quick, except for their first time. */
  default void openedApp(Visitor who) {}

  /** Ends a session, if it has not ended. */
  default void leave(String session) {}

  /** Also ends the same person's other sessions from the same address or kind of browser. */
  default void leaveDevice(String session) {
    leave(session);
  }

  /** Returns what people can do to their own accounts; empty for another node's. */
  default Optional<SelfService> selfService() {
    return Optional.empty();
  }

  /**
   * Calls {@code listener} whenever sessions were ended by somebody, be it their owner or who took
   * the account away, and when somebody's groups have changed; it must be quick. Those that end by
   * themselves are not told.
   *
   * @return ends the calls
   */
  default ModuleContext.Cancellable onLeave(Runnable listener) {
    return () -> {};
  }

  /**
   * Checks a name and a password for a service of the whole community: a member of the directory
   * needs no role on this node. Blocks.
   *
   * @param from the address that the person is at, for the limits on guessing
   */
  Login login(String name, String password, String from);
}
