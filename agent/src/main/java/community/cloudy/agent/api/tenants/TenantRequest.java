package community.cloudy.agent.api.tenants;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.jobs.Job;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.containers.ContainerHost;
import community.cloudy.base.Message;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.services.spi.json.Json;
import community.cloudy.settings.Identifiers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The checks of one request of a tenant. They block. */
record TenantRequest(ContainerHost host, TenantView view, Route route, Call call) {
  private static final int MAX_RULE_CHARACTERS = 2000;

  /** Returns the call as the endpoint gets it, or refuses. */
  Call admitted(TenantRules.Subject subject, Jobs jobs) {
    switch (subject) {
      case NONE, LIST, NEW_STACK -> {}
      case STACK -> require(view.ownsStack(named("stack")));
      case BACKUP -> require(view.ownsBackup(call.at("id")));
      case JOB -> require(jobs.list().stream().anyMatch(this::isOwnJob));
      case SITE -> checkSite();
      case CONTAINER -> {
        return withOwnContainer();
      }
    }
    if (route.changes()) {
      checkChange();
    }
    if (route.id().equals("installApp")) {
      nameApp();
    }
    if (subject == TenantRules.Subject.NEW_STACK) {
      claim(named("name"));
    } else if (route.id().equals("restoreBackup") && call.body().whole().hasNonNull("as")) {
      claim(call.body().peek("as"));
    }
    return call;
  }

  /** What is somebody else's gets the same answer as what does not exist. */
  private static void require(boolean isOwn) {
    if (!isOwn) {
      throw new ApiException(ProblemCode.NOT_FOUND, Message.of("tenant-not-found"));
    }
  }

  private String named(String field) {
    return call.path().getOrDefault("name", call.body().peek(field));
  }

  private Tenancy tenancy() {
    return host.stacks().tenancy();
  }

  private boolean isOwnJob(Job job) {
    return job.id().equals(call.at("id"))
        && view.ownsJob(job.action(), job.object())
        && (!route.changes() || job.by().equals(view.login()));
  }

  /** The rule goes into the node's configuration, whose size is limited. */
  private void checkSite() {
    require(
        host.services().stream()
            .anyMatch(it -> it.spec().id().equals(call.at("site")) && view.ownsStack(it.stack())));
    if (Json.text(call.body().whole()).length() > MAX_RULE_CHARACTERS) {
      throw new ApiException(
          ProblemCode.TOO_LARGE, Message.of("request-too-large", MAX_RULE_CHARACTERS));
    }
  }

  /** Passes on the whole id: Docker would look for a name or a short id among everybody's. */
  private Call withOwnContainer() {
    String asked = call.at("id");
    List<Container> found =
        host.engine().containers().list(Map.of()).stream()
            .filter(it -> view.ownsStack(it.labels().getOrDefault(ComposeLabels.PROJECT, "")))
            .filter(it -> it.name().equals(asked) || it.id().startsWith(asked))
            .toList();
    require(found.size() == 1);
    return new Call(
        call.caller(),
        Map.of("id", found.get(0).id()),
        call.query(),
        call.body(),
        call.knownEtag(),
        call.wantsStream(),
        call.lastEventId(),
        call.language(),
        call.rest(),
        call.gone());
  }

  private void checkChange() {
    Optional<Tenant> tenant = tenancy().find(view.login());
    Optional<Message> hold = tenant.flatMap(it -> it.hold(tenancy().today()));
    if (hold.isPresent() && !TenantRules.LEAVING.contains(route.id())) {
      throw new ApiException(ProblemCode.FORBIDDEN, hold.get());
    }
    if (TenantRules.COMPOSE.contains(route.id()) && !tenancy().offer().compose()) {
      throw new ApiException(ProblemCode.FORBIDDEN, Message.of("tenant-catalogue-only"));
    }
    // The folders of removed stacks would pile up outside the quota.
    if (route.id().equals("removeStack")
        && !"remove".equals(call.query().each(Set.of("data")).get("data"))) {
      throw new ApiException(ProblemCode.CONFLICT, Message.of("tenant-remove-data"));
    }
    if (TenantRules.BACKS_UP.contains(route.id())) {
      tenant.ifPresent(host.apps().backups().tenants()::requireSpace);
    }
  }

  private void nameApp() {
    ObjectNode body = call.body().whole().put("by_door", true);
    if (!body.hasNonNull("audience")) {
      body.put("audience", "me");
    }
    if (!body.hasNonNull("name")) {
      String first =
          tenancy().enrol(view.login(), host.takenNames()).prefix()
              + Identifiers.of(call.at("id"), 20);
      String name = first;
      for (int i = 2; host.stacks().keeps(name); i++) {
        name = first + "-" + i;
      }
      body.put("name", name);
    }
  }

  private void claim(String name) {
    if (!view.ownsStack(name)) {
      Set<String> taken = host.takenNames();
      tenancy().claim(tenancy().enrol(view.login(), taken).login(), name, taken);
    }
  }
}
