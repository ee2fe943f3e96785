package community.cloudy.base.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FormFieldsTest {
  @Test
  void namesAndValuesAreDecoded() {
    assertThat(FormFields.read("q=caf%C3%A8+amb+llet&&sum=1%2B1=2&ticked&%C3%A0="))
        .isEqualTo(Map.of("q", "cafè amb llet", "sum", "1+1=2", "ticked", "", "à", ""));
    assertThat(FormFields.read("")).isEmpty();
  }

  @Test
  void aTypedPercentSignSpoilsNoOtherField() {
    assertThat(FormFields.read("q=100%&page=2")).isEqualTo(Map.of("q", "100%", "page", "2"));
  }

  @Test
  void aFieldThatIsThereSeveralTimesIsEmpty() {
    assertThat(FormFields.read("to=a&to=b&%74o=c")).isEqualTo(Map.of("to", ""));
  }

  @Test
  void whatFollowsTheHundredthIsInNoField() {
    String many =
        IntStream.range(0, 1000).mapToObj(i -> "f" + i + "=x").collect(Collectors.joining("&"));

    assertThat(FormFields.read(many)).hasSize(100).containsEntry("f99", "x");
  }
}
