package community.cloudy.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.MergedModel;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link MergeIT} cannot ask Compose 2: refusals, bounds, lines, and what Compose 1 gets. */
final class ComposeLoaderTest {
  private static final Path FOLDER = Path.of("/srv/stacks/s");

  private final Map<String, String> files =
      new HashMap<>(Map.of("a.yaml", "services: {a: {image: x}}"));
  private final Variables variables =
      new Variables("s", FOLDER, Map.of("HOST", "h"), Map.of(), () -> "made");
  private final CommonForm form =
      new CommonForm(FOLDER, Exceptions.NONE, variables, path -> false, files::containsKey, true);

  private MergedModel read(String main) {
    files.put("main.yaml", main);
    return form.read("main.yaml", file -> Optional.ofNullable(files.get(file)));
  }

  private MergedModel merged(String base, String override) {
    files.put("a.yaml", base);
    files.put("sub/b.yaml", override);
    return read("include: [{path: [a.yaml, sub/b.yaml]}]");
  }

  private static Yaml.Fields service(MergedModel source) {
    return source.model().object("services").object("a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "include: [{path: [a.yaml, ../b.yaml]}] | outside",
        "include: [{path: a.yaml, project_directory: ..}] | outside",
        "include: [{path: a.yaml, env_file: /etc/shadow}] | outside",
        "include: [{path: a.yaml, other: 1}] | has an include without a path",
        "include: [main.yaml] | includes itself",
        "include: [none.yaml] | needs none.yaml",
        "include: ['${WHICH}.yaml'] | needs a value for WHICH",
        "{include: [a.yaml], services: {a: {image: y}}} | includes a.yaml, which also defines services.a",
        "services: {a: {extends: a}} | extends itself",
        "services: {a: {extends: {file: a.yaml, service: b}}} | extends the service b",
        "services: {a: {env_file: !override [/etc/shadow]}} | outside",
        "services: {a: !override {label_file: x}} | labels from a file",
        "services: {a: {image: !other x}} | has the tag !other",
        "volumes: {a: {}} | has no services",
      })
  void saysWhyItCannotMerge(String main, String reason) {
    assertThatThrownBy(() -> read(main)).hasMessageContaining(reason);
  }

  @Test
  void anOverrideInASubfolderReadsNothingAboveTheProject() {
    assertThatThrownBy(() -> merged(files.get("a.yaml"), "services: {a: {env_file: ../a.yaml}}"))
        .hasMessageContainingAll("outside", "sub/b.yaml");
  }

  @Test
  void aProjectMayBeIncludedTwice() {
    files.put("b.yaml", "include: [a.yaml]\nnetworks: {n: }");

    MergedModel source = read("include: [a.yaml, b.yaml]\nnetworks: {n: {}}");

    assertThat(source.model().object("services").fields()).containsOnlyKeys("a");
  }

  @Test
  void eachValueKnowsItsFileAndLine() {
    MergedModel source =
        merged("services:\n  a:\n    image: x\n    user: u", "\n\nservices: {a: {user: v}}");

    assertThat(source.place(service(source).fields().get("image").line()))
        .isEqualTo(new MergedModel.Place("a.yaml", 3));
    assertThat(source.place(service(source).fields().get("user").line()))
        .isEqualTo(new MergedModel.Place("sub/b.yaml", 3));
  }

  @Test
  void onlyWhatTheMergedProjectUsesIsAskedForOrMade() {
    merged(
        """
        services:
          a:
            image: ${IMAGE}
            user: ${USER}
            volumes: ["./old.conf:/etc/app.conf"]
          debug: {image: "${TOOL}", profiles: [debug], env_file: none.env}
        """,
        "services: {a: {image: x, volumes: ['v:/etc/app.conf']}}");

    assertThat(variables.refusals())
        .extracting(it -> it.why().toString())
        .containsExactly("needs a value for USER");
    assertThat(form.made()).isEmpty();
  }

  @Test
  void anOverrideSeesTheServicesOfItsBase() {
    MergedModel source =
        merged(
            "services: {a: {image: x}, db: {image: y, container_name: base}, off: {profiles: [no]}}",
            "services: {a: {pid: 'container:base', depends_on: {db: {required: false}, off: {required: false}}}}");

    assertThat(service(source).text("pid")).contains("service:db");
    assertThat(service(source).object("depends_on").fields()).containsOnlyKeys("db");
  }

  @Test
  void whatCompose1WouldMisreadInAnEnvFileIsSetDirectly() {
    files.put("1.env", "URL=${HOST}/x\nOWN=${HOST}\nLATER=${HOST}\nPLAIN=a$b\n");
    files.put("2.env", "LATER=2\nBOTH=${URL}/y\n");
    files.put("raw.env", "HASH='$2y$10$a' # b\n");

    Yaml.Fields service =
        service(
            read(
                "services: {a: {env_file: [1.env, 2.env, {path: raw.env, format: raw}], environment: [OWN=1]}}"));

    assertThat(YamlWriter.write(service).replaceAll("[\"\\s]+", " ").strip())
        .isEqualTo(
            "env_file : - 1.env - 2.env environment : URL : h/x OWN : 1 BOTH : h/x/y HASH : '$$2y$$10$$a' # b");
  }

  @Test
  void warnsOfADollarThatTheTwoComposesReadDifferently() {
    files.put("1.env", "A='pa$$word'\nB=${HOST}\nC=5$\n");
    files.put("2.env", "D=pa$word\nE=pa$$word\nF: a:b\n");

    Yaml.Fields service = service(read("services: {a: {env_file: [1.env, 2.env]}}"));

    assertThat(service.object("environment").text("E")).contains("pa$word");
    assertThat(service.object("environment").text("F")).contains("a:b");
    assertThat(form.notes()).singleElement().asString().startsWith("D in 2.env has a $");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "${NONE:?ask Ana} | needs a value for NONE: ask Ana",
        "${NONE?} | needs a value for NONE",
        "${NONE | without its }",
        "\"open | quote",
        "'it's' | quote",
        "'C:\\data\\' | quote"
      })
  void namesTheLineOfAValueThatComposeRefuses(String written, String cause) {
    files.put("1.env", "A=1\nB=" + written + "\n");

    read("services: {a: {env_file: 1.env}}");

    assertThat(variables.refusals()).singleElement().asString().contains("1.env", "line 2", cause);
  }

  @ParameterizedTest
  @ValueSource(strings = {"environment", "labels", "depends_on"})
  void refusesAnOverrideThatANoBreakSpaceHasMadeOneText(String key) {
    String override = "services:\n  a:\n    " + key + ":\n      MODE:\u00a0live\n";

    assertThatThrownBy(() -> merged("services: {a: {" + key + ": {B: {}}}}", override))
        .hasMessageContainingAll("sub/b.yaml line 4", key, "no-break space");
  }

  @Test
  void namesABackslashInAMountedPath() {
    read("services: {a: {volumes: ['.\\data:/data', './plain:/plain']}}");

    assertThat(form.notes()).singleElement().asString().contains(".\\data", "./data");
  }

  @Test
  void boundsTheValuesOfAllFilesOfAStackTogether() {
    String file = "services: {}\nx-list: [" + "1,".repeat(12_000) + "]\n";
    files.putAll(Map.of("one", file, "two", file));

    assertThat(read(file + "include: [one]").files()).hasSize(2);
    assertThatThrownBy(() -> read(file + "include: [one, two]"))
        .hasMessageContaining("30000 values");
  }

  @ParameterizedTest
  @ValueSource(strings = {"extends: web", "env_file: e"})
  void refusesWhatWouldBeCopiedThousandsOfTimes(String use) {
    files.put("e", "A=b\n".repeat(50_000));
    String compose =
        IntStream.range(0, 2000)
            .mapToObj(i -> "  s" + i + ": {" + use + "}\n")
            .collect(
                Collectors.joining(
                    "", "services:\n  web: {user: " + "u".repeat(100_000) + "}\n", ""));

    assertThatThrownBy(() -> read(compose)).hasMessageContaining("repeats too many values");
  }

  @Test
  void refusesIncludesThatDoubleAtEachLevel() {
    IntStream.range(0, 15)
        .forEach(i -> files.put("f" + i, "include: [" + ("f" + (i + 1) + ",").repeat(9) + "]"));
    files.put("f15", "services: {}");

    assertThatThrownBy(() -> read("include: [f0]")).hasMessageContaining("repeats too many values");
  }
}
