package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import community.cloudy.containers.policy.Yaml;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PrivateSitesTest {
  private static Yaml.Fields model(String services) {
    return Deployment.model("services: {" + services + "}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      a: {ports: ['0.0.0.0:5432:5432/tcp']}, b: {ports: ['0.0.0.0:8096:8096/tcp']} | b
      a: {ports: ['0.0.0.0:9001:9001/tcp']}, b: {ports: ['0.0.0.0:8081:80/tcp']} | b
      a: {ports: ['0.0.0.0:8443:443/tcp']}, b: {ports: ['0.0.0.0:9001:9001/tcp']} | b
      a: {ports: ['0.0.0.0:2222:22/tcp']}, b: {ports: ['0.0.0.0:8443:443/tcp']} | b
      a: {ports: ['0.0.0.0:81:81/tcp'], labels: {cloudy.service.port: '81'}}, b: {ports: ['0.0.0.0:80:80/tcp']} | a
      a: {labels: {cloudy.service.type: wiki}}, b: {ports: ['0.0.0.0:80:80/tcp']} | a
      """)
  void theSiteIsTheLabelledServiceOrTheLikeliestWebPort(String services, String site) {
    assertThat(PrivateSites.services(model(services))).containsExactly(site);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      a: {ports: ['0.0.0.0:8080:80/tcp']} | false |
      a: {image: worker} | false |
      a: {ports: ['0.0.0.0:8080:80/tcp']} | true | Swarm
      a: {network_mode: host} | false | host's network
      a: {ports: ['0.0.0.0:80:80/udp', '0.0.0.0:1883:1883/tcp']} | false | no web port
      """)
  void aStackWhosePortsCannotBeClosedOrServedCannotBePrivate(
      String services, boolean swarm, String why) {
    var refusal = PrivateSites.refusal(model(services), swarm).map(Message::toString);

    assertThat(refusal.isPresent()).isEqualTo(why != null);
    refusal.ifPresent(text -> assertThat(text).contains(why));
  }
}
