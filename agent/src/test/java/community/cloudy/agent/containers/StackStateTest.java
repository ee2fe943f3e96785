package community.cloudy.agent.containers;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.containers.stacks.Stack;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StackStateTest {
  private static StackState withoutServices(boolean creating, String problem) {
    return StackState.of(
        new Stack(
            "notes",
            true,
            Optional.empty(),
            true,
            0,
            "",
            true,
            problem,
            false,
            false,
            Optional.of(List.of()),
            "",
            creating));
  }

  @Test
  void aNewStackIsStartingBeforeItsFirstContainerExists() {
    assertThat(withoutServices(true, "")).isEqualTo(StackState.STARTING);
  }

  @Test
  void aStackWithoutServicesIsFailingAfterAProblemOrIfNothingCreatesThem() {
    assertThat(withoutServices(true, "no such image")).isEqualTo(StackState.FAILING);
    assertThat(withoutServices(false, "")).isEqualTo(StackState.FAILING);
  }
}
