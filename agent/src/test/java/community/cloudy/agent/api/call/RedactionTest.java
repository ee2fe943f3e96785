package community.cloudy.agent.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import community.cloudy.base.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RedactionTest {
  @Test
  void hidesOutputAfterTheCurrentPhrasesAndThoseThatReleasesStored() {
    for (Message quote :
        List.of(
            Message.of("quoted-log", "secret"),
            Message.of("quoted-health-check", "secret"),
            Message.of("compose-says", "secret"),
            Message.uncoded("It wrote last: secret"))) {
      assertThat(new Redaction(true).json(TextNode.valueOf(quote.toString()).toString()))
          .contains(Redaction.HIDDEN)
          .doesNotContain("secret");
    }
  }
}
