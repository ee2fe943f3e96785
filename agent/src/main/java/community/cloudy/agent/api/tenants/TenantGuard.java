package community.cloudy.agent.api.tenants;

import community.cloudy.agent.api.call.Answer;
import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.auth.Role;
import community.cloudy.base.Message;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Enforces {@link TenantRules} around every endpoint, so that none needs to know of tenants. */
public final class TenantGuard {
  private final Node node;
  private final Blocking blocking;
  private final Jobs jobs;
  private final Set<String> changing = ConcurrentHashMap.newKeySet();

  /** Makes its checks on {@code blocking}. */
  public TenantGuard(Node node, Blocking blocking, Jobs jobs) {
    this.node = node;
    this.blocking = blocking;
    this.jobs = jobs;
  }

  /** Returns the route with that check. */
  public Route guarded(Route route) {
    if (route.role().filter(it -> !Role.TENANT.includes(it)).isEmpty()) {
      return route;
    }
    return new Route(
        route.id(),
        route.method(),
        route.path(),
        route.parameters(),
        route.role(),
        route.deed(),
        route.most(),
        route.needsContent(),
        call -> call.caller().isTenant() ? inTurn(route, call) : route.endpoint().answer(call));
  }

  /**
   * One change at a time: an app's action holds one of the API's few threads for as long as the app
   * likes.
   */
  private CompletableFuture<Answer> inTurn(Route route, Call call) {
    String login = call.caller().known().login();
    if (!route.changes()) {
      return answer(route, call);
    }
    if (!changing.add(login)) {
      throw new ApiException(ProblemCode.BUSY, Message.of("engine-busy"));
    }
    return CompletableFuture.completedFuture(call)
        .thenCompose(it -> answer(route, it))
        .whenComplete((answer, failure) -> changing.remove(login));
  }

  private CompletableFuture<Answer> answer(Route route, Call call) {
    TenantView view = new TenantView(node, call.caller().known().login());
    TenantRules.Subject subject =
        TenantRules.subject(route)
            .filter(any -> view.hasTenantAccount())
            .orElseThrow(
                () -> new ApiException(ProblemCode.FORBIDDEN, Message.of("tenant-role-needed")));
    boolean lists = subject == TenantRules.Subject.LIST || subject == TenantRules.Subject.SITE;
    ContainerHost host =
        node.containers()
            .orElseThrow(
                () -> new ApiException(ProblemCode.UNAVAILABLE, Message.of("hosting-off")));
    return blocking
        .run(() -> new TenantRequest(host, view, route, call).admitted(subject, jobs))
        .thenCompose(admitted -> route.endpoint().answer(admitted))
        .thenApply(answer -> lists ? view.filtered((Reply) answer) : answer);
  }
}
