package community.cloudy.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EnvFileTest {
  @Test
  void readsWhatPeopleWrite() {
    String text =
        """
        # the database
        export DB = wiki   # its name
        PASSWORD='a$b # c'
        URL="http://${DB}/\\"x\\"\\n"
        HASH=$2y$10$abc
        HOST: box
        EMPTY=
        KEY="-----BEGIN
        NOT=one
        -----END"
        LAST=${NONE:-last}
        """;

    assertThat(EnvFile.read(text))
        .containsExactly(
            Map.entry("DB", "wiki"),
            Map.entry("PASSWORD", "a$b # c"),
            Map.entry("URL", "http://wiki/\"x\"\n"),
            Map.entry("HASH", "$2y$10$abc"),
            Map.entry("HOST", "box"),
            Map.entry("EMPTY", ""),
            Map.entry("KEY", "-----BEGIN\nNOT=one\n-----END"),
            Map.entry("LAST", "last"));
  }

  @Test
  void fillsInReferencesWithinOthersAndThoseThatDemandOrReplace() {
    String text =
        """
        MAIN=s3cret
        NESTED=${OWN:-${MAIN}}
        DEEPER="<${OWN:-${OTHER-${MAIN}}}>${OWN:-x}"
        DEMANDED=${MAIN:?set it}
        REPLACED=${MAIN:+on}${OWN:+off}
        HASH=${OWN:-$2y$10$abc}
        WORD=${OWN:-pa$word}
        """;

    assertThat(EnvFile.read(text))
        .containsAllEntriesOf(
            Map.of(
                "NESTED", "s3cret",
                "DEEPER", "<s3cret>x",
                "DEMANDED", "s3cret",
                "REPLACED", "on",
                "HASH", "$2y$10$abc",
                "WORD", "pa$word"));
  }

  /** The values are those that Compose 2.26 gives. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'it\\'s' # c | it's",
        "'a\\\\' | a\\\\",
        "a$$b$$$A | a$b$x",
        "\"$$A \\$A \\\\$A\" | $A $A \\x",
        "\\$A | \\x",
        "\"C:\\Users\\'\\0101\\tom\" | C:\\Users\\'A\tom",
        "${B:-a$$b}${B:-$A} | a$bx",
        "#a | #a",
        "\u00a0a\u00a0 | a",
        "a\t# b # c | a\t# b"
      })
  void readsQuotesDollarsAndEscapesAsCompose2Does(String written, String value) {
    assertThat(EnvFile.read("A=x\nV=" + written + "\n")).containsEntry("V", value);
  }

  @Test
  void addsNoValueWhoseLastBackslashWouldEscapeItsQuote() {
    assertThat(EnvFile.with("", Map.of("A", "C:\\data\\"))).isEqualTo("A=C:\\data\\\n");
    assertThatThrownBy(() -> EnvFile.with("", Map.of("A", "$a\\")))
        .hasMessageContaining("end with");
  }

  @Test
  void readsBackWhatItAdds() {
    Map<String, String> more = Map.of("A", "it's \"so\"", "B", "$x \\ #1", "C", "");

    assertThat(EnvFile.read(EnvFile.with("A=old", more))).isEqualTo(more);
  }

  @Test
  void refusesWhatNoFileCanSay() {
    assertThatThrownBy(() -> EnvFile.with("", Map.of("A", "two\nlines")))
        .hasMessageContaining("one line");
    assertThatThrownBy(() -> EnvFile.with("", Map.of("a b", "x"))).hasMessageContaining("name");
  }

  @Test
  void readsTemplatesWithTheirReferences() {
    assertThat(EnvFile.templates("A=${B}/x # two\nexport C='$5'\nD=\"$A\"\n"))
        .containsExactlyInAnyOrderEntriesOf(Map.of("A", "${B}/x", "C", "$$5", "D", "$A"));
  }

  @Test
  void refusesLinesThatEachDoubleTheLast() {
    assertThatThrownBy(() -> EnvFile.read("A=x\n" + "A=$A$A\n".repeat(22)))
        .hasMessageContaining("too long");
  }
}
