package community.cloudy.services.images;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.health.Check;
import community.cloudy.gossip.discovery.health.Probe;
import community.cloudy.gossip.discovery.health.Target;
import community.cloudy.services.images.door.EngineDoor;
import community.cloudy.services.images.door.LibraryDoor;
import community.cloudy.services.images.door.NeighbourDoor;
import community.cloudy.services.images.fetch.Fetcher;
import community.cloudy.services.images.fetch.Neighbours;
import community.cloudy.services.images.fetch.Uplink;
import community.cloudy.services.images.settings.ImagesSettings;
import community.cloudy.services.images.store.BlobStore;
import community.cloudy.services.images.store.Ledger;
import community.cloudy.services.images.store.Ledger.Month;
import community.cloudy.services.images.store.Tags;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ProbeResults;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.Subject;
import community.cloudy.services.spi.SubjectStatus;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.settings.Size;
import community.cloudy.services.spi.settings.Times;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The sharing of images at work. */
final class Images implements ServiceInstance<ImagesSettings> {

  private static final Duration UPKEEP = Duration.ofMinutes(1);
  private static final Path APT_CACHER = Path.of("/etc/apt-cacher-ng/acng.conf");
  private static final String ID = "images";
  private static final int STREAMS = 32;

  private final ModuleContext context;
  private final ProbeResults mirror;
  private final BlobStore store;
  private final Ledger ledger;
  private final Neighbours neighbours;
  private final Fetcher fetcher;
  private final Listener engineDoor;
  private final Listener libraryDoor;
  private final NeighbourDoor toNeighbours;
  private final Packages packages;
  private final ModuleContext.Cancellable source;
  private final ModuleContext.Cancellable upkeep;
  private volatile ImagesSettings settings;

  private volatile Optional<ServiceSpec> aptCacher = Optional.empty();

  private Images(ImagesSettings settings, ModuleContext context) throws IOException {
    this.context = context;
    this.settings = settings;
    Path folder = context.folder();
    store = new BlobStore(folder, settings.room().bytes(), context.clock(), context::fullDisk);
    ledger =
        new Ledger(
            folder.resolve("shared.json"), () -> YearMonth.from(now()).toString(), context.tally());
    neighbours = new Neighbours(context.catalogue(), context.node(), Peers.of(context));
    Uplink uplink = new Uplink(System::nanoTime);
    Tags tags = new Tags(folder.resolve("tags.json"));
    fetcher = new Fetcher(store, ledger, neighbours, uplink, this::gives);
    engineDoor =
        new Listener(
            new EngineDoor(host -> this.settings.registry(host), fetcher, store::check),
            STREAMS,
            Optional.empty());
    NearImages near = new NearImages(() -> this.settings, uplink, neighbours, tags, fetcher);
    toNeighbours =
        new NeighbourDoor(() -> this.settings, this::gives, store, tags, fetcher, ledger);
    LibraryDoor toApps =
        new LibraryDoor(
            host -> this.settings.library(host),
            book -> near.meaning(book).map(NearImages.Meaning::digest),
            store,
            fetcher);
    libraryDoor = new Listener(toApps, STREAMS, Optional.empty());
    packages = new Packages(context, APT_CACHER);
    mirror = context.probeResults(Subject.Kind.MODULE, UPKEEP, 1);
    mirror.expect(List.of(ID));
    open();
    probe();
    source = context.images(near);
    upkeep = context.every(UPKEEP, this::keepUp);
  }

  static Images start(ImagesSettings settings, ModuleContext context) {
    try {
      return new Images(settings, context);
    } catch (IOException e) {
      throw new ServiceException(
          Code.FAILED, Message.of("image-store-not-opened", e.toString()), e);
    }
  }

  void answer(Peer caller, Exchange exchange) throws IOException {
    toNeighbours.answer(caller.name(), exchange);
  }

  private LocalDateTime now() {
    return LocalDateTime.ofInstant(context.clock().instant(), ZoneId.systemDefault());
  }

  /** Whether neighbours get anything now. */
  private boolean gives() {
    ImagesSettings set = settings;
    boolean isTime = Times.allow(set.hours(), now());
    long given = Month.sum(ledger.now().given());
    return set.share() && isTime && given < set.monthly().map(Size::bytes).orElse(Long.MAX_VALUE);
  }

  private synchronized void open() {
    engineDoor.open(
        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.enginePort())));
    libraryDoor.open(
        settings.share() ? List.of(new InetSocketAddress(settings.port())) : List.of());
  }

  /** Asks the mirror as Docker does. */
  @Override
  public void probe() {
    int port = settings.enginePort();
    Health seen =
        new Probe(context.random())
            .probe(
                new Check.Http(false, "/v2/"),
                new Target("127.0.0.1", port),
                Duration.ofSeconds(5));
    if (seen.state() == Health.State.OK) {
      mirror.ok(ID, Message.of("images-mirror-answers", Message.of("part-images-port", port)));
    } else {
      // Long downloads may have taken all of its threads.
      mirror.unknown(ID, seen.message());
    }
  }

  private void keepUp() {
    open();
    probe();
    ledger.write();
    Optional<ServiceSpec> found = settings.packages() ? packages.look() : Optional.empty();
    if (!found.equals(aptCacher)) {
      aptCacher = found;
      context.changed();
    }
  }

  @Override
  public void reload(ImagesSettings wanted) {
    settings = wanted;
    open();
    try {
      store.resize(wanted.room().bytes());
    } catch (IOException e) {
      throw new ServiceException(
          Code.FAILED, Message.of("image-store-not-cleared", e.toString()), e);
    }
    keepUp();
    context.changed();
  }

  ImagesSettings settings() {
    return settings;
  }

  Ledger ledger() {
    return ledger;
  }

  Neighbours neighbours() {
    return neighbours;
  }

  BlobStore.Kept kept() {
    try {
      return store.kept();
    } catch (IOException e) {
      return new BlobStore.Kept(0, 0);
    }
  }

  @Override
  public Status status() {
    List<ServiceSpec> services = new ArrayList<>();
    if (settings.share()) {
      Offer offer =
          new Offer(
              Neighbours.TYPE,
              "images",
              "Images that others need not fetch from outside",
              List.of(Peers.ENDPOINT),
              new TreeMap<>(Map.of("pages", "no")),
              Health.unchecked());
      services.add(new ServiceSpec("images", offer, Optional.empty()));
    }
    aptCacher.ifPresent(services::add);
    BlobStore.Kept kept = kept();
    Month month = ledger.now();
    return new Status(
        health(),
        List.of(),
        services,
        new TreeMap<>(
            Map.of(
                "neighbours", String.valueOf(neighbours.count()),
                "left_out", String.join(", ", neighbours.left().keySet()))),
        new TreeMap<>(
            Map.of(
                "kept_bytes", (double) kept.bytes(),
                "kept_parts", (double) kept.count(),
                "month_given_bytes", (double) Month.sum(month.given()),
                "month_taken_bytes", (double) Month.sum(month.taken()),
                "month_fetched_bytes", (double) month.fetched())));
  }

  private Health health() {
    Message port = Message.of("part-images-port", settings.enginePort());
    if (!engineDoor.problem().isEmpty()) {
      return new Health(Health.State.FAILING, Message.of("images-port-unusable", port));
    }
    SubjectStatus seen = mirror.status(ID).orElseThrow();
    return libraryDoor.problem().isEmpty()
        ? new Health(seen.state(), seen.evidence())
        : new Health(Health.State.FAILING, Message.uncoded(libraryDoor.problem()));
  }

  @Override
  public List<String> log(int lines) {
    return List.of();
  }

  @Override
  public void stop() {
    close();
  }

  @Override
  public void close() {
    source.close();
    upkeep.close();

    engineDoor.close();
    libraryDoor.close();
    fetcher.close();
    neighbours.close();
    ledger.write();
  }
}
