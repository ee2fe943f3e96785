package community.cloudy.services.standin;

import community.cloudy.base.Message;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.WatchedFolder;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.carry.Doorway;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.settings.Size;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All apps that this node shares with another, each in a file of its own. Thread-safe. */
final class Seats {
  static final int MOST = 100;
  private static final Logger log = LoggerFactory.getLogger(Seats.class);
  private static final int MOST_FILE = Wire.MOST_WORD;

  private final ModuleContext context;
  private final Client client;
  private final BiConsumer<String, String> news;
  private final FailoverAgreements agreements;
  private final Path folder;
  private final StateFile<Ended> ended;
  private final Map<String, Seat> seats = new ConcurrentSkipListMap<>();
  private volatile Optional<Size> maxSize = Optional.empty();

  /**
   * The last pacts that were ended here, by {@link Terms#file}, and whether older releases' consent
   * was imported.
   */
  record Ended(List<String> pacts, boolean imported) {}

  /**
   * Reads those that are kept.
   *
   * @param news hears that a node has something to say of an app, by its id
   */
  Seats(ModuleContext context, Client client, BiConsumer<String, String> news) {
    this.context = context;
    this.client = client;
    this.news = news;
    agreements = new FailoverAgreements(Agreements.of(context), context);
    folder = context.folder().resolve("pacts");
    ended =
        new StateFile<>(
            context.folder().resolve("ended.json"), Ended.class, new Ended(List.of(), false));
    Path reading = folder;
    try {

      SafeFile.createFolder(folder);
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.json")) {
        for (Path file : files) {
          reading = file;
          String json = new String(SafeFile.read(file, MOST_FILE), StandardCharsets.UTF_8);
          Pact pact = Wire.read(json, Pact.class);
          seat(pact);
        }
      }
    } catch (IOException e) {
      throw failed(Message.of("action-read"), reading, e);
    }
    // Fails if the agreements are unreadable.
    List<Agreement> unused = seats.isEmpty() ? List.of() : agreements.store().all();
    try {
      resume();
    } catch (ServiceException e) {
      log.warn("Agreements could not be stored reason={}", e.getMessage());
    }
  }

  private void resume() {
    for (Seat seat : all()) {
      Pact pact = seat.pact();
      if (!ended.get().imported() && !seat.isHome()) {
        agreements.older().importDecision(agreements.of(pact), pact.place().consent().name());
      }
      agreements.resume(pact);
      seat.ledger().change(agreements::applyTo);
    }
    ended.change(it -> new Ended(it.pacts(), true));
  }

  private Seat seat(Pact pact) {
    Terms terms = pact.terms();
    boolean isHome = terms.home().node().equals(context.node());
    Terms.Party other = isHome ? terms.neighbour() : terms.home();
    Seat seat =
        new Seat(
            isHome,
            new Ledger(pact, this::keep),
            context.apps(),
            context.apps().parcel(terms.file(), terms.password()),
            (copy, into, progress, arrived) ->
                client.fetch(
                    terms,
                    other,
                    copy,
                    into,
                    arrived,
                    isHome ? any -> {} : this::checkSize,
                    progress),
            context.clock());
    seats.put(terms.id(), seat);
    return seat;
  }

  void limit(Optional<Size> size) {
    maxSize = size;
  }

  /** Refuses a neighbour's app that is larger than this node's owner allows. */
  void checkSize(long bytes) {
    Optional<Size> exceeded = maxSize.filter(it -> bytes > it.bytes());
    if (exceeded.isPresent()) {
      throw new ServiceException(
          Code.CONFLICT,
          Message.of("standin-too-large", Size.text(bytes), context.node(), exceeded.get().text()));
    }
  }

  private Path file(Terms terms) {
    return folder.resolve(terms.file() + ".json");
  }

  private void keep(Pact pact) {
    Path file = file(pact.terms());
    try {
      SafeFile.write(file, Wire.write(pact).getBytes(StandardCharsets.UTF_8), "rw-------");
    } catch (IOException e) {
      throw failed(Message.of("action-write"), file, e);
    }
  }

  private static ServiceException failed(Message action, Path file, IOException e) {
    return new ServiceException(
        Code.FAILED, Message.of("part-standin-file-failed", action, file, e), e);
  }

  /** Begins a pact, unless there is one for that app. */
  synchronized Seat add(Terms terms) {
    Optional<Seat> there = find(terms.id());
    if (there.isPresent()) {
      return there.get();
    } else if (seats.size() >= MOST) {
      throw new ServiceException(Code.CONFLICT, Message.of("standin-full", MOST));
    }
    Pact pact = Pact.of(terms, terms.home().node().equals(context.node()));
    agreements.begin(pact);
    keep(pact);
    return seat(pact);
  }

  synchronized void remove(Seat seat) {
    Path file = file(seat.pact().terms());
    Stream<String> one = Stream.of(seat.pact().terms().file());
    ended.change(
        it ->
            new Ended(Stream.concat(one, it.pacts().stream()).limit(MOST).toList(), it.imported()));
    try {
      WatchedFolder.delete(file, () -> Files.deleteIfExists(file));
    } catch (IOException e) {
      throw failed(Message.of("action-remove"), file, e);
    }
    seats.remove(seat.pact().terms().id(), seat);
    agreements.end(seat.pact());
  }

  FailoverAgreements agreements() {
    return agreements;
  }

  Optional<Seat> of(Agreement agreement) {
    List<Seat> all;
    // Waits for add, which lists a request before its seat exists.
    synchronized (this) {
      all = all();
    }
    return all.stream().filter(it -> agreements.of(it.pact()).sameAs(agreement)).findFirst();
  }

  boolean hasEnded(String pact) {
    return ended.get().pacts().contains(pact);
  }

  List<Seat> all() {
    return List.copyOf(seats.values());
  }

  Optional<Seat> find(String id) {
    return Optional.ofNullable(seats.get(id));
  }

  /** Returns the one of an app of that node's. */
  Seat get(String node, String app) {
    return find(node + "/" + app)
        .orElseThrow(
            () ->
                new ServiceException(
                    Code.NOT_FOUND, Message.of("standin-no-agreement", app, node)));
  }

  /** Returns the one whose app has that name here. */
  Optional<Seat> ofStack(String stack) {
    return all().stream().filter(it -> it.stack().equals(stack)).findFirst();
  }

  Word word(Seat seat) {
    return seat.word(
        context.doorway().filter(door -> door.name().isPresent()).map(Doorway::key).orElse(""));
  }

  void hasNews(String node, String id) {
    news.accept(node, id);
  }
}
