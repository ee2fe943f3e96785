package community.cloudy.services.images.fetch;

import static java.util.stream.Collectors.toCollection;

import community.cloudy.base.Workers;
import community.cloudy.gossip.discovery.Availability;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.services.images.fetch.Neighbour.Has;
import community.cloudy.services.images.store.Digest;
import community.cloudy.services.spi.Catalogue;
import community.cloudy.services.spi.peer.PeerClient;
import community.cloudy.services.spi.peer.Peers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes that share images. Thread-safe. */
public final class Neighbours implements AutoCloseable {
  /** What they announce. */
  public static final String TYPE = "images";

  private static final Logger log = LoggerFactory.getLogger(Neighbours.class);
  private static final int NEAREST = 6;
  private static final int FIRST = 2;
  private static final int MILLIS = 3_000;
  private static final int MOST_SUSPICIONS = 3;

  private final Catalogue catalogue;
  private final String self;
  private final PeerClient client;
  private final Map<String, String> left = new ConcurrentHashMap<>();
  private final Map<String, Integer> suspicions = new ConcurrentHashMap<>();
  private final ThreadPoolExecutor asking =
      new ThreadPoolExecutor(
          NEAREST + FIRST, NEAREST + FIRST, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>());

  /**
   * Makes them.
   *
   * @param self this node's name
   */
  public Neighbours(Catalogue catalogue, String self, Peers peers) {
    client = new PeerClient(peers, TYPE, Neighbour.QUICK);
    this.catalogue = catalogue;
    this.self = self;
    asking.allowCoreThreadTimeOut(true);
  }

  PeerClient client() {
    return client;
  }

  /** Returns them, the nearest first. */
  public List<Neighbour> all() {
    return offered().stream().map(service -> new Neighbour(service.node())).toList();
  }

  /** Returns how many there are. */
  public long count() {
    return offered().size();
  }

  private List<Service> offered() {
    return Availability.offered(catalogue.ofTypes(TYPE).stream().filter(this::fits).toList());
  }

  private boolean fits(Service service) {
    return service.offer().type().equals(TYPE)
        && service.trust() != Service.Trust.OWN
        && !service.elsewhere()
        && !left.containsKey(service.node());
  }

  /**
   * Asks a node no more, until this agent starts again, that sent something else than it was asked
   * for.
   *
   * @param sure whether it said that it had looked; else it may have passed on what it was sent,
   *     and some more times are needed
   */
  void suspect(String node, boolean sure, Digest digest) {
    if (sure || suspicions.merge(node, 1, Integer::sum) >= MOST_SUSPICIONS) {
      String reason = "it sent something else than " + digest;
      left.put(node, reason);
      log.warn("Stopped using a neighbour node={} reason={}", node, reason);
    }
  }

  /** Returns the nodes that are not asked any more, with the reasons. */
  public SortedMap<String, String> left() {
    return new TreeMap<>(left);
  }

  /** Returns those that have something: first who has all of it, the nearest before others. */
  List<Neighbour> having(Wanted wanted, Digest digest) {
    List<Neighbour> whole = new ArrayList<>();
    List<Neighbour> coming = new ArrayList<>();
    ask(digest, neighbour -> neighbour.ask(client, wanted))
        .forEach(
            (neighbour, has) -> {
              if (has == Has.WHOLE) {
                whole.add(neighbour);
              } else if (has == Has.COMING) {
                coming.add(neighbour);
              }
            });
    return Stream.concat(whole.stream(), coming.stream()).toList();
  }

  /** Returns what nodes say that a tag means, and how many say so, the most first. */
  public Map<Digest, List<String>> words(Wanted tag) {
    Map<Digest, List<String>> words = new LinkedHashMap<>();
    ask(Digest.of(tag.toString()), neighbour -> neighbour.tag(client, tag))
        .forEach(
            (neighbour, word) ->
                word.ifPresent(
                    digest ->
                        words
                            .computeIfAbsent(digest, d -> new ArrayList<>())
                            .add(neighbour.node())));
    Map<Digest, List<String>> sorted = new LinkedHashMap<>();
    words.entrySet().stream()
        .sorted(Comparator.comparing(word -> -word.getValue().size()))
        .forEach(word -> sorted.put(word.getKey(), word.getValue()));
    return sorted;
  }

  /** Asks the nearest, and those that would have got it from the registry for others. */
  private <T> Map<Neighbour, T> ask(Digest digest, Function<Neighbour, T> question) {
    List<Neighbour> all = all();
    Set<Neighbour> asked = all.stream().limit(NEAREST).collect(toCollection(LinkedHashSet::new));
    asked.addAll(inOrder(all, digest).subList(0, Math.min(FIRST, all.size())));
    Map<Neighbour, Future<T>> answers = new LinkedHashMap<>();
    asked.forEach(one -> answers.put(one, asking.submit(() -> question.apply(one))));
    Map<Neighbour, T> said = new LinkedHashMap<>();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MILLIS);
    answers.forEach(
        (neighbour, answer) ->
            answer(answer, end - System.nanoTime()).ifPresent(word -> said.put(neighbour, word)));
    return said;
  }

  private static <T> Optional<T> answer(Future<T> answer, long nanos) {
    try {
      return Optional.of(answer.get(Math.max(0, nanos), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException e) {
      answer.cancel(true);
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /**
   * Returns those that get something from the registry before this node does. All nodes find the
   * same order without a word (rendezvous hashing), and each content has another: so each comes in
   * once, and by all uplinks.
   *
   * @param shares whether this node has a place in that order
   */
  List<Neighbour> before(Digest digest, boolean shares) {
    String own = weight(self, digest);
    return inOrder(all(), digest).stream()
        .filter(neighbour -> !shares || weight(neighbour.node(), digest).compareTo(own) < 0)
        .toList();
  }

  private static List<Neighbour> inOrder(List<Neighbour> all, Digest digest) {
    return all.stream()
        .sorted(Comparator.comparing(neighbour -> weight(neighbour.node(), digest)))
        .toList();
  }

  private static String weight(String node, Digest digest) {
    return Digest.of(digest + " " + node).text();
  }

  @Override
  public void close() {
    Workers.close(asking, client::close);
  }
}
