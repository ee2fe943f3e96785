package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GoneStackTest {
  @TempDir private Path root;

  @Test
  void oneThatIsRemovedWhileItIsReadIsNotThereAndADamagedOneFails() throws IOException {
    StackStore store = new StackStore(root);
    Path state = Files.createDirectories(root.resolve(".state/radio"));
    Files.writeString(state.resolve("stack.json"), "{");

    assertThatThrownBy(() -> store.unlessGone("radio", () -> store.journal("radio")))
        .isInstanceOf(StackException.class);
    assertThat(
            store.unlessGone(
                "radio",
                () -> {
                  store.forget("radio");
                  return store.journal("radio");
                }))
        .isEmpty();
    assertThat(state).doesNotExist();
  }
}
