package community.cloudy.services.copies.store;

import community.cloudy.base.Message;
import community.cloudy.containers.backup.DiskFloor;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.serf.wire.Bytes;
import community.cloudy.services.copies.http.Wire;
import community.cloudy.services.copies.settings.OfferSettings;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.ModuleSignature;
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
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The room that this node offers, and the door to it. Thread-safe.
 *
 * <p>Guests are known by a key that signs each request.
 */
public final class Store implements AutoCloseable {
  /** The module's id, under which nodes sign requests. */
  public static final String MODULE = "copies";

  /** The room of an agreement that names none. */
  public static final String USUAL_ROOM = "10g";

  private static final int MOST_REQUEST = 4096;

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
    nonce = Nonce.next(context.node(), context.random());
    slowed =
        settings
            .rate()
            .<UnaryOperator<InputStream>>map(rate -> in -> pace.slowed(in, (double) rate.bytes()))
            .orElse(UnaryOperator.identity());
    InetSocketAddress at = new InetSocketAddress(context.listenAddress(), settings.port());
    try {
      listener = Listener.at(at, Wire.AT_ONCE, this::answer);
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
      case Wire.ASK -> ask(exchange);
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
                  && guests.requests().stream().anyMatch(asks -> asks.access().equals(access));
          exchange.answer(waits ? 202 : 404, waits ? "waits for an answer" : "has no room here");
        } else {
          answer(exchange, guest.get());
        }
      }
    }
  }

  private void answer(Exchange exchange, Guest guest) throws IOException {
    Blobs blobs = guests.blobs(guest);
    String target = exchange.target();
    if (target.equals(Wire.STATE)) {
      byte[] state = RecordJson.of(state(guest, blobs)).toString().getBytes(StandardCharsets.UTF_8);
      exchange.answer(200, "application/json", state);
    } else if (isRevoked(guest) && !List.of("GET", "HEAD").contains(exchange.method())) {
      // The owner's sheet has the same key as the stolen box, and must still read.
      exchange.answer(403, "this node is revoked: its copies can only be read");
    } else if (!List.of("GET", "HEAD").contains(exchange.method()) && !agreements.mayWrite(guest)) {
      exchange.answer(403, "the agreement has ended: the copies can only be read");
    } else if (target.startsWith(Wire.COPIES + "/")) {
      if (exchange.method().equals("POST") && target.contains("/snapshots/")) {
        guests.seen(guest);
        context.changed();
      }
      new Repository(blobs, guest.room(), today(), closed(exchange), slowed)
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

  private boolean isOver(Guest guest) {
    return isRevoked(guest) || !agreements.mayWrite(guest);
  }

  private State state(Guest guest, Blobs blobs) throws IOException {
    return new State(
        context.node(),
        guest.room(),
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

  private void ask(Exchange exchange) throws IOException {
    byte[] content = exchange.content().readNBytes(MOST_REQUEST);
    String[] words = new String(content, StandardCharsets.UTF_8).split("\n", -1);
    try {
      byte[] raw = HexFormat.of().parseHex(exchange.field(Wire.NODE_KEY).orElse(""));
      byte[] signature = Base64.getDecoder().decode(exchange.field(Wire.SIGNATURE).orElse(""));
      NodeKey key = new NodeKey(Bytes.wrap(raw));
      boolean sound =
          words.length == 5
              && words[0].equals(context.node())
              && words[2].matches("[^\\p{Cntrl}]{1,128}")
              && words[3].matches("[0-9a-f]{64}")
              && !context.catalogue().revoked().containsKey(key)
              && ModuleSignature.isGenuine(key, MODULE, content, signature);
      if (!sound || offered() == 0) {
        exchange.answer(400, sound ? "offers no room" : "could not read the request");
      } else if (!words[1].equals(nonce.word())) {
        exchange.answer(401, nonce.word());
      } else {
        long room = Math.max(0, Long.parseLong(words[4]));
        boolean noted =
            guests.ask(
                new Request(
                    words[2],
                    key.fingerprint(),
                    isKnown(words[2], key),
                    words[3],
                    room,
                    context.clock().instant()));
        agreements.publish();
        context.changed();
        exchange.answer(noted ? 200 : 503, noted ? "" : "too many ask there");
      }
    } catch (IllegalArgumentException e) {
      exchange.answer(400, "could not read the request");
    }
  }

  /** Tells whether the community knows a node by that key. */
  private boolean isKnown(String node, NodeKey key) {
    return context.catalogue().of(node).stream()
        .anyMatch(service -> service.node().equals(node) && service.key().equals(Optional.of(key)));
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
                  guest.room(),
                  blobs.used(),
                  blobs.removed(),
                  guest.since(),
                  guest.last());
            })
        .toList();
  }

  /** Returns who asks for room. */
  public List<Wish> wishes() {
    return guests.requests().stream()
        .map(it -> new Wish(it.node(), it.key(), it.known(), it.room(), it.at()))
        .toList();
  }

  /** Gives a node so much room; throws {@link ServiceException} if it has not asked. */
  public void allow(String node, long room) {
    guests.shrink(this::isOver);
    agreements.grant(guests.allow(node, room, offered()));
  }

  /** Returns the name by which {@link #allow} finds the request behind an agreement. */
  public String requester(Agreement agreement) {
    return agreements.request(agreement).map(Request::key).orElse(agreement.subject());
  }

  /** Returns the bytes to offer if the node is a backup neighbour whose new quota does not fit. */
  public Optional<Long> offerNeeded(String node, long room) {
    guests.shrink(this::isOver);
    Guest guest = guests.candidate(node);
    return agreements
        .backup(guest)
        .map(any -> guests.roomOfOthers(guest) + room)
        .filter(it -> it > offered());
  }

  /** Refuses a request, or takes no more from a guest. Its copies stay, and can be read. */
  public void end(Agreement agreement) {
    agreements.end(agreement);
  }

  /** Says no to a node that asks, or deletes the copies of one that has room. */
  public void refuse(String node) {
    guests.refuse(node);
    agreements.publish();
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
    guests.shrink(this::isOver);
    agreements.publish();
    guests.forgetOld(today());
  }

  /** Returns the port at which it answers. */
  public int port() {
    return listener.port();
  }

  @Override
  public void close() {
    listener.close();
  }
}
