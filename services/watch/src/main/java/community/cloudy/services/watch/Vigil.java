package community.cloudy.services.watch;

import community.cloudy.base.Message;
import community.cloudy.containers.network.HostNetwork;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.store.Sha256;
import community.cloudy.services.spi.ModuleContext;
import community.cloudy.services.spi.Seal;
import community.cloudy.services.spi.carry.Delegation;
import community.cloudy.services.spi.settings.AlertAddress;
import community.cloudy.services.watch.Routes.Cause;
import community.cloudy.services.watch.Wards.Ward;
import community.cloudy.settings.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts for how many looks each ward has been silent, and tells its owner. No clock is asked. One
 * thread looks; any may ask.
 */
final class Vigil {
  /** Between two looks. */
  static final Duration LOOK = Duration.ofSeconds(30);

  /** Looks of silence until the first watcher sends: a cut of five minutes is over by then. */
  static final int SILENT = 13;

  /** Looks that each further watcher waits for the one before it. */
  static final int TURN = 2;

  /** Nodes that fell silent within so many looks are in one message; as long a failure rests. */
  static final int NEAR = 4;

  private static final int ROUTE_STANDS = 720;
  private static final Logger log = LoggerFactory.getLogger(Vigil.class);

  private final ModuleContext context;
  private final Wards wards;
  private final Seal seal;
  private final Routes routes;
  private final Map<String, Seen> seen = new ConcurrentHashMap<>();
  private final Map<URI, Long> resting = new HashMap<>();
  private final DeliveryTests tests;
  private long looks;
  private final AtomicLong sent = new AtomicLong();
  private volatile String trouble = "";

  /** What the looks have found of one ward. */
  private static final class Seen {
    final AtomicInteger silent = new AtomicInteger();
    volatile boolean allKnow;
    int heard;
    long traced = -ROUTE_STANDS;
    boolean toldByOther;
  }

  Vigil(ModuleContext context, Wards wards, Seal seal, Routes routes) {
    this.context = context;
    this.wards = wards;
    this.seal = seal;
    this.routes = routes;
    tests = new DeliveryTests(context, this::deliver);
  }

  DeliveryTests tests() {
    return tests;
  }

  void look(List<Service> services) {
    looks++;
    resting.values().removeIf(until -> until <= looks);
    List<Ward> all = wards.all();
    seen.keySet().retainAll(all.stream().map(Ward::node).toList());
    all.forEach(ward -> count(ward, services));
    Map<URI, List<Ward>> byAddress = new TreeMap<>();
    for (Ward ward : all) {
      addresses(ward)
          .forEach(to -> byAddress.computeIfAbsent(to, any -> new ArrayList<>()).add(ward));
    }
    Map<String, Cause> causes = new HashMap<>();
    byAddress.forEach(
        (to, those) -> {
          tellSilent(to, those, causes);
          tellBack(to, those);
        });
    for (Ward ward : wards.all()) {
      seen(ward).allKnow =
          !ward.told().isEmpty() && addresses(ward).allMatch(to -> knows(to, ward));
    }
    all.stream()
        .filter(ward -> seen(ward).heard > 0 && looks - seen(ward).traced >= ROUTE_STANDS)
        .findFirst()
        .ifPresent(this::learnRoute);
    tests.look(
        looks, all.stream().collect(Collectors.toMap(Ward::node, it -> addresses(it).toList())));
  }

  private Seen seen(Ward ward) {
    return seen.computeIfAbsent(ward.node(), any -> new Seen());
  }

  private void count(Ward ward, List<Service> services) {
    Seen it = seen(ward);
    boolean isThere = context.catalogue().address(ward.node()).isPresent();
    it.heard = isThere ? it.heard + 1 : 0;
    it.silent.updateAndGet(before -> isThere ? 0 : before + 1);
    it.toldByOther =
        !isThere
            && (it.toldByOther
                || ward.request().watchers().stream()
                    .filter(other -> !other.equals(context.node()))
                    .flatMap(other -> Announced.watcher(services, other).stream())
                    .anyMatch(other -> other.hasToldOf(ward.node())));
  }

  private void learnRoute(Ward ward) {
    seen(ward).traced = looks;
    context
        .catalogue()
        .address(ward.node())
        .map(address -> routes.learn(address, ward.route()))
        .ifPresent(route -> wards.change(ward.node(), it -> it.withRoute(route)));
  }

  private Stream<URI> addresses(Ward ward) {
    return seal.read(ward.node(), ward.request().sealed()).stream()
        .flatMap(String::lines)
        .distinct()
        .flatMap(
            line -> {
              try {
                return Stream.of(new AlertAddress(line).uri());
              } catch (IllegalArgumentException e) {
                return Stream.empty();
              }
            });
  }

  private void tellSilent(URI to, List<Ward> those, Map<String, Cause> causes) {
    List<Ward> silent =
        those.stream()
            .filter(it -> isSilent(it) && !seen(it).toldByOther && !knows(to, it))
            .sorted(Comparator.comparing(it -> -seen(it).silent.get()))
            .toList();
    if (resting.containsKey(to) || silent.stream().noneMatch(this::isDue)) {
      return;
    }
    Map<Cause, List<Ward>> byCause = new LinkedHashMap<>();
    for (Ward ward : silent) {
      // Gossip may take minutes to miss all who are behind a dead router.
      if (seen(ward).silent.get() >= SILENT - NEAR
          || byCause.keySet().stream().anyMatch(it -> ward.route().contains(it.router()))) {
        if (!causes.containsKey(ward.node())) {
          causes.put(ward.node(), routes.cause(ward.route(), causes.values()));
        }
        byCause.computeIfAbsent(causes.get(ward.node()), any -> new ArrayList<>()).add(ward);
      }
    }
    Map<Message, Message> begun = new HashMap<>();
    byCause.forEach((cause, group) -> begun.put(subject(cause, group), text(cause, group)));
    send(to, byCause.values().stream().flatMap(List::stream).toList(), begun, new TreeSet<>());
  }

  private boolean isDue(Ward ward) {
    return seen(ward).silent.get()
        >= SILENT + TURN * ward.request().watchers().indexOf(context.node());
  }

  private static Message subject(Cause cause, List<Ward> group) {
    if (group.size() == 1) {
      return Message.of("part-watch-silent", group.get(0).node());
    }
    return cause.router().isEmpty()
        ? Message.of("part-watch-silent-more", group.get(0).node(), group.size() - 1)
        : Message.of("part-watch-silent-behind", group.size(), cause.router());
  }

  private Message text(Cause cause, List<Ward> group) {
    boolean isAlone =
        context.catalogue().tags("cloudy").keySet().stream().allMatch(context.node()::equals);
    String names = group.stream().map(Ward::node).sorted().collect(Collectors.joining(", "));
    long minutes = LOOK.multipliedBy(seen(group.get(0)).silent.get()).toMinutes();
    Stream<Message> sentences =
        Stream.of(
            group.size() > 1
                ? Message.of("part-watch-unheard-up-to", context.node(), names, minutes)
                : Message.of("part-watch-unheard", context.node(), names, minutes),
            cause.sentence(),
            isAlone ? Message.of("part-watch-alone", context.node()) : Message.EMPTY);
    return Message.join(
        " ", Stream.concat(sentences, failoverLinks(group)).filter(it -> !it.isEmpty()).toList());
  }

  /** Only standby nodes that the silent node has permitted get their link into the message. */
  private Stream<Message> failoverLinks(List<Ward> group) {
    return Delegation.among(context.catalogue().ofTypes(Delegation.ANSWERS), context.catalogue())
        .entrySet()
        .stream()
        .filter(it -> !it.getKey().labels().isEmpty())
        .filter(it -> group.stream().anyMatch(ward -> ward.node().equals(it.getKey().node())))
        .flatMap(
            it ->
                Stream.ofNullable(it.getValue().offer().attributes().get(Delegation.LINK))
                    .filter(link -> link.matches("https://[a-z0-9.:-]+/"))
                    .map(
                        link ->
                            Message.of(
                                "part-watch-take-over",
                                it.getKey().labels().get(0),
                                it.getKey().to(),
                                link)))
        .sorted(Comparator.comparing(Message::toString));
  }

  /** Waits until no more come back, so that a mast's return is one message, too. */
  private void tellBack(URI to, List<Ward> those) {
    List<Ward> back = those.stream().filter(it -> seen(it).heard > 0 && knows(to, it)).toList();
    if (!resting.containsKey(to)
        && !back.isEmpty()
        && back.stream().allMatch(it -> seen(it).heard > TURN)) {
      send(to, back, Map.of(), new TreeSet<>(back.stream().map(Ward::node).toList()));
    }
  }

  private void send(URI to, List<Ward> of, Map<Message, Message> begun, SortedSet<String> over) {
    String names = of.stream().map(Ward::node).collect(Collectors.joining(", "));
    try {
      deliver(to, of.get(0).node(), begun, over);
      of.forEach(ward -> wards.change(ward.node(), it -> it.withTold(mark(to), over.isEmpty())));
      sent.incrementAndGet();
      trouble = "";
      log.info("Notified the owners nodes={} silent={}", names, over.isEmpty());
    } catch (IOException | IllegalArgumentException e) {
      resting.put(to, looks + NEAR);
      String now = "Could not notify the owner of %s: %s".formatted(names, e.getMessage());
      if (!now.equals(trouble)) {
        log.warn("Could not notify the owners nodes={} reason={}", names, e.getMessage());
      }
      trouble = now;
    }
  }

  private void deliver(URI to, String node, Map<Message, Message> begun, SortedSet<String> over)
      throws IOException {
    refuseOwn(to);
    String language =
        wards.all().stream()
            .filter(it -> it.node().equals(node))
            .map(it -> it.request().language())
            .findFirst()
            .orElse("");
    context.messenger().send(to, language, begun, over);
  }

  /** A neighbour must not make this box call what listens for this box or its home alone. */
  private void refuseOwn(URI to) throws IOException {
    if (to.getHost() == null
        || context.messenger().owner().stream()
            .anyMatch(own -> to.getHost().equals(own.getHost()) && to.getPort() == own.getPort())) {
      return;
    }
    HostNetwork host = HostNetwork.read();
    for (InetAddress address : InetAddress.getAllByName(to.getHost())) {
      if (address.isLoopbackAddress()
          || address.isAnyLocalAddress()
          || address.isLinkLocalAddress()
          || host.isOwn(address)
          || host.isContainer(address)
          || Network.HOME_ROUTERS.holds(address)) {
        throw new IOException("the address is one of this box, of its link or of a home network");
      }
    }
  }

  private static boolean knows(URI to, Ward ward) {
    return ward.told().contains(mark(to));
  }

  private static String mark(URI to) {
    return Sha256.of(to.toString().getBytes(StandardCharsets.UTF_8));
  }

  boolean isSilent(Ward ward) {
    return seen(ward).silent.get() > 0;
  }

  /** Tells whether it is silent, and all its addresses have been told so by this node. */
  boolean isTold(Ward ward) {
    return isSilent(ward) && seen(ward).allKnow;
  }

  long sent() {
    return sent.get();
  }

  /** Returns why the last message was not taken; empty if it was. */
  String trouble() {
    return trouble;
  }
}
