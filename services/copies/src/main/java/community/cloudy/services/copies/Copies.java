package community.cloudy.services.copies;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.services.copies.neighbours.OwnCopies;
import community.cloudy.services.copies.settings.CopiesSettings;
import community.cloudy.services.copies.store.Store;
import community.cloudy.services.spi.Issue;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.AgreementHandler;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.restore.OffSite;
import community.cloudy.services.spi.settings.Settings;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.settings.Values;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Both sides at work: what this node offers, and what it has at its neighbours. */
final class Copies implements ServiceInstance<CopiesSettings>, AgreementHandler {
  private static final Duration OFTEN = Duration.ofMinutes(10);
  private static final Duration SELDOM = Duration.ofHours(6);

  private final ModuleContext context;
  private volatile CopiesSettings settings;
  private InetAddress address;
  private volatile Optional<Store> store = Optional.empty();
  private volatile OwnCopies own;
  private final List<ModuleContext.Cancellable> timers;

  Copies(CopiesSettings settings, ModuleContext context) {
    this.context = context;
    this.settings = settings;
    address = context.listenAddress();
    own = new OwnCopies(settings.own(), context);
    own.importAgreements();
    store = open(settings);
    timers =
        List.of(
            Agreements.of(context).onChange(this::agreementsChanged),
            context.every(OFTEN, () -> own.look()),
            context.every(Duration.ofSeconds(15), () -> own.lookIfExpected()),
            context.every(OFTEN, this::tally),
            context.every(SELDOM, () -> store.ifPresent(Store::tidy)));
  }

  private void agreementsChanged() {
    own.followAgreements();
    context.changed();
  }

  private Optional<Store> open(CopiesSettings wanted) {
    return wanted.offer().room().map(room -> new Store(wanted.offer(), context));
  }

  private void tally() {
    own.tally();
    for (Store.Lodger guest : store.map(Store::lodgers).orElse(List.of())) {
      context.tally().gave(Tally.Kind.ROOM, guest.node(), guest.used());
    }
  }

  void answer(Exchange exchange) throws IOException {
    Optional<Store> offered = store;
    if (offered.isPresent()) {
      offered.get().answer(exchange);
    } else {
      exchange.answer(503, "offers no room");
    }
  }

  static long room(Map<String, String> terms) {
    return Resources.room(terms.getOrDefault("room", Store.USUAL_ROOM));
  }

  @Override
  public void request(String node, Map<String, String> terms) {
    own.ask(node, room(terms));
  }

  @Override
  public void grant(Agreement agreement) {
    long room = room(agreement.terms());
    store().offerNeeded(agreement, room).ifPresent(this::offer);
    store().allow(agreement, room);
  }

  @Override
  public Optional<Agreement> admit(Agreement request) {
    return store.flatMap(it -> it.admit(request));
  }

  void allow(String node, long room) {
    store().offerNeeded(node, room).ifPresent(this::offer);
    store().allow(node, room);
  }

  /** The offer grows with a backup neighbour's quota, as it did when that was first granted. */
  private void offer(long bytes) {
    context.configure(
        "offer",
        Settings.json(settings).withObjectProperty("offer").put("room", Values.size(bytes)));
  }

  @Override
  public void end(Agreement agreement) {
    if (agreement.direction() == Agreement.Direction.OUTGOING) {
      own.end(agreement.node());
    }
  }

  OwnCopies own() {
    return own;
  }

  /** Returns the room that is offered here. */
  Store store() {
    return store.orElseThrow(
        () -> new ServiceException(Code.CONFLICT, Message.of("no-space-offered-here")));
  }

  Optional<Store> offered() {
    return store;
  }

  /** What did not change goes on: a copy that is being made may have taken hours. */
  @Override
  public synchronized void reload(CopiesSettings wanted) {
    CopiesSettings before = settings;
    InetAddress now = context.listenAddress();
    if (!wanted.offer().equals(before.offer()) || !now.equals(address)) {
      store.ifPresent(Store::close);
      try {
        store = open(wanted);
      } catch (ServiceException e) {
        store = open(before);
        throw e;
      }
      address = now;
    }
    if (!wanted.own().equals(before.own())) {
      own.close();
      own = new OwnCopies(wanted.own(), context);
    }
    settings = wanted;
  }

  @Override
  public List<Issue> issues() {
    return own.issues();
  }

  @Override
  public Status status() {
    Optional<Store> offered = store;
    TreeMap<String, String> facts = new TreeMap<>();
    TreeMap<String, Double> metrics = new TreeMap<>();
    metrics.put("neighbours", (double) own.places());
    offered.ifPresent(
        it -> {
          List<Store.Lodger> lodgers = it.lodgers();
          metrics.put("guests", (double) lodgers.size());
          metrics.put("guests_bytes", lodgers.stream().mapToDouble(Store.Lodger::used).sum());
          metrics.put("requests", (double) it.wishes().size());
          it.wishes().forEach(wish -> facts.put("asks", wish.node()));
        });
    Health health = own.health();
    return new Status(
        health,
        offered
            .map(
                it ->
                    new ServiceEndpoint("http", context.address().getHostAddress(), it.port(), ""))
            .stream()
            .toList(),
        offered.map(this::announced).stream().toList(),
        facts,
        metrics);
  }

  private ServiceSpec announced(Store offered) {
    TreeMap<String, String> attributes = new TreeMap<>(Map.of("pages", "no"));
    settings.offer().room().ifPresent(room -> attributes.put("room", room.text()));
    if (!settings.offer().hours().isEmpty()) {
      attributes.put("hours", settings.offer().hours().get(0).text());
    }
    return ServiceSpec.of(
        "copies",
        OwnCopies.TYPE,
        "Room for copies at " + context.node(),
        "Keeps encrypted copies of neighbours' backups",
        List.of(new ServiceEndpoint("http", "", offered.port(), "")),
        attributes);
  }

  @Override
  public Optional<OffSite> offSite() {
    return Optional.of(own.offSite());
  }

  @Override
  public List<String> log(int lines) {
    return own.log(lines);
  }

  @Override
  public void stop() {
    close();
  }

  @Override
  public void close() {
    timers.forEach(ModuleContext.Cancellable::close);
    own.close();
    store.ifPresent(Store::close);
  }
}
