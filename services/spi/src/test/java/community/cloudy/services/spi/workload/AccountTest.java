package community.cloudy.services.spi.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccountTest {
  @ParameterizedTest
  @CsvSource({"000001ffffffffff, true", "0000000000000400, false", "00000000000004c0, false"})
  void anotherUserNeedsTheRightsToSwitchAndToGiveFilesAway(String held, boolean can) {
    assertThat(Account.canSwitch(Stream.of("CapBnd:\t000001ffffffffff", "CapEff:\t" + held)))
        .isEqualTo(can);
  }
}
