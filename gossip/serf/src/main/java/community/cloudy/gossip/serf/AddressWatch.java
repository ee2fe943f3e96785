package community.cloudy.gossip.serf;

import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.serf.cluster.Cluster;
import community.cloudy.gossip.serf.swim.ExchangeListener;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.transport.Scheduler;
import community.cloudy.gossip.serf.wire.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a node that listens on all addresses to the one from which its exchanges succeed. Until one
 * has, the routes to the expected members decide. It runs on the event loop, because the kernel
 * answers in microseconds.
 */
final class AddressWatch implements ExchangeListener {
  private static final Logger LOG = LoggerFactory.getLogger(AddressWatch.class);
  private static final long POLL = SECONDS.toNanos(5);
  private static final int MOST_CONTACTS = 8;

  /** So long an exchange counts although no living member has that address. */
  private static final long GRACE = SECONDS.toNanos(10);

  private final Scheduler scheduler;
  private final Cluster cluster;
  private final InetAddress bound;

  /** The last exchange with each of the latest peers, oldest first. */
  private final List<Contact> contacts = new ArrayList<>();

  private List<HostAddress> all = List.of();

  /** Where members were expected at the start. */
  private List<Endpoint> known = List.of();

  private boolean polls = true;
  private volatile boolean wasAnswered;
  private volatile OwnAddress own;
  private volatile Optional<InetSocketAddress> outside;
  private final int port;
  private volatile Optional<InetAddress> behindNat = Optional.empty();

  /** Of a peer that called this node, {@code local} is only the source of the route back. */
  private record Contact(Endpoint peer, InetAddress local, boolean isConfirmed, long at) {}

  AddressWatch(
      Scheduler scheduler,
      Cluster cluster,
      InetAddress bound,
      OwnAddress own,
      int port,
      Optional<InetSocketAddress> outside) {
    this.bound = bound;
    this.port = port;
    this.outside = outside;
    this.scheduler = scheduler;
    this.cluster = cluster;
    this.own = own;
  }

  /** Returns where the node says that it is, and why; on any thread. */
  OwnAddress own() {
    OwnAddress.Reason reason =
        wasAnswered ? OwnAddress.Reason.MEMBERS : OwnAddress.Reason.DEFAULT_ROUTE;
    return outside.map(at -> new OwnAddress(at.getAddress(), own.link(), reason)).orElse(own);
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
  void start(List<Endpoint> expected) {
    known = expected;
    cluster.onExchange(this);
    if (mayMove() || mayBeRouter(own.address(), bound)) {
      poll();
    }
  }

  private boolean mayMove() {
    return own.reason() != OwnAddress.Reason.CONFIGURED;
  }

  /** No router forwards from or to loopback. */
  private static boolean mayBeRouter(InetAddress advertised, InetAddress bound) {
    return !advertised.equals(bound)
        && !advertised.isLoopbackAddress()
        && !bound.isLoopbackAddress();
  }

  private void poll() {
    if (polls) {
      scheduler.schedule(POLL, this::poll);
      readNow();
    }
  }

  private void readNow() {
    try {
      update(HostAddress.all());
    } catch (SocketException e) {
      LOG.warn("could not list the network interfaces reason={}", e.getMessage());
    }
  }

  /** Takes the host's addresses from the application, now and from now on. */
  void networkChanged(List<HostAddress> now) {
    polls = false;
    update(now);
  }

  private void update(List<HostAddress> now) {
    // A mesh that is down takes its routes along, which is no reason to move.
    boolean changed = !now.equals(all);
    all = now;
    if (mayMove() && changed) {
      chooseAgain();
    } else if (!mayMove() && mayBeRouter(own.address(), bound)) {
      lookBehindNat();
    }
  }

  private void lookBehindNat() {
    if (has(own.address())) {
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
  }

  private boolean has(InetAddress address) {
    return all.stream().anyMatch(it -> it.address().equals(address));
  }

  @Override
  public boolean isOnOtherLink(Endpoint peer) {
    return mayMove()
        && source(peer).filter(it -> counts(peer, it) && !it.equals(own.address())).isPresent();
  }

  @Override
  public void answered(Endpoint peer, Bytes local) {
    wasAnswered = true;
    note(peer, address(local), true);
  }

  @Override
  public void foundBy(Endpoint peer) {
    source(peer).ifPresent(local -> note(peer, local, false));
  }

  /** An exchange within this host, as with a container or a tunnel's end, says nothing. */
  private boolean counts(Endpoint peer, InetAddress local) {
    if (!has(local) && !local.isLoopbackAddress()) {
      // At boot, an exchange can come before the news of its address.
      readNow();
    }
    return !has(address(peer.address()))
        && all.stream().anyMatch(it -> it.address().equals(local) && OwnAddress.isCandidate(it));
  }

  private void note(Endpoint peer, InetAddress local, boolean isConfirmed) {
    if (!mayMove() || !counts(peer, local)) {
      return;
    }
    long now = scheduler.nanoTime();
    contacts.removeIf(it -> isSameHost(it.peer(), peer));
    if (!local.equals(own.address())) {
      List<Endpoint> alive =
          cluster.members().stream()
              .filter(it -> it.status() == MemberStatus.ALIVE)
              .map(Member::endpoint)
              .toList();
      contacts.removeIf(it -> now - it.at() > GRACE && !stillHolds(it, alive));
    }
    if (contacts.size() == MOST_CONTACTS) {
      contacts.remove(0);
    }
    contacts.add(new Contact(peer, local, isConfirmed, now));
    chooseAgain();
  }

  private static boolean stillHolds(Contact contact, List<Endpoint> alive) {
    return alive.stream().anyMatch(it -> isSameHost(it, contact.peer()))
        && source(contact.peer()).equals(Optional.of(contact.local()));
  }

  private static boolean isSameHost(Endpoint one, Endpoint other) {
    return address(one.address()).equals(address(other.address()));
  }

  private void chooseAgain() {
    Optional<InetAddress> present = Optional.of(own.address());
    if (contacts.isEmpty()) {
      choose(all, known, present).ifPresent(this::move);
      return;
    }
    // After a new lease, the route to a peer that has answered gives the address's successor.
    List<InetAddress> sources =
        contacts.stream()
            .flatMap(it -> has(it.local()) ? Stream.of(it.local()) : source(it.peer()).stream())
            .toList();
    List<InetAddress> confirmed =
        contacts.stream().filter(Contact::isConfirmed).map(Contact::local).toList();
    OwnAddress.choose(all, sources, confirmed, present).ifPresent(this::move);
  }

  private void move(OwnAddress chosen) {
    boolean elsewhere = !chosen.address().equals(own.address());
    own = chosen;
    if (elsewhere) {
      // A tunnel, which has another port, does not depend on this host's address.
      announce(outside.filter(at -> at.getPort() != port));
    }
  }

  private static InetAddress address(Bytes bytes) {
    try {
      return InetAddress.getByAddress(bytes.array());
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an endpoint has 4 or 16 bytes", e);
    }
  }

  /** Chooses by the routes to {@code members}; see {@link OwnAddress#choose}. */
  static Optional<OwnAddress> choose(
      List<HostAddress> all, List<Endpoint> members, Optional<InetAddress> present) {
    List<InetAddress> sources = new ArrayList<>();
    for (Endpoint member : members) {
      source(member).ifPresent(sources::add);
    }
    return OwnAddress.choose(all, sources, List.of(), present);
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
