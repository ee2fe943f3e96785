package community.cloudy.services.relay;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.Labels;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Relays;
import community.cloudy.services.spi.Relays.Wish;
import community.cloudy.services.spi.ServiceException;
import community.cloudy.services.spi.ServiceException.Code;
import community.cloudy.services.spi.Tally;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.StateFile;
import community.cloudy.services.spi.peer.Agreement;
import community.cloudy.services.spi.peer.Agreements;
import community.cloudy.services.spi.peer.Peers;
import java.net.InetAddress;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who asks for which name, what the owner has said, and how much has passed. Thread-safe. */
final class Guests {
  private static final Logger log = LoggerFactory.getLogger(Guests.class);

  private final ModuleContext context;
  private final StateFile<Kept> kept;
  private final Agreements agreements;

  /** The owner's word is for a node's key: who takes its name over is asked about anew. */
  record Word(String name, String node, String key) {
    static Word of(Wish wish) {
      return new Word(wish.name(), wish.node(), wish.key().fingerprint());
    }

    static Word of(Agreement agreement) {
      return new Word(agreement.subject(), agreement.node(), agreement.key());
    }

    Agreement agreement() {
      return Agreement.incoming(Relays.TYPE, node, key, name);
    }
  }

  /** Only files of older releases have decisions. */
  record Kept(List<Word> allowed, List<Word> refused, String month, Map<String, Long> bytes) {}

  enum State {
    /** The owner has not answered. */
    ASKS,
    /** People are led there. */
    LED,
    /** Its node is not there, or asks for it no more. */
    AWAY,
    /** It has had all traffic of this month. */
    SPENT,
    /** The owner has said no. */
    REFUSED
  }

  record RelayedNames(
      List<RelayedName> names, @Doc("Bytes that each may have in a month.") long monthly) {}

  record RelayedName(
      String name, String node, State state, @Doc("Bytes relayed this month.") long bytes) {}

  /** A name, and where it leads. */
  record Way(Wish wish, InetAddress to, int port) {}

  Guests(ModuleContext context) {
    this.context = context;
    kept =
        new StateFile<>(
            context.folder().resolve("guests.json"),
            Kept.class,
            new Kept(List.of(), List.of(), "", Map.of()));
    agreements = Agreements.of(context);
    agreements.importAll(
        Stream.concat(
                kept.get().allowed().stream()
                    .map(it -> it.agreement().with(Agreement.State.GRANTED)),
                kept.get().refused().stream()
                    .map(it -> it.agreement().with(Agreement.State.REFUSED)))
            .toList());
    try {
      kept.change(now -> new Kept(List.of(), List.of(), now.month(), now.bytes()));
    } catch (ServiceException e) {
      log.warn("Imported decisions stay in their old file reason={}", e.getMessage());
    }
  }

  List<Wish> wishes() {
    return context.catalogue().withAttribute("door", Relays.ASKED).stream()
        .flatMap(service -> Relays.wishes(service, context.node()).stream())
        .distinct()
        .toList();
  }

  /** A granted tunnel includes the guest's names in the community, which resolve to this node. */
  private Stream<Wish> tunnelled() {
    return Stream.concat(
        tunnelled(Relays::communityNames)
            .flatMap(guest -> Stream.concat(Stream.of(guest), standingIn(guest))),
        tunnelled(Relays::publicNames));
  }

  private Stream<Wish> tunnelled(Function<Service, Optional<Wish>> names) {
    return agreements.list(Agreement.TUNNEL, Agreement.Direction.INCOMING).stream()
        .filter(Agreement::granted)
        .flatMap(
            guest ->
                context.catalogue().of(guest.node()).stream()
                    .flatMap(door -> names.apply(door).stream())
                    .filter(wish -> wish.key().fingerprint().equals(guest.key()))
                    .limit(1));
  }

  /** Returns the names of apps that have failed over to a guest, as DNS servers see them. */
  private Stream<Wish> standingIn(Wish guest) {
    Catalogue catalogue = context.catalogue();
    String zone = guest.name().split("\\.", 3)[2];
    return Delegation.among(catalogue.ofTypes(Delegation.ANSWERS, Delegation.AWAY), catalogue)
        .keySet()
        .stream()
        .filter(it -> it.to().equals(guest.node()))
        .flatMap(
            it ->
                Labels.ofNode(it.node()).stream()
                    .flatMap(
                        node ->
                            it.labels().stream()
                                .map(label -> String.join(".", "*", label, node, zone))))
        .map(name -> new Wish(guest.node(), guest.key(), name, guest.port()));
  }

  private Stream<Way> way(Wish wish) {
    return address(wish.node()).stream()
        .flatMap(
            to ->
                Peers.of(context).announcedPort(wish.node(), wish.port()).stream()
                    .mapToObj(
                        port ->
                            new Way(
                                wish,
                                to.equals(context.address()) ? context.listenAddress() : to,
                                port)));
  }

  private List<Word> words(Predicate<Agreement> which) {
    return agreements.list(Relays.TYPE, Agreement.Direction.INCOMING).stream()
        .filter(which)
        .map(Word::of)
        .toList();
  }

  private List<Word> allowed() {
    return words(Agreement::granted);
  }

  private List<Word> refused() {
    return words(it -> !it.open());
  }

  /** Tells whether a name is agreed, or its node announces the port for it. */
  boolean knows(Agreement request) {
    return agreements.find(request).isPresent()
        || wishes().stream().map(Word::of).anyMatch(Word.of(request)::equals);
  }

  private String month() {
    return YearMonth.from(context.clock().instant().atZone(ZoneOffset.UTC)).toString();
  }

  private long bytes(String name) {
    Kept now = kept.get();
    return now.month().equals(month()) ? now.bytes().getOrDefault(name, 0L) : 0;
  }

  /**
   * Returns where people are led: to the address at which a node gossips, never one that it names.
   */
  List<Way> ways(long monthly) {
    List<Word> allowed = allowed();
    return Stream.concat(
            wishes().stream().filter(wish -> allowed.contains(Word.of(wish))), tunnelled())
        .filter(wish -> bytes(wish.name()) < monthly)
        .flatMap(this::way)
        .limit(Relays.MOST_LED)
        .collect(
            Collectors.toMap(
                way -> way.wish().name(), way -> way, (one, other) -> one, TreeMap::new))
        .values()
        .stream()
        .toList();
  }

  /**
   * A neighbour that says it is at loopback would have this node's own ports opened to the world.
   */
  private Optional<InetAddress> address(String node) {
    return context
        .catalogue()
        .address(node)
        .filter(
            to ->
                !to.isAnyLocalAddress()
                    && !to.isLinkLocalAddress()
                    && (!to.isLoopbackAddress() || context.address().isLoopbackAddress()));
  }

  RelayedNames names(long monthly) {
    List<Word> granted = Stream.concat(allowed().stream(), tunnelled().map(Word::of)).toList();
    List<Word> refused = refused();
    List<Word> led = ways(monthly).stream().map(way -> Word.of(way.wish())).toList();
    Stream<RelayedName> allowed =
        granted.stream()
            .map(
                it ->
                    new RelayedName(
                        it.name(),
                        it.node(),
                        bytes(it.name()) >= monthly
                            ? State.SPENT
                            : led.contains(it) ? State.LED : State.AWAY,
                        bytes(it.name())));
    Stream<RelayedName> asked =
        wishes().stream()
            .map(Word::of)
            .filter(it -> !granted.contains(it))
            .map(
                it ->
                    new RelayedName(
                        it.name(),
                        it.node(),
                        refused.contains(it) ? State.REFUSED : State.ASKS,
                        0));
    return new RelayedNames(Stream.concat(asked, allowed).toList(), monthly);
  }

  /** Agrees to a name; {@code node} may be empty if only one asks for it. */
  synchronized void allow(String name, String node) {
    List<Word> asking =
        wishes().stream()
            .map(Word::of)
            .filter(
                it ->
                    it.name().equalsIgnoreCase(name) && (node.isEmpty() || it.node().equals(node)))
            .distinct()
            .toList();
    if (asking.isEmpty()) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("relay-name-not-asked", name));
    } else if (asking.size() > 1) {
      throw new ServiceException(Code.CONFLICT, Message.of("relay-name-ambiguous", name));
    }
    Word word = asking.get(0);
    List<Word> former = words(it -> it.granted() && it.subject().equals(word.name()));
    if (allowed().size() - former.size() >= Relays.MOST_LED) {
      throw new ServiceException(Code.CONFLICT, Message.of("relay-full", Relays.MOST_LED));
    }
    former.stream().filter(it -> !it.equals(word)).map(Word::agreement).forEach(agreements::end);
    agreements.grant(word.agreement());
  }

  void refuse(String name) {
    List<Word> those =
        Stream.concat(wishes().stream().map(Word::of), allowed().stream())
            .filter(it -> it.name().equalsIgnoreCase(name))
            .toList();
    if (those.isEmpty()) {
      throw new ServiceException(Code.NOT_FOUND, Message.of("relay-name-not-asked", name));
    }
    for (Word one : those) {
      agreements.putIfAbsent(one.agreement());
      agreements.end(one.agreement());
    }
  }

  /** Adds what has passed for each name. */
  void count(Map<String, Long> more) {
    for (Word word : Stream.concat(allowed().stream(), tunnelled().map(Word::of)).toList()) {
      context.tally().gave(Tally.Kind.BYTES, word.node(), more.getOrDefault(word.name(), 0L));
    }
    kept.change(
        now -> {
          Map<String, Long> all =
              new TreeMap<>(now.month().equals(month()) ? now.bytes() : Map.of());
          more.forEach((name, bytes) -> all.merge(name, bytes, Long::sum));
          return new Kept(now.allowed(), now.refused(), month(), all);
        });
  }
}
