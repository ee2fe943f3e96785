package community.cloudy.containers.apps;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.Openings;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.apps.FrontDoor.Login;
import community.cloudy.containers.compose.EnvFile;
import community.cloudy.containers.stacks.StackHooks;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public final class NodeValuesTest {
  /** What a node without a reverse proxy supplies. */
  public static final NodeValues PLAIN = of(FrontDoor.NONE);

  private static final String COMPOSE =
      """
    services:
      db: {image: db, ports: ["5432:5432"]}
      web:
        image: web
        ports: [{published: 2222, target: 22}, "${PORT:-8080}:80"]
        labels: [cloudy.service.type=pad, cloudy.service.port=80]
        command: $CLOUDY_URL ${CLOUDY_HOST} ${CLOUDY_PORT_22} ${CLOUDY_OIDC_CLIENT} $$CLOUDY_TZ
    """;

  private final Map<String, byte[]> files =
      new HashMap<>(Map.of("compose.yaml", COMPOSE.getBytes(UTF_8)));

  private record Door(boolean isOpen, boolean foreign, Optional<HomePort> home)
      implements FrontDoor {
    Door(boolean isOpen, boolean foreign) {
      this(isOpen, foreign, Optional.empty());
    }

    @Override
    public Optional<Login> login(String stack) {
      return Optional.of(
          new Login(
              "https://" + stack + ".attic/",
              "https://attic/openid",
              "attic",
              "app-" + stack,
              "s",
              ""));
    }

    @Override
    public Map<String, String> sites() {
      return Map.of();
    }

    @Override
    public Optional<FrontDoor.Route> route(String stack, String service, String type) {
      return Optional.of(
          new FrontDoor.Route(
              List.of("https://" + stack + ".attic"), Optional.empty(), Map.of(), foreign, home));
    }
  }

  private static NodeValues of(FrontDoor door) {
    return new NodeValues(
        stack ->
            new NodeValues.Facts(
                door, "10.1.2.3", List.of("10.1.2.3"), List.of(), Optional.empty(), "UTC"));
  }

  private Map<String, String> supply(FrontDoor door, String stack, Map<String, String> moved) {
    StackHooks.Target target =
        new StackHooks.Target(
            stack,
            "compose.yaml",
            file -> Optional.ofNullable(files.get(file)),
            moved,
            false,
            Optional.empty());
    files.putAll(of(door).apply(target));
    assertThat(of(door).apply(target)).as("a second time").isEmpty();
    return EnvFile.read(Installation.env(files));
  }

  @ParameterizedTest
  @CsvSource({
    "false, '', https://pad.attic",
    "true, '', https://pad.attic",
    "false, web:80/tcp, http://10.1.2.3:8080",
    "true, web:80/tcp, http://10.1.2.3:8080"
  })
  void anAppWhosePortWasClosedByItsRuleIsToldItsName(
      boolean fromEarlierRelease, String exception, String url) {
    AccessRule family =
        new AccessRule(AccessRule.Kind.ANY_ACCOUNT, List.of(), List.of(), "attic", "");
    StackAccess access =
        StackAccess.of(family)
            .withServices(Set.of("web"))
            .map((any, site) -> site.seenAt(8080, false))
            .with(Openings.NONE.withPorts(Set.of(exception), fromEarlierRelease));
    StackHooks.Target closed =
        new StackHooks.Target(
            "pad",
            "compose.yaml",
            file -> Optional.ofNullable(files.get(file)),
            Map.of(),
            false,
            Optional.of(access));

    assertThat(EnvFile.read(Installation.env(of(new Door(false, false)).apply(closed))))
        .containsEntry("CLOUDY_URL", url);
  }

  @Test
  void aCloneGetsItsOwnPorts() {
    assertThat(supply(FrontDoor.NONE, "pad", Map.of()))
        .containsEntry("CLOUDY_URL", "http://10.1.2.3:8080")
        .doesNotContainKey("CLOUDY_TZ");
    assertThat(supply(FrontDoor.NONE, "copy", Map.of("8080", "8081", "2222", "2223")))
        .containsEntry("CLOUDY_URL", "http://10.1.2.3:8081")
        .containsEntry("CLOUDY_PORT_22", "2223");
  }

  @Test
  void theNameComesOnceItResolvesAndStaysWhileDnsIsAway() {
    assertThat(supply(new Door(false, false), "pad", Map.of()))
        .containsEntry("CLOUDY_HOST", "10.1.2.3");
    for (boolean resolves : List.of(true, false)) {
      assertThat(supply(new Door(resolves, false), "pad", Map.of()))
          .containsEntry("CLOUDY_HOST", "pad.attic")
          .containsEntry("CLOUDY_OIDC_CLIENT", "app-pad");
    }
  }

  @Test
  void aClosedPortIsToldItsHomeAddressUntilItsNameResolves() {
    Optional<FrontDoor.HomePort> home =
        Optional.of(
            new FrontDoor.HomePort("http://10.1.2.3:7500", new InetSocketAddress(7500), List.of()));
    assertThat(supply(new Door(false, false, home), "pad", Map.of()))
        .containsEntry("CLOUDY_URL", "http://10.1.2.3:8080");

    files.put("compose.yaml", COMPOSE.replace("${PORT:-8080}", "127.0.0.1:8080").getBytes(UTF_8));

    assertThat(supply(new Door(false, false, home), "pad", Map.of()))
        .containsEntry("CLOUDY_URL", "http://10.1.2.3:7500");
    assertThat(supply(new Door(true, false, home), "pad", Map.of()))
        .containsEntry("CLOUDY_URL", "https://pad.attic");
  }

  private String urlsWith(String... aliases) {
    var home =
        new FrontDoor.HomePort(
            "http://10.1.2.3:7500", new InetSocketAddress(7500), List.of(aliases));
    return supply(new Door(false, false, Optional.of(home)), "pad", Map.of()).get("CLOUDY_URLS");
  }

  @Test
  void anAppLearnsOfAVpnAndIsNotRestartedWhenThatGoesDown() {
    files.put("compose.yaml", (COMPOSE + "x-urls: ${CLOUDY_URLS}\n").getBytes(UTF_8));
    String before = urlsWith();
    String withVpn = urlsWith("http://100.64.0.5:7500");

    assertThat(withVpn).isEqualTo(before + ",http://100.64.0.5:7500");
    assertThat(urlsWith()).isEqualTo(withVpn);
    assertThat(urlsWith("http://100.64.0.6:7500")).doesNotContain("100.64.0.5");
  }

  @Test
  void theOwnersValueWinsAlsoAfterAnUpdate() {
    files.put(".env", "\ufeffCLOUDY_URL=https://pad.example.org\r\n".getBytes(UTF_8));
    Map<String, String> before = supply(FrontDoor.NONE, "pad", Map.of());
    files.put(".env", SuppliedEnv.carriedOver(Installation.env(files), Set.of()).getBytes(UTF_8));
    assertThat(supply(FrontDoor.NONE, "pad", Map.of()))
        .isEqualTo(before)
        .containsEntry("CLOUDY_HOST", "pad.example.org");
  }

  @Test
  void anAppWithTheOlderOpenidKeyIsToldAnewToo() {
    files.putAll(SampleApp.folder().files());
    files.put(".env", "HTTP_PORT=8080\nCLIENT='app-original'\n".getBytes(UTF_8));
    assertThat(supply(new Door(true, false), "copy", Map.of()))
        .containsEntry("CLIENT", "app-copy")
        .containsEntry("URL", "https://copy.attic/");
  }
}
