package community.cloudy.gossip.discovery.witness;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.Seen;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.gossip.discovery.catalogue.SignedAnnouncement;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.simulation.VirtualTime;
import community.cloudy.gossip.serf.transport.Endpoint;
import community.cloudy.gossip.serf.wire.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Nodes that look at each other on virtual time; what one says is with all after a second. */
final class Street {
  final VirtualTime time = new VirtualTime();
  final List<House> houses = new ArrayList<>();
  final Map<String, Dads.Known> announced = new TreeMap<>();
  final Map<String, Set<String>> said = new HashMap<>();

  /** Whether a node (the first name) reaches the services of another. */
  BiPredicate<String, String> reaches = (from, to) -> true;

  /** The nodes that make no probe. */
  final Set<String> declining = new HashSet<>();

  /** A request that was sent. */
  record Visit(long at, String from, Endpoint to, int port) {}

  final List<Visit> visits = new ArrayList<>();

  /** One node. */
  final class House {
    final String name;
    final Endpoint endpoint;
    final Watcher watcher;

    House(String name, Endpoint endpoint) {
      this.name = name;
      this.endpoint = endpoint;
      watcher = Watcher.of(time, name, true, this::announcedBy, this::look, this::say);
      time.schedule(0, this::tick);
    }

    private List<Dads.Known> announcedBy(java.util.function.Predicate<String> isMeant) {
      return announced.values().stream()
          .filter(known -> isMeant.test(known.announcement().node()))
          .toList();
    }

    private void tick() {
      watcher.plan();
      time.schedule(SECONDS.toNanos(5), this::tick);
    }

    private void look(Watcher.Sight sight, java.util.function.Consumer<Health.State> done) {
      if (declining.contains(name)) {
        time.schedule(0, () -> done.accept(Health.State.UNKNOWN));
        return;
      }
      visits.add(new Visit(time.nanoTime(), name, sight.member(), sight.port()));
      boolean reached =
          houses.stream()
              .filter(house -> house.endpoint.equals(sight.member()))
              .anyMatch(house -> reaches.test(name, house.name));
      long takes = reached ? MILLISECONDS.toNanos(20) : SECONDS.toNanos(5);
      time.schedule(takes, () -> done.accept(reached ? Health.State.OK : Health.State.FAILING));
    }

    private void say(Set<String> missed) {
      time.schedule(SECONDS.toNanos(1), () -> hear(name, missed));
    }
  }

  /** Has all nodes hear what one says. */
  void hear(String from, Set<String> missed) {
    said.put(from, missed);
    houses.stream()
        .filter(house -> !house.name.equals(from))
        .forEach(house -> house.watcher.heard(from, missed));
  }

  /** Adds nodes, each at an address of its own in a network of its own. */
  Street grow(int count) {
    for (int i = 0; i < count; i++) {
      int number = houses.size() + 1;
      add("n" + number, 10, number % 7, number, 1);
    }
    return this;
  }

  House add(String name, int... address) {
    byte[] bytes = new byte[address.length];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) address[i];
    }
    House house = new House(name, new Endpoint(Bytes.wrap(bytes), 7946));
    houses.add(house);
    for (House other : houses) {
      other.watcher.member(member(house, MemberStatus.ALIVE), false);
      house.watcher.member(member(other, MemberStatus.ALIVE), false);
    }
    return house;
  }

  static Member member(House house, MemberStatus status) {
    return new Member(
        house.name,
        house.endpoint,
        new TreeMap<>(Map.of(Dads.TAG, "1.0a.0")),
        status,
        new Member.Versions(1, 5, 2, 2, 5, 5));
  }

  static ServiceSpec spec(String id, String host, int port) {
    return ServiceSpec.of(
        id,
        "website",
        id,
        "",
        List.of(new ServiceEndpoint("http", host, port, "/")),
        new TreeMap<>());
  }

  void announce(String node, ServiceSpec spec) {
    announce(node, spec, Health.State.OK);
  }

  void announce(String node, ServiceSpec spec, Health.State state) {
    NodeKey key = new NodeKey(Bytes.wrap(java.util.Arrays.copyOf(Bytes.utf8(node).array(), 32)));
    Announcement.Offer offer = CheckNote.on(spec).with(new Health(state, "HTTP 200"));
    Announcement record = new Announcement(key, node, spec.id(), 1, 3600, Optional.of(offer));
    SignedAnnouncement signed = SignedAnnouncement.sign(record, message -> new byte[64]);
    announced.put(node + "/" + spec.id(), new Dads.Known(signed.encoded(), time.nanoTime()));
    houses.forEach(house -> house.watcher.changed());
  }

  /** Returns what the last node shows of a service. */
  Optional<Seen> seen(String service) {
    Dads.Known known = announced.get(service);
    Witnesses witnesses = houses.get(houses.size() - 1).watcher.witnesses();
    return new Sightings(time.nanoTime(), witnesses, said)
        .of(known.announcement(), known.heardAt());
  }

  void pass(long seconds) {
    time.pass(SECONDS.toNanos(seconds));
  }
}
