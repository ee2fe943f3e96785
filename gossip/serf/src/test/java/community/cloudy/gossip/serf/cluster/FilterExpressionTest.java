package community.cloudy.gossip.serf.cluster;

import static community.cloudy.gossip.serf.cluster.FilterExpression.MAX_COUNT;
import static community.cloudy.gossip.serf.cluster.FilterExpression.MAX_PARENTHESES;
import static community.cloudy.gossip.serf.cluster.FilterExpression.MAX_STEPS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.gossip.serf.SerfException;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FilterExpressionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "web|db db",
        "(?i)vallès VALLÈS",
        "^(\\d{1,3}\\.){3}\\d{1,3}$ 10.1.2.3",
        "^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$ 123e4567-e89b-12d3-a456-426614174000",
        "^([0-9a-f]{2}:){5}[0-9a-f]{2}$ 02:00:5e:10:00:01",
        "^.{1,63}$ attic",
        "^東京$ 東京"
      })
  void usualExpressionsMatch(String expression, String value) {
    assertThat(FilterExpression.compile(expression).matcher(value).find()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      value = {
        "((a{200}){200}){200} => above 128",
        "a{0,99999999999999999999} => above 128",
        "(((a{100}){100}){100}){100} => too large",
        "(((a{100,}){100,}){1,100}){100} => too large",
        "a{100}\\Q\\E{100}\\Q\\E{100}\\Q\\E{100} => too large",
        "a{100}(?s){100}(?s){100}(?s){100} => too large",
        "(((a{100}){100}){100}){100}(b){0} => too large",
        "(?i)\u1c80 => U+1C80",
        "(?si:[a-\u1d00]) => U+1C80",
        "(?i)[a-\\x{1d00}] => U+1C80",
        "( => missing closing )"
      })
  void whatWouldExhaustOrHangTheNodeIsRefused(String expression, String reason) {
    assertThatThrownBy(() -> FilterExpression.compile(expression))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void whatWouldOverflowTheStackIsRefused() {
    assertThatThrownBy(() -> FilterExpression.compile("^".repeat(1000)))
        .hasMessageContaining("too large");
    assertThatThrownBy(() -> FilterExpression.compile("(".repeat(2000) + ")".repeat(2000)))
        .hasMessageContaining("opening parentheses");
  }

  static List<String> deepest() {
    return List.of(
        "^".repeat(MAX_STEPS - 2),
        "(".repeat(MAX_PARENTHESES) + "a{0," + MAX_COUNT + "}" + ")*".repeat(MAX_PARENTHESES));
  }

  @ParameterizedTest
  @MethodSource("deepest")
  void theDeepestThatAreAcceptedFitTheAgentsStack(String expression) throws Exception {
    FutureTask<Boolean> match =
        new FutureTask<>(() -> FilterExpression.compile(expression).matcher("").find());

    new Thread(null, match, "as in the launcher", 256 << 10).start();

    assertThat(match.get()).isTrue();
  }
}
