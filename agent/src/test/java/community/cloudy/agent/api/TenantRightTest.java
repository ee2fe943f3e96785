package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The node has no containers, so whoever passes as a tenant hears that hosting is off. */
final class TenantRightTest {
  private static final String INSTALL = "/v1/apps/dokuwiki/install";
  private static final String PASSED = "hosting-off";
  private static final String AS_TENANT = "X-Cloudy-As: tenant";

  private ApiRig rig;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    rig = new ApiRig(folder);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  private void add(Role role) {
    rig.people().accounts().add("pau", role, Secret.of("long enough"));
  }

  private RawHttp logIn() throws Exception {
    var answer = rig.tcp().post("/v1/login", "{\"login\":\"pau\",\"password\":\"long enough\"}");
    return rig.tcp()
        .with("Cookie: " + answer.header("Set-Cookie").split(";", 2)[0])
        .with("X-Cloudy-Csrf: " + answer.json().path("csrf").asText());
  }

  private RawHttp token(String name, Role role) throws Exception {
    var made =
        logIn()
            .post("/v1/tokens", "{\"name\":\"%s\",\"role\":\"%s\"}".formatted(name, role.word()));
    return rig.tcp().with("Authorization: Bearer " + made.json().path("token").asText());
  }

  private int setTenant(boolean on) throws Exception {
    return rig.unix()
        .send(
            "PUT",
            "/v1/users/pau/tenant",
            "{\"tenant\":" + on + "}",
            "Content-Type: application/json")
        .status();
  }

  @Test
  void noRoleEndsTheRight() throws Exception {
    add(Role.TENANT);
    RawHttp script = token("script", Role.TENANT);
    for (Role role : List.of(Role.VIEWER, Role.GUEST, Role.OPERATOR, Role.TENANT)) {
      rig.people().accounts().setRole("pau", role);
      RawHttp pau = logIn();
      assertThat(pau.with(AS_TENANT).post(INSTALL, "{}").body()).contains(PASSED);
      assertThat(script.post(INSTALL, "{}").body()).contains(PASSED);
      assertThat(pau.get("/v1/whoami").json().path("role").asText()).isEqualTo(role.word());
      assertThat(pau.get("/v1/members").status()).isEqualTo(role.includes(Role.VIEWER) ? 200 : 403);
      assertThat(pau.get("/v1/users").status()).isEqualTo(403);
    }
    assertThat(setTenant(false)).isEqualTo(409);
  }

  @ParameterizedTest
  @EnumSource(names = {"GUEST", "VIEWER"})
  void theRightGoesWithLoginsAndTenantTokensOnly(Role role) throws Exception {
    add(role);
    assertThat(logIn().post(INSTALL, "{}").status()).isEqualTo(403);
    assertThat(setTenant(true)).isEqualTo(200);
    RawHttp reader = token("reader", role);
    assertThat(reader.post(INSTALL, "{}").status()).isEqualTo(403);
    assertThat(reader.with(AS_TENANT).post(INSTALL, "{}").status()).isEqualTo(403);

    for (RawHttp pau : List.of(logIn(), token("cli-0123abcd", role), token("own", Role.TENANT))) {
      setTenant(true);
      assertThat(pau.post(INSTALL, "{}").body()).contains(PASSED);
      setTenant(false);
      assertThat(pau.post(INSTALL, "{}").status()).isEqualTo(403);
    }
  }

  @Test
  void aNamesakeDoesNotInheritIt() throws Exception {
    add(Role.VIEWER);
    setTenant(true);
    rig.people().accounts().remove("pau");
    add(Role.VIEWER);

    assertThat(logIn().post(INSTALL, "{}").status()).isEqualTo(403);
  }
}
