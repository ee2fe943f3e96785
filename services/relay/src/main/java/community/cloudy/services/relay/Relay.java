package community.cloudy.services.relay;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProcessSpec;
import community.cloudy.services.spi.Relays;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.SharedHttps;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.Workload;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.AgreementHandler;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.render.ManagedFolder;
import community.cloudy.services.spi.render.Steps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The relay at work. */
final class Relay implements ServiceInstance<RelaySettings>, AgreementHandler, SharedHttps.Relay {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);
  private static final Duration LOOK = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int STEPS = 10_000;

  /** After so many checks without the reverse proxy, it is taken to be off rather than starting. */
  private static final int PROXY_GRACE = 12;

  private static final String FILE = "haproxy.cfg";

  private final ModuleContext context;
  private final Guests guests;
  private final Haproxy haproxy;
  private final ManagedFolder files;
  private final Workload workload;
  private final Map<Integer, Long> counted = new HashMap<>();
  private ModuleContext.Cancellable looking = () -> {};
  private volatile RelaySettings settings;
  private volatile List<Relays.Wish> led = List.of();
  private volatile long connections;
  private Optional<OwnSites> own = Optional.empty();
  private int proxyGrace;
  private boolean closed;
  private List<Guests.State> shown = List.of();

  private Relay(RelaySettings settings, ModuleContext context) {
    this.context = context;
    this.settings = settings;
    guests = new Guests(context);
    haproxy = new Haproxy(context.folder().resolve("haproxy.sock"));
    files = context.files(Optional.empty());
    proxyGrace = wasShared() ? PROXY_GRACE : 0;
    List<String> command =
        List.of(
            settings.program().toString(), "-db", "-f", files.current().resolve(FILE).toString());
    workload = context.process(ProcessSpec.of("haproxy", command, context.folder()), this::look);
  }

  static Relay start(RelaySettings settings, ModuleContext context) {
    if (!Files.isExecutable(settings.program())) {
      throw new ServiceException(Code.MISSING, Message.of("haproxy-missing", settings.program()));
    }
    Relay relay = new Relay(settings, context);
    try {
      relay.reload(settings);
    } catch (ServiceException e) {
      relay.stop();
      throw e;
    }
    relay.looking = context.follow(LOOK, relay::keepUp);
    return relay;
  }

  private boolean wasShared() {
    try {
      return Files.readString(files.current().resolve(FILE)).contains(OwnSites.RULE);
    } catch (IOException e) {
      return false;
    }
  }

  private Optional<OwnSites> ownSites(RelaySettings wanted) {
    if (context
        .find(SharedHttps.Proxy.class)
        .filter(it -> it.sharesPort(wanted.port()))
        .isPresent()) {
      proxyGrace = PROXY_GRACE;
    }
    return proxyGrace > 0 ? OwnSites.of(wanted, context.listenAddress()) : Optional.empty();
  }

  @Override
  public synchronized boolean sharePort(int port) {
    if (closed || port != settings.port()) {
      return false;
    }
    proxyGrace = PROXY_GRACE;
    keepUp();
    return own.isPresent();
  }

  /** Returns whether it relays nothing, and so has no traffic to count. */
  private synchronized boolean keepUp() {
    if (closed) {
      return true;
    }
    proxyGrace = Math.max(0, proxyGrace - 1);
    follow();
    if (!own.equals(ownSites(settings))) {
      reload(settings);
    }
    return led.isEmpty() && (proxyGrace == 0 || proxyGrace == PROXY_GRACE);
  }

  private Health look() throws IOException {
    return new Health(
        Health.State.OK, Message.of("haproxy-leads", haproxy.places().size(), settings.port()));
  }

  @Override
  public synchronized void reload(RelaySettings wanted) {
    if (!wanted.program().equals(settings.program())) {
      throw new ServiceException(Code.CONFLICT, Message.of("relay-program-fixed"));
    }
    if (wanted.port() != settings.port()) {
      proxyGrace = 0;
    }
    Optional<OwnSites> sites = ownSites(wanted);
    files.apply(
        folder -> Map.of(FILE, haproxy.file(wanted, sites)),
        new Steps() {
          @Override
          public void check(
              Path folder) { // Nothing but numbers and addresses stands in it; a port that is taken
            // shows at the start.
          }

          @Override
          public void reload(Path folder) {
            if (workload.state().phase() == Workload.Phase.STOPPED) {
              workload.start();
            } else {
              workload.restart();
            }
          }

          @Override
          public void verify() {
            workload.awaitReady(PATIENCE);
          }
        });
    settings = wanted;
    own = sites;
    workload.start();
    follow();
  }

  /** Has HAProxy lead what is agreed, and nothing else; also one that has begun anew. */
  private synchronized void follow() {
    try {
      Map<String, Integer> places = haproxy.places();
      count(places);
      List<Guests.Way> ways = guests.ways(settings.monthly().bytes());
      lead(ways, places);
      if (own.isPresent()) {
        haproxy.setContainerNetworks(OwnSites.containerNetworks());
        // With nothing to relay, the reverse proxy gets its visitors directly and sees their
        // addresses.
        haproxy.listen(!ways.isEmpty());
      }
      List<Relays.Wish> now = ways.stream().map(Guests.Way::wish).toList();
      List<Guests.State> states = names().names().stream().map(Guests.RelayedName::state).toList();
      if (!now.equals(led) || !states.equals(shown)) {
        led = now;
        shown = states;
        context.changed();
      }
    } catch (IOException e) {
      log.debug("HAProxy does not answer yet reason={}", e.getMessage());
    }
  }

  private void lead(List<Guests.Way> ways, Map<String, Integer> places) throws IOException {
    for (Map.Entry<String, Integer> there : Map.copyOf(places).entrySet()) {
      if (ways.stream().noneMatch(way -> way.wish().name().equals(there.getKey()))) {
        haproxy.remove(there.getKey(), there.getValue());
        places.remove(there.getKey());
      }
    }
    for (Guests.Way way : ways) {
      String name = way.wish().name();
      int place =
          places.getOrDefault(
              name,
              IntStream.iterate(0, i -> i + 1)
                  .filter(i -> !places.containsValue(i))
                  .findFirst()
                  .orElseThrow());
      haproxy.point(place, way.to(), way.port());
      if (places.put(name, place) == null) {
        counted.put(
            place,
            Optional.ofNullable(haproxy.counted().get(place))
                .map(Haproxy.Counted::bytes)
                .orElse(0L));
        haproxy.add(name, place);
      }
    }
  }

  /** What has passed while no agent ran is not counted. */
  private void count(Map<String, Integer> places) throws IOException {
    Map<Integer, Haproxy.Counted> now = haproxy.counted();
    Map<String, Long> more = new HashMap<>();
    places.forEach(
        (name, place) -> {
          long bytes = Optional.ofNullable(now.get(place)).map(Haproxy.Counted::bytes).orElse(0L);
          long since = bytes - counted.merge(place, bytes, Math::min);
          // A write for every page that is seen would wear out a card.
          if (since > settings.monthly().bytes() / STEPS) {
            more.put(name, since);
            counted.put(place, bytes);
          }
        });
    connections = now.values().stream().mapToLong(Haproxy.Counted::connections).sum();
    try {
      guests.count(more);
    } catch (ServiceException e) {
      log.warn("Traffic is not counted reason={}", e.getMessage());
    }
  }

  @Override
  public Optional<Agreement> admit(Agreement request) {
    return Optional.of(request).filter(guests::knows);
  }

  @Override
  public void grant(Agreement agreement) {
    guests.allow(agreement.subject(), agreement.node());
    follow();
  }

  @Override
  public void end(Agreement agreement) {
    Agreements.of(context).end(agreement);
    follow();
  }

  Guests.RelayedNames names() {
    return guests.names(settings.monthly().bytes());
  }

  Guests.RelayedNames allow(String name, String node) {
    guests.allow(name, node);
    follow();
    return names();
  }

  Guests.RelayedNames refuse(String name) {
    guests.refuse(name);
    follow();
    return names();
  }

  @Override
  public Status status() {
    ServiceEndpoint endpoint = new ServiceEndpoint("tcp", "", settings.port(), "");
    SortedMap<String, String> attributes = new TreeMap<>(Relays.leading(led));
    settings.address().ifPresent(address -> attributes.put(Relays.PUBLIC, address));
    Announcement.Offer offer =
        new Announcement.Offer(
            Relays.TYPE,
            "Relay",
            "Leads people from the Internet to your apps",
            List.of(endpoint),
            attributes,
            Health.unchecked());
    return new Status(
        workload.state().health(),
        List.of(endpoint.at(settings.address().orElse(context.address().getHostAddress()))),
        List.of(new ServiceSpec("relay", offer, Optional.empty())),
        new TreeMap<>(),
        new TreeMap<>(Map.of("names", (double) led.size(), "connections", (double) connections)));
  }

  @Override
  public List<String> log(int lines) {
    return workload.log(lines);
  }

  @Override
  public synchronized void stop() {
    workload.stop();
    close();
  }

  @Override
  public synchronized void close() {
    closed = true;
    looking.close();
    workload.close();
  }
}
