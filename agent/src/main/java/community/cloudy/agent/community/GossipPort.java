package community.cloudy.agent.community;

import community.cloudy.base.SafeFile;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.Serf;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gossip port of a node that may be behind NAT. What it announces is saved, so that a restart
 * begins there.
 */
public final class GossipPort {
  private static final Logger log = LoggerFactory.getLogger(GossipPort.class);
  private static final long POLL_NANOS = 100_000_000;
  private static final int MOVE_POLLS = 150;

  private final Serf serf;
  private final Path file;
  private final AtomicBoolean hasYielded = new AtomicBoolean();

  GossipPort(Serf serf, Path file) {
    this.serf = serf;
    this.file = file;
  }

  /**
   * Returns what was announced last, if the host still has the address that it had then. A tunnel,
   * which has another port, does not depend on that.
   */
  static Optional<InetSocketAddress> saved(Path file, InetAddress own, int port) {
    try {
      String[] words = Files.exists(file) ? Files.readString(file).split(" ", -1) : new String[0];
      return words.length == 3
              && (words[0].equals(own.getHostAddress()) || Integer.parseInt(words[2]) != port)
          ? Optional.of(new InetSocketAddress(Hosts.address(words[1]), Integer.parseInt(words[2])))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      log.warn("Could not read the last announced address file={} reason={}", file, e.getMessage());
      return Optional.empty();
    }
  }

  /** Returns where this node listens. */
  public InetSocketAddress local() {
    return new InetSocketAddress(serf.listenAddress(), serf.listenPort());
  }

  /** Returns where others are told that it is. */
  public InetSocketAddress announced() {
    return endpointOf(serf.localMember());
  }

  /** Returns where a member says that it is. */
  public static InetSocketAddress endpointOf(Member member) {
    return new InetSocketAddress(Community.addressOf(member), member.endpoint().port());
  }

  /** Waits for {@link #announced} to show an endpoint: a move takes some rounds of gossip. */
  public void awaitAnnounced(InetSocketAddress at) {
    for (int i = 0; i < MOVE_POLLS && !at.equals(announced()); i++) {
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  /** Tells others that it is there. */
  public void announce(InetSocketAddress at) {
    if (at.equals(announced())) {
      return;
    }
    InetSocketAddress local = local();
    serf.announce(Optional.of(at).filter(it -> !it.equals(local)));
    String text =
        at.equals(local)
            ? ""
            : "%s %s %d"
                .formatted(
                    local.getAddress().getHostAddress(),
                    at.getAddress().getHostAddress(),
                    at.getPort());
    try {
      SafeFile.write(file, text.getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      log.warn("Could not save the announced address reason={}", e.getMessage());
    }
  }

  /** Keeps this node out of gossip while another box runs as it. */
  public void yieldName(boolean now) {
    if (hasYielded.getAndSet(now) != now) {
      serf.yieldName(now);
    }
  }

  /** Handles a datagram that a neighbour has received for this node. */
  public void receive(InetSocketAddress from, byte[] datagram) {
    serf.receive(endpoint(from), datagram);
  }

  /** Sends gossip for these announced endpoints to others, in place of earlier redirects. */
  public void redirect(Map<Endpoint, InetSocketAddress> all) {
    serf.redirect(
        all.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> endpoint(it.getValue()))));
  }

  private static Endpoint endpoint(InetSocketAddress at) {
    return new Endpoint(Bytes.wrap(at.getAddress().getAddress()), at.getPort());
  }

  /**
   * Hands datagrams that begin with {@code prefix} to {@code receiver}, which must return at once.
   */
  public void divert(String prefix, Consumer<String> receiver) {
    serf.divert(
        Bytes.utf8(prefix),
        it -> receiver.accept(new String(it.array(), StandardCharsets.US_ASCII)));
  }

  /** Returns how often others have wrongly suspected this node. */
  public long refutations() {
    return serf.metrics().getOrDefault("refutations_total", 0L);
  }
}
