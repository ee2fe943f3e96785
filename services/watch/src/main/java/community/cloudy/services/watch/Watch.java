package community.cloudy.services.watch;

import com.fasterxml.jackson.databind.node.ArrayNode;
import community.cloudy.base.Message;
import community.cloudy.base.TaskQueue;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.spi.Heartbeat;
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
import community.cloudy.services.spi.peer.OwnRequests;
import community.cloudy.services.watch.Announced.Request;
import community.cloudy.services.watch.Wards.Ward;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
  private final Heartbeat heartbeat;
  private final Seal seal;
  private final Agreements agreements;
  private final OwnRequests own;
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
      @Doc("The nodes asked to watch this one.") List<Requests.AskedWatcher> watchers,
      @Doc("The nodes that ask this one to watch them.") List<WatchedNode> nodes) {}

  /** Looks at nothing before {@link #begin}. */
  Watch(WatchSettings settings, ModuleContext context, Routes.Tracer tracer) {
    this.context = context;
    heartbeat = new Heartbeat(context, Vigil.LOOK);
    this.settings = settings;
    requests = new Requests(settings, context);
    seal = Seal.in(context.folder());
    agreements = Agreements.of(context);
    own = new OwnRequests(agreements, Announced.WATCH);
    wards = new Wards(context.folder(), agreements);
    vigil = new Vigil(context, wards, seal, new Routes(tracer));
    refresh();
  }

  /** Looks on a thread of its own: a mail server may take a minute. */
  Watch begin() {
    TaskQueue looker = context.queue("watch");
    AtomicBoolean isLooking = new AtomicBoolean();
    Runnable once =
        () -> {
          try {
            look();
          } catch (RuntimeException e) {
            log.warn("Could not check the watched nodes", e);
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
    running.add(looker::close);
    return this;
  }

  private List<Service> announced() {
    return context.catalogue().ofTypes(Announced.WATCH, Announced.REQUEST);
  }

  void look() {
    List<Service> services = announced();
    List<Request> asked = Announced.requests(services, context.node());
    asked.stream().filter(this::mayWatch).forEach(wards::take);
    for (Ward ward : wards.all()) {
      boolean stillAsks =
          asked.contains(ward.request()) || context.catalogue().address(ward.node()).isEmpty();
      int looks = unasked.merge(ward.node(), 1, Integer::sum);
      boolean isOver = !mayWatch(ward.request());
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
    followEverybody();
    heartbeat.beat();
  }

  private boolean mayWatch(Request request) {
    Agreement one = agreements.find(request.agreement()).orElse(request.agreement());
    return settings.everybody()
        ? one.open()
        : one.granted() && !one.notes().containsKey(Agreement.AUTOMATIC);
  }

  /** Grants what the setting {@code everybody} has let in, and takes that back with it. */
  private synchronized void followEverybody() {
    for (Agreement one : agreements.list(Announced.WATCH, Agreement.Direction.INCOMING)) {
      boolean isLetIn =
          settings.everybody()
              && wards.all().stream().anyMatch(it -> it.request().agreement().sameAs(one));
      if (isLetIn && one.state() == Agreement.State.ASKED) {
        agreements.grant(one.withNote(Agreement.AUTOMATIC, "yes"));
      } else if (!isLetIn && one.granted() && one.notes().containsKey(Agreement.AUTOMATIC)) {
        agreements.put(
            one.with(Agreement.State.ASKED)
                .withNote(Agreement.AUTOMATIC, "")
                .withNote(Agreement.UNSENT, "yes"));
      }
    }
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
    List<ServiceSpec> specs =
        new ArrayList<>(requests.specs(services, context.messenger().language()));
    specs.add(
        Announced.watcher(
            seal.open(),
            all.stream().map(Ward::node).toList(),
            all.stream().filter(vigil::isTold).map(Ward::node).toList(),
            vigil.tests()::of));
    Watching now = watching(services);
    own.followSettings(
        settings.watchers().stream().map(it -> own.to(it, "")).toList(), any -> false);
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

  /** Returns the nodes whose alert addresses are here. */
  private Stream<Request> addressed() {
    return Stream.concat(
        Announced.requests(announced(), context.node()).stream(),
        wards.all().stream().map(Ward::request));
  }

  /** A yes would do nothing before the addresses have arrived. */
  @Override
  public Optional<Agreement> admit(Agreement request) {
    return Optional.of(request)
        .filter(it -> addressed().map(Request::agreement).anyMatch(it::sameAs));
  }

  @Override
  public void request(String node, Map<String, String> terms) {
    setWatchers(Stream.concat(settings.watchers().stream(), Stream.of(node)));
    own.ask(own.to(node, ""));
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
      refuse(agreement);
    }
  }

  private synchronized void refuse(Agreement request) {
    agreements.putIfAbsent(request);
    agreements.end(request);
    wards.all().stream()
        .filter(it -> it.request().agreement().sameAs(request))
        .forEach(it -> wards.forget(it.node()));
    refresh();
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
        states.put(
            request.node(),
            agreements.find(request.agreement()).map(Agreement::open).orElse(true)
                ? State.ASKS
                : State.REFUSED);
      }
    }
    return new Watching(
        requests.answers(services),
        states.entrySet().stream().map(it -> new WatchedNode(it.getKey(), it.getValue())).toList());
  }

  /** Keeps the owner's yes or no to a node that asks. */
  synchronized Watching answer(String node, boolean yes) {
    Request request =
        addressed()
            .filter(it -> it.node().equals(node))
            .findFirst()
            .orElseThrow(
                () -> new ServiceException(Code.NOT_FOUND, Message.of("watch-not-asked", node)));
    if (yes && !wards.take(request)) {
      throw new ServiceException(Code.CONFLICT, Message.of("watch-full", Announced.MOST_WARDS));
    }
    if (yes) {
      agreements.grant(request.agreement());
      refresh();
    } else {
      refuse(request.agreement());
    }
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
    return heartbeat.expire(status);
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
