package community.cloudy.agent.api.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.EngineException;
import community.cloudy.containers.engine.EngineStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class MergedStreamTest {
  private final List<String> heard = new ArrayList<>();
  private final EngineStream.Listener<String> listener =
      new EngineStream.Listener<>() {
        @Override
        public void next(String item) {
          heard.add(item);
        }

        @Override
        public void ended() {
          heard.add("end");
        }
      };

  private static EngineStream said(EngineStream.Listener<String> part) {
    part.next("word");
    part.ended();
    return new EngineStream() {
      @Override
      public boolean isDone() {
        return true;
      }

      @Override
      public boolean await(Duration atMost) {
        return true;
      }

      @Override
      public void close() {}
    };
  }

  private static Function<EngineStream.Listener<String>, EngineStream> fails(
      EngineException.Code code) {
    return part -> {
      throw new EngineException(code, Message.uncoded("test"));
    };
  }

  @Test
  void aContainerThatIsGoneEndsNothing() {
    MergedStream.open(
        List.of(fails(EngineException.Code.NOT_FOUND), MergedStreamTest::said), listener);
    assertThat(heard).containsExactly("word", "end");
  }

  @Test
  void whatCannotBeOpenedForAnotherReasonIsTold() {
    assertThatThrownBy(
            () ->
                MergedStream.open(
                    List.of(fails(EngineException.Code.UNAVAILABLE), MergedStreamTest::said),
                    listener))
        .isInstanceOf(EngineException.class);
  }
}
