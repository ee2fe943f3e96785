package community.cloudy.agent.api;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.PathTemplate;
import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.community.CommunityRoutes;
import community.cloudy.agent.api.community.PeerEndpoint;
import community.cloudy.agent.api.containers.ContainerRoutes;
import community.cloudy.agent.api.containers.ContainerStreams;
import community.cloudy.agent.api.containers.EngineCalls;
import community.cloudy.agent.api.hosting.HostingEndpoint;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.modules.ModuleRoutes;
import community.cloudy.agent.api.node.BoxEndpoint;
import community.cloudy.agent.api.node.NodeRoutes;
import community.cloudy.agent.api.people.PeopleRoutes;
import community.cloudy.agent.api.stacks.AppRoutes;
import community.cloudy.agent.api.stacks.StackRoutes;
import community.cloudy.agent.api.stream.Lists;
import community.cloudy.agent.api.stream.Waiting;
import community.cloudy.agent.api.tenants.TenantGuard;
import community.cloudy.agent.health.AddressCheck;
import community.cloudy.agent.health.Issues;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.base.Message;
import community.cloudy.services.spi.ServiceModule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of everything the API does; where two paths fit, the earlier one is meant. Each part of
 * it is made when the first request goes there: the classes of all of them weigh 3 MiB.
 */
final class Routes {
  private final List<Part> parts = new ArrayList<>();

  private final UnaryOperator<Route> guard;

  private Routes(UnaryOperator<Route> guard) {
    this.guard = guard;
  }

  Routes(List<Route> routes) {
    this(UnaryOperator.identity());
    parts.add(new Part("/", () -> routes));
  }

  /** The routes whose paths begin alike. */
  private final class Part {
    private final String prefix;
    private final Supplier<List<Route>> maker;
    private @Nullable List<Route> made;

    Part(String prefix, Supplier<List<Route>> maker) {
      this.prefix = prefix;
      this.maker = maker;
    }

    synchronized List<Route> routes() {
      if (made == null) {
        made = maker.get().stream().map(guard).toList();
      }
      return made;
    }

    /** Finds the route of a method, and adds other methods of that path to {@code allowed}. */
    Optional<Found> find(String method, List<String> segments, Set<String> allowed) {
      for (Route route : routes()) {
        Optional<Map<String, String>> values = route.path().match(segments);
        if (values.isEmpty()) {
          continue;
        }
        if (route.method().equals(method)) {
          return Optional.of(new Found(route, values.get()));
        }
        allowed.add(route.method());
        if (!route.changes()) {
          allowed.add("HEAD");
        }
      }
      return Optional.empty();
    }
  }

  /**
   * A route, and the values in the path by which it was found.
   *
   * @param route what is to be done
   * @param path its values by name
   */
  record Found(Route route, Map<String, String> path) {}

  /**
   * Returns every route, answered for {@code node}.
   *
   * @param blocking where people's passwords are checked
   * @param engine where the container engine is asked
   * @param modules where modules answer
   */
  static Routes of(
      Node node,
      Issues issues,
      Waiting waiting,
      Blocking blocking,
      Blocking engine,
      Blocking modules,
      Jobs jobs) {
    TenantGuard tenants = new TenantGuard(node, engine, jobs);
    Routes table = new Routes(route -> PagedLists.of(tenants.guarded(route)));

    table.parts.add(table.new Part("/healthz", () -> List.of(NodeRoutes.health(node))));
    table.parts.add(table.new Part("/", () -> own(node, issues, waiting, blocking, engine, jobs)));
    table.parts.add(table.new Part("/v1/", () -> ModuleRoutes.of(node, modules, jobs)));
    table.parts.add(table.new Part("/v1/", () -> new PeerEndpoint(node, modules, jobs).routes()));
    table.parts.add(table.new Part("/v1/box", () -> new BoxEndpoint(node, modules, jobs).routes()));
    table.parts.add(
        table.new Part("/v1/hosting", () -> new HostingEndpoint(node, engine, jobs).routes()));
    for (ServiceModule<?, ?> module : node.modules().all()) {
      String prefix = ModuleRoutes.prefix(module.descriptor().id());
      table.parts.add(table.new Part(prefix, () -> ModuleRoutes.of(module, node, modules, jobs)));
    }
    table.parts.add(
        table.new Part("/", () -> List.of(table.document(node.modules(), waiting.lists()))));
    return table;
  }

  private static List<Route> own(
      Node node, Issues issues, Waiting waiting, Blocking blocking, Blocking engine, Jobs jobs) {
    EngineCalls calls = new EngineCalls(node.containers(), engine);
    ContainerStreams streams = new ContainerStreams(calls, waiting);
    AddressCheck address = new AddressCheck(node.community(), node.config().gossip());
    return Stream.of(
            CommunityRoutes.of(node, waiting, address::text),
            CommunityRoutes.revocations(node, blocking, jobs),
            NodeRoutes.of(node, issues, waiting, blocking, jobs),
            ContainerRoutes.of(calls, jobs, streams),
            StackRoutes.of(
                calls,
                jobs,
                streams,
                node.modules(),
                new HostPeople(node.people(), node.config().auth().ldap())),
            AppRoutes.of(node, calls, jobs),
            PeopleRoutes.of(node, blocking))
        .flatMap(List::stream)
        .toList();
  }

  private Route document(ModuleHost modules, Lists lists) {
    return Route.open(
        "openApi",
        "GET",
        "/openapi.json",
        call -> lists.answer("openapi", () -> OpenApi.answer(all(), modules), call, Duration.ZERO));
  }

  List<Route> all() {
    return parts.stream().flatMap(part -> part.routes().stream()).toList();
  }

  /**
   * Finds the route of a request; {@code HEAD} is answered as {@code GET}.
   *
   * @param path canonical
   * @throws ApiException if there is none
   */
  Found find(String method, String path) {
    String wanted = method.equals("HEAD") ? "GET" : method;
    List<String> segments = PathTemplate.split(path);
    Set<String> allowed = new TreeSet<>();
    for (Part part : parts) {
      Optional<Found> found =
          path.startsWith(part.prefix) ? part.find(wanted, segments, allowed) : Optional.empty();
      if (found.isPresent()) {
        return found.get();
      }
    }
    if (allowed.isEmpty()) {
      throw new ApiException(ProblemCode.NOT_FOUND, Message.of("path-not-found"));
    }
    throw new MethodNotAllowed(String.join(", ", allowed));
  }

  /** Tells whether any method has a route at that path. */
  boolean has(String path) {
    List<String> segments = PathTemplate.split(path);
    return parts.stream()
        .filter(part -> path.startsWith(part.prefix))
        .flatMap(part -> part.routes().stream())
        .anyMatch(route -> route.path().match(segments).isPresent());
  }

  /** The path exists, the method does not. */
  static final class MethodNotAllowed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String allowed;

    MethodNotAllowed(String allowed) {
      super("allowed: " + allowed);
      this.allowed = allowed;
    }

    Reply reply() {
      return Problem.of(ProblemCode.METHOD_NOT_ALLOWED, Message.of("methods-allowed", allowed))
          .reply()
          .with("Allow", allowed);
    }
  }
}
