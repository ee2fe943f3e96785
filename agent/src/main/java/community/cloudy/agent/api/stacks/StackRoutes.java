package community.cloudy.agent.api.stacks;

import static community.cloudy.auth.Role.ADMIN;
import static community.cloudy.auth.Role.OPERATOR;
import static community.cloudy.auth.Role.VIEWER;

import community.cloudy.agent.api.call.PathTemplate;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.call.Route.Deed;
import community.cloudy.agent.api.containers.ContainerStreams;
import community.cloudy.agent.api.containers.EngineCalls;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.modules.HostPeople;
import community.cloudy.agent.modules.ModuleHost;
import community.cloudy.services.spi.carry.Mover;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The part of the table that is about Compose projects. */
public final class StackRoutes {
  private StackRoutes() {}

  public static List<Route> of(
      EngineCalls engine,
      Jobs jobs,
      ContainerStreams streams,
      ModuleHost modules,
      HostPeople people) {
    StacksEndpoint endpoint = new StacksEndpoint(engine, jobs, people);
    StackLogsEndpoint logs = new StackLogsEndpoint(engine, streams);
    StackImportEndpoint imports = new StackImportEndpoint(engine, jobs, people);
    StackPortsEndpoint ports = new StackPortsEndpoint(engine, jobs);
    String one = "/v1/stacks/{name}";
    return List.of(
        Route.get("stacks", VIEWER, "/v1/stacks", endpoint::list),
        Route.post(
                "createStack",
                OPERATOR,
                "/v1/stacks",
                new Deed("stack.create", "name"),
                endpoint::create)
            .carrying(StacksEndpoint.MAX_BODY),
        Route.get("stack", VIEWER, one, endpoint::one),
        Route.put("putStack", OPERATOR, one, Deed.of("stack.update"), endpoint::put)
            .merging()
            .carrying(StacksEndpoint.MAX_BODY),
        Route.delete(
            "removeStack",
            OPERATOR,
            one,
            StacksEndpoint.REMOVE_PARAMETERS,
            Deed.of("stack.remove"),
            endpoint::remove),
        Route.get("stackFiles", OPERATOR, one + "/files", endpoint::files),
        Route.get("stackData", VIEWER, one + "/data", endpoint::data),
        Route.get("stackPorts", VIEWER, one + "/ports", ports::list),
        Route.post(
            "changeStackPorts", ADMIN, one + "/ports", Deed.of("stack.ports"), ports::change),
        Route.get("stackVersions", VIEWER, one + "/versions", endpoint::versions),
        Route.get("stackLog", OPERATOR, one + "/logs", StackLogsEndpoint.PARAMETERS, logs::answer),
        Route.post(
                "validateStack",
                OPERATOR,
                one + "/validate",
                Deed.of("stack.validate"),
                endpoint::validate)
            .carrying(StacksEndpoint.MAX_BODY),
        Route.post(
                "uploadStack",
                OPERATOR,
                one + "/upload",
                Deed.of("stack.upload"),
                new StackUploadEndpoint(engine)::add)
            .carrying(StacksEndpoint.MAX_BODY),
        // Without a deed: thousands of pieces would push everything else out of the audit log.
        new Route(
            "uploadImport",
            "POST",
            PathTemplate.of(one + "/import/upload"),
            Set.of(),
            Optional.of(OPERATOR),
            Optional.empty(),
            StacksEndpoint.MAX_BODY,
            false,
            imports::add),
        Route.post(
            "checkImport",
            OPERATOR,
            one + "/import/check",
            Deed.of("stack.check-import"),
            imports::check),
        Route.post(
            "importStack", OPERATOR, one + "/import", Deed.of("backup.restore"), imports::restore),
        Route.post("upStack", OPERATOR, one + "/up", Deed.of("stack.up"), endpoint::up),
        Route.post(
            "startStackEmpty",
            OPERATOR,
            one + "/start-empty",
            Deed.of("stack.start-empty"),
            endpoint::startEmpty),
        Route.post(
            "chooseStackDisposable",
            OPERATOR,
            one + "/disposable",
            new Deed("stack.disposable", "undo"),
            endpoint::disposable),
        Route.post("downStack", OPERATOR, one + "/down", Deed.of("stack.down"), endpoint::down),
        Route.post(
            "restartStack",
            OPERATOR,
            one + "/restart",
            Deed.of("stack.restart"),
            endpoint::restart),
        Route.post("moveStack", ADMIN, one + "/move", new Deed("stack.move", "to"), endpoint::move),
        Route.post(
            "handOverStack",
            ADMIN,
            one + "/hand-over",
            new Deed("stack.hand-over", "node"),
            call -> endpoint.handOver(call, modules.atWork(Mover.class))),
        Route.post("pullStack", OPERATOR, one + "/pull", Deed.of("stack.pull"), endpoint::pull),
        Route.post("applyStack", OPERATOR, one + "/apply", Deed.of("stack.apply"), endpoint::apply),
        Route.post(
            "rollbackStack",
            OPERATOR,
            one + "/rollback",
            new Deed("stack.rollback", "version"),
            endpoint::rollback),
        Route.post("adoptStack", ADMIN, one + "/adopt", Deed.of("stack.adopt"), endpoint::adopt),
        Route.get("stackExceptions", VIEWER, one + "/exceptions", endpoint::exceptions),
        Route.post(
            "grantException",
            ADMIN,
            one + "/exceptions",
            new Deed("stack.grant", "exception"),
            endpoint::grant),
        Route.delete(
            "revokeException",
            ADMIN,
            one + "/exceptions",
            StacksEndpoint.REVOKE_PARAMETERS,
            Deed.of("stack.revoke"),
            endpoint::revoke));
  }
}
