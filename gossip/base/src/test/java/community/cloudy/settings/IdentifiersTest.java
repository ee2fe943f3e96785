package community.cloudy.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IdentifiersTest {
  @ParameterizedTest
  @CsvSource({
    "Cafè de la plaça, cafe-de-la-placa",
    "CAFÈ DE LA PLAÇA, cafe-de-la-placa",
    "Peña Ñandú, pena-nandu",
    "Col·legi Sant Jordi, collegi-sant-jordi",
    "Coŀlegi, collegi",
    "L’hort (2ª part), l-hort-2a-part",
    "Straße Łódź, strasse-lodz",
    "Œuvre Ægir Øst, oeuvre-aegir-ost",
    "ﬁlms, films",
  })
  void keepsTheLettersOfNames(String name, String id) {
    assertThat(Identifiers.of(name, 40)).isEqualTo(id);
  }

  @Test
  void takesAccentsThatAreCharactersOfTheirOwn() {
    assertThat(Identifiers.of("Cafe\u0300", 40)).isEqualTo("cafe");
  }

  @ParameterizedTest
  @CsvSource({
    "website-The garden's page, website-the-garden-s-page",
    "--a__b..c--, a-b-c",
    "Etherpad Lite 1.8, etherpad-lite-1-8",
  })
  void leavesWhatIsMadeOfAsciiAsItWas(String name, String id) {
    assertThat(Identifiers.of(name, 40)).isEqualTo(id);
  }

  @Test
  void endsInNoDashWhereItIsCut() {
    assertThat(Identifiers.of("one two three", 8)).isEqualTo("one-two");
    assertThat(Identifiers.of("ß".repeat(30), 40)).hasSize(40);
  }

  @Test
  void isEmptyWhereNoLetterIsLatin() {
    assertThat(Identifiers.of("Кафе 广场", 40)).isEmpty();
    assertThat(Identifiers.of("", 40)).isEmpty();
  }

  @Test
  void keepsCaseAndSignsOfPlainText() {
    assertThat(Identifiers.plain("Ràdio_1 Àger.Ærø")).isEqualTo("Radio_1 Ager.Aero");
  }
}
