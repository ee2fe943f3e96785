package community.cloudy.services.copies.store;

import community.cloudy.base.Message;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.copies.settings.OfferSettings;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.json.RecordJson;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.settings.Size;
import community.cloudy.services.spi.settings.Times;
import community.cloudy.services.spi.web.Exchange;
import community.cloudy.services.spi.web.Listener;
import community.cloudy.services.spi.web.Pace;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The room that this node offers, and the door to it. Thread-safe.
 *
 * <p>Guests are known by a key that signs each request.
 */
public final class Store implements AutoCloseable {
  /** The module's id. */
  public static final String MODULE = "copies";

  /** The room of an agreement that names none. */
  public static final String USUAL_ROOM = "10g";

  private final ModuleContext context;
  private final OfferSettings settings;
  private final Guests guests;
  private final GuestAgreements agreements;
  private final Nonce nonce;
  private final Pace pace = new Pace();
  private final UnaryOperator<InputStream> slowed;

  private final Listener listener;

  /** How much room a guest has, as its own node is told. */
  public record State(
      String node,
      long room,
      long used,
      long removed,
      boolean open,
      String hours,
      Map<String, Long> leaving) {
    /** From here on nobody knows how much room there is. */
    public static final long ENDLESS = 1L << 50;
  }

  /** A guest, as this node's owner sees it. */
  public record Lodger(
      String node, String key, long room, long used, long removed, Instant since, Instant last) {}

  /** A request, as this node's owner sees it. */
  public record Wish(String node, String key, boolean known, long room, Instant at) {}

  /**
   * Opens it.
   *
   * @throws ServiceException if the port cannot be had
   */
  public Store(OfferSettings settings, ModuleContext context) {
    this.context = context;
    this.settings = settings;
    Path folder = settings.folder().orElse(context.folder().resolve("store"));
    guests = new Guests(context.folder().resolve("guests.json"), folder, context.clock());
    agreements = new GuestAgreements(context, guests);
    agreements.importOlder();
    nonce = Nonce.next(context.node(), context.random());
    slowed =
        settings
            .rate()
            .<UnaryOperator<InputStream>>map(rate -> in -> pace.slowed(in, (double) rate.bytes()))
            .orElse(UnaryOperator.identity());
    InetSocketAddress place = new InetSocketAddress(context.listenAddress(), settings.port());
    try {
      listener = Listener.at(place, Wire.AT_ONCE, this::answer);
    } catch (IOException e) {
      throw new ServiceException(
          Code.CONFLICT, Message.of("copies-port-unusable", settings.port(), e), e);
    }
  }

  private long offered() {
    return settings.room().map(Size::bytes).orElse(0L);
  }

  /** Answers at its own port or at the peer port. */
  public void answer(Exchange exchange) throws IOException {
    String target = exchange.target();
    switch (target) {
      case "/" -> exchange.answer(200, "Copies of neighbours are kept here.\n");
      case Wire.NONCE -> exchange.answer(200, nonce.word());
      default -> {
        String access = exchange.field(Wire.ACCESS).orElse("");
        if (!nonce.isIn(exchange, access)) {
          exchange.answer(401, nonce.word());
          return;
        }
        Optional<Guest> guest = guests.byAccess(access);
        if (guest.isEmpty()) {
          boolean waits =
              target.equals(Wire.STATE)
                  && agreements.requests().stream().anyMatch(asks -> asks.access().equals(access));
          exchange.answer(waits ? 202 : 404, waits ? "waits for an answer" : "has no room here");
        } else {
          answer(exchange, guest.get());
        }
      }
    }
  }

  private void answer(Exchange exchange, Guest guest) throws IOException {
    Blobs blobs = guests.blobs(guest);
    Optional<Long> quota = agreements.quota(guest);
    String target = exchange.target();
    if (target.equals(Wire.STATE)) {
      byte[] state = RecordJson.of(state(guest, blobs)).toString().getBytes(StandardCharsets.UTF_8);
      exchange.answer(200, "application/json", state);
    } else if (isRevoked(guest) && !List.of("GET", "HEAD").contains(exchange.method())) {
      // The owner's sheet has the same key as the stolen box, and must still read.
      exchange.answer(403, "this node is revoked: its copies can only be read");
    } else if (!List.of("GET", "HEAD").contains(exchange.method()) && quota.isEmpty()) {
      exchange.answer(403, "the agreement has ended: the copies can only be read");
    } else if (target.startsWith(Wire.COPIES + "/")) {
      if (exchange.method().equals("POST") && target.contains("/snapshots/")) {
        guests.seen(guest);
        context.changed();
      }
      new Repository(blobs, quota.orElse(0L), today(), closed(exchange), slowed)
          .answer(exchange, target.substring(Wire.COPIES.length()));
      if (Wire.isContent(target)) {
        context.tally().gave(Tally.Kind.BYTES, guest.node(), exchange.answered());
      }
    } else {
      exchange.answer(404, "There is no such thing here.");
    }
  }

  private boolean isRevoked(Guest guest) {
    return guest.isAmong(context.catalogue().revoked());
  }

  /** A guest whose agreement has ended takes only what it has stored. */
  private long reserved(Guest guest) {
    return agreements.quota(guest).orElseGet(() -> guests.blobs(guest).used());
  }

  private long roomOfOthers(Guest guest) {
    return guests.guests().stream()
        .filter(it -> !it.access().equals(guest.access()))
        .mapToLong(this::reserved)
        .sum();
  }

  private State state(Guest guest, Blobs blobs) throws IOException {
    return new State(
        context.node(),
        agreements.quota(guest).orElse(guest.room()),
        blobs.used(),
        blobs.removed(),
        isOpen(),
        hours(),
        blobs.leaving());
  }

  private boolean isOpen() {
    LocalDateTime now = LocalDateTime.ofInstant(context.clock().instant(), ZoneId.systemDefault());
    return Times.allow(settings.hours(), now);
  }

  private String hours() {
    return settings.hours().stream().map(Times::text).collect(Collectors.joining(", "));
  }

  /** Returns why nothing can be brought now; empty if it can. */
  private String closed(Exchange exchange) {
    if (!isOpen()) {
      return Message.of("copies-taken-at", hours()).toString();
    }
    return DiskFloor.USUAL
        .warning(guests.folder(), exchange.length())
        .map(reason -> "the disk there is full")
        .orElse("");
  }

  private LocalDate today() {
    return LocalDate.ofInstant(context.clock().instant(), ZoneId.systemDefault());
  }

  /** Returns a member's request as it is to be stored; empty if it cannot be taken. */
  public Optional<Agreement> admit(Agreement request) {
    return agreements.admit(request).filter(any -> offered() > 0);
  }

  /** Returns who has room here. */
  public List<Lodger> lodgers() {
    return guests.guests().stream()
        .map(
            guest -> {
              Blobs blobs = guests.blobs(guest);
              return new Lodger(
                  guest.node(),
                  guest.access(),
                  reserved(guest),
                  blobs.used(),
                  blobs.removed(),
                  guest.since(),
                  guest.last());
            })
        .toList();
  }

  /** Returns who asks for room. */
  public List<Wish> wishes() {
    return agreements.requests().stream()
        .map(it -> new Wish(it.node(), it.key(), it.known(), it.room(), it.at()))
        .toList();
  }

  /** Gives a node so much room; throws {@link ServiceException} if it has not asked. */
  public void allow(String node, long room) {
    grant(guests.candidate(node, agreements.requests()).room(room));
  }

  /** Grants a request with so much room. */
  public void allow(Agreement request, long room) {
    grant(candidate(request).room(room));
  }

  private Guest candidate(Agreement request) {
    return agreements.candidate(request).orElseThrow(() -> Guests.notAsked(request.node()));
  }

  private synchronized void grant(Guest guest) {
    long others = roomOfOthers(guest);
    if (guest.room() > offered() - others) {
      throw new ServiceException(
          Code.CONFLICT,
          Message.of(
              "copies-room-not-given",
              Size.text(guest.room()),
              Size.text(offered()),
              Size.text(others)));
    }
    guests.put(guest);
    agreements.grant(guest);
  }

  /** Refuses a larger quota that the disk cannot hold beside what the others may still bring. */
  private void requireSpace(Guest guest, long room) {
    if (room > agreements.quota(guest).orElse(0L)) {
      long used = guests.guests().stream().mapToLong(it -> guests.blobs(it).used()).sum();
      requireSpace(guests.folder(), room, roomOfOthers(guest) - used);
    }
  }

  /**
   * Refuses a quota unless the disk of {@code folder} has it free, beside {@code promised} bytes.
   */
  public static void requireSpace(Path folder, long room, long promised) {
    Path existing =
        Stream.iterate(folder.toAbsolutePath(), Path::getParent)
            .filter(Files::exists)
            .findFirst()
            .orElseThrow();
    long left = DiskFloor.USUAL.room(existing) - promised;
    if (room > left) {
      throw new ServiceException(
          Code.CONFLICT,
          Message.of("copies-disk-too-small", Size.text(Math.max(0, left)), Size.text(room)));
    }
  }

  /**
   * Returns the bytes to offer if the node is a backup neighbour whose new quota does not fit.
   * Refuses one that the disk cannot hold.
   */
  public Optional<Long> offerNeeded(String node, long room) {
    return offerNeeded(guests.candidate(node, agreements.requests()), room);
  }

  /** Does the same for a request. */
  public Optional<Long> offerNeeded(Agreement request, long room) {
    return offerNeeded(candidate(request), room);
  }

  private Optional<Long> offerNeeded(Guest guest, long room) {
    requireSpace(guest, room);
    return agreements
        .backup(guest)
        .map(any -> roomOfOthers(guest) + room)
        .filter(it -> it > offered());
  }

  /** Says no to a node that asks, or deletes the copies of one that has room. */
  public void refuse(String node) {
    Optional<Request> request = Guests.request(node, agreements.requests());
    if (request.isPresent()) {
      agreements.refuse(request.get());
    } else {
      agreements.delete(guests.guest(node));
    }
  }

  /** Brings back what was removed of a node's copies, and returns how many files. */
  public int bringBack(String node) {
    try {
      return guests.blobs(guests.guest(node)).bringBack();
    } catch (IOException e) {
      throw Guests.failed(Message.of("action-undelete-copies", node), e);
    }
  }

  /** Deletes for good what was removed long ago; to be called now and then. */
  public void tidy() {
    agreements.importOlder();
    guests.forgetOld(today());
  }

  /** Returns the port at which it answers. */
  public int port() {
    return settings.port();
  }

  @Override
  public void close() {
    listener.close();
  }
}
