package community.cloudy.agent.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.config.DropIns;
import community.cloudy.agent.config.NodeDropIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AlertSettingsTest {
  private static final List<String> ANA = List.of("ana@example.org");

  @TempDir private Path folder;

  private AlertSettings start() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cloudy.yaml"),
            "node: {data: '" + Files.createDirectories(folder.resolve("state")) + "'}");
    ConfigFiles files = new ConfigFiles(Optional.of(file), List.of());
    return new AlertSettings(files.load(), new DropIns(files));
  }

  @Test
  void aConfirmationSurvivesARestartButNoChangeOfAddress() throws IOException {
    AlertSettings settings = start();
    settings.change(ANA, Optional.empty(), Optional.empty(), Optional.empty());
    String code = settings.newCode();
    assertThat(settings.confirm("0000")).isFalse();
    assertThat(settings.isConfirmed()).isFalse();
    assertThat(settings.confirm(" " + code + ".")).isTrue();
    assertThat(start().isConfirmed()).isTrue();

    settings.change(
        List.of("pere@example.org"), Optional.empty(), Optional.empty(), Optional.empty());
    assertThat(settings.isConfirmed()).isFalse();
    assertThat(settings.confirm(code)).isFalse();
  }

  @Test
  void aPasswordStaysWithItsServer() throws IOException {
    AlertSettings settings = start();
    Optional<String> server = Optional.of("smtp://ana%40example.org@mail.example:587");
    settings.change(ANA, server, Optional.of("pa: amb #oli"), Optional.empty());
    settings.change(ANA, server, Optional.empty(), Optional.empty());
    assertThat(settings.config().mailPassword().orElseThrow().revealText())
        .isEqualTo("pa: amb #oli");

    settings.change(
        ANA, Optional.of("smtp://ana@other.example"), Optional.empty(), Optional.empty());
    assertThat(settings.config().mailPassword()).isEmpty();
  }

  @Test
  void aPasswordFileHasARandomNameAndGoesOnceItIsReplaced() throws IOException {
    AlertSettings settings = start();
    Optional<String> server = Optional.of("smtp://ana@mail.example:587");
    settings.change(ANA, server, Optional.of("same"), Optional.empty());
    Path first = settings.config().mailPasswordFile().orElseThrow();
    settings.change(ANA, server, Optional.of("same"), Optional.empty());

    new NodeDropIn(new ConfigFiles(Optional.of(folder.resolve("cloudy.yaml")), List.of()))
        .confirm();

    assertThat(first).doesNotExist();
    assertThat(start().config().mailPassword().orElseThrow().revealText()).isEqualTo("same");
  }
}
