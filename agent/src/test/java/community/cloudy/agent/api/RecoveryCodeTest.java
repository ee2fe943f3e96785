package community.cloudy.agent.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.OneTimeCode;
import community.cloudy.auth.Person;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class RecoveryCodeTest {
  private static final String NEW = "battery staple";

  private final BlockingQueue<String> alerts = new LinkedBlockingQueue<>();
  private HttpServer webhook;
  private ApiRig rig;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
    webhook.createContext(
        "/",
        exchange -> {
          alerts.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    webhook.start();
    rig =
        new ApiRig(
            folder,
            "",
            "alerts: {to: ['http://127.0.0.1:%d/']}".formatted(webhook.getAddress().getPort()));
    for (String name : List.of("maria", "joan")) {
      rig.people().accounts().add(name, Role.ADMIN, Secret.of("correct horse"));
    }
  }

  @AfterEach
  void stop() {
    rig.close();
    webhook.stop(0);
  }

  private String code() throws IOException {
    return rig.unix()
        .post("/v1/recovery-code", "{\"login\":\"maria\"}")
        .json()
        .path("code")
        .asText();
  }

  private RawHttp.Answer send(String path, String login, String code, String password)
      throws IOException {
    return rig.tcp()
        .post(
            path,
            "{\"login\":\"%s\",\"code\":\"%s\",\"password\":\"%s\"}"
                .formatted(login, code, password));
  }

  private RawHttp.Answer recover(String code) throws IOException {
    return send("/v1/login/recovery", "Maria", code, NEW);
  }

  @Test
  @Timeout(120)
  void aCodeWorksOnceForItsAccountAndIsAuditedAndAlerted() throws Exception {
    String code = code();
    assertThat(rig.tcp(Role.ADMIN).post("/v1/recovery-code", "{\"login\":\"maria\"}").status())
        .isEqualTo(400);
    assertThat(rig.people().invites().list()).isEmpty();
    assertThat(send("/v1/welcome", "maria", code, NEW).status()).isEqualTo(404);
    assertThat(send("/v1/login/recovery", "joan", code, NEW).status()).isEqualTo(401);
    assertThat(send("/v1/login/recovery", "maria", code, "short").status()).isEqualTo(400);

    assertThat(recover(code.replace('-', ' ').toUpperCase(Locale.ROOT)).status()).isEqualTo(200);

    assertThat(rig.people().login().attempt("maria", Secret.of(NEW), Optional.empty()))
        .isInstanceOf(LoginResult.Accepted.class);
    assertThat(recover(code).status()).isEqualTo(401);
    assertThat(alerts.take()).contains("The password of maria was reset");
    assertThat(rig.unix().get("/v1/doctor").body()).contains("account maria");
    assertThat(rig.unix().get("/v1/audit").body())
        .contains("password.recover", "wrong code", "user.recovery-code")
        .doesNotContain(code);
  }

  @Test
  void aCodeEndsWithTheNextOneAPasswordOrALock() throws IOException {
    String first = code();
    String second = code();
    assertThat(recover(first).status()).isEqualTo(401);
    rig.people().accounts().passwd("maria", Secret.of(NEW));
    assertThat(recover(second).status()).isEqualTo(401);
    String third = code();
    rig.people().accounts().lock("maria");
    rig.people().accounts().unlock("maria");
    assertThat(recover(third).status()).isEqualTo(401);
  }

  @Test
  void guessesMustWaitAndASecondFactorIsStillAskedFor() throws IOException {
    String key = OneTimeCode.newKey(new SecureRandom());
    rig.people()
        .rules()
        .addCodes(
            new Person("maria", "", Role.ADMIN, Person.Means.LOCAL),
            "app",
            key,
            OneTimeCode.at(key, rig.clock().instant()));
    String code = code();
    for (int i = 0; i < 5; i++) {
      assertThat(recover("guess").status()).isEqualTo(401);
    }

    assertThat(recover(code).status()).isEqualTo(429);
    rig.clock().advance(Duration.ofDays(900));
    assertThat(recover(code).json().path("type").asText()).endsWith(":second-factor");
  }
}
