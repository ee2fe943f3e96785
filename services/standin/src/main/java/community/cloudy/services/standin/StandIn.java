package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.RefusedException;
import community.cloudy.base.Workers;
import community.cloudy.containers.Progress;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.Heartbeat;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.carry.Mover;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.AgreementHandler;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.web.Listener;
import community.cloudy.settings.Hosts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The module at work: it gives each seat its turns, and tells door and community what came of it.
 */
final class StandIn implements ServiceInstance<StandInSettings>, Mover, AgreementHandler {
  static final int PORT = 7048;

  private static final Logger log = LoggerFactory.getLogger(StandIn.class);
  private static final int ANSWERED_AT_ONCE = 8;

  /** Requests of one node that wait for an answer. */
  private static final int MOST_ASKED = 10;

  private final ModuleContext context;
  private final Heartbeat heartbeat;
  private final Seal seal;
  private final Client client;
  private final Seats seats;
  private final Deeds deeds;
  private final Listener listener;
  private final Map<Seat, Turns> turns = new ConcurrentHashMap<>();
  private final ExecutorService workers =
      Executors.newCachedThreadPool(new DaemonThreads("standin"));
  private final AtomicBoolean isMeeting = new AtomicBoolean();
  private final Serial publishing = new Serial(workers, this::publish);
  private volatile Lodging lodging;
  private volatile Status status = Status.of(Health.unchecked());
  private volatile List<Standing> standings = List.of();
  private volatile boolean isClosed;
  private ModuleContext.Cancellable looking = () -> {};
  private Runnable removals = () -> {};

  private record Turns(Talk talk, Serial serial) {}

  /** Looks at nothing before {@link #begin}. */
  StandIn(StandInSettings settings, ModuleContext context) {
    this.context = context;
    heartbeat = new Heartbeat(context, Seat.LOOK);
    seal = Seal.in(context.folder());
    client = new Client(context, seal);
    seats = new Seats(context, client, this::hasNews);
    deeds = new Deeds(context, seats, this::stir);
    listener = new Listener(new Server(context, seats), ANSWERED_AT_ONCE, Optional.empty());
    lodging = new Lodging(context, settings.port());
    seats.limit(settings.maxSize());
  }

  StandIn begin() {
    try {
      listen(lodging.port());
    } catch (ServiceException e) {
      close();
      throw e;
    }
    tell();
    removals = context.apps().onRemoved(deeds::removed);
    looking = context.every(Seat.LOOK, this::look);
    return this;
  }

  /** The reverse proxy always needs the port, on loopback. */
  private void open(int port) {
    boolean isForOthers = port != PORT || Peers.of(context).needOlderPorts();
    listener.open(
        List.of(
            isForOthers
                ? new InetSocketAddress(port)
                : new InetSocketAddress(Hosts.address("127.0.0.1"), port)));
  }

  private void listen(int port) {
    open(port);
    if (!listener.problem().isEmpty()) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("standin-set-port", Message.uncoded(listener.problem())));
    }
  }

  private void look() {
    for (Seat seat : seats.all()) {
      Turns its = turns(seat);
      its.talk().look();
      its.serial().soon();
    }
    // Also while a seat is busy for an hour: silence is counted meanwhile.
    if (!turns.isEmpty()) {
      publishing.soon();
    }
    synchronized (listener) {
      open(lodging.port());
    }
    if (listener.problem().isEmpty()) {
      heartbeat.beat();
    }
  }

  private Turns turns(Seat seat) {
    return turns.computeIfAbsent(
        seat,
        any -> {
          seat.standBy().rehearsal().useProxy(this::updatedProxy);
          Talk talk = new Talk(context, client, seats, seat);
          return new Turns(talk, new Serial(workers, () -> turn(seat, talk)));
        });
  }

  private void stir(Seat seat) {
    Turns its = turns(seat);
    its.talk().stir();
    its.serial().soon();
    publishing.soon();
  }

  /** Step follows step for as long as something comes of it. */
  private void turn(Seat seat, Talk talk) {
    do {
      seat.ledger().change(seats.agreements()::applyTo);
      talk.hear();
      followStatus(seat);
      if (!seat.isHome() && seat.phase() == Pact.Phase.STARTS) {
        // Who may open it must hold before it is there.
        lodge(true);
      }
      seat.step();
      if (seat.isOver()) {
        seats.remove(seat);
        turns.remove(seat);
      }
      publishing.soon();
    } while (talk.tell() && !seat.isOver() && !isClosed);
  }

  private void followStatus(Seat seat) {
    FailoverAgreements agreements = seats.agreements();
    if (seat.isHome()) {
      seat.theirs()
          .ifPresent(
              word ->
                  agreements.older().takeAnswer(agreements.of(seat.pact()), word.consent().name()));
    } else if (seat.pact().place().consent() == Pact.Consent.KEPT) {
      agreements.end(seat.pact());
    }
  }

  private void hasNews(String node, String id) {
    Optional<Seat> seat = seats.find(id);
    if (seat.isPresent()) {
      seat.filter(it -> it.other().equals(node)).ifPresent(this::stir);
    } else if (id.startsWith(node + "/") && isMeeting.compareAndSet(false, true)) {
      // Who is not heard now asks again in a minute.
      try {
        Wire.announced(context, node).ifPresent(at -> meet(at, id));
      } finally {
        isMeeting.set(false);
      }
    }
  }

  /** Takes in what a node asks of this one. */
  private void meet(Service at, String id) {
    long waiting =
        seats.all().stream()
            .filter(it -> it.other().equals(at.node()))
            .filter(it -> it.pact().place().consent() != Pact.Consent.YES)
            .count();
    try {
      client
          .word(at, id)
          .map(word -> word.pact().terms())
          .filter(terms -> terms.id().equals(id) && terms.home().equals(Wire.party(at)))
          .filter(terms -> terms.neighbour().equals(new Terms.Party(context.node(), context.key())))
          .filter(terms -> waiting < MOST_ASKED && !at.node().equals(context.node()))
          .filter(
              terms -> context.doorway().flatMap(it -> it.refusal(Lodging.of(terms, ""))).isEmpty())
          .ifPresent(terms -> stir(seats.add(terms)));
    } catch (IOException | RuntimeException e) {
      log.debug("No request id={} reason={}", Printable.of(id), e.getMessage());
    }
  }

  private synchronized void lodge(boolean names) {
    lodging.lodge(seats.all(), names && !isClosed);
  }

  private Doorway updatedProxy() {
    Doorway door =
        context
            .doorway()
            .orElseThrow(() -> new ServiceException(Code.CONFLICT, Message.of("standin-door")));
    lodge(true);
    return door;
  }

  /** The door first: names are to lead to one that answers. */
  private void publish() {
    try {
      if (!isClosed) {
        lodge(true);
      }
    } finally {
      tell();
    }
  }

  private void tell() {
    List<Seat> all = seats.all();
    List<Standing> now = all.stream().map(Standing::of).toList();
    List<ServiceSpec> specs = new ArrayList<>();
    specs.add(
        lodging.spec(
            Wire.TYPE,
            Wire.TYPE,
            "Stands in for neighbours",
            Map.of(Wire.SEAL, seal.open(), Wire.LOGINS, "yes")));
    all.forEach(seat -> lodging.announced(seat).ifPresent(specs::add));
    Status next = Figures.of(now, specs);
    Figures.note(now, context.tally());
    if (!next.equals(status) || !now.equals(standings)) {
      status = next;
      standings = now;
      context.changed();
    }
  }

  /** The owner can answer once the app's size and sites have arrived in a status message. */
  @Override
  public Optional<Agreement> admit(Agreement request) {
    return seats
        .of(request)
        .filter(it -> it.pact().terms().file().equals(request.note(Agreement.DETAIL)))
        .map(any -> request);
  }

  @Override
  public void grant(Agreement agreement) {
    deeds.allow(
        seats
            .of(agreement)
            .orElseThrow(
                () ->
                    new ServiceException(
                        Code.NOT_FOUND, Message.of("agreement-not-asked", agreement.node()))));
  }

  @Override
  public void end(Agreement agreement) {
    seats.of(agreement).ifPresent(deeds::end);
  }

  @Override
  public boolean isPartOfBackup() {
    return false;
  }

  ModuleContext context() {
    return context;
  }

  Seats seats() {
    return seats;
  }

  Deeds deeds() {
    return deeds;
  }

  @Override
  public void move(String stack, String node, boolean anyway, Progress progress)
      throws InterruptedException {
    deeds.move(stack, node, anyway, progress);
  }

  @Override
  public void reload(StandInSettings wanted) {
    synchronized (listener) {
      try {
        listen(wanted.port());
      } catch (ServiceException e) {
        listen(lodging.port());
        throw e;
      }
      lodging = new Lodging(context, wanted.port());
    }
    seats.limit(wanted.maxSize());
    seats.all().forEach(it -> it.attempts().forget(Attempts.Kind.COPY));
    publishing.soon();
  }

  @Override
  public Status status() {
    return heartbeat.expire(status);
  }

  @Override
  public List<Issue> issues() {
    Instant now = context.clock().instant();
    return standings.stream()
        .filter(one -> !isLost(one))
        .flatMap(
            one ->
                one
                    .alert()
                    .map(it -> Issue.failing(one.home() + "/" + one.app(), it, now))
                    .stream())
        .toList();
  }

  /** The node reports a lost agreement itself, together with that neighbour's others. */
  private boolean isLost(Standing one) {
    return one.state() == Standing.State.REFUSED
        && seats.agreements().own().all().stream()
            .anyMatch(
                it ->
                    it.lost()
                        && it.node().equals(one.neighbour())
                        && it.subject().equals(one.app()));
  }

  @Override
  public List<String> log(int lines) {
    return standings.stream().flatMap(one -> one.problem().stream()).limit(lines).toList();
  }

  /** Apps that run here go on as stacks like all others; who may open them still holds. */
  @Override
  public void stop() {
    close();
    try {
      lodge(false);
      for (Seat seat : seats.all()) {
        if (seat.phase() == Pact.Phase.SHOWS) {
          context.apps().hide(seat.stack());
          seat.ledger().change(it -> it.with(Pact.Phase.FOLLOWS));
        } else if (seat.pact().place().owns()) {
          context.apps().letGo(seat.stack());
        }
      }
    } catch (RefusedException e) {
      log.warn("Could not let go of all apps: {}", e.getMessage());
    }
  }

  @Override
  public void close() {
    isClosed = true;
    looking.close();
    removals.run();
    Workers.close(
        workers,
        () -> {
          client.http().close();
          listener.close();
        });
  }
}
