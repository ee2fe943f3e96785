package community.cloudy.agent.invite;

import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.settings.HostPort;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The invitations that are open. As long as there is one, a door of its own is, too: the API is for
 * those who have an account, and gossip for those who have the key. Thread-safe; a restart of the
 * agent withdraws all.
 */
public final class Invitations implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Invitations.class);
  private static final int MOST = 20;
  private static final int PROOF = 32;
  private static final int PATIENCE_MS = 5_000;
  private static final int LOOK_MS = 60_000;
  private static final byte[] NOTHING = {};

  private final InstantSource clock;
  private final SecureRandom random;
  private final List<Open> open = new ArrayList<>();
  private Optional<ServerSocket> door = Optional.empty();
  private int made;

  /**
   * Makes none yet.
   *
   * @param clock that nobody sets
   */
  public Invitations(InstantSource clock, SecureRandom random) {
    this.clock = clock;
    this.random = random;
  }

  /**
   * An invitation.
   *
   * @param id by which it is withdrawn
   * @param left how long it is good
   * @param guest who has asked what it brings, since when it is good for nobody else
   */
  public record Invitation(String id, Duration left, Optional<InetAddress> guest) {}

  /** An invitation, and the code that is shown once. */
  public record Made(Invitation invitation, InviteCode code) {}

  private static final class Open {
    private final String id;
    private final InviteCode code;
    private final Supplier<byte[]> sealed;
    private final Instant until;
    private Optional<InetAddress> guest = Optional.empty();

    Open(String id, InviteCode code, Supplier<byte[]> sealed, Instant until) {
      this.id = id;
      this.code = code;
      this.sealed = sealed;
      this.until = until;
    }

    boolean isProvedBy(byte[] proof, String purpose) {
      return MessageDigest.isEqual(proof, code.proof(purpose));
    }
  }

  /**
   * Lets one node in, and tells it what holds when it asks, which may be days later.
   *
   * @param listen the address at which the door opens
   * @throws IOException if no door can be opened
   */
  public synchronized Made make(
      InetAddress listen,
      IntFunction<List<HostPort>> places,
      Duration valid,
      Supplier<Welcome> welcome)
      throws IOException {
    forgetOld();
    if (open.size() == MOST) {
      throw new IOException("there are " + MOST + " invitations already; withdraw some");
    }
    if (door.isEmpty()) {
      open(listen);
    }
    InviteCode code = InviteCode.at(places.apply(door.orElseThrow().getLocalPort()), random);
    Open one =
        new Open(
            String.valueOf(++made),
            code,
            () -> code.seal(welcome.get().json(), random),
            clock.instant().plus(valid));
    open.add(one);
    return new Made(told(one), code);
  }

  private void open(InetAddress listen) throws IOException {
    ServerSocket opened = socket(listen);
    opened.setSoTimeout(LOOK_MS);
    door = Optional.of(opened);
    DaemonThreads.start("invitations", () -> attend(opened));
  }

  /** The usual port is one that a firewall can let through; any other is better than none. */
  private static ServerSocket socket(InetAddress listen) throws IOException {
    try {
      return new ServerSocket(InviteCode.PORT, MOST, listen);
    } catch (BindException e) {
      return new ServerSocket(0, MOST, listen);
    }
  }

  private void attend(ServerSocket opened) {
    while (isWanted(opened)) {
      try (Socket guest = opened.accept()) {
        guest.setSoTimeout(PATIENCE_MS);
        byte[] answer = answer(guest.getInputStream().readNBytes(PROOF), guest.getInetAddress());
        DataOutputStream out = new DataOutputStream(guest.getOutputStream());
        out.writeInt(answer == NOTHING ? Guest.UNKNOWN : answer.length);
        out.write(answer);
      } catch (SocketTimeoutException e) {
        log.trace("Nobody came, or somebody said nothing", e);
      } catch (IOException | RuntimeException e) {
        log.debug("A guest was not heard reason={}", e.toString());
      }
    }
  }

  /** Closes the door once nobody is expected. */
  private synchronized boolean isWanted(ServerSocket opened) {
    forgetOld();
    if (open.isEmpty()) {
      close();
    }
    return !opened.isClosed();
  }

  private synchronized byte[] answer(byte[] proof, InetAddress from) {
    forgetOld();
    for (Iterator<Open> each = open.iterator(); each.hasNext(); ) {
      Open one = each.next();
      if (one.isProvedBy(proof, Guest.KNOCK) && one.guest.map(from::equals).orElse(true)) {
        one.guest = Optional.of(from);
        return one.sealed.get();
      } else if (one.isProvedBy(proof, Guest.DONE)) {
        each.remove();
        log.info("A node joined by invitation id={} from={}", one.id, from.getHostAddress());
        return one.sealed.get();
      }
    }
    log.debug("A guest had no invitation from={}", from.getHostAddress());
    return NOTHING;
  }

  private void forgetOld() {
    open.removeIf(one -> !clock.instant().isBefore(one.until));
  }

  private Invitation told(Open one) {
    return new Invitation(one.id, Duration.between(clock.instant(), one.until), one.guest);
  }

  /** Returns those that are open, the oldest first. */
  public synchronized List<Invitation> list() {
    forgetOld();
    return open.stream().map(this::told).toList();
  }

  /** Tells whether a code is that of an open one. */
  public synchronized boolean has(InviteCode code) {
    return open.stream().anyMatch(one -> one.isProvedBy(code.proof(Guest.KNOCK), Guest.KNOCK));
  }

  /** Returns the port that listens while an invitation is open. */
  public synchronized OptionalInt port() {
    return door.filter(any -> !list().isEmpty()).stream()
        .mapToInt(ServerSocket::getLocalPort)
        .findFirst();
  }

  /** Withdraws one; tells whether there was such a one. */
  public synchronized boolean withdraw(String id) {
    return open.removeIf(one -> one.id.equals(id));
  }

  /** Withdraws all and closes the door. */
  @Override
  public synchronized void close() {
    open.clear();
    door.ifPresent(
        opened -> {
          try {
            opened.close();
          } catch (IOException e) {
            log.warn("Could not close the invitation listener", e);
          }
        });
    door = Optional.empty();
  }
}
