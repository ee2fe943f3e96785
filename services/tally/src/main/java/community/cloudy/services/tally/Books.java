package community.cloudy.services.tally;

import community.cloudy.base.Message;
import community.cloudy.base.Printable;
import community.cloudy.base.Workers;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.serf.DaemonThreads;
import community.cloudy.services.spi.Heartbeat;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.ServiceInstance;
import community.cloudy.services.spi.Status;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.peer.Peer;
import community.cloudy.services.spi.peer.Peers;
import community.cloudy.services.spi.web.Exchange;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tally at work. Time is counted in looks; a clock only says which month it is. */
final class Books implements ServiceInstance<TallySettings> {
  /** Looks between two statements, or one for each node: then all get one a minute at most. */
  static final int SIGN = 60;

  /** Looks between two writes of the counts, which spares a card. */
  static final int SAVE = 10;

  /** Looks after a start in which the gossip may not have found the others yet. */
  static final int WAKING = 2;

  /** For each so many nodes, whose list makes a request longer, one look more between two. */
  private static final int CROWD = 100;

  private static final Duration LOOK = Duration.ofMinutes(1);
  private static final Logger log = LoggerFactory.getLogger(Books.class);

  private final ModuleContext context;
  private final Heartbeat heartbeat;
  private final Counts counts;
  private final Members members;
  private final Shelf shelf;
  private final Swap swap;
  private final List<ModuleContext.Cancellable> running = new ArrayList<>();
  private volatile Status status = Status.of(Health.unchecked());
  private volatile String unfetched = "";
  private volatile Message unwritten = Message.EMPTY;
  private volatile int others;
  private final AtomicLong taken = new AtomicLong();
  private final AtomicLong signed = new AtomicLong();
  private long looks;
  private long signAt;
  private long rounds;

  record TallyTotals(
      @Doc("The responding node.") String reader,
      @Doc("Such as 2026-12, by UTC.") String month,
      @Doc("The months that have data, latest first.") List<String> months,
      List<Sums.TallyTotal> nodes) {}

  record TallyLines(String month, String node, List<Sums.TallyLine> lines) {}

  /** Looks at nothing before {@link #begin}. */
  Books(ModuleContext context) {
    this.context = context;
    heartbeat = new Heartbeat(context, LOOK);
    counts = new Counts(context.node(), context.folder());
    members = new Members(context.node(), context.folder());
    shelf = new Shelf(context.folder());
    swap = new Swap(context, members, shelf);
    running.add(context.keepTally(counts));
    refresh();
  }

  /** Looks on a thread of its own: a neighbour may be slow. */
  Books begin() {
    // What comes while one goes on is dropped.
    ExecutorService looker =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new DaemonThreads("tally"),
            new ThreadPoolExecutor.DiscardPolicy());
    running.add(context.every(LOOK, () -> looker.execute(this::look)));
    running.add(() -> Workers.close(looker, swap::close));
    return this;
  }

  void look() {
    List<Service> announced = members.announced(context.catalogue().ofTypes(TallyModule.ID));
    others = announced.size();
    swap.rest();
    try {
      Optional<YearMonth> month = Members.month(clockMonth(), announced).or(counts::month);
      if (month.isPresent()) {
        look(month.get(), announced);
      }
      if (looks % SAVE == 0) {
        counts.save();
        unwritten = Message.EMPTY;
      }
    } catch (IOException | RuntimeException e) {
      log.debug("Could not keep the tally", e);
      unwritten = Message.of("tally-unwritten", e);
    }
    looks++;
    heartbeat.beat();
    refresh();
  }

  private void look(YearMonth month, List<Service> announced) throws IOException {
    Optional<YearMonth> before = counts.month();
    if (!before.equals(Optional.of(month))) {
      if (before.isPresent()) {
        sign(before.get(), true);
      }
      counts.turn(month);
      // A wrong clock may have left this month early.
      own(month).ifPresent(counts::atLeast);
    }
    if (looks >= WAKING) {
      for (String node : members.witnessed(month)) {
        counts.looked(node, context.catalogue().address(node).isPresent());
      }
    }
    members.meet(announced, month);
    if (!announced.isEmpty() && looks % (1 + announced.size() / CROWD) == 0) {
      fetch(announced.get(context.random().nextInt(announced.size())), month);
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("the module has ended, and its files may be another's");
    }
    sign(month, looks >= signAt);
    shelf.tidy(month);
  }

  void answer(Peer caller, Exchange exchange) throws IOException {
    swap.answer(caller.name(), exchange);
  }

  private String clockMonth() {
    return YearMonth.from(context.clock().instant().atZone(ZoneOffset.UTC)).toString();
  }

  private void fetch(Service other, YearMonth month) {
    if (context.catalogue().address(other.node()).isEmpty()) {
      return;
    }
    try {
      Optional<String> full = context.fullDisk(2L * Swap.MOST_AT_ONCE * Statement.MOST_BYTES);
      if (full.isPresent()) {
        throw new IOException(full.get());
      }
      taken.addAndGet(swap.fetch(other.node(), month));
      taken.addAndGet(
          swap.fetch(other.node(), month.minusMonths(1 + rounds++ % (Shelf.MONTHS - 1))));
      unfetched = "";
    } catch (IOException | IllegalArgumentException e) {
      unfetched =
          Printable.of("Could not fetch statements from " + other.node() + ": " + e.getMessage());
    }
  }

  private Optional<Statement> own(YearMonth month) {
    return shelf
        .get(month, context.node())
        .filter(it -> it.key().equals(Statement.hex(context.key())) && it.isGenuine());
  }

  /** A new line does not wait until it is due: who has just begun to give wants to see it. */
  private void sign(YearMonth month, boolean isDue) throws IOException {
    Optional<Statement> last = own(month);
    last.ifPresent(counts::atLeast);
    Map<Item, Long> now = Statement.fitting(counts.all());
    if (last.map(Statement::counts)
        .map(it -> isDue ? !it.equals(now) : it.size() < now.size())
        .orElse(true)) {
      counts.save();
      int revision = last.map(Statement::revision).orElse(0) + 1;
      if (shelf.put(Statement.sign(context, month, revision, now))) {
        signed.incrementAndGet();
      }
      signAt = looks + Math.max(SIGN, others);
    }
  }

  private synchronized void refresh() {
    Status next =
        new Status(
            health(),
            List.of(),
            List.of(
                ServiceSpec.of(
                    TallyModule.ID,
                    TallyModule.ID,
                    "Usage accounting",
                    "",
                    List.of(Peers.ENDPOINT),
                    new TreeMap<>(Map.of("pages", "no", Members.MONTH, clockMonth())))),
            new TreeMap<>(),
            new TreeMap<>(
                Map.of(
                    "nodes", (double) others,
                    "signed_total", (double) signed.get(),
                    "taken_total", (double) taken.get(),
                    "refused_total", (double) swap.refused())));
    if (!next.equals(status)) {
      status = next;
      context.changed();
    }
  }

  /** Without figures: each change of it is told to the whole community. */
  private Health health() {
    if (!unwritten.isEmpty()) {
      return new Health(Health.State.FAILING, unwritten);
    }
    return counts.month().isPresent()
        ? new Health(Health.State.OK, Message.of("tally-counts"))
        : new Health(Health.State.UNKNOWN, Message.of("tally-no-month"));
  }

  private YearMonth month(Optional<String> asked) {
    if (asked.isEmpty()) {
      return counts.month().orElseGet(() -> YearMonth.parse(clockMonth()));
    }
    return asked
        .flatMap(Members::month)
        .orElseThrow(() -> new ServiceException(Code.INVALID, Message.of("month-form")));
  }

  TallyTotals totals(Optional<String> asked) {
    YearMonth month = month(asked);
    YearMonth now = month(Optional.empty());
    Set<String> known = new HashSet<>(members.keys().keySet());
    known.add(context.node());
    return new TallyTotals(
        context.node(),
        month.toString(),
        shelf.months().stream().filter(it -> !it.isAfter(now)).map(YearMonth::toString).toList(),
        new Sums(shelf.all(month)).totals(known));
  }

  TallyLines lines(String node, Optional<String> asked) {
    YearMonth month = month(asked);
    List<Sums.TallyLine> lines = new Sums(shelf.all(month)).lines(node);
    if (lines.isEmpty() && !node.equals(context.node()) && !members.keys().containsKey(node)) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("tally-node-unknown", node));
    }
    return new TallyLines(month.toString(), node, lines);
  }

  @Override
  public void reload(TallySettings wanted) {}

  @Override
  public Status status() {
    return heartbeat.expire(status);
  }

  @Override
  public List<String> log(int lines) {
    return Stream.of(unwritten.toString(), unfetched)
        .filter(it -> !it.isEmpty())
        .limit(lines)
        .toList();
  }

  @Override
  public void stop() {
    close();
  }

  @Override
  public void close() {
    running.forEach(ModuleContext.Cancellable::close);
    swap.close();
    try {
      counts.save();
    } catch (ServiceException e) {
      log.warn("The last minutes are not counted reason={}", e.getMessage());
    }
  }
}
