package community.cloudy.agent.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A configuration is what its writer means, however they and their programs write it. */
final class OtherSpellingsTest {
  private static final String CLEAN =
      """
      node:
        name: attic
        community: Cafè de la plaça
        latitude: 41.6
      gossip:
        bind: 0.0.0.0:7946
        join: [10.1.2.3:7946, 10.1.2.4:7946]
        profile: mesh
        compression: true
        cidrs: [10.0.0.0/8]
      discovery:
        hide_after: 5m
      api:
        listen: 127.0.0.1:7000
      containers:
        limits: {memory: 512m, cpus: 0.5}
      """;

  @TempDir private Path folder;

  private String read(byte[] bytes) throws IOException {
    Path file = Files.write(folder.resolve("cloudy.yaml"), bytes);
    try {
      AgentConfig config = new ConfigFiles(Optional.of(file), List.of()).load();
      return config.toString().replaceFirst("modules=.*?, log=", "");
    } catch (ConfigException e) {
      return String.valueOf(e.getMessage()).replace(folder + "/", "");
    }
  }

  private String read(String text) throws IOException {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "compression: true | compression: yes",
        "compression: true | compression: True",
        "compression: true | compression: ON",
        "hide_after: 5m | hide_after: 300",
        "hide_after: 5m | hide_after: 5 minutes",
        "hide_after: 5m | hide_after: \"5min\"",
        "memory: 512m | memory: 512 MB",
        "memory: 512m | memory: 0.5GiB",
        "cpus: 0.5 | cpus: '0,5'",
        "latitude: 41.6 | latitude: 41,6",
        "profile: mesh | profile: Mesh",
        "bind: 0.0.0.0:7946 | bind: 0.0.0.0",
        "bind: 0.0.0.0:7946 | bind: ':7946'",
        "listen: 127.0.0.1:7000 | listen: ' 127.0.0.1:7000 '",
        "listen: 127.0.0.1:7000 | listen: 127.0.0.1",
        "cidrs: [10.0.0.0/8] | cidrs: 10.1.2.3/8",
        "cidrs: [10.0.0.0/8] | cidrs: [10.0.0.0/255.0.0.0]",
        "join: [10.1.2.3:7946, 10.1.2.4:7946] | join: 10.1.2.3:7946, 10.1.2.4:7946",
      })
  void valuesHaveOtherSpellings(String clean, String other) throws IOException {
    assertThat(CLEAN).contains(clean);
    assertThat(read(CLEAN.replace(clean, other))).isEqualTo(read(CLEAN));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void editorsMarkTheirEncoding(String charset) throws IOException {
    assertThat(read(("\ufeff" + CLEAN).getBytes(Charset.forName(charset)))).isEqualTo(read(CLEAN));
  }

  @Test
  void windowsHasItsOwnEncodingAndLineEnds() throws IOException {
    String text = CLEAN.replace("\n", "\r\n");
    assertThat(read(text.getBytes(Charset.forName("windows-1252")))).isEqualTo(read(CLEAN));
  }

  @Test
  void webPagesBringBlanksThatDoNotBreak() throws IOException {
    assertThat(read(CLEAN.replace("  ", "\u00a0\u00a0"))).isEqualTo(read(CLEAN));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node: {community: *.hort} | 1:20: not YAML: a text that begins with * must be in quotes.",
        "node: {community: *, name: a} | 1:20: not YAML: a text that begins with * must be in"
            + " quotes.",
        "node: {community: @hort} | 1:19: not YAML: a text that begins with @ must be in quotes.",
        "discovery: {hide_after: 5M} | 1:25: discovery.hide_after is ambiguous: 5M could mean minutes"
            + " or months.",
        "containers: {limits: {memory: 512}} | 1:31: containers.limits.memory is ambiguous: 512"
            + " could mean bytes or megabytes.",
        "node: {latitude: \"41,387\"} | 1:18: node.latitude is ambiguous: 41,387 could mean 41387 or"
            + " 41.387.",
        "Gossip: {} | 1:1: Gossip is not a known key. Did you mean gossip?",
      })
  void whatCannotBeMeantIsNamed(String text, String message) throws IOException {
    assertThat(read(text)).isEqualTo("cloudy.yaml:" + message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node:;  name:attic;;  data: /x | 2:7: not YAML: a space is missing after the colon.",
        "node:;  data: /x;  name:attic;log: {} | 3:7: not YAML: a space is missing"
            + " after the colon.",
        "node:;  name:attic | 2:3: node must be a map, not a single value: a space"
            + " is missing after the colon.",
        "gossip:;  join:;  -10.0.0.1 | 3:3: not YAML: a space is missing after the dash.",
        "node:;  name: attic;  data /x | 3:3: not YAML: a colon is missing in this line.",
        "node:;  name: attic; data: /x | 3:2: not YAML: this line is not indented"
            + " like the rest of its block.",
        "node:;  name: attic;    data: /x | 3:9: not YAML: this line is indented too far, or a colon"
            + " is missing in the one before.",
        "node:;  name: \"attic;  data: /x | 2:9: not YAML: this quote is never closed.",
        "node:;  community: Valley: north | 2:20: not YAML: a value that contains a"
            + " colon and a space must be in quotes.",
        "gossip:;  bind: [::]:7946 | 2:9: not YAML: an IPv6 address must be in quotes.",
        "gossip:;  bind: [fd00::1]:7946 | 2:9: not YAML: an IPv6 address must be in quotes.",
        "gossip:;  join:;  - [fd00::1]:7946 | 3:5: not YAML: an IPv6 address must be in quotes.",
        "gossip:;  join: [a, [fd00::1]:7946] | 2:13: not YAML: an IPv6 address must be in quotes.",
        "node:;  [a, b]: c | 2:3: a key must be a single value, not a list.",
        "services:;  synthing: {} | 2:3: services.synthing is not a known key. Did you mean sync?",
        "services:;  dns: active | 2:8: services.bind must be a map: write"
            + " {enabled: true} or {enabled: false}.",
        "gossip:;profile: lan | 2:1: profile is not a known key here. Indent it, if it belongs"
            + " below gossip.",
        "services:;  syncthing: true | 2:14: services.syncthing must be a map: write"
            + " {enabled: true} or {enabled: false}.",
        "node: {name: attic | 2:1: not YAML: a comma or a } is missing before this.",
        "node:;  data: ~/cloudy | 2:9: node.data must be an absolute path: ~ is not expanded here.",
      })
  void aSlipIsSaidInAPersonsWords(String lines, String message) throws IOException {
    assertThat(read(lines.replace(';', '\n') + "\n")).isEqualTo("cloudy.yaml:" + message);
  }

  @Test
  void tabsAreNamed() throws IOException {
    assertThat(read("node:\n\tname: attic\n"))
        .isEqualTo("cloudy.yaml:2:1: not YAML: tabs are not allowed; indent with spaces.");
  }
}
