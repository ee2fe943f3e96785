package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Blocking;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stream.Recent;
import community.cloudy.services.spi.json.Json;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RecentTest {
  private final ManualClock clock = new ManualClock();
  private final Blocking maker = new Blocking("test", 1, 2, "Busy.");
  private final Recent recent = new Recent(clock, maker);
  private int made;

  @AfterEach
  void stop() {
    maker.close();
  }

  private Reply make() {
    made++;
    return Reply.json(Json.object().put("made", made)).with("ETag", "\"" + made + "\"");
  }

  private CompletableFuture<Reply> begin(Object key, Supplier<Reply> render) {
    return recent.answer(key, render, Optional.empty());
  }

  private String ask(Object key) {
    return begin(key, this::make).join().body().toString();
  }

  @Test
  void makesAnAnswerOnceASecond() {
    assertThat(ask("a")).isEqualTo(ask("a"));
    assertThat(made).isEqualTo(1);
    clock.advance(Duration.ofSeconds(1));
    ask("a");
    assertThat(made).isEqualTo(2);
    clock.advance(Duration.ofDays(-1));
    ask("a");
    assertThat(made).isEqualTo(3);
  }

  @Test
  void makesAnotherAnswerAfterAChangeAndToAnotherQuestion() {
    ask("a");
    recent.changed();
    ask("a");
    ask("b");
    assertThat(made).isEqualTo(3);
  }

  @Test
  void doesNotKeepWhatWasMadeWhileThingsChanged() {
    begin(
            "a",
            () -> {
              recent.changed();
              return make();
            })
        .join();
    ask("a");
    assertThat(made).isEqualTo(2);
  }

  @Test
  void givesTheLastAnswerWhileTheNextIsBeingMade() {
    String first = ask("a");
    clock.advance(Duration.ofSeconds(1));
    CompletableFuture<Void> go = new CompletableFuture<>();
    CompletableFuture<Reply> next = begin("a", () -> go.thenApply(gone -> make()).join());

    assertThat(ask("a")).isEqualTo(first);
    clock.advance(Duration.ofSeconds(2));
    assertThat(begin("a", this::make)).isSameAs(next);
    go.complete(null);

    assertThat(next.join().body().toString()).isNotEqualTo(first);
    assertThat(made).isEqualTo(2);
  }

  @Test
  void makesOneAnswerForAllWhoAskBeforeItIsBegunAndOneForThoseAfterAChange() {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> go = new CompletableFuture<>();
    CompletableFuture<Reply> early =
        begin(
            "a",
            () -> {
              begun.complete(null);
              go.join();
              return make();
            });
    begun.join();
    recent.changed();
    CompletableFuture<Reply> late = begin("a", this::make);
    recent.changed();

    assertThat(late).isNotSameAs(early);
    assertThat(begin("a", this::make)).isSameAs(late);
    assertThat(begin("b", this::make)).isNotSameAs(late);
    assertThatThrownBy(() -> begin("c", this::make)).isInstanceOf(ApiException.class);
    go.complete(null);
    late.join();
  }

  @Test
  void makesNoOtherAnswerForWhoHasTheLastButForItsAges() {
    ask("a");
    clock.advance(Duration.ofSeconds(20));
    recent.answer("a", this::make, Optional.of("\"1\"")).join();
    assertThat(made).isEqualTo(1);
    recent.answer("a", this::make, Optional.of("\"0\"")).join();
    assertThat(made).isEqualTo(2);
  }

  @Test
  void keepsTheLastFew() {
    for (String key : new String[] {"a", "b", "c", "d", "e"}) {
      ask(key);
    }
    ask("e");
    assertThat(made).isEqualTo(5);
    ask("a");
    assertThat(made).isEqualTo(6);
  }
}
