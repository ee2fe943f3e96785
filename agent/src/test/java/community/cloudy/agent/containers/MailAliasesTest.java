package community.cloudy.agent.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MailAliasesTest {
  private final MailAliases aliases =
      new MailAliases(
          Set.of("attic.cloudy.internal", "puig.example"),
          Map.of(
              "maria",
              "m@example.org",
              "joan",
              "",
              "a b",
              "one@example.org",
              "a.b",
              "two@example.org",
              "pau",
              "maria@attic.cloudy.internal"));

  @ParameterizedTest
  @CsvSource({
    "Maria@Attic.cloudy.internal, m@example.org",
    "maria@puig.example, m@example.org",
    "info@puig.example, info@puig.example",
    "maria@example.org, maria@example.org",
    "joan@puig.example,",
    "a.b@puig.example,",
    "pau@puig.example,",
    "maria@cellar.cloudy.internal,",
    "admin@forge.invalid,"
  })
  void onlyRealAddressesLeave(String given, String sent) {
    assertThat(aliases.resolve(given)).isEqualTo(Optional.ofNullable(sent));
  }

  @Test
  void addressHeadersAreRewrittenAndTheBodyIsNot() {
    String mail = "Subject: $1\r\nto: \"M $\" <%s>,\r\n %s\r\n\r\nTo: maria@puig.example\r\n";

    assertThat(
            aliases.rewrite(
                mail.formatted("maria@puig.example", "joan@puig.example"), "box@example.org"))
        .isEqualTo(mail.formatted("m@example.org", "box@example.org"));
  }
}
