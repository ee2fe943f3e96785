package community.cloudy.agent.api.modules;

import static community.cloudy.auth.Role.ADMIN;
import static community.cloudy.auth.Role.OPERATOR;
import static community.cloudy.auth.Role.VIEWER;

import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.PathTemplate;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.call.Route.Deed;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.auth.Role;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.json.Doc;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The part of the table that is about modules, and what each of them answers itself. */
public final class ModuleRoutes {
  private ModuleRoutes() {}

  /** Returns those that all modules have. */
  public static List<Route> of(Node node, Blocking blocking, Jobs jobs) {
    ModulesEndpoint endpoint = new ModulesEndpoint(node, blocking, jobs);
    ModuleConfigEndpoint config = new ModuleConfigEndpoint(node, blocking);
    String one = "/v1/modules/{module}";
    return List.of(
        Route.get("modules", VIEWER, "/v1/modules", endpoint::list),
        Route.get("module", VIEWER, one, endpoint::one),
        Route.get("moduleSchema", VIEWER, one + "/schema", endpoint::schema),
        Route.get(
            "moduleLogs", OPERATOR, one + "/logs", ModulesEndpoint.LOG_PARAMETERS, endpoint::logs),
        Route.get("moduleVersions", ADMIN, one + "/versions", endpoint::versions),
        Route.get(
            "moduleDiff", ADMIN, one + "/diff", ModulesEndpoint.DIFF_PARAMETERS, endpoint::diff),
        Route.post(
            "startModule", OPERATOR, one + "/start", Deed.of("module.start"), endpoint::start),
        Route.post("stopModule", OPERATOR, one + "/stop", Deed.of("module.stop"), endpoint::stop),
        Route.post(
            "restartModule",
            OPERATOR,
            one + "/restart",
            Deed.of("module.restart"),
            endpoint::restart),
        Route.post(
            "reloadModule", OPERATOR, one + "/reload", Deed.of("module.reload"), config::reload),
        Route.get("config", ADMIN, "/v1/config", new ConfigEndpoint(node, blocking)::get),
        Route.post("reload", ADMIN, "/v1/reload", Deed.of("config.reload"), config::reloadAll),
        Route.get("moduleConfig", OPERATOR, one + "/config", config::get),
        Route.put(
            "configureModule", ADMIN, one + "/config", Deed.of("module.configure"), config::put));
  }

  /** Returns those of one module's resources. */
  public static List<Route> of(
      ServiceModule<?, ?> module, Node node, Blocking blocking, Jobs jobs) {
    ModulesEndpoint endpoint = new ModulesEndpoint(node, blocking, jobs);
    String id = module.descriptor().id();
    return module.resources().stream().map(resource -> route(id, resource, endpoint)).toList();
  }

  private static Route route(String id, Resource<?> resource, ModulesEndpoint endpoint) {
    return route(id, resource, "", call -> endpoint.resource(id, resource, call));
  }

  /** Returns the route of a resource as the document has it, by a name and without its endpoint. */
  public static Route route(String id, Resource<?> resource) {
    String words = resource.path().replaceAll("[{}]", "").replaceAll("[^a-z0-9]+", "_");
    String name = resource.method().toLowerCase(Locale.ROOT) + "_" + id + words;
    return route(id, resource, name, call -> Reply.now(new Doc.Nothing()));
  }

  private static Route route(
      String id, Resource<?> resource, String name, Route.Endpoint endpoint) {
    return new Route(
        name,
        resource.method(),
        PathTemplate.of(path(id, resource)),
        resource.parameters(),
        Optional.of(role(resource)),
        resource.action().isEmpty()
            ? Optional.empty()
            : Optional.of(Deed.of(id + "." + resource.action())),
        endpoint);
  }

  public static String path(String id, Resource<?> resource) {
    return prefix(id) + resource.path();
  }

  /** Returns how the paths of a module's resources begin. */
  public static String prefix(String id) {
    return "/v1/modules/" + id;
  }

  public static Role role(Resource<?> resource) {
    return switch (resource.access()) {
      case VIEWER -> VIEWER;
      case OPERATOR -> OPERATOR;
      case ADMIN -> ADMIN;
    };
  }
}
