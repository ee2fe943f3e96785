package community.cloudy.agent.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.call.Answer;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.call.Route;
import community.cloudy.services.spi.Page;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Gives a cursor to the lists that fit in memory, around their endpoints. A page is cut from what
 * the caller may see, so that a tenant's is full and its cursor names nothing of others.
 */
final class PagedLists {
  private PagedLists() {}

  /** Returns the route, with a cursor if it is such a list. */
  static Route of(Route route) {
    return switch (route.id()) {
      case "accounts" -> paged(route, "accounts", "", "name", "id");
      case "backups" -> paged(route, "backups", "made", "id");
      case "containers", "images" -> paged(route, route.id(), "", "id");
      case "coordinates" -> paged(route, "coordinates", "", "node");
      case "devices", "tokens" -> paged(route, route.id(), "created", "owner", "name");
      case "jobs" -> paged(route, "jobs", "begun", "id");
      case "sessions" -> paged(route, "sessions", "opened", "login");
      case "stacks", "users", "volumes" -> paged(route, route.id(), "", "name");
      case "trust" -> paged(route, "nodes", "", "node");
      default -> route;
    };
  }

  /**
   * Returns a route with a cursor.
   *
   * @param list the field that has the entries
   * @param time the field by which the newest come first; empty for none
   * @param identity the fields that tell an entry from all others
   */
  private static Route paged(Route route, String list, String time, String... identity) {
    Set<String> parameters = new HashSet<>(route.parameters());
    parameters.addAll(Page.PARAMETERS);
    Function<JsonNode, String> key =
        entry ->
            Page.key(
                time.isEmpty() ? "" : Instant.parse(entry.path(time).asText()),
                Page.key(Stream.of(identity).map(field -> entry.path(field).asText()).toArray()));
    return new Route(
        route.id(),
        route.method(),
        route.path(),
        Set.copyOf(parameters),
        route.role(),
        route.deed(),
        route.most(),
        route.needsContent(),
        call -> answer(route, call, list, key));
  }

  private static CompletableFuture<? extends Answer> answer(
      Route route, Call call, String list, Function<JsonNode, String> key) {
    Optional<Page> page =
        route.parameters().contains("limit")
            ? call.query().page(route.id())
            : Page.of(route.id(), call.query().each(Page.PARAMETERS));
    if (page.isEmpty()) {
      return route.endpoint().answer(call);
    }
    return route
        .endpoint()
        .answer(call.with(call.query().without(Page.PARAMETERS)))
        .thenApply(
            answer -> {
              ObjectNode whole = (ObjectNode) Json.read(((Reply) answer).body().array());
              Page.Slice<JsonNode> slice = page.get().slice(whole.path(list).valueStream(), key);
              whole.putArray(list).addAll(slice.entries());
              return Reply.json(whole.<JsonNode>setAll(RecordJson.of(slice.more())));
            });
  }
}
