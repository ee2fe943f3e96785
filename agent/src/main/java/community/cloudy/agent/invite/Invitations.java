package community.cloudy.agent.invite;

import community.cloudy.auth.Secret;
import community.cloudy.base.state.StateFile;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.settings.HostPort;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The invitations that are open. As long as there is one, a door of its own is, too: the API is for
 * those who have an account, and gossip for those who have the key. Thread-safe; they outlast a
 * restart of the agent.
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
  private final StateFile<Stored> file;
  private final List<Open> open = new ArrayList<>();
  private Optional<ServerSocket> door = Optional.empty();
  private Function<Secret, Welcome> welcomes =
      key -> {
        throw new IllegalStateException("not started");
      };
  private int made;

  /** Its codes name {@code port}, so the next agent listens there. */
  record Stored(int made, int port, List<Open> open) {}

  /**
   * One that is open.
   *
   * @param key the gossip key of its day: a code from before a revocation must not get the new one
   * @param guest the address that has used it; empty if none has
   */
  record Open(String id, String code, String key, String issuer, String until, String guest) {
    InviteCode parsed() {
      return InviteCode.parse(code);
    }

    boolean isProvedBy(byte[] proof, String purpose) {
      return MessageDigest.isEqual(proof, parsed().proof(purpose));
    }

    @Override
    public String toString() {
      return "Open[id=" + id + "]";
    }
  }

  /**
   * Has none open until {@link #start}.
   *
   * @param clock that nobody sets
   */
  public Invitations(InstantSource clock, SecureRandom random, Path file) {
    this.clock = clock;
    this.random = random;
    this.file = StateFile.of(file, Stored.class, new Stored(0, 0, List.of()));
  }

  /**
   * An invitation.
   *
   * @param id by which it is withdrawn
   * @param left how long it is good
   * @param guest who has asked what it brings, since when it is good for nobody else
   * @param issuer the login that made it
   */
  public record Invitation(String id, Duration left, Optional<String> guest, String issuer) {}

  /** An invitation, and the code that is shown once. */
  public record Made(Invitation invitation, InviteCode code) {}

  /**
   * Opens those of the agent before again.
   *
   * @param welcomes tells a guest, with a gossip key, what holds when it asks: that may be days
   *     later
   */
  public synchronized void start(InetAddress listen, Function<Secret, Welcome> welcomes) {
    this.welcomes = welcomes;
    Stored stored = file.get();
    made = stored.made();
    open.addAll(stored.open());
    forgetOld();
    try {
      if (!open.isEmpty()) {
        open(new ServerSocket(stored.port(), MOST, listen));
      }
    } catch (IOException e) {
      log.warn("The open invitations are withdrawn, because port {} is taken", stored.port());
      open.clear();
      file.tryWrite(stored());
    }
  }

  /**
   * Lets one node in.
   *
   * @param listen the address at which the door opens
   * @throws IOException if no door can be opened, or it cannot be stored
   */
  public synchronized Made make(
      InetAddress listen,
      IntFunction<List<HostPort>> places,
      Duration valid,
      Secret key,
      String issuer)
      throws IOException {
    forgetOld();
    if (open.size() == MOST) {
      throw new IOException("there are " + MOST + " invitations already; withdraw some");
    }
    if (door.isEmpty()) {
      open(socket(listen));
    }
    InviteCode code = InviteCode.at(places.apply(door.orElseThrow().getLocalPort()), random);
    Open one =
        new Open(
            String.valueOf(++made),
            code.text(),
            key.revealText(),
            issuer,
            clock.instant().plus(valid).toString(),
            "");
    open.add(one);
    try {
      file.write(stored());
    } catch (IOException e) {
      open.remove(one);
      throw e;
    }
    return new Made(told(one), code);
  }

  private Stored stored() {
    return new Stored(made, door.map(ServerSocket::getLocalPort).orElse(0), List.copyOf(open));
  }

  /** On a full disk all end at the next start, rather than that a used one returns. */
  private void save() {
    try {
      if (!file.tryWrite(stored())) {
        file.delete();
      }
    } catch (IOException e) {
      log.error("Closed invitations may be open again after a restart reason={}", e.toString());
    }
  }

  private void open(ServerSocket opened) throws IOException {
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
    String address = from.getHostAddress();
    for (Open one : List.copyOf(open)) {
      if (one.isProvedBy(proof, Guest.KNOCK) && List.of("", address).contains(one.guest())) {
        open.set(
            open.indexOf(one),
            new Open(one.id(), one.code(), one.key(), one.issuer(), one.until(), address));
      } else if (one.isProvedBy(proof, Guest.DONE)) {
        open.remove(one);
        log.info("A node joined by invitation id={} from={}", one.id(), address);
      } else {
        continue;
      }
      save();
      return one.parsed().seal(welcomes.apply(Secret.of(one.key())).json(), random);
    }
    log.debug("A guest had no invitation from={}", from.getHostAddress());
    return NOTHING;
  }

  private void forgetOld() {
    if (open.removeIf(one -> !clock.instant().isBefore(Instant.parse(one.until())))) {
      save();
    }
  }

  private Invitation told(Open one) {
    return new Invitation(
        one.id(),
        Duration.between(clock.instant(), Instant.parse(one.until())),
        Optional.of(one.guest()).filter(it -> !it.isEmpty()),
        one.issuer());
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
    boolean found = open.removeIf(one -> one.id().equals(id));
    if (found) {
      save();
    }
    return found;
  }

  /** Closes the door; what is stored stays for the next agent. */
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
