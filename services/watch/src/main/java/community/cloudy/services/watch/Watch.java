package community.cloudy.services.watch;

import com.fasterxml.jackson.databind.node.ArrayNode;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.AgreementHandler;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.watch.Announced.Request;
import community.cloudy.services.watch.Wards.Ward;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The watch at work: it asks neighbours to watch this node, and watches those that ask it. */
final class Watch implements ServiceInstance<WatchSettings>, AgreementHandler {
  /** Looks for which a node that is there may ask no more: it may be starting. */
  private static final int UNASKED = 10;

  private static final Logger log = LoggerFactory.getLogger(Watch.class);

  private final ModuleContext context;
  private final Seal seal;
  private final Agreements agreements;
  private final Wards wards;
  private final Vigil vigil;
  private final Map<String, Integer> unasked = new HashMap<>();
  private final List<ModuleContext.Cancellable> running = new ArrayList<>();
  private volatile WatchSettings settings;
  private volatile Requests requests;
  private volatile Optional<Issue> staleAddresses = Optional.empty();
  private volatile List<Requests.AskedWatcher> asked = List.of();
  private volatile Status status = Status.of(Health.unchecked());

  enum State {
    /** The owner has not answered. */
    ASKS,
    /** It is watched, and heard. */
    WATCHED,
    /** It is watched, and not heard. */
    SILENT,
    /** The owner has said no. */
    REFUSED
  }

  record WatchedNode(String node, State state) {}

  record Watching(
      @Doc("Whom this node asks to watch it.") List<Requests.AskedWatcher> watchers,
      @Doc("Who asks this node.") List<WatchedNode> nodes) {}

  /** Looks at nothing before {@link #begin}. */
  Watch(WatchSettings settings, ModuleContext context, Routes.Tracer tracer) {
    this.context = context;
    this.settings = settings;
    requests = new Requests(settings, context);
    seal = Seal.in(context.folder());
    agreements = Agreements.of(context);
    wards = new Wards(context.folder(), agreements);
    vigil = new Vigil(context, wards, seal, new Routes(tracer));
    refresh();
  }

  /** Looks on a thread of its own: a mail server may take a minute. */
  Watch begin() {
    ExecutorService looker = Executors.newSingleThreadExecutor(new DaemonThreads("watch"));
    AtomicBoolean isLooking = new AtomicBoolean();
    Runnable once =
        () -> {
          try {
            look();
          } catch (RuntimeException e) {
            log.warn("Could not keep watch", e);
          } finally {
            isLooking.set(false);
          }
        };
    running.add(
        context.every(
            Vigil.LOOK,
            () -> {
              if (isLooking.compareAndSet(false, true)) {
                looker.execute(once);
              }
            }));
    running.add(looker::shutdownNow);
    return this;
  }

  private List<Service> announced() {
    return context.catalogue().ofTypes(Announced.WATCH, Announced.REQUEST);
  }

  void look() {
    List<Service> services = announced();
    List<Request> asked = Announced.requests(services, context.node());
    asked.stream().filter(it -> wards.word(it).orElse(settings.everybody())).forEach(wards::take);
    for (Ward ward : wards.all()) {
      boolean stillAsks =
          asked.contains(ward.request()) || context.catalogue().address(ward.node()).isEmpty();
      int looks = unasked.merge(ward.node(), 1, Integer::sum);
      boolean isOver = !wards.word(ward.request()).orElse(settings.everybody());
      if (isOver || (!stillAsks && looks > UNASKED)) {
        wards.forget(ward.node());
      }
      if (stillAsks) {
        unasked.remove(ward.node());
      }
    }
    unasked.keySet().retainAll(wards.all().stream().map(Ward::node).toList());
    vigil.look(services);
    refresh();
  }

  /** Keeps the old addresses if the new ones are of no use: they are better than none. */
  private void followAlertAddresses() {
    try {
      requests = requests.following(settings, context);
      staleAddresses = Optional.empty();
    } catch (ServiceException e) {
      staleAddresses =
          Optional.of(
              Issue.warning(
                      "addresses", Message.of("watch-old-addresses"), context.clock().instant())
                  .withFix(e.message()));
    }
  }

  private synchronized void refresh() {
    followAlertAddresses();
    List<Service> services = announced();
    List<Ward> all = wards.all();
    List<ServiceSpec> specs = new ArrayList<>(requests.specs(services));
    specs.add(
        Announced.watcher(
            seal.open(),
            all.stream().map(Ward::node).toList(),
            all.stream().filter(vigil::isTold).map(Ward::node).toList(),
            vigil.tests()::of));
    Watching now = watching(services);
    listAgreements(services);
    long watchers =
        now.watchers().stream().filter(it -> it.answer() == Requests.Answer.WATCHES).count();
    Status next =
        new Status(
            health(now, watchers, all.size()),
            List.of(),
            specs,
            new TreeMap<>(),
            new TreeMap<>(
                Map.of(
                    "watchers", (double) watchers,
                    "watched", (double) all.size(),
                    "asking", count(now, State.ASKS),
                    "silent", count(now, State.SILENT),
                    "messages_total", (double) vigil.sent())));
    if (!next.equals(status) || !now.watchers().equals(asked)) {
      asked = now.watchers();
      status = next;
      context.changed();
    }
  }

  /** Never failing: a request that is would be hidden from who is to answer it. */
  private static Health health(Watching now, long watchers, int watched) {
    if (now.watchers().isEmpty()
        || now.watchers().stream().anyMatch(it -> it.delivery() == Delivery.ACCEPTED)) {
      return new Health(Health.State.OK, Message.of("watch-counts", watchers, watched));
    }
    return new Health(
        Health.State.UNKNOWN,
        watchers == 0 ? Message.of("watch-nobody") : Message.of("watch-untested"));
  }

  private void listAgreements(List<Service> services) {
    wards.list(Announced.requests(services, context.node()));
    agreements.setAll(
        Announced.WATCH,
        Agreement.Direction.OUTGOING,
        requests.answers(services).stream().map(this::agreement).toList());
  }

  private Agreement agreement(Requests.AskedWatcher watcher) {
    Agreement asked = agreements.outgoing(Announced.WATCH, watcher.node(), "");
    return switch (watcher.answer()) {
      case WATCHES -> asked.with(Agreement.State.GRANTED);
      case ASKED -> asked;
      case ABSENT -> agreements.find(asked).orElse(asked);
    };
  }

  @Override
  public void request(String node, Map<String, String> terms) {
    setWatchers(Stream.concat(settings.watchers().stream(), Stream.of(node)));
  }

  @Override
  public void grant(Agreement agreement) {
    Watching unused = answer(agreement.node(), true);
  }

  @Override
  public void end(Agreement agreement) {
    if (agreement.direction() == Agreement.Direction.OUTGOING) {
      setWatchers(settings.watchers().stream().filter(it -> !it.equals(agreement.node())));
    } else {
      wards.say(new Wards.Word(agreement.node(), agreement.key(), false));
      refresh();
    }
  }

  private void setWatchers(Stream<String> nodes) {
    ArrayNode list = Json.array();
    nodes.distinct().forEach(list::add);
    context.configure("watchers", list);
  }

  private static double count(Watching now, State state) {
    return (double) now.nodes().stream().filter(it -> it.state() == state).count();
  }

  Watching watching() {
    return watching(announced());
  }

  private Watching watching(List<Service> services) {
    Map<String, State> states = new TreeMap<>();
    List<Ward> all = wards.all();
    all.forEach(it -> states.put(it.node(), vigil.isSilent(it) ? State.SILENT : State.WATCHED));
    for (Request request : Announced.requests(services, context.node())) {
      if (all.stream().noneMatch(it -> it.request().key().equals(request.key()))) {
        states.put(request.node(), wards.word(request).orElse(true) ? State.ASKS : State.REFUSED);
      }
    }
    return new Watching(
        requests.answers(services),
        states.entrySet().stream().map(it -> new WatchedNode(it.getKey(), it.getValue())).toList());
  }

  /** Keeps the owner's yes or no to a node that asks. */
  Watching answer(String node, boolean yes) {
    Request request =
        Stream.concat(
                Announced.requests(announced(), context.node()).stream(),
                wards.all().stream().map(Ward::request))
            .filter(it -> it.node().equals(node))
            .findFirst()
            .orElseThrow(
                () -> new ServiceException(Code.NOT_FOUND, Message.of("watch-not-asked", node)));
    if (yes && !wards.take(request)) {
      throw new ServiceException(Code.CONFLICT, Message.of("watch-full", Announced.MOST_WARDS));
    }
    wards.say(new Wards.Word(node, request.key(), yes));
    refresh();
    return watching();
  }

  @Override
  public synchronized void reload(WatchSettings wanted) {
    requests = new Requests(wanted, context);
    settings = wanted;
    refresh();
  }

  @Override
  public Status status() {
    return status;
  }

  @Override
  public List<Issue> issues() {
    Instant now = context.clock().instant();
    List<Issue> all = new ArrayList<>();
    staleAddresses.ifPresent(all::add);
    for (Requests.AskedWatcher watcher : asked) {
      if (watcher.delivery() == Delivery.FAILED) {
        all.add(
            Issue.failing(
                    "watcher " + watcher.node(),
                    Message.of("watch-cannot-alert-you", watcher.node()),
                    now)
                .withFix(Message.of("watch-cannot-alert-you-fix")));
      }
    }
    for (Ward ward : wards.all()) {
      vigil
          .tests()
          .failure(ward.node())
          .map(why -> Message.of("watch-cannot-alert-owner", ward.node(), why))
          .ifPresent(text -> all.add(Issue.warning("watched " + ward.node(), text, now)));
    }
    return all;
  }

  @Override
  public List<String> log(int lines) {
    return Stream.of(vigil.trouble()).filter(it -> !it.isEmpty()).limit(lines).toList();
  }

  @Override
  public void stop() {
    close();
  }

  @Override
  public void close() {
    running.forEach(ModuleContext.Cancellable::close);
  }
}
