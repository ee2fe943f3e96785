package community.cloudy.agent.peers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class NodeCallsTest {
  @Test
  void aCallOfThousandsOfValuesIsABadRequest() {
    assertThatThrownBy(() -> NodeCalls.read("{\"ports\": [" + "{},".repeat(5000) + "{}]}"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("JSON values");
  }
}
