package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.containers.access.AccessRule;
import community.cloudy.containers.access.Openings;
import community.cloudy.containers.access.StackAccess;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Container;
import community.cloudy.containers.engine.ContainerHealth;
import community.cloudy.containers.engine.ContainerState;
import community.cloudy.containers.engine.Protocol;
import community.cloudy.containers.engine.PublishedPort;
import community.cloudy.containers.policy.Yaml;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PortListTest {
  private static final Yaml.Fields WRITTEN =
      Deployment.model(
          """
          services:
            web:
              labels: {cloudy.service.type: website, cloudy.service.port: "80"}
              ports: ["10.1.2.3:8080:80/tcp", "10.1.2.3:8443:443/tcp", "[fd00::3]:8443:443/tcp"]
            db:
              ports: ["127.0.0.1:5432:5432/tcp", "0.0.0.0:9000:9000/udp"]
          """);
  private static final AccessRule FAMILY =
      new AccessRule(AccessRule.Kind.ANY_ACCOUNT, List.of(), List.of(), "attic", "");

  private static StackAccess access(String kind) {
    StackAccess family = StackAccess.of(FAMILY).withServices(Set.of("web"));
    return switch (kind) {
      case "public" -> StackAccess.of(AccessRule.OPEN);
      case "private" -> family;
      case "damaged" -> StackAccess.read("{");
      case "earlier" -> earlier(family);
      case "earlier, site closed" -> earlier(family.map((any, site) -> site.seenAt(8080, false)));
      case "site closed" -> family.map((any, site) -> site.seenAt(8080, false));
      case "earlier, private anew" ->
          earlier(family).set("web", AccessRule.OPEN, "").set("web", FAMILY, "");
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private static StackAccess earlier(StackAccess access) {
    return StackAccess.read(((ObjectNode) access.json()).without("openings").toString());
  }

  private static PortList list(StackAccess access, Container... containers) {
    return new PortList(
        "wiki", access, WRITTEN, SitePorts.confined(WRITTEN, access), List.of(containers));
  }

  private static String states(PortList list) {
    return list.ports().stream()
        .map(it -> it.label() + " " + it.state().name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(", "));
  }

  private static List<String> words(String text) {
    return text == null ? List.of() : List.of(text.split(" "));
  }

  private static Container web(String network, PublishedPort... ports) {
    return new Container(
        "a".repeat(64),
        "wiki-web-1",
        "site:1",
        "sha256:1",
        ContainerState.RUNNING,
        "Up",
        ContainerHealth.NONE,
        Instant.EPOCH,
        Map.of(ComposeLabels.SERVICE, "web", DeclaredSites.LABEL, "website"),
        List.of(ports),
        List.of(network));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rules               | open          | close    | 8080      | 8443      | 9000/udp
          public                |               |          | open      | open      | open
          private               |               |          | closed    | closed    | closed
          damaged               |               |          | closed    | closed    | closed
          private               | 8443          |          | closed    | exception | closed
          private               | 8400-9000/UDP |          | closed    | closed    | exception
          private               | all           |          | exception | exception | exception
          site closed           | 8080          |          | exception | closed    | closed
          earlier               |               |          | exposed   | exposed   | exposed
          earlier, site closed  |               |          | closed    | exposed   | exposed
          earlier               | 8443          |          | exposed   | exception | exposed
          earlier               | 8443          | all      | closed    | exception | closed
          earlier, site closed  | 9000          | 8443     | closed    | closed    | exception
          earlier, private anew |               |          | closed    | closed    | closed
          """)
  void eachPortIsClosedOrAnExceptionOrReported(
      String rules, String open, String close, String site, String second, String udp) {
    StackAccess access = access(rules);
    if (open != null) {
      Openings changed = list(access).changed(words(open), words(close));
      access = StackAccess.read(access.with(changed).json().toString());
    }

    assertThat(states(list(access)))
        .isEqualTo("5432 loopback, 8080 %s, 8443 %s, 9000/udp %s", site, second, udp);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          public  | 8443     |      | is not private
          private | 443      |      | does not publish the port 443
          private | 8443/udp |      | does not publish
          private | ssh      |      | is not a port
          private | 5432     |      | only on 127.0.0.1
          earlier |          | 8443 | of Cloudy left open: 8080, 9000/udp
          """)
  void whatCannotBeDoneIsRefused(String rules, String open, String close, String reason) {
    assertThatThrownBy(() -> list(access(rules)).changed(words(open), words(close)))
        .hasMessageContaining(reason);
  }

  @Test
  void whatTheContainersPublishOutranksTheModel() {
    StackAccess access = access("private");
    Container open = web("wiki_default", new PublishedPort("10.1.2.3", 8443, 443, Protocol.TCP));
    Container closed = web("wiki_default", new PublishedPort("127.0.0.1", 8443, 443, Protocol.TCP));
    Yaml.Fields confined = SitePorts.confined(WRITTEN, access);

    assertThat(states(list(access, open))).contains("8080 closed, 8443 exposed");
    assertThat(SitePorts.areBoundAs(confined, List.of(open))).isFalse();
    assertThat(SitePorts.areBoundAs(confined, List.of(closed))).isTrue();
    assertThat(SitePorts.areBoundAs(WRITTEN, List.of(closed))).isFalse();
  }

  @Test
  void aContainerOnTheHostsNetworkIsReportedUntilAnAdminAcceptsIt() {
    StackAccess access = access("private");
    List<Container> running = List.of(web("host"));
    assertThat(StackPorts.labels(StackPorts.exposed("wiki", access, running))).isEqualTo("host");

    Openings accepted = list(access, web("host")).changed(List.of("host"), List.of());
    assertThat(StackPorts.exposed("wiki", access.with(accepted), running)).isEmpty();
  }
}
