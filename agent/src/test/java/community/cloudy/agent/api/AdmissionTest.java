package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Route;
import community.cloudy.agent.api.node.Metrics;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.auth.Sessions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpFields;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AdmissionTest {

  private static final Route.Endpoint UNCALLED = call -> new CompletableFuture<>();
  private static final Route CHANGE =
      Route.post("upStack", Role.OPERATOR, "/up", Route.Deed.of("up"), UNCALLED);
  private static final Route METRICS = Route.get("metrics", Role.VIEWER, Metrics.PATH, UNCALLED);
  private static final Optional<InetAddress> HERE = Optional.of(InetAddress.getLoopbackAddress());

  private final HttpFields.Mutable headers = HttpFields.build().put("Host", "attic");
  private Admission admission;

  @BeforeEach
  void configure(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cloudy.yaml"),
            "api: {metrics_from: [127.0.0.1]}\nauth: {offline_may_change: false}");
    admission = new Admission(new ConfigFiles(Optional.of(file), List.of()).load());
  }

  private static Caller caller(Role role, Person.Means means) {
    return new Caller(Optional.of(new Person("pau", "Pau", role, means)), HERE, Optional.empty());
  }

  private String refusal(Route route, Caller caller) {
    try {
      admission.check(route, caller, headers);
      return "";
    } catch (ApiException e) {
      return e.message().code();
    }
  }

  @Test
  void aLowerRoleIsRefusedExceptWhereTenantsMayCall() {
    assertThat(refusal(CHANGE, caller(Role.VIEWER, Person.Means.LOCAL))).isEqualTo("role-too-low");
    assertThat(refusal(CHANGE, caller(Role.TENANT, Person.Means.LOCAL))).isEmpty();
    assertThat(
            refusal(
                Route.get("members", Role.VIEWER, "/members", UNCALLED),
                caller(Role.TENANT, Person.Means.LOCAL)))
        .isEqualTo("role-too-low");
  }

  @Test
  void changesComeOnlyFromTheNodesOwnPages() {
    Caller admin = caller(Role.ADMIN, Person.Means.LOCAL);
    for (String origin : List.of("https://cellar", "ftp://attic", "no address", "null")) {
      headers.put("Origin", origin);
      assertThat(refusal(CHANGE, admin)).as(origin).isEqualTo("cross-site-change");
    }
    headers.put("Origin", "http://attic");
    assertThat(refusal(CHANGE, admin)).isEmpty();
    headers.put("Sec-Fetch-Site", "same-site");
    assertThat(refusal(CHANGE, admin)).isEqualTo("cross-site-change");
  }

  @Test
  void aSessionChangesNothingWithoutItsCsrfToken() {
    Optional<Person> admin = caller(Role.ADMIN, Person.Means.LOCAL).person();
    Secret session = Secret.of("session");
    Caller caller = new Caller(admin, HERE, Optional.of(session));
    assertThat(refusal(CHANGE, caller)).isEqualTo("csrf-header-missing");
    headers.put(Admission.CSRF, Sessions.csrf(session));
    assertThat(refusal(CHANGE, caller)).isEmpty();
  }

  @Test
  void anOfflineLoginChangesNothing() {
    assertThat(refusal(CHANGE, caller(Role.ADMIN, Person.Means.LDAP_OFFLINE)))
        .isEqualTo("offline-login-may-not-change");
  }

  @Test
  void aListedAddressReadsMetricsUnlessItIsAProxy() {
    Caller direct = new Caller(Optional.empty(), HERE, Optional.empty());
    assertThat(refusal(METRICS, direct)).isEmpty();
    assertThat(refusal(CHANGE, direct)).isEqualTo("login-needed");
    Caller proxy = new Caller(Optional.empty(), HERE, Optional.empty(), true, false);
    assertThatThrownBy(() -> admission.check(METRICS, proxy, headers))
        .hasMessageContaining("proxy");
  }
}
