package community.cloudy.services.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Who may log in to this node, by its directory or its own list. */
public interface People {
  /** The cookie by which browsers show a session, by HTTPS at the node's own name alone. */
  String COOKIE = "__Host-cloudy";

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
   * @param name as the directory spells it
   * @param groups the distinguished names of the groups they are in and of the unit their entry
   *     lies in, as far as the directory tells, and the word for their role on this node
   * @param offline whether the directory was out of reach, and an earlier login had to do
   */
  record Known(String name, Set<String> groups, boolean offline) implements Login {
    /** Copies the groups. */
    public Known {
      groups = Set.copyOf(groups);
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
      /** The password: it is too short or too long. */
      PASSWORD
    }
  }

  /**
   * The password is right, and they have a second factor: see {@link #confirm} and {@link
   * #enterByPasskey}.
   *
   * @param ticket stands for the password, for five minutes
   * @param hasCodes whether they have an app that shows one-time codes
   */
  record Challenged(String ticket, boolean hasCodes) implements Login {}

  /**
   * They are in until they leave.
   *
   * @param session what their browser is given, and nobody else
   */
  record Entered(String session) implements Login {}

  /**
   * Somebody whose session goes on.
   *
   * @param login the name they are known by here
   * @param name their full name; comes from outside
   * @param groups as those of {@link Known}
   * @param since when they logged in
   */
  record Visitor(String login, String name, Set<String> groups, Instant since) {
    /** Copies the groups. */
    public Visitor {
      groups = Set.copyOf(groups);
    }
  }

  /**
   * Logs somebody in to the whole node, as {@link #login} checks them: its dashboard takes the
   * session, too. Answers {@link Entered} or {@link Challenged}, never {@link Known}; blocks.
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

  /** Ends a session, if it has not ended. */
  default void leave(String session) {}

  /**
   * Calls {@code listener} whenever sessions were ended by somebody, be it their owner or who took
   * the account away; it must be quick. Those that end by themselves are not told.
   *
   * @return ends the calls
   */
  default ModuleContext.Cancellable onLeave(Runnable listener) {
    return () -> {};
  }

  /**
   * Checks a name and a password as a login to the node would; blocks.
   *
   * @param from the address that the person is at, for the limits on guessing
   */
  Login login(String name, String password, String from);
}
