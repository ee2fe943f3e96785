package community.cloudy.gossip.discovery.catalogue;

import community.cloudy.gossip.discovery.Announcement;
import community.cloudy.gossip.discovery.NodeKey;
import community.cloudy.gossip.discovery.catalogue.ExchangeMessage.Item;
import community.cloudy.gossip.discovery.catalogue.ExchangeMessage.Search;
import community.cloudy.gossip.serf.ChannelLink;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.MemberStatus;
import community.cloudy.gossip.serf.transport.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks other nodes for services that a full catalogue has left out. Confined to the event loop. */
public final class RemoteLookup {
  private static final int AT_ONCE = 32;
  private static final int MOST_ASKED = 256;
  private static final int MOST_LOOKUPS = 16;
  private static final int NODES_PER_SEARCH = 16;

  /** A list that is polled must not ask the community each time. */
  private static final long SEARCH_PAUSE = TimeUnit.MINUTES.toNanos(1);

  private final Map<String, Member> members;
  private final Pins pins;
  private final Retention retention;
  private final Exchange exchange;
  private final ChannelLink link;
  private final Intake intake;
  private final Scheduler scheduler;
  private final RandomGenerator random;
  private final Map<String, CompletableFuture<Void>> fetching = new HashMap<>();
  private final Map<Search, CompletableFuture<Void>> searches = new HashMap<>();
  private final Set<Search> withGaps = new HashSet<>();
  private CompletableFuture<Void> lastSearch = done();

  RemoteLookup(
      Dads.Parts parts,
      Map<String, Member> members,
      Pins pins,
      Retention retention,
      Exchange exchange,
      ChannelLink link,
      Intake intake) {
    scheduler = parts.scheduler();
    random = parts.random();
    this.members = members;
    this.pins = pins;
    this.retention = retention;
    this.exchange = exchange;
    this.link = link;
    this.intake = intake;
  }

  private static CompletableFuture<Void> done() {
    return CompletableFuture.allOf();
  }

  /** Fetches a member's records unless they are stored; completes when they are, or that failed. */
  public CompletableFuture<Void> node(String name) {
    boolean isMissing = retention.isMissing(name);
    retention.request(name);

    return isMissing && fetching.size() < MOST_LOOKUPS ? fetch(name) : done();
  }

  /** Asks a member for its own records. */
  CompletableFuture<Void> fetch(String name) {
    Member member = members.get(name);
    Optional<NodeKey> key = pins.owner(name);
    if (fetching.containsKey(name)
        || member == null
        || member.status() != MemberStatus.ALIVE
        || !member.tags().containsKey(Dads.TAG)) {
      return fetching.getOrDefault(name, done());
    }
    ExchangeMessage request =
        key.isPresent() ? exchange.fetch(Set.of(key.get())) : new ExchangeMessage.Own();
    CompletableFuture<Void> answered = ask(member, request, item -> true);
    fetching.put(name, answered);
    return answered.thenRun(() -> fetching.remove(name));
  }

  /**
   * Asks members of the other zones for services that have one of the types, if any is given, and
   * all of the words. Completes when what they found is stored.
   */
  public CompletableFuture<Void> search(List<String> types, List<String> words) {
    Search search = Search.of(types, words);
    if (!retention.isPartial() || searches.containsKey(search) || searches.size() >= MOST_LOOKUPS) {
      return searches.getOrDefault(search, done());
    }
    Queue<Member> left = new ArrayDeque<>(representatives());
    Set<String> found = new HashSet<>();
    withGaps.remove(search);
    if (left.size() == MOST_ASKED) {
      withGaps.add(search);
    }
    // Searches that overlap share the node's outbound connections.
    int lanes = lastSearch.isDone() ? AT_ONCE : AT_ONCE / 8;
    CompletableFuture<Void> all =
        CompletableFuture.allOf(
            Stream.generate(() -> askNext(left, search, found))
                .limit(lanes)
                .toArray(CompletableFuture<?>[]::new));
    lastSearch = CompletableFuture.allOf(lastSearch, all);
    searches.put(search, all);
    scheduler.schedule(
        SEARCH_PAUSE,
        () -> {
          searches.remove(search);
          withGaps.remove(search);
        });
    return all;
  }

  /** Tells whether every zone has answered a recent {@link #search}, and no match was left out. */
  public boolean foundAll(List<String> types, List<String> words) {
    Search search = Search.of(types, words);
    CompletableFuture<Void> answered = searches.get(search);
    return answered != null && answered.isDone() && !withGaps.contains(search);
  }

  private void noteGap(ExchangeMessage request) {
    if (request instanceof Search search) {
      withGaps.add(search);
    }
  }

  /**
   * One member of each zone; of a zone too large for one catalogue, one for each range of
   * addresses.
   */
  private List<Member> representatives() {
    Map<String, List<Member>> zones =
        retention
            .distant()
            .collect(
                Collectors.groupingBy(
                    Proximity::zone, TreeMap::new, Collectors.toCollection(ArrayList::new)));
    int range = Math.max(1, retention.nearCount() / 2);
    List<Member> chosen = new ArrayList<>();
    for (List<Member> zone : zones.values()) {
      zone.sort(Comparator.comparing(Proximity::address));
      for (int from = 0; from < zone.size(); from += range) {
        Member one = zone.get(random.nextInt(from, Math.min(zone.size(), from + range)));
        chosen.add(random.nextInt(chosen.size() + 1), one);
      }
    }
    return chosen.subList(0, Math.min(MOST_ASKED, chosen.size()));
  }

  private CompletableFuture<Void> askNext(Queue<Member> left, Search search, Set<String> found) {
    Member next = left.poll();
    if (found.size() >= NODES_PER_SEARCH) {
      noteGap(search);
    }
    return next == null || found.size() >= NODES_PER_SEARCH
        ? done()
        : ask(next, search, item -> select(item, found))
            .thenCompose(any -> askNext(left, search, found));
  }

  private boolean select(Item item, Set<String> found) {
    try {
      String node = SignedAnnouncement.read(item.encoded()).announcement().node();
      if (retention.isDistant(node) && found.size() < NODES_PER_SEARCH && found.add(node)) {
        retention.request(node);
      }
      return !retention.isDistant(node);
    } catch (RecordException e) {
      return true; // The intake counts it against its source.
    }
  }

  private CompletableFuture<Void> ask(
      Member member, ExchangeMessage request, Predicate<Item> isWanted) {
    CompletableFuture<Void> stored = new CompletableFuture<>();
    link.request(
        member.endpoint(),
        request.encode(),
        answer -> {
          if (answer.flatMap(AntiEntropy::decoded).orElse(null)
              instanceof ExchangeMessage.Records records) {
            records.items().stream()
                .filter(isWanted)
                .forEach(
                    item ->
                        intake.take(
                            member.endpoint(),
                            item.encoded(),
                            item.remaining(),
                            (record, seconds) -> {}));
            if (records.items().size() >= Exchange.MOST_FOUND) {
              noteGap(request);
            }
          } else {
            noteGap(request);
          }
          intake.afterPending(() -> stored.complete(null));
        });
    return stored;
  }

  /** Brings own records to the nodes that they address, whose exchanges skip a distant owner. */
  void deliver(NodeKey own, Map<String, Announcement.Offer> offers) {
    offers.forEach(
        (id, offer) ->
            Bookkeeping.addressee(offer)
                .map(members::get)
                .filter(member -> member.tags().containsKey(Dads.TAG))
                .ifPresent(
                    member ->
                        link.request(
                            member.endpoint(),
                            exchange
                                .offer(
                                    List.of(new ExchangeMessage.Reference(own, id)),
                                    scheduler.nanoTime())
                                .encode(),
                            answer -> {})));
  }
}
