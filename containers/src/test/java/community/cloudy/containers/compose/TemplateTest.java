package community.cloudy.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TemplateTest {
  private static final Map<String, String> VALUES = Map.of("A", "one", "EMPTY", "");

  private static String fill(String text) {
    return new Template(
            new Template.Values() {
              @Override
              public Optional<String> get(String name) {
                return Optional.ofNullable(VALUES.get(name));
              }

              @Override
              public String otherwise(String name, String standard) {
                return standard;
              }

              @Override
              public String missing(String name, String message) {
                return "<" + name + message + ">";
              }
            })
        .fill(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "x$A/y | xone/y",
        "${A}s | ones",
        "${EMPTY:-b} | b",
        "[${EMPTY-b}] | []",
        "${B:-${C:-${A}}}/${B-x} | one/x",
        "${A:+yes}${B:+no}${EMPTY+set} | yesset",
        "$B | <B>",
        "${B:?say it} | <Bsay it>",
        "$$A $${A} | $A ${A}",
        "${B:-$2y$10$abc}/$A | $2y$10$abc/one",
        "$(id -u) $1 $$A ${A} | $(id -u) $1 $A one",
        "^x$ | ^x$",
        "${A:+cost: 5$} | cost: 5$",
        "mongodb://${H:-db}:${P:-1}/x?r=${R:-rs0} | mongodb://db:1/x?r=rs0",
      })
  void putsVariablesWhereTheyAreNamed(String text, String filled) {
    assertThat(fill(text)).isEqualTo(filled);
  }

  @ParameterizedTest
  @ValueSource(strings = {"$2y$10$abc", "${1}", "${A", "${A/b/c}", "${}"})
  void saysWhereADollarMeansNothing(String text) {
    assertThatThrownBy(() -> fill(text)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void splitsAtColonsOutsideOfReferences() {
    assertThat(Template.split("${A:-/b}:/c:ro")).containsExactly("${A:-/b}", "/c", "ro");
  }

  @Test
  void nestsOnlySoDeep() {
    String deep = "${B:-".repeat(100) + "x" + "}".repeat(100);

    assertThatThrownBy(() -> fill(deep)).hasMessageContaining("levels deep");
  }

  @Test
  void fillsOnlySoMuchIn() {
    assertThatThrownBy(() -> fill("$A".repeat(200_000))).hasMessageContaining("too long");
  }
}
