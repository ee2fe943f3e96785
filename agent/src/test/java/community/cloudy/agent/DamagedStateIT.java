package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import community.cloudy.agent.cli.Shell;
import community.cloudy.agent.config.AgentConfig;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.agent.state.Damage;
import community.cloudy.agent.state.Inventory;
import community.cloudy.agent.state.StateCheck;
import community.cloudy.auth.LoginResult;
import community.cloudy.auth.Role;
import community.cloudy.auth.Secret;
import community.cloudy.base.Mappers;
import community.cloudy.base.SafeFile;
import community.cloudy.base.state.StateEntry;
import community.cloudy.gossip.serf.host.Exec;
import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An agent in this process, on a release's accounts and stacks with one damaged file. */
@Timeout(900)
final class DamagedStateIT {
  private static final Path RELEASE = Path.of("src/test/resources/released/3d1c8d1");
  private static final Secret PASSWORD = Secret.of("only for this record");

  @TempDir private Path folder;
  private Path state;
  private Path config;

  @BeforeEach
  void aNodeThatHasRun() throws Exception {
    Exec.run(
        "tar",
        "--no-same-owner",
        "-xzf",
        RELEASE.resolve("left.tar.gz").toString(),
        "-C",
        folder.toString());
    state = folder.resolve("lib/attic");
    // They name addresses that are not this test's.
    for (String name : List.of("serf.snapshot", "discovery")) {
      SafeFile.deleteTree(state.resolve(name));
    }
    Files.writeString(state.resolve("adopted.json"), "[]");
    Files.writeString(state.resolve("updates.json"), "{}");
    config = Files.createDirectory(folder.resolve("config")).resolve("cloudy.yaml");
    configure("listen: ");
    start().close();
  }

  private void configure(String api) throws IOException {
    Files.writeString(
        config,
        """
        node: {name: attic, data: %s}
        gossip: {bind: 127.0.0.1:%d, join: [], leave_on_stop: false}
        discovery: {mdns: false}
        api: {%s, socket: %s/sock}
        containers: {engine: "unix://%4$s/no-engine"}
        """
            .formatted(state, Ports.free(), api, folder));
  }

  private Agent start() {
    ConfigFiles files = new ConfigFiles(Optional.of(config), List.of());
    AgentConfig read = files.load();
    return Agent.start("1", files, read, Foreground.serf("1", read));
  }

  private String cloudy(String line) {
    Shell shell = new Shell(folder.resolve("sock"));
    int unused = shell.run(line.split(" "));
    return (shell.out() + shell.err()).replaceAll("\\s+", " ");
  }

  private void restore(Object name) {
    assertThat(cloudy("state restore " + name + " --config " + config)).contains("is restored");
  }

  private static boolean logsIn(Agent agent) {
    return agent.people().login().attempt("marta", PASSWORD, Optional.empty())
        instanceof LoginResult.Accepted;
  }

  @ParameterizedTest
  @EnumSource
  void itStartsNamesTheFileAndLeavesItAlone(Damage damage) throws IOException {
    StateCheck check = new StateCheck(Inventory.of(state, Plugins.none()));
    Map<StateEntry, Path> oneOfEach = new LinkedHashMap<>();
    check.files().forEach((name, entry) -> oneOfEach.put(entry, name));
    oneOfEach.keySet().removeIf(it -> it.kind() == StateEntry.Kind.IDENTITY);
    assertThat(oneOfEach).hasSizeGreaterThan(15);

    for (List<Path> names : rounds(oneOfEach.values())) {
      Map<Path, byte[]> good = new TreeMap<>();
      for (Path name : names) {
        good.put(name, Files.readAllBytes(state.resolve(name)));
        damage.apply(state.resolve(name));
      }
      Map<Path, String> closed = new TreeMap<>();
      for (Path name : check.damaged()) {
        closed.put(name, stamp(state.resolve(name)));
      }
      closed.keySet().retainAll(names);

      try (Agent agent = start()) {
        assertThat(agent.isWell()).as("with %s", names).isTrue();
        if (!closed.isEmpty()) {
          assertThat(cloudy("doctor"))
              .contains(closed.keySet().stream().map(it -> "cloudy state restore " + it).toList());
          if (!names.contains(Path.of(Inventory.TENANTS))) {
            assertThat(cloudy("stack ls")).as("with %s", names).contains("NAME", "wiki");
          }
        }
      }

      for (Path name : names) {
        Path file = state.resolve(name);
        if (closed.containsKey(name)) {
          assertThat(stamp(file)).as("%s", name).isEqualTo(closed.get(name));
          restore(name);
          assertThat(file).hasBinaryContent(good.get(name));
        }
        Files.write(file, good.get(name));
      }
    }
    assertThat(cloudy("state check --config " + config)).matches("\\d+ files checked, 0 damaged. ");
  }

  /**
   * Returns the files to damage at each start. One could hide another of the same part from its
   * reader, so a start has one of each part. The tenants close all that needs the engine.
   */
  private static List<List<Path>> rounds(Collection<Path> names) {
    List<List<Path>> rounds = new ArrayList<>();
    Map<String, Integer> taken = new TreeMap<>();
    for (Path name : names) {
      if (!name.toString().equals(Inventory.TENANTS)) {
        String part = name.toString().replaceFirst("[/.-].*", "");
        int round = taken.merge(part, 1, Integer::sum);
        if (round > rounds.size()) {
          rounds.add(new ArrayList<>());
        }
        rounds.get(round - 1).add(name);
      }
    }
    rounds.add(List.of(Path.of(Inventory.TENANTS)));

    return rounds;
  }

  /** Files that close others with them are damaged apart, so that the others are read. */
  @ParameterizedTest
  @CsvSource({"0, {}", "0, [null]", "1, [{}]", "2, null"})
  void wrongValuesStopNeitherTheAgentNorACheck(int depth, String value) throws IOException {
    Map<String, List<Path>> groups = new TreeMap<>();
    new StateCheck(Inventory.of(state, Plugins.none()))
        .files()
        .forEach(
            (name, entry) -> {
              if (entry.form() == StateEntry.Form.JSON
                  && entry.kind() != StateEntry.Kind.IDENTITY) {
                boolean isApart = name.endsWith(".tenants.json") || name.endsWith("stack.json");
                groups
                    .computeIfAbsent(isApart ? entry.path() : "", any -> new ArrayList<>())
                    .add(state.resolve(name));
              }
            });
    for (List<Path> files : groups.values()) {
      Map<Path, byte[]> good = new TreeMap<>();
      for (Path file : files) {
        good.put(file, Files.readAllBytes(file));
        Files.writeString(
            file,
            replaced(Mappers.STRICT.readTree(file.toFile()), depth, Mappers.STRICT.readTree(value))
                .toString());
      }
      try (Agent agent = start()) {
        assertThat(agent.isWell()).isTrue();
        assertThat(cloudy("doctor -o json")).contains("clock").doesNotContain("check-failed");
      }
      for (Map.Entry<Path, byte[]> file : good.entrySet()) {
        Files.write(file.getKey(), file.getValue());
      }
    }
  }

  private static JsonNode replaced(JsonNode json, int depth, JsonNode value) {
    if (depth == 0) {
      return value;
    }
    json.properties().forEach(it -> it.setValue(replaced(it.getValue(), depth - 1, value)));
    if (json instanceof ArrayNode list) {
      for (int i = 0; i < list.size(); i++) {
        list.set(i, replaced(list.get(i), depth - 1, value));
      }
    }
    return json;
  }

  private static String stamp(Path file) throws IOException {
    return Files.exists(file) ? SafeFile.stamp(file) : "";
  }

  @Test
  void withoutSecondFactorsNobodyLogsInUntilTheyAreRestored() throws IOException {
    Damage.DELETED.apply(state.resolve("auth/factors"));
    try (Agent agent = start()) {
      assertThat(logsIn(agent)).isFalse();
      assertThat(agent.people().tokens().list()).isEmpty();
      restore("auth/factors");
      assertThatThrownBy(() -> agent.people().users().add("joan", Role.ADMIN, PASSWORD))
          .hasMessageContaining("auth/factors");
    }
    try (Agent agent = start()) {
      assertThat(logsIn(agent)).isTrue();
      assertThat(agent.people().rules().factors().of("nuria")).hasSize(1);
      assertThat(cloudy("doctor")).doesNotContain("state file");
    }
  }

  @Test
  void onlyTheDamagedPartsClose() throws IOException {
    Files.writeString(state.resolve("auth/tokens"), "not a token\n");
    Damage.ZEROED.apply(state.resolve("backup-schedules.json"));
    Files.write(
        Files.createDirectories(state.resolve("services/tally")).resolve("counts.json"),
        new byte[9]);
    Files.writeString(config, "services: {tally: {enabled: true}}\n", StandardOpenOption.APPEND);
    try (Agent agent = start()) {
      assertThat(logsIn(agent)).isTrue();
      assertThat(cloudy("doctor")).contains("state restore auth/tokens");
      assertThat(cloudy("stack ls")).contains("wiki");
      assertThat(cloudy("backup schedule wiki --at 03:00"))
          .contains("backup-schedules.json is damaged");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(cloudy("module ls -o json")).contains("counts.json is damaged"));
    }
  }

  @Test
  void aStackRecordFromBeforeAnUpdateDoesNotBringTheOlderProgramBack() throws Exception {
    Path stack = state.resolve("stacks/.state/wiki");
    Files.setLastModifiedTime(
        state.resolve("last-good/stacks/.state/wiki/stack.json"),
        FileTime.from(Instant.now().minusSeconds(30)));
    Exec.run("cp", "-r", stack + "/versions/000001", stack + "/versions/000009");
    Damage.ZEROED.apply(stack.resolve("stack.json"));

    restore("stacks/.state/wiki/stack.json");

    assertThat(stack.resolve("stack.json")).content().contains("\"applied\" : 9");
  }

  @Test
  void aDamagedCertificateIsMadeAgain() throws IOException {
    Path tls = Files.createDirectory(state.resolve("tls"));
    Files.write(tls.resolve("node.pem"), new byte[9]);
    configure(
        "listen: '127.0.0.1:%d', tls: {certificate: %s/node.pem, key: %2$s/node.key}"
            .formatted(Ports.free(), tls));

    start().close();

    assertThat(tls.resolve("node.pem")).content().contains("END CERTIFICATE");
  }

  @Test
  void aBackupOfADamagedNodeIsRestoredWithItsRemedy() throws IOException {
    List<String> names =
        List.of("backup-schedules.json", Inventory.TENANTS, "stacks/.state/wiki/stack.json");
    Damage.ZEROED.apply(state.resolve(names.get(0)));
    try (Agent agent = start()) {
      for (String name : names.subList(1, 3)) {
        Files.writeString(state.resolve(name), "{}");
      }
      assertThat(agent.isWell()).isTrue();
    }
    String where = folder.resolve("node.tar.gz") + " --config " + config;
    assertThat(cloudy("backup node " + where)).contains(names).contains("Saved attic");
    SafeFile.deleteTree(state);

    assertThat(cloudy("restore " + where + " --data " + state)).contains("Restored the node attic");

    names.forEach(this::restore);
    assertThat(cloudy("state check --config " + config)).contains(" 0 damaged");
  }
}
