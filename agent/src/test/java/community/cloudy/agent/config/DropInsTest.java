package community.cloudy.agent.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.config.ModulesConfig.ModuleConfig;
import community.cloudy.services.spi.json.Json;
import community.cloudy.settings.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the API writes leaves what people write in force. */
final class DropInsTest {
  @TempDir private Path folder;
  private Path main;
  private Path own;
  private DropIns dropIns;

  @BeforeEach
  void files() throws IOException {
    main = Files.writeString(folder.resolve("cloudy.yaml"), "");
    own = folder.resolve("conf.d/50-services-squid.yaml");
    dropIns = new DropIns(new ConfigFiles(Optional.of(main), List.of()));
  }

  private ObjectNode squid() {
    return Objects.requireNonNull(dropIns.read().modules().settings().get("squid")).json();
  }

  /** Changes one key, as the command line does: it sends back all that it was told. */
  private void set(String key, int value) {
    ObjectNode section = squid().put(key, value);
    dropIns.write(
        "squid",
        ModulesConfig.read(dropIns.read().modules().plugins().modules().get("squid"), section));
  }

  @Test
  void onlyWhatWasChangedIsWritten() throws IOException {
    Files.writeString(main, "services: {squid: {port: 3129, memory_mb: 64}}\n");
    set("port", 3130);
    assertThat(Files.readString(own)).contains("port: 3130").doesNotContain("memory_mb", "enabled");

    Files.writeString(main, "services: {squid: {port: 3129, memory_mb: 65}}\n");
    assertThat(squid().path("memory_mb").asInt()).isEqualTo(65);
    assertThat(squid().path("port").asInt()).isEqualTo(3130);
  }

  @Test
  void aRetiredKeyIsIgnoredWithANoteUntilTheFileIsWrittenAgain() throws IOException {
    Files.writeString(main, "services:\n  failover: {enabled: true, port: 7049, max_size: 1g}\n");
    Files.createDirectories(folder.resolve("conf.d"));
    Path stored = folder.resolve("conf.d/50-services-tally.yaml");
    Files.writeString(stored, "services:\n  tally: {enabled: true, port: 5483}\n");

    ModulesConfig read = dropIns.read().modules();

    assertThat(Objects.requireNonNull(read.settings().get("standin")).json().toString())
        .contains("\"enabled\":true", "1g")
        .doesNotContain("port");
    assertThat(dropIns.next().notes())
        .extracting(Problem::message)
        .containsExactly(
            "services.standin.port has no effect any more. Remove it.",
            "services.tally.port has no effect any more. Remove it.");

    dropIns.write("tally", Objects.requireNonNull(read.settings().get("tally")));
    assertThat(Files.readString(stored)).contains("enabled: true").doesNotContain("port");
  }

  @Test
  void whatOutranksAnotherFileIsNamed() throws IOException {
    Files.writeString(main, "services:\n  squid:\n    port: 3129\n");
    set("port", 3130);

    assertThat(dropIns.next().notes())
        .extracting(note -> note.toString().replace(folder + "/", ""))
        .containsExactly(
            "cloudy.yaml:3:5: services.squid.port is ignored:"
                + " conf.d/50-services-squid.yaml:4:5 takes precedence.");
  }

  @Test
  void whatTheFirstReleaseWroteHidesNothingMore() throws IOException {
    Files.writeString(main, "services: {squid: {port: 3129, memory_mb: 64}}\n");
    set("port", 3130);
    ObjectNode whole = Json.object();
    whole.putObject("services").set("squid", squid());
    Files.writeString(
        own,
        "# Written by the API; may be changed by hand, and is then read at the next reload.\n"
            + whole.toPrettyString());

    dropIns.renew(dropIns.read().modules());

    assertThat(Files.readString(own)).contains("port: 3130").doesNotContain("memory_mb");
    assertThat(squid().path("port").asInt()).isEqualTo(3130);
    assertThat(squid().path("memory_mb").asInt()).isEqualTo(64);
  }

  @Test
  void aModuleThatNoFileNamesStaysNamed() throws IOException {
    ModuleConfig usual =
        ModulesConfig.read(
            dropIns.read().modules().plugins().modules().get("squid"), Json.object());
    dropIns.write("squid", usual);
    assertThat(squid().path("enabled").asBoolean(true)).isFalse();
  }

  @Test
  void filesAreReadByTheirContentNotTheirEnding() throws IOException {
    Files.createDirectories(folder.resolve("conf.d"));
    Files.writeString(folder.resolve("conf.d/10.yml"), "node: {community: hort}\n");
    Files.writeString(folder.resolve("conf.d/20.YAML"), "node: {name: attic}\n");
    Files.writeString(folder.resolve("conf.d/30.conf"), "node: {name: cellar}\n");
    Files.writeString(folder.resolve("conf.d/40.yaml~"), "node: {name: cellar}\n");

    assertThat(dropIns.read().node().community()).isEqualTo("hort");
    assertThat(dropIns.read().node().name()).contains("attic");
    assertThat(dropIns.next().notes())
        .extracting(note -> note.toString().replace(folder + "/", ""))
        .containsExactly("conf.d/30.conf: is not read: its name must end in .yaml.");
  }

  @Test
  void aHeadingWithNothingBelowTakesNothingAway() throws IOException {
    Files.writeString(main, "node: {name: attic}\n");
    Files.createDirectories(folder.resolve("conf.d"));
    Files.writeString(folder.resolve("conf.d/10.yaml"), "node:\n# name: cellar\n");
    assertThat(dropIns.read().node().name()).contains("attic");
  }

  @Test
  void whatAnOptionSaysCannotBeWritten() throws IOException {
    Files.writeString(main, "services: {squid: {port: 3129}}\n");
    dropIns = new DropIns(new ConfigFiles(Optional.of(main), List.of("services.squid.port=3131")));
    assertThatThrownBy(() -> set("port", 3132))
        .hasMessageContaining("overridden by --set services.squid.port");
    assertThat(own).doesNotExist();
  }

  @Test
  void aFileThatIsCutAnywhereOrZeroedChangesNoSettingAndIsAnIssue() throws IOException {
    Files.writeString(main, "services: {squid: {}}\n");
    set("port", 3130);
    String whole = Files.readString(own);

    for (int length = 0; length <= whole.indexOf("3130") + 5; length++) {
      Files.writeString(own, whole.substring(0, length) + "\0".repeat(length % 2));
      assertThat(squid().path("port").asInt()).as("%d bytes", length).isEqualTo(3130);
      assertThat(dropIns.issues(Instant.EPOCH)).hasSize(1);
    }

    set("memory_mb", 65);
    assertThat(Files.readString(own)).contains("port: 3130");
    assertThat(dropIns.issues(Instant.EPOCH)).isEmpty();
  }

  @Test
  void aKeyThatIsRemovedByHandDoesNotComeBackWithTheCopy() throws IOException {
    Files.writeString(main, "services: {squid: {port: 3129}}\n");
    set("memory_mb", 65);
    set("port", 3130);

    Files.writeString(own, Files.readString(own).replace("    port: 3130\n", ""));
    assertThat(squid().path("port").asInt()).isEqualTo(3129);
    assertThat(dropIns.issues(Instant.EPOCH)).isEmpty();

    Files.writeString(own, "");
    assertThat(squid().path("port").asInt()).isEqualTo(3129);
    assertThat(squid().path("memory_mb").asInt()).isEqualTo(65);
  }

  @Test
  void aFirstChangeOfTheNodeThatIsTakenBackIsNoDamage() {
    dropIns.node().set(Map.of("discovery.tell_runs", !dropIns.read().discovery().tellRuns()));
    boolean changed = dropIns.read().discovery().tellRuns();

    assertThat(dropIns.node().takeBack()).isTrue();
    assertThat(dropIns.read().discovery().tellRuns()).isNotEqualTo(changed);
    assertThat(dropIns.issues(Instant.EPOCH)).isEmpty();
  }
}
