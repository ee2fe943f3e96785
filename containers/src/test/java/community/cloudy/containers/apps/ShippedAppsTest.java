package community.cloudy.containers.apps;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ShippedAppsTest {
  private static final Map<AppId, AppFolder> APPS = ShippedApps.all();

  static Set<AppId> ids() {
    return APPS.keySet();
  }

  private static JsonNode compose(AppId id) {
    return SchemaTest.tree(APPS.get(id).text(AppFolder.COMPOSE));
  }

  @Test
  void haveWhatPeopleAskForFirst() {
    assertThat(APPS.keySet()).filteredOn(id -> ShippedApps.rank(id) < 8).hasSize(8);
  }

  @Test
  void listsEveryFile() throws IOException {
    Path source = Path.of("src/main/resources/community/cloudy/containers/apps/shipped");
    try (Stream<Path> files = Files.walk(source)) {
      List<String> found =
          files
              .filter(Files::isRegularFile)
              .map(file -> source.relativize(file).toString())
              .filter(name -> !name.equals("files"))
              .sorted()
              .toList();
      assertThat(Files.readAllLines(source.resolve("files"))).isEqualTo(found);
    }
  }

  @ParameterizedTest
  @MethodSource("ids")
  void speaksThreeLanguages(AppId id) {
    App app = APPS.get(id).app();
    assertThat(app.id()).isEqualTo(id);
    assertThat(app.icon()).isPresent();
    for (Words words : List.of(app.title(), app.tagline(), app.description())) {
      assertThat(words.texts()).containsOnlyKeys(Language.values());
    }
    for (Field field : app.fields()) {
      assertThat(field.label().texts()).as(field.name()).containsOnlyKeys(Language.values());
      field.help().ifPresent(help -> assertThat(help.texts()).containsOnlyKeys(Language.values()));
    }
  }

  @ParameterizedTest
  @MethodSource("ids")
  void isFoundAmongTheFilesOfAStackMadeOfIt(AppId id) {
    assertThat(App.among(APPS.get(id).files())).contains(APPS.get(id).app());
    assertThat(App.among(Map.of(AppFolder.METADATA, new byte[] {'?'}))).isEmpty();
    assertThat(App.among(Map.of())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("ids")
  void fitsTheSchema(AppId id) throws IOException {
    try (InputStream in = App.class.getResourceAsStream("app.schema.json")) {
      Schema schema =
          SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
              .getSchema(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      assertThat(schema.validate(SchemaTest.tree(APPS.get(id).text(AppFolder.METADATA)))).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("ids")
  void runsWithLimitsLogsChecksAndFixedVersions(AppId id) {
    for (JsonNode service : compose(id).get("services")) {
      assertThat(service.get("image").asText()).matches(".+:[v0-9][0-9A-Za-z.-]+");
      assertThat(service.get("mem_limit").asText()).matches("[0-9]+[mg]");
      assertThat(service.get("cpus").asDouble()).as("a board may have one").isBetween(0.1, 1.0);
      assertThat(service.get("pids_limit").asInt()).isPositive();
      assertThat(service.at("/logging/options/max-size").asText()).isEqualTo("10m");
      assertThat(service.at("/healthcheck/test/0").asText()).isEqualTo("CMD");
      assertThat(service.get("restart").asText()).isEqualTo("unless-stopped");
      for (JsonNode volume : service.get("volumes")) {
        assertThat(volume.asText())
            .as("no path of the node")
            .matches("([a-z0-9]+|\\./[\\w.-]+|\\$\\{FOLDER_\\w+:-[a-z]+}):/.+");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("ids")
  void announcesByLabelsWhatItSaysItAnnounces(AppId id) {
    App app = APPS.get(id).app();
    assertThat(app.announces()).hasSize(1);
    for (App.Announced announced : app.announces()) {
      JsonNode labels = compose(id).at("/services/" + announced.service() + "/labels");
      assertThat(labels.get("cloudy.service.type").asText()).isEqualTo(announced.type());
      assertThat(labels.get("cloudy.service.name").asText()).isEqualTo(announced.name());
      // The label names the container's port, the metadata the one it is published on.
      String mapping = "${" + announced.port() + "}:" + labels.get("cloudy.service.port").asText();
      assertThat(compose(id).at("/services/" + announced.service() + "/ports"))
          .extracting(JsonNode::asText)
          .contains(mapping);
      assertThat(labels.path("cloudy.service.path").asText(""))
          .isEqualTo(announced.path().orElse(""));
    }
  }

  @ParameterizedTest
  @MethodSource("ids")
  void refersToItsFieldsAndNeedsAndNothingElse(AppId id) {
    App app = APPS.get(id).app();
    String text = APPS.get(id).text(AppFolder.COMPOSE).replace("$$", "");
    Set<String> referred = new HashSet<>();
    com.google.re2j.Matcher matcher =
        com.google.re2j.Pattern.compile("\\$\\{?([A-Za-z0-9_]+)").matcher(text);
    while (matcher.find()) {
      referred.add(matcher.group(1));
    }
    Set<String> fields = new HashSet<>();
    app.fields().stream().filter(f -> !f.file()).forEach(f -> fields.add(f.name()));
    app.contract().needs().forEach(need -> need.variables().forEach(referred::remove));
    referred.removeIf(name -> name.startsWith("CLOUDY_PORT_"));
    assertThat(referred).isEqualTo(fields);
    for (Field field : app.fields()) {
      if (field.file()) {
        assertThat(compose(id).at("/secrets/" + field.fileName() + "/file").asText())
            .isEqualTo("./secrets/" + field.fileName());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("ids")
  void skipsVolumesThatExist(AppId id) {
    JsonNode volumes = compose(id).get("volumes");
    for (String volume : APPS.get(id).app().backup().skip()) {
      assertThat(volumes.has(volume)).as(volume).isTrue();
    }
  }

  static Stream<String> released() {
    return Stream.of(Path.of("src/test/resources/released-apps").toFile().list()).sorted();
  }

  @ParameterizedTest
  @MethodSource("released")
  void takesOverTheAnswersAndVolumesOfEachReleasedTemplate(String name) {
    AppFolder old = AppFolder.read(Path.of("src/test/resources/released-apps", name));
    AppFolder today = APPS.get(old.app().id());
    Map<String, String> answers = new HashMap<>();
    InstalledApp.lacking(old.app(), Map.of()).forEach(field -> answers.put(field, "example.org"));
    Map<String, byte[]> files =
        Form.fill(old, answers, port -> true, new Random(1)).content(Map.of());

    Map<String, byte[]> updated =
        Form.refill(today, files, Map.of(), port -> true, new Random(2)).content(files);

    assertThat(VersionOrder.isOlder(old.app().version(), today.app().version())).isTrue();
    assertThat(old.app().fields())
        .allSatisfy(field -> assertThat(field.among(updated)).isEqualTo(field.among(files)));
    assertThat(today.savedVolumes()).containsAll(old.savedVolumes());
    assertThat(old.app().backup().skip()).containsExactlyElementsOf(today.app().backup().skip());
    assertThat(AppChanges.steps(old.app().version(), Optional.empty(), today.app()))
        .isEqualTo(
            today.app().contract().upgrades().stream()
                .filter(step -> !old.app().contract().upgrades().contains(step))
                .toList());
  }

  @Test
  void jellyfinIsInstalledOnlyWhereItsImageLeavesTheRoomThatItNeedsToStart() {
    long image = 2L << 30;
    assertThat(APPS.get(new AppId("jellyfin")).app().disk() - image)
        .isGreaterThanOrEqualTo(2L << 30);
  }

  @Test
  void nextcloudGoesOneMajorAtATimeFromWhatItReports() {
    AppFolder nextcloud = APPS.get(new AppId("nextcloud"));
    assertThat(AppChanges.steps("30.0.4-1", Optional.of("31.0.14.1"), nextcloud.app()))
        .extracting(step -> nextcloud.at(step).images().get("app").split("\\.", 2)[0])
        .containsExactly("nextcloud:32", "nextcloud:33");
  }

  @ParameterizedTest
  @MethodSource("ids")
  void namesItsSourceAndTheManualSaysHowItWasTried(AppId id) throws IOException {
    assertThat(APPS.get(id).text(AppFolder.COMPOSE)).startsWith("# Source: ");
    assertThat(Files.readString(Path.of("../docs/apps.md")))
        .contains("| %s | %s |".formatted(id, VersionOrder.program(APPS.get(id).app().version())));
  }
}
