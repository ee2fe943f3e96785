package community.cloudy.services.web.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TilePictureTest {
  @Test
  void onlyTheLetterAndItsCircleAreWhite() {
    assertThat(IntStream.range(0, 200).mapToObj(it -> TilePicture.svg("app" + it, "App")))
        .noneMatch(svg -> svg.contains("<path fill='#fd"));
  }
}
