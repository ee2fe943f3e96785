package community.cloudy.containers.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteLabelsTest {
  @ParameterizedTest
  @CsvSource({",80,true", "'',80,true", "80,80,true", "80,8080,false", "80,80-81,false"})
  void aLabelNamesOnePortAndAnEmptyOneNone(String label, String port, boolean matches) {
    Map<String, String> labels = label == null ? Map.of() : Map.of("cloudy.service.port", label);
    assertThat(SiteLabels.matchPort(labels, port)).isEqualTo(matches);
  }
}
