package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.agent.api.call.Answer;
import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Body;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.PathTemplate;
import community.cloudy.agent.api.call.Query;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.containers.RootGrantGuard;
import community.cloudy.agent.api.jobs.Jobs;
import community.cloudy.agent.api.stream.Watch;
import community.cloudy.agent.api.tenants.TenantGuard;
import community.cloudy.agent.api.tenants.TenantView;
import community.cloudy.agent.events.Event;
import community.cloudy.agent.events.EventId;
import community.cloudy.agent.events.EventType;
import community.cloudy.auth.AccountService;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.containers.engine.FakeEngine;
import community.cloudy.containers.policy.Grant;
import community.cloudy.containers.stacks.Stacks;
import community.cloudy.containers.tenants.HostingOffer;
import community.cloudy.containers.tenants.NoDisks;
import community.cloudy.containers.tenants.Quota;
import community.cloudy.containers.tenants.Tenancy;
import community.cloudy.containers.tenants.Tenant;
import community.cloudy.services.spi.Ports;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guards in front of the endpoints, on a node with two tenants and a fake engine. */
final class StackRightsTest {

  private static final String CONTAINER =
      """
      {"Id": "%s", "Names": ["/%s-web"], "State": "running", "Status": "Up (healthy)",
       "Ports": [{"IP": "127.0.0.1", "PrivatePort": 80, "PublicPort": %d, "Type": "tcp"}],
       "Labels": {"com.docker.compose.project": "%2$s", "com.docker.compose.service": "web",
                  "cloudy.service.type": "website"}}
      """;
  private static final Quota QUOTA = new Quota(100, 100, 100);
  private static final Caller PAU = caller("pau", Role.TENANT);
  private static final String TIME = "_20270110T030000Z";
  private static final String NOT_FOUND = "tenant-not-found";

  private final Blocking blocking = new Blocking();
  @TempDir private Path folder;
  private FakeEngine engine;
  private ApiRig rig;
  private Node node;
  private Stacks stacks;
  private Jobs jobs;
  private TenantGuard guard;
  private CompletableFuture<Reply> reply = Reply.now(new Done());
  private Call admitted;

  record Done() {}

  @BeforeEach
  void start() throws IOException {
    engine =
        new FakeEngine(folder.resolve("engine"), "{\"ApiVersion\": \"1.41\", \"Os\": \"linux\"}");
    // Without events the node starts no background work, which would outlive the folder.
    engine.refuse("/v1.41/events");
    engine.answer(".*/volumes.*", "{}");
    engine.answer(
        ".*/containers/json.*",
        List.of(
                CONTAINER.formatted("ab1", "pau-wiki", Ports.free()),
                CONTAINER.formatted("ab2", "eva-wiki", Ports.free()))
            .toString());
    rig = new ApiRig(folder, "", "containers: {engine: 'unix://%s/engine'}".formatted(folder));
    node = rig.node();
    stacks = node.containers().orElseThrow().stacks();
    jobs = new Jobs(node.clock(), new Random(1), node.events(), new Watch(Runnable::run));
    guard = new TenantGuard(node, blocking, jobs);
    Tenancy tenancy = stacks.tenancy();
    tenancy.hostBy(
        new Tenancy.Host(new NoDisks(folder, new HashSet<>()), node.clock(), it -> it, false));
    tenancy.offer(new HostingOffer(true, new Quota(200, 200, 200), QUOTA, false));
    for (String login : List.of("pau", "eva")) {
      tenancy.enrol(login, Set.of());
      tenancy.claim(login, login + "-wiki", Set.of());
    }
    rig.people().accounts().add("pau", Role.TENANT, Secret.of("long enough"));
  }

  @AfterEach
  void stop() throws Exception {
    jobs.close();
    blocking.close();
    rig.close();
    engine.close();
  }

  private static Caller caller(String login, Role role) {
    return new Caller(
        Optional.of(new Person(login, login, role, Person.Means.LOCAL)),
        Optional.empty(),
        Optional.empty());
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
  }

  /** Calls an operation as pau; one of a module is named by its path. */
  private CompletableFuture<? extends Answer> call(
      String method, String operation, String id, String body) {
    PathTemplate path = PathTemplate.of(operation.startsWith("/") ? operation : "/any");
    Route.Endpoint endpoint =
        call -> {
          admitted = call;
          return reply;
        };
    Route route =
        new Route(
            operation,
            method,
            path,
            Set.of(),
            Optional.of(Role.OPERATOR),
            Optional.empty(),
            endpoint);
    Call call =
        new Call(
            PAU,
            Map.of("id", id, "site", id),
            new Query(Map.of(), Set.of()),
            new Body(json(body)),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new CompletableFuture<>());
    return guard.guarded(route).endpoint().answer(call);
  }

  private String refusal(String method, String operation, String id, String body) {
    try {
      assertThat(call(method, operation, id, body).join()).isNotNull();
      return "";
    } catch (ApiException | CompletionException e) {
      return ApiException.problemOf(e).message().code();
    }
  }

  private String change(String operation, String stack) {
    return refusal("POST", operation, "", "{'stack': '%s', 'name': '%1$s'}".formatted(stack));
  }

  private String job(Caller by, String action, String object) {
    jobs.start(by, action, object, progress -> new Done()).join();
    return jobs.list().stream()
        .filter(it -> it.action().equals(action))
        .findAny()
        .orElseThrow()
        .id();
  }

  @Test
  void aTenantReachesOnlyTheirOwnStacksBackupsContainersAndSites() {
    assertThat(change("upStack", "pau-wiki")).isEmpty();
    assertThat(change("upStack", "eva-wiki")).isEqualTo(NOT_FOUND);
    assertThat(change("unlisted", "pau-wiki")).isEqualTo("tenant-role-needed");
    assertThat(refusal("GET", "backup", "pau-wiki" + TIME, "")).isEmpty();
    assertThat(refusal("GET", "backup", "eva-wiki" + TIME, "")).isEqualTo(NOT_FOUND);
    assertThat(refusal("GET", "container", "ab2", "")).isEqualTo(NOT_FOUND);
    assertThat(refusal("GET", "container", "ab", "")).isEmpty();
    assertThat(admitted.at("id")).isEqualTo("ab1");

    String access = "/v1/modules/web/sites/{site}/access";
    String longest = "{'a':'" + "x".repeat(1992) + "'}";
    assertThat(refusal("PUT", access, "container-eva-wiki-web", "")).isEqualTo(NOT_FOUND);
    assertThat(refusal("PUT", access, "container-pau-wiki-web", longest)).isEmpty();
    assertThat(refusal("PUT", access, "container-pau-wiki-web", longest.replace("a", "ab")))
        .isEqualTo("request-too-large");
  }

  @Test
  void aTenantSeesJobsOnTheirStacksButCancelsOnlyTheirOwn() {
    Caller admin = caller("root", Role.ADMIN);
    String forced = job(admin, "stack.down", "pau-wiki");
    assertThat(refusal("GET", "job", forced, "")).isEmpty();
    assertThat(refusal("POST", "cancelJob", forced, "")).isEqualTo(NOT_FOUND);
    assertThat(refusal("POST", "cancelJob", job(PAU, "backup.check", "pau-wiki" + TIME), ""))
        .isEmpty();
    assertThat(refusal("GET", "job", job(admin, "image.pull", "pau-wiki"), ""))
        .isEqualTo(NOT_FOUND);
  }

  @Test
  void listsAndEventsShowATenantNothingOfOthers() {
    String entry =
        "{'name':'%s','stack':'%1$s','action':'stack.up','object':'%1$s','labels':{'com.docker.compose.project':'%1$s'}}";
    String own = entry.formatted("pau-wiki");
    String other = entry.formatted("eva-wiki");
    String lists = "{'stacks':[%s],'backups':[%1$s],'containers':[%1$s],'jobs':[%1$s],%s}";
    reply =
        CompletableFuture.completedFuture(
            Reply.json(
                Json.read(
                    json(lists.formatted(own + "," + other, "'disks':[" + own + "],'total':2")))));
    assertThat(call("GET", "apps", "", "").join()).isSameAs(reply.join());
    Reply shown = (Reply) call("GET", "stacks", "", "").join();
    assertThat(Json.read(shown.body().array()))
        .isEqualTo(Json.read(json(lists.formatted(own, "'disks':[]"))));
    assertThat(eventsSeen(PAU, own)).containsOnly(EventType.JOB, EventType.CONTAINER);
    assertThat(eventsSeen(PAU, other)).isEmpty();
    assertThat(eventsSeen(caller("joan", Role.VIEWER), other)).contains(EventType.values());
  }

  private Stream<EventType> eventsSeen(Caller caller, String data) {
    String text = "{\"data\":" + data.replace('\'', '"') + "}";
    return Stream.of(EventType.values())
        .map(type -> new Event(new EventId("0a", 1), type, text))
        .filter(TenantView.events(node, caller))
        .map(Event::type);
  }

  @Test
  void newStacksGetOnlyNamesWithTheTenantsPrefix() throws IOException {
    assertThat(change("importStack", "eva-wiki")).isEqualTo("tenant-name");
    assertThat(refusal("POST", "restoreBackup", "pau-wiki" + TIME, "{'as': 'diary'}"))
        .isEqualTo("tenant-name");
    assertThat(refusal("POST", "installApp", "gitea", "{'by_door': false}")).isEmpty();
    assertThat(admitted.body().whole().path("by_door").asBoolean()).isTrue();
    assertThat(stacks.tenancy().get("pau").stacks()).containsKey("pau-gitea");

    for (String kept : List.of("pau-gitea", "pau-gitea-2")) {
      Path state = Files.createDirectories(stacks.work().resolveSibling(kept));
      Files.writeString(state.resolve("stack.json"), "{}");
    }
    assertThat(refusal("POST", "installApp", "gitea", "")).isEmpty();
    assertThat(admitted.body().peek("name")).isEqualTo("pau-gitea-3");
  }

  @Test
  void theTermsLimitChangesButLetASuspendedTenantLeave() throws Exception {
    assertThat(change("putStack", "pau-wiki")).isEqualTo("tenant-catalogue-only");
    assertThat(change("removeStack", "pau-wiki")).isEqualTo("tenant-remove-data");
    Path backups = Files.createDirectories(folder.resolve("stacks/backups"));
    Files.write(backups.resolve("pau-wiki" + TIME + ".zip"), new byte[301]);
    assertThat(change("updateApp", "pau-wiki")).isEqualTo("tenant-backups");
    stacks.tenancy().change("pau", it -> it.with(Tenant.State.SUSPENDED));
    assertThat(change("upStack", "pau-wiki")).isEqualTo("tenant-suspended");
    assertThat(change("createBackup", "pau-wiki")).isEmpty();
  }

  @Test
  void aTenantMakesOneChangeAtATime() {
    reply = new CompletableFuture<>();
    var first = call("POST", "upStack", "", "{'stack': 'pau-wiki'}");
    assertThat(change("downStack", "eva-wiki")).isEqualTo("engine-busy");
    reply.complete(Reply.json(new Done()));
    first.join();
    assertThat(change("downStack", "pau-wiki")).isEmpty();
  }

  @Test
  void withoutTheRightAnUnlockedAccountCountsUntilItsPlaceIsRemoved() {
    AccountService accounts = rig.people().accounts();
    TenantView eva = new TenantView(node, "eva");
    accounts.add("eva", Role.VIEWER, Secret.of("long enough"));
    assertThat(eva.hasTenantAccount()).isTrue();
    stacks.tenancy().remove("eva");
    assertThat(eva.hasTenantAccount()).isFalse();
    accounts.lock("pau");
    assertThat(change("upStack", "pau-wiki")).isEqualTo("tenant-role-needed");
  }

  @Test
  void onlyAdminsChangeAStackThatCouldBecomeRoot() {
    Caller operator = caller("joan", Role.OPERATOR);
    stacks.grant("films", Grant.parse("bind:/srv/films"), "root");
    stacks.grant("vpn", Grant.parse("privileged"), "root");
    stacks.grant("files", Grant.parse("bind:" + folder), "root");
    RootGrantGuard.check(stacks, operator, "films");
    for (String stack : List.of("vpn", "files")) {
      RootGrantGuard.check(stacks, caller("root", Role.ADMIN), stack);
      assertThatThrownBy(() -> RootGrantGuard.check(stacks, operator, stack))
          .isInstanceOf(ApiException.class);
    }
  }
}
