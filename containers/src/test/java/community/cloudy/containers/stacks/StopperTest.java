package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Network;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlReader;
import community.cloudy.containers.stacks.deploy.Kills;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StopperTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "shop | {lan: {}} | true",
        "wiki | {lan: {}} | false",
        "shop | {lan: {external: true, name: shop_lan}} | false",
        "shop | {lan: {external: {name: shop_lan}}} | false",
        "shop | {shop_lan: {external: true}} | false",
        "shop | {lan: {external: true, name: other}} | true"
      })
  void aStackOwnsTheNetworksItMadeUntilItDeclaresThemExternal(
      String maker, String declared, boolean isOwn) {
    Map<String, String> labels = Map.of(ComposeLabels.PROJECT, maker);
    Network network = new Network("1", "shop_lan", "bridge", false, List.of(), labels, Map.of());
    Yaml.Fields run = YamlReader.read("compose.yaml", "networks: " + declared);

    assertThat(Stopper.isOwn(network, "shop", run)).isEqualTo(isOwn);
  }

  @Test
  void onlyAContainerThatWasKilledTwiceInARowIsNotAwaitedForMinutes() {
    Duration usual = Duration.ofMinutes(5);
    Kills once = Kills.NONE.after(Map.of("1", "db"));
    Kills twice = once.after(Map.of("1", "db"));

    assertThat(once.patience("1", usual)).isEqualTo(usual);
    assertThat(twice.patience("1", usual)).hasSeconds(30);
    assertThat(twice.patience("2", usual)).isEqualTo(usual);
    assertThat(twice.after(Map.of())).isEqualTo(Kills.NONE);
  }
}
