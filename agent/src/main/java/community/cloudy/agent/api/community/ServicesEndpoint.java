package community.cloudy.agent.api.community;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Query;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stream.Listed;
import community.cloudy.agent.api.stream.Lists;
import community.cloudy.agent.api.stream.Watch;
import community.cloudy.agent.community.Community;
import community.cloudy.agent.community.Coordinates;
import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.Announcement.Offer;
import community.cloudy.gossip.discovery.Health;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.witness.History;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Flat;
import community.cloudy.services.spi.json.Sentence;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers what the community offers, nearest first. */
final class ServicesEndpoint {
  static final Set<String> PARAMETERS =
      Stream.concat(
              ServiceFilter.PARAMETERS.stream(),
              Stream.of("near", "sort", "limit", "cursor", "wait"))
          .collect(Collectors.toUnmodifiableSet());
  static final int MAX_LIMIT = 100_000;

  private static final Comparator<Seen> BY_NAME =
      Comparator.comparing(Seen::name).thenComparing(Seen::node).thenComparing(Seen::id);
  private static final Map<String, Comparator<Seen>> ORDERS =
      Map.of(
          "rtt", Comparator.comparing(seen -> seen.roundTrip.orElse(Duration.ofDays(1))),
          "name", Comparator.comparing(Seen::name),
          "type", Comparator.comparing(Seen::type),
          "node", Comparator.comparing(Seen::node),
          "health", Comparator.comparing(Seen::health));

  private final Community community;
  private final Lists lists;

  private final Supplier<Map<String, String>> sites;

  record Asked(
      @Flat ServiceFilter filter,
      @Doc("The member from which round-trip times are estimated; by default this node.")
          Optional<String> near,
      @Doc(
              value = "The sort order; a minus reverses it. With rtt, the nearest come first.",
              pattern = "-?(rtt|name|type|node|health)",
              fallback = "rtt")
          String sort,
      @Doc(
              value = "The maximum number of results; 0 returns only the total.",
              min = 0,
              max = MAX_LIMIT,
              fallback = "" + MAX_LIMIT)
          int limit,
      @Doc(name = "wait", value = Watch.WAIT, fallback = "0s") Duration patience) {}

  record Services(
      @Doc("How many match, whatever the limit.") int total,
      @Doc("The member from which round-trip times are estimated.") String near,
      @Doc("How many there are by state, listed or not.") Map<Health.State, Integer> health,
      @Doc("Why more may match, in a community too large for one catalogue.") @Sentence
          Optional<Message> incomplete,
      List<ServiceJson> services) {}

  /** Makes one that knows where the front door has this node's {@code sites}, by id. */
  ServicesEndpoint(Community community, Lists lists, Supplier<Map<String, String>> sites) {
    this.sites = sites;
    this.community = community;
    this.lists = lists;
  }

  /**
   * What of a service tells its place in the list; the round trip is from where it is looked at.
   */
  private record Seen(
      String node,
      String id,
      String name,
      String type,
      Health.State health,
      Optional<Duration> roundTrip) {
    static Seen of(Service service, Optional<Duration> roundTrip) {
      Offer offer = service.offer();
      return new Seen(
          service.node(),
          service.id(),
          offer.name(),
          offer.type(),
          offer.health().state(),
          roundTrip);
    }
  }

  /**
   * Programs repeat the same few lookups, so a query is parsed only if its answer is not cached.
   */
  CompletableFuture<Reply> list(Call call) {
    Query query = call.query();
    Duration wait =
        query.all().containsKey("wait") ? query.as(Asked.class).patience() : Duration.ZERO;
    return lists.answer(List.of("services", query.asked()), () -> render(query), call, wait);
  }

  private Reply render(Query query) {
    Asked asked = query.as(Asked.class);
    Comparator<Seen> order = Query.made("sort", () -> order(asked.sort()));
    return render(
        asked.near().orElseGet(() -> community.localMember().name()),
        query
            .page("services", "sort")
            .map(it -> new Listed<Seen>(it, seen -> Page.key(seen.node, seen.id)))
            .orElseGet(() -> new Listed<>(order, asked.limit())),
        asked.filter());
  }

  private static Comparator<Seen> order(String text) {
    boolean descending = text.startsWith("-");
    Comparator<Seen> order = ORDERS.get(descending ? text.substring(1) : text);
    if (order == null) {
      throw new IllegalArgumentException(
          "must be rtt, name, type, node or health, or one after a minus");
    }
    return (descending ? order.reversed() : order).thenComparing(BY_NAME);
  }

  private Reply render(String near, Listed<Seen> list, ServiceFilter asked) {
    Stream<Service> services = asked.find(community.services());
    Optional<Message> incomplete =
        community
            .services()
            .distant()
            .flatMap(
                it ->
                    asked.node().isEmpty()
                        ? it.incomplete(asked.type(), asked.text())
                        : it.unanswered(asked.node()));
    Map<String, String> named = sites.get();
    Coordinates coordinates = community.coordinates();

    Map<Health.State, Integer> states = new EnumMap<>(Health.State.class);
    for (Health.State state : Health.State.values()) {
      states.put(state, 0);
    }
    services.forEach(
        service -> {
          Seen seen = Seen.of(service, coordinates.roundTrip(near, service.node()));
          states.merge(seen.health, 1, Integer::sum);
          list.add(
              seen,
              () -> ServiceJson.Lasting.of(service),
              () -> ServiceJson.Moment.of(service, seen.roundTrip, named));
        });
    return list.reply(new Services(list.total(), near, states, incomplete, List.of()));
  }

  CompletableFuture<Reply> one(Call call) {
    Service service =
        community
            .services()
            .one(call.at("node"), call.at("id"))
            .orElseThrow(() -> notFound(call.at("node")));
    String here = community.localMember().name();
    return Reply.now(
        new ServiceJson(
            ServiceJson.Lasting.of(service),
            ServiceJson.Moment.of(
                service, community.coordinates().roundTrip(here, service.node()), sites.get()),
            past(service).map(SeenJson.PastJson::of),
            Optional.of(service.reasons())));
  }

  private ApiException notFound(String node) {
    return community
        .services()
        .distant()
        .flatMap(it -> it.unanswered(List.of(node)))
        .map(why -> new ApiException(ProblemCode.UNREACHABLE, why))
        .orElseGet(
            () ->
                new ApiException(
                    ProblemCode.NOT_FOUND, Message.of("service-not-announced-by-anybody")));
  }

  private Optional<History.Past> past(Service service) {
    return service.trust() == Service.Trust.OWN
        ? community.services().past(service.id())
        : Optional.empty();
  }
}
