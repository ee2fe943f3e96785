package community.cloudy.containers.apps;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.engine.Availability;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AppPatchesTest {
  private static final AppShelf.Offer TEMPLATE =
      AppShelf.Offer.of(AppShelf.SHIPPED, ShippedApps.all().get(new AppId("wordpress")));
  private static final String VERSION = TEMPLATE.app().version();
  private static final Map<String, String> IMAGES = TEMPLATE.folder().images();

  private final List<String> asked = new ArrayList<>();

  private static String later(String service, int patches) {
    PatchTag tag = PatchTag.of(IMAGES.get(service)).orElseThrow();
    return tag.at(tag.number() + patches);
  }

  private AppPatches with(Set<String> published, Availability otherwise) {
    return new AppPatches(
        image -> {
          asked.add(image.toString());
          return published.contains(image.toString()) ? Availability.AVAILABLE : otherwise;
        });
  }

  @ParameterizedTest
  @CsvSource({
    "mariadb:11.4.12, mariadb:11.4.13",
    "wordpress:7.1.9-php8.3-apache, wordpress:7.1.10-php8.3-apache",
    "registry.example:5000/a/b:v1.165.0, registry.example:5000/a/b:v1.165.1",
    "jellyfin/jellyfin:12.4,",
    "postgres:17-vectorchord0.4.3-pgvector0.8.1,",
    "dokuwiki/dokuwiki:2026-07-14c,",
    "app:2026.07.04,",
    "redis:7.4.1@sha256:00,",
    "redis:${TAG},"
  })
  void onlyTheLastOfThreeNumbersCountsPatches(String image, String next) {
    assertThat(PatchTag.of(image).map(it -> it.at(it.number() + 1)).orElse(null)).isEqualTo(next);
  }

  @Test
  void offersTheNewestOfEachImageAcrossAGapUntilTheStackHasThem() {
    AppPatches patches =
        with(Set.of(later("app", 1), later("app", 3), later("db", 1)), Availability.REFUSED);
    patches.find(IMAGES.values());

    AppShelf.Offer offer = patches.offer(TEMPLATE, VERSION, IMAGES);

    Map<String, String> patched = offer.folder().images();
    assertThat(patched).containsEntry("app", later("app", 3)).containsEntry("db", later("db", 1));
    assertThat(offer.app().version()).isEqualTo(VERSION + "+p4");
    assertThat(VersionOrder.isOlder(VERSION, VERSION + "+p4")).isTrue();
    for (AppPatches node : List.of(patches, with(Set.of(), Availability.UNKNOWN))) {
      assertThat(node.offer(TEMPLATE, VERSION + "+p4", patched).app().version())
          .isEqualTo(VERSION + "+p4");
    }
  }

  @Test
  void aNewerTemplateComesFirstAndTakesNoImageBack() {
    AppPatches patches = with(Set.of(later("app", 1)), Availability.REFUSED);
    patches.find(IMAGES.values());

    AppShelf.Offer offer = patches.offer(TEMPLATE, "1.0+p9", Map.of("db", later("db", 2)));

    assertThat(offer.app().version()).isEqualTo(VERSION);
    assertThat(offer.folder().images())
        .containsEntry("app", IMAGES.get("app"))
        .containsEntry("db", later("db", 2));
    assertThat(VersionOrder.isOlder("1.0+p9", "1.0.1")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"REFUSED, 3, 24", "AVAILABLE, 20, 24", "UNKNOWN, 1, 6"})
  void asksARegistryLittleAndSeldom(Availability answer, int requests, int hours) {
    AppPatches patches = with(Set.of(), answer);
    List<String> twice = List.of(IMAGES.get("db"), IMAGES.get("db"));
    Instant due = Instant.EPOCH.plus(Duration.ofHours(hours));

    patches.findIfDue(twice, Instant.EPOCH);
    patches.findIfDue(twice, due.minusSeconds(1));
    assertThat(asked).hasSize(requests);
    patches.findIfDue(twice, due);
    assertThat(asked).hasSize(2 * requests);
  }
}
