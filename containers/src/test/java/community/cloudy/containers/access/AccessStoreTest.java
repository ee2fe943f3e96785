package community.cloudy.containers.access;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.base.state.ClosedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessStoreTest {
  @TempDir private Path folder;

  private static AccessRule only(String... accounts) {
    return new AccessRule(AccessRule.Kind.LISTED, List.of(accounts), List.of(), "attic", "");
  }

  private static StackAccess stack(AccessRule rule) {
    return StackAccess.of(rule).withServices(Set.of("web"));
  }

  private AccessStore open() {
    return new AccessStore(folder, Map::of);
  }

  private AccessRule stored(String stack) {
    return open().get(stack).orElseThrow().rule("web");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "{\"id\": \"a\", \"sit", "[]"})
  void aDamagedFileClosesTheStack(String content) throws IOException {
    Files.writeString(folder.resolve("photos.json"), content);

    assertThat(stored("photos")).isEqualTo(AccessRule.CLOSED);
  }

  @Test
  void aLaterStackOfTheSameNameDoesNotOpenOldBackups() throws IOException {
    StackAccess old = stack(only("maria"));
    AccessStore store = open();
    store.change(all -> all.put("photos", old));
    store.removed("photos");
    store.created("photos");
    assertThat(stored("photos")).isEqualTo(AccessRule.OPEN);

    for (String target : List.of("trial", "photos")) {
      store.restoring(target, "photos", Optional.of(old));
      assertThat(stored(target)).isEqualTo(only("maria"));
    }
  }

  @Test
  void theHouseholdsDataAreNotRestoredForTenants() throws IOException {
    var people = new AccessRule(AccessRule.Kind.ANY_ACCOUNT, List.of(), List.of(), "attic", "");
    var tenants = new AccessRule(AccessRule.Kind.LISTED, List.of(), List.of("tenant"), "attic", "");
    AccessStore store = open();
    store.change(all -> all.put("board", stack(tenants)));

    store.restoring("board", "diary", Optional.of(stack(people)));

    assertThat(stored("board").groups()).containsExactly("viewer");
  }

  @Test
  void aStackThatFindsKeptDataKeepsTheirRule() {
    open().change(all -> all.put("photos", stack(only("maria"))));
    open().created("photos");

    assertThat(stored("photos")).isEqualTo(only("maria"));
  }

  @Test
  void aBackupThatIsNewerThanTheRestoredNodeBringsItsRule() throws IOException {
    StackAccess before = stack(only("maria", "joan"));
    open().change(all -> all.put("photos", before));
    open().restoring("photos", "photos", Optional.of(before.set("web", only("maria"), "")));

    assertThat(stored("photos")).isEqualTo(only("maria"));
  }

  @Test
  void aPublicSiteBesideAPrivateOneKeepsItsRuleAndANewOneIsPrivate() {
    StackAccess shop = stack(AccessRule.OPEN).set("admin", only("maria"), "");

    assertThat(shop.withServices(Set.of("front", "admin")).rule("front"))
        .isEqualTo(AccessRule.OPEN);
    assertThat(shop.withServices(Set.of("web", "admin", "api")).rule("api"))
        .isEqualTo(only("maria"));
    assertThat(
            shop.withServices(Set.of("web")).withServices(Set.of("web", "office")).rule("office"))
        .isEqualTo(only("maria"));
  }

  @Test
  void aPortThatWasClosedSinceTheBackupStaysClosed() throws IOException {
    StackAccess then = stack(AccessRule.OPEN);
    StackAccess now =
        then.set("web", only("maria"), "").map((name, site) -> site.seenAt(8080, false));
    open().change(all -> all.put("photos", now));

    for (String target : List.of("trial", "photos")) {
      open().restoring(target, "photos", Optional.of(then));
      assertThat(open().get(target).orElseThrow().keepsOnLoopback("web")).isTrue();
    }
  }

  @Test
  void lostRulesCloseTheirStackAndAreNotReplaced(@TempDir Path rules) {
    ClosedFiles.close(rules.resolve("wiki.json"));
    AccessStore lost = new AccessStore(rules, Map::of);

    assertThat(lost.get("wiki").orElseThrow())
        .usingRecursiveComparison()
        .ignoringFields("id")
        .isEqualTo(StackAccess.of(AccessRule.CLOSED));
    lost.removed("wiki");
    assertThat(lost.change(all -> all.put("shop", StackAccess.of(AccessRule.OPEN)))).isTrue();
    assertThat(rules.resolve("wiki.json")).doesNotExist();
  }
}
