package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import org.junit.jupiter.api.Test;

final class DerivedAddressesTest {
  /** Returns the port that is left of one that is published on loopback. */
  private static String left(String compose, String env) {
    Yaml.Fields run = YamlReader.read("run", "services: {web: {ports: ['127.0.0.1:8080:80/tcp']}}");
    StackFiles files = StackFiles.of(compose).with(StackFiles.ENV, env);
    Yaml ports =
        DerivedAddresses.dropped(run, files)
            .object("services")
            .object("web")
            .get("ports")
            .orElseThrow();
    return Yaml.text(((Yaml.Items) ports).items().get(0)).orElseThrow();
  }

  @Test
  void anAddressStaysThatSomebodyWrote() {
    String kept = "127.0.0.1:8080:80/tcp";
    assertThat(left("ports: ['127.0.0.1:8080:80']", "")).isEqualTo(kept);
    String open = "ports: ['${HTTP_PORT}:80']";
    assertThat(left(open, "HTTP_PORT='127.0.0.1:8080'\n")).isEqualTo(kept);
    assertThat(left(open, "HTTP_PORT=127.0.0.1:8080\n")).isEqualTo(kept);
  }

  @Test
  void oneThatThePolicyPutThereGoes() {
    String plain = "8080:80/tcp";
    assertThat(left("ports: ['${HTTP_PORT}:80']", "HTTP_PORT='8080'\n")).isEqualTo(plain);
    assertThat(left("image: 127.0.0.1:5000/web", "HTTP_PORT='8080'\n")).isEqualTo(plain);
  }

  @Test
  void anAddressInAVariableCountsOnlyIfAPersonGaveItToAPort() {
    String plain = "8080:80/tcp";
    String supplied = StackHooks.SUPPLIED + "\nCLOUDY_HOST='127.0.0.1'\n";
    assertThat(left("ports: ['8080:80']", supplied)).isEqualTo(plain);
    assertThat(left("ports: ['${CLOUDY_HOST}:8080:80']", supplied)).isEqualTo(plain);
    assertThat(left("{ports: ['8080:80'], hostname: $HOST}", "HOST=127.0.0.1")).isEqualTo(plain);

    String kept = "127.0.0.1:" + plain;
    assertThat(left("ports: [{host_ip: $AT}]", "HOME=127.0.0.1\nAT=${HOME}")).isEqualTo(kept);
    assertThat(left("ports: ['$AT:80']", "AT=127.0.0.1:8080 # private")).isEqualTo(kept);
  }
}
