package community.cloudy.gossip.serf;

import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.serf.cluster.Cluster;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks now and then whether a node that listens on all addresses is still where it says it is, and
 * moves it when not. A look lists the host's links, which takes the kernel some microseconds, so it
 * runs on the event loop; routes are asked for when the list changed, and once a minute.
 */
final class AddressWatch {
  private static final Logger LOG = LoggerFactory.getLogger(AddressWatch.class);
  private static final long LOOK = SECONDS.toNanos(5);
  private static final int LOOKS_A_MINUTE = 12;
  private static final int MEMBERS_ASKED_FOR = 8;

  private final Scheduler scheduler;
  private final Cluster cluster;
  private List<HostAddress> seen = List.of();

  /** The members that were last seen alive, or else those known at the start. */
  private List<Endpoint> known = List.of();

  private int looks;
  private volatile OwnAddress own;
  private volatile Optional<InetSocketAddress> outside;
  private final int port;
  private volatile Optional<InetAddress> behindNat = Optional.empty();

  AddressWatch(
      Scheduler scheduler,
      Cluster cluster,
      OwnAddress own,
      int port,
      Optional<InetSocketAddress> outside) {
    this.port = port;
    this.outside = outside;
    this.scheduler = scheduler;
    this.cluster = cluster;
    this.own = own;
  }

  /** Returns where the node says that it is, and why; on any thread. */
  OwnAddress own() {
    return outside
        .map(at -> new OwnAddress(at.getAddress(), own.link(), OwnAddress.Reason.MEMBERS))
        .orElse(own);
  }

  /** Announces a router's or a neighbour's endpoint; with none, this host's own again. */
  void announce(Optional<InetSocketAddress> at) {
    outside = at;
    cluster.move(endpoint(own, port, at), () -> {});
  }

  static Endpoint endpoint(OwnAddress own, int port, Optional<InetSocketAddress> outside) {
    return outside
        .map(at -> Addresses.endpoint(at.getAddress(), at.getPort()))
        .orElseGet(() -> Addresses.endpoint(own.address(), port));
  }

  /** Returns the address of this host to which {@link #own} leads; on any thread. */
  InetAddress local() {
    return behindNat.orElseGet(() -> own.address());
  }

  /** Begins to look. An address that the configuration names stays, but may be a router's. */
  void start(InetAddress bound, List<Endpoint> expected) {
    known = expected;
    if (own.reason() != OwnAddress.Reason.CONFIGURED) {
      scheduler.schedule(LOOK, this::look);
    } else if (mayBeRouter(own.address(), bound)) {
      lookBehindNat(bound);
    }
  }

  /** No router forwards from or to loopback. */
  private static boolean mayBeRouter(InetAddress advertised, InetAddress bound) {
    return !advertised.equals(bound)
        && !advertised.isLoopbackAddress()
        && !bound.isLoopbackAddress();
  }

  private void lookBehindNat(InetAddress bound) {
    scheduler.schedule(LOOK, () -> lookBehindNat(bound));
    try {
      List<HostAddress> all = HostAddress.all();
      if (all.stream().anyMatch(it -> it.address().equals(own.address()))) {
        behindNat = Optional.empty();
      } else if (!bound.isAnyLocalAddress()) {
        behindNat = Optional.of(bound);
      } else {
        List<Endpoint> router = List.of(cluster.localMember().endpoint());
        behindNat =
            choose(all, router, behindNat)
                .map(OwnAddress::address)
                .or(() -> behindNat)
                .or(() -> Optional.of(InetAddress.getLoopbackAddress()));
      }
    } catch (SocketException e) {
      LOG.warn("could not list the network interfaces reason={}", e.getMessage());
    }
  }

  private void look() {
    scheduler.schedule(LOOK, this::look);
    try {
      List<HostAddress> all = HostAddress.all();
      if (!all.equals(seen) || ++looks % LOOKS_A_MINUTE == 0) {
        List<Endpoint> alive = members();
        known = alive.isEmpty() ? known : alive;
        // A mesh that is down takes its routes along, which is no reason to move.
        if (!all.equals(seen) || !alive.isEmpty()) {
          choose(all, known, Optional.of(own.address())).ifPresent(this::move);
        }
        seen = all;
      }
    } catch (SocketException e) {
      LOG.warn("could not list the network interfaces reason={}", e.getMessage());
    }
  }

  private void move(OwnAddress chosen) {
    boolean elsewhere = !chosen.address().equals(own.address());
    own = chosen;
    if (elsewhere) {
      // A tunnel, which has another port, does not depend on this host's address.
      announce(outside.filter(at -> at.getPort() != port));
    }
  }

  private List<Endpoint> members() {
    String self = cluster.localMember().name();
    List<Endpoint> others = new ArrayList<>();
    for (Member member : cluster.members()) {
      if (member.status() == MemberStatus.ALIVE && !member.name().equals(self)) {
        others.add(member.endpoint());
      }
    }
    Collections.shuffle(others);
    return others.subList(0, Math.min(MEMBERS_ASKED_FOR, others.size()));
  }

  /** Chooses by the routes to {@code members}; see {@link OwnAddress#choose}. */
  static Optional<OwnAddress> choose(
      List<HostAddress> all, List<Endpoint> members, Optional<InetAddress> present) {
    List<InetAddress> sources = new ArrayList<>();
    for (Endpoint member : members) {
      source(member).ifPresent(sources::add);
    }
    return OwnAddress.choose(all, sources, present);
  }

  /** Asks the kernel from which address it would reach {@code member}; nothing is sent. */
  private static Optional<InetAddress> source(Endpoint member) {
    try (DatagramChannel channel = DatagramChannel.open()) {
      InetAddress there = InetAddress.getByAddress(member.address().array());
      channel.connect(new InetSocketAddress(there, member.port()));
      return channel.getLocalAddress() instanceof InetSocketAddress local
          ? Optional.of(local.getAddress())
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
