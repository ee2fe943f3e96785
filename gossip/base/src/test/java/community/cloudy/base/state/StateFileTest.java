package community.cloudy.base.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StateFileTest {
  @TempDir private Path folder;

  record Note(String text) {}

  record Seen(Instant at) {}

  private StateFile<Note> file() {
    return StateFile.of(folder.resolve("note.json"), Note.class, new Note(""));
  }

  private StateFile<Seen> times() {
    return StateFile.of(folder.resolve("seen.json"), Seen.class, new Seen(Instant.EPOCH));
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
  void aTimeIsStoredAsIsoText() throws IOException {
    Seen seen = new Seen(Instant.parse("2027-01-08T19:00:00.123456789Z"));

    times().write(seen);

    assertThat(times().path()).hasContent("{\"at\":\"2027-01-08T19:00:00.123456789Z\"}");
    assertThat(times().read()).isEqualTo(seen);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"yesterday\"", "\"\"", "1799434800", "null", "{}"})
  void aMalformedTimeIsDamage(String time) throws IOException {
    Files.writeString(times().path(), "{\"at\":" + time + "}");

    assertThat(times().isDamaged()).isTrue();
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
