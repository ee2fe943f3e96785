package community.cloudy.agent.reload;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WithdrawnRightsTest {
  private static AgentConfig with(String key, String value) {
    String written = value.replace("KEY", "0".repeat(63));
    return new ConfigFiles(
            Optional.of(Path.of("/dev/null")),
            List.of("auth.ldap={servers: 'ldaps://a.test', base: dc=a}", key + "=" + written))
        .load();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
api.from_containers | true | false
api.metrics_from | [10.0.0.1, 10.0.0.2] | [10.0.0.1]
api.trusted_proxies | [10.0.0.0/8] | []
auth.ldap | {} | ~
auth.offline_may_change | true | false
auth.roles.operator | ["cn=a,dc=a"] | []
discovery.revokers | [KEY1, KEY2, KEY3] | [KEY1, KEY2]
discovery.trusted_keys | [KEY1] | []
gossip.rpc | 127.0.0.1 | ~
node.networks | [192.0.2.0/24] | []
""")
  void onlyTakingAwayCounts(String key, String more, String less) {
    assertThat(WithdrawnRights.between(with(key, more), with(key, less))).containsExactly(key);
    assertThat(WithdrawnRights.between(with(key, less), with(key, more))).isEmpty();
  }
}
