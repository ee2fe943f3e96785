package community.cloudy.gossip.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HealthTest {
  @Test
  void keepsTheCodeOfEvidenceThatIsCutOrCleaned() {
    for (String value : List.of("x".repeat(5000), "<b>\n")) {
      Message message = Message.of("it-failed", value);

      Health own = new Health(Health.State.FAILING, message);

      Health gossiped = new Health(Health.State.FAILING, message.toString());
      assertThat(own.message().code()).isEqualTo("it-failed");
      assertThat(own.message().toString()).doesNotContain("<", "\n").hasSizeLessThan(200);
      assertThat(own.evidence()).isEqualTo(gossiped.evidence());
      assertThat(own).isEqualTo(gossiped).hasSameHashCodeAs(gossiped);
      assertThat(new Health(own.state(), own.message())).isEqualTo(own);
    }
  }

  @Test
  void dropsAMessageThatSaysSomethingElse() {
    assertThat(new Health(Health.State.OK, "fine", Message.of("interrupted")).message())
        .hasToString("fine");
  }
}
