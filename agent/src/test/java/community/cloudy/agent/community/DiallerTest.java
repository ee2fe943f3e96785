package community.cloudy.agent.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class DiallerTest {
  @Test
  void aSilentAddressHoldsNobodyUpAndItsLateAnswerIsDiscarded() throws IOException {
    CompletableFuture<String> slow = new CompletableFuture<>();
    CompletableFuture<String> discarded = new CompletableFuture<>();
    Dialler.Attempt<String, String> attempt =
        at ->
            switch (at) {
              case "outer" -> slow.join();
              case "home" -> "quick";
              default -> throw new IOException("another key");
            };

    assertThat(
            Dialler.dial(
                List.of("outer", "stranger", "home"), "outer", attempt, discarded::complete))
        .isEqualTo(new Dialler.Reached<>("home", "quick"));
    slow.complete("late");
    assertThat(discarded.join()).isEqualTo("late");
  }

  @Test
  void aStrangerAtAnotherAddressIsNotReported() {
    Dialler.Attempt<String, String> attempt =
        at -> {
          throw new IOException(at);
        };

    assertThatThrownBy(
            () -> Dialler.dial(List.of("home", "outer", "six"), "outer", attempt, late -> {}))
        .hasMessage("outer");
  }
}
