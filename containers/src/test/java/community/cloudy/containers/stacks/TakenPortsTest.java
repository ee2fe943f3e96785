package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TakenPortsTest {
  private static final TakenPorts TAKEN =
      TakenPorts.of(
          List.of(
              "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid",
              "   0: 3500007F:0035 00000000:0000 0A 00000000:00000000 00:00000000 00000000   101",
              "   1: 00000000:0050 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0",
              "   2: 0302010A:1F90 0302010A:A1B2 01 00000000:00000000 00:00000000 00000000     0",
              "   3: 0000000000000000FFFF00000302010A:01BB 00000000000000000000000000000000:0000 0A"
                  + " 0:0"));

  @Test
  void aPortIsTakenOnTheAddressOfItsListener() {
    assertThat(TAKEN.isFree("127.0.0.53", 53)).isFalse();
    assertThat(TAKEN.isFree("10.1.2.3", 53)).isTrue();
    assertThat(TAKEN.isFree("0.0.0.0", 53)).isFalse();
    assertThat(TAKEN.isFree("10.1.2.3", 443)).isFalse();
  }

  @Test
  void aListenerOnAllAddressesTakesEach() {
    assertThat(TAKEN.isFree("10.1.2.3", 80)).isFalse();
    assertThat(TAKEN.isFree("::1", 80)).isFalse();
  }

  @Test
  void aConnectionTakesNoPort() {
    assertThat(TAKEN.isFree("10.1.2.3", 8080)).isTrue();
  }
}
