package community.cloudy.agent.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.agent.cli.Shell;
import community.cloudy.services.spi.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a failed download leaves is never an order to empty a list. */
@Tag("bind")
@Tag("squid")
@Tag("syncthing")
final class EmptyImportsIT {
  private static final List<String> LEFTOVERS =
      List.of(
          "",
          " \r\n",
          "<html><body>502 Bad Gateway</body></html>",
          "; Transfer failed.\n",
          "curl: (6) Could not resolve host: lists.example\n",
          "{\"error\": \"not found\"}");

  private static final String JSON = "Content-Type: application/json";
  private static final List<String> MODULES = List.of("bind", "squid", "syncthing");
  private static final String SETTINGS =
      """
      services:
        bind:
          {enabled: true, listen: [127.0.0.1], recursion: false, catalogue: {enabled: false}, user: %s,
           port: %d, control_port: %d, statistics_port: %d, guifi: {domains: %s}}
        squid: {enabled: true, listen: [127.0.0.1], port: %d, disk_mb: 0, who: {login: none}}
        syncthing: {enabled: true, port: %d, gui_port: %d, local_discovery: false}
      """;

  @TempDir private Path folder;

  /** A new one must be tried below, or be said here to replace no list. */
  @Test
  void everyImportIsKnown() throws IOException {
    List<String> tried =
        List.of(
            "cloudy dns import",
            "cloudy proxy federation",
            "POST /v1/modules/bind/import",
            "POST /v1/modules/bind/import/text",
            "POST /v1/modules/bind/import/zone");
    List<String> onlyAdding =
        List.of(
            "cloudy catalogue import",
            "cloudy graphs import",
            "cloudy hosting import",
            "POST /v1/modules/graphs/import",
            "POST /v1/stacks/{name}/import/upload",
            "POST /v1/stacks/{name}/import/check",
            "POST /v1/stacks/{name}/import");
    Stream<String> commands =
        reference("cli")
            .filter(it -> it.matches("cloudy [a-z ]*(import\\b|\\[.*--import).*"))
            .map(it -> it.replaceFirst(" [^a-z].*", ""));
    Stream<String> routes =
        reference("api")
            .filter(it -> it.matches("### POST .*/import.*"))
            .map(it -> it.substring(4));

    assertThat(Stream.concat(commands, routes))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(tried.stream(), onlyAdding.stream()).toList());
  }

  private static Stream<String> reference(String page) throws IOException {
    return Files.readAllLines(Path.of("../docs/reference", page + ".md")).stream();
  }

  @Test
  void nothingIsEmptiedByAnEmptyInputOrAnErrorText() throws IOException {
    for (String program : List.of("/usr/sbin/named", "/usr/sbin/squid", "/usr/bin/syncthing")) {
      assumeTrue(Files.isExecutable(Path.of(program)), "needs " + program);
    }
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path zone = Files.writeString(folder.resolve("mill.test.zone"), "www 60 A 10.1.2.3\n");
    Path proxies = Files.writeString(folder.resolve("proxies"), "7-inout\n8-private\n");
    Path domains =
        Files.writeString(
            folder.resolve("domains"),
            "<cnml><domains><internal><forward zone='away.test' forwarder='127.0.0.1'/></internal></domains></cnml>");
    String settings =
        SETTINGS.formatted(
            System.getProperty("user.name"),
            Ports.free(),
            Ports.free(),
            Ports.free(),
            domains,
            Ports.free(),
            Ports.free(),
            Ports.free());
    List<List<String>> imports =
        List.of(
            List.of("dns", "import"),
            List.of("dns", "import", "--yes", zone.toString()),
            List.of("proxy", "federation", "--import", proxies.toString()));

    try (ApiRig rig = new ApiRig(Files.createDirectory(folder.resolve("node")), "", settings)) {
      Shell shell = new Shell(rig.socket());
      try {
        for (List<String> command : imports) {
          await()
              .untilAsserted(
                  () ->
                      assertThat(shell.run(command.toArray(String[]::new)))
                          .as(shell.err())
                          .isZero());
        }
        RawHttp api = rig.unix();
        String ignores = ignoring(api);
        List<String> before = lists(api, ignores);
        assertThat(before.toString()).contains("10.1.2.3", "away.test", "8-private", "*.tmp");

        SoftAssertions all = new SoftAssertions();
        for (String leftover : LEFTOVERS) {
          for (Path file : List.of(zone, proxies, domains)) {
            Files.writeString(file, leftover);
          }
          for (List<String> command : imports) {
            all.assertThat(shell.run(command.toArray(String[]::new)))
                .as("%s with <%s>", command, leftover)
                .isNotZero();
          }
          for (String path :
              List.of(ignores, "/v1/modules/squid/federation", "/v1/modules/squid/config")) {
            all.assertThat(api.send("PUT", path, leftover, JSON).status())
                .as("%s with <%s>", path, leftover)
                .isBetween(400, 499);
          }
        }
        for (String path : replacingPuts()) {
          all.assertThat(api.send("PUT", path, "", JSON).status()).as(path).isEqualTo(400);
        }
        all.assertThat(api.send("PUT", "/v1/agent/tags", "", JSON).status()).isEqualTo(200);
        all.assertThat(lists(api, ignores)).isEqualTo(before);
        all.assertAll();
      } finally {
        MODULES.forEach(it -> shell.run("module", "disable", it));
      }
    }
  }

  /** Returns a path for each PUT, except those that keep what a request leaves out. */
  private static List<String> replacingPuts() throws IOException {
    List<String> merging =
        List.of(
            "/v1/agent/tags",
            "/v1/stacks/{name}",
            "/v1/users/{name}/profile",
            "/v1/whoami/profile");
    return reference("api")
        .filter(it -> it.startsWith("### PUT "))
        .map(it -> it.substring(8))
        .filter(it -> !merging.contains(it))
        .map(it -> it.replaceAll("\\{\\w+}", "squid"))
        .toList();
  }

  /** Makes a shared folder that ignores some files, and returns the path of that list. */
  private static String ignoring(RawHttp api) throws IOException {
    String folders = "/v1/modules/syncthing/folders";
    await().until(() -> api.get(folders).status() == 200);
    String id = api.post(folders, "{\"label\": \"photos\"}").json().at("/folders/0/id").asText();
    String path = folders + "/" + id + "/ignores";
    assertThat(api.send("PUT", path, "{\"ignore\": [\"*.tmp\"]}", JSON).status()).isEqualTo(200);
    return path;
  }

  private static List<String> lists(RawHttp api, String ignores) throws IOException {
    List<String> all = new ArrayList<>(List.of(api.get(ignores).body()));
    for (String path :
        List.of("bind/zones", "bind/zones/mill.test/records", "squid/federation", "squid/config")) {
      all.add(api.get("/v1/modules/" + path).body());
    }
    return all;
  }
}
