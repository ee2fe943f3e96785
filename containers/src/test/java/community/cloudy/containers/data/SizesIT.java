package community.cloudy.containers.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import community.cloudy.containers.Dockerd;
import community.cloudy.containers.engine.Engine;
import community.cloudy.containers.engine.EngineConfig;
import community.cloudy.containers.engine.Volume;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Counting is in nobody's way, and leaves nothing behind. */
final class SizesIT {

  private static Dockerd dockerd;
  private static Engine engine;

  @BeforeAll
  static void start() throws Exception {
    Dockerd.needed();
    dockerd = Dockerd.shared();
    engine = Engine.at(EngineConfig.of(dockerd.host()), InstantSource.system(), new Random(1));
  }

  @AfterAll
  static void stop() throws Exception {
    if (dockerd != null) {
      engine.close();
      dockerd.close();
    }
  }

  private static Place volume(String name) {
    return Place.volume(name, engine.volumes().create(name, Map.of()).name());
  }

  private static boolean isCounting() {
    return !engine.containers().list(Map.of(Carrier.LABEL, "")).isEmpty();
  }

  @Test
  void dataAreRemovedWhileTheyAreCounted() {
    List<Place> places = IntStream.range(0, 40).mapToObj(i -> volume("album" + i)).toList();
    var counted = CompletableFuture.supplyAsync(() -> Sizes.of(engine, places));
    await().atMost(Duration.ofMinutes(1)).until(SizesIT::isCounting);

    new StackData(places, List.of()).remove(engine, false);

    assertThat(counted.join()).containsOnlyKeys(places);
    assertThat(engine.volumes().list()).noneMatch(it -> it.name().startsWith("album"));
    assertThat(isCounting()).isFalse();
  }

  @Test
  void aVolumeThatIsGoneIsNotMadeAnew() {
    Place there = volume("there");
    Place gone = Place.volume("gone", "gone");

    Map<Place, Long> sizes = Sizes.of(engine, List.of(gone, there));

    assertThat(sizes.get(there)).isNotNegative();
    assertThat(sizes.get(gone)).isEqualTo(Sizes.UNKNOWN);
    assertThat(engine.volumes().list()).extracting(Volume::name).doesNotContain("gone");
  }
}
