package community.cloudy.base.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StateFileTest {
  @TempDir private Path folder;

  record Note(String text) {}

  private StateFile<Note> file() {
    return StateFile.of(folder.resolve("note.json"), Note.class, new Note(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\0\0\0\0", "{\"text\": \"a", "null", "{}"})
  void aDamagedDecisionIsKeptAndADamagedCacheReplaced(String damage) throws IOException {
    Files.writeString(file().path(), damage);

    assertThatThrownBy(() -> file().changeOrFail(any -> new Note("new")))
        .isInstanceOf(IOException.class);
    file().changeIfIntact(any -> new Note("new"));
    assertThat(file().path()).hasContent(damage);

    file().change(any -> new Note("new"));
    assertThat(file().read()).isEqualTo(new Note("new"));
  }

  @Test
  void aClosedFileIsUntouchedUntilItIsReopened() throws IOException {
    file().write(new Note("repaired"));
    ClosedFiles.close(file().path());

    assertThatThrownBy(file()::read).hasMessageContaining("note.json is damaged");
    assertThatThrownBy(file()::delete).isInstanceOf(IOException.class);
    assertThat(file().tryWrite(new Note(""))).isFalse();

    ClosedFiles.reopen(folder);
    assertThat(file().read()).isEqualTo(new Note("repaired"));
  }
}
