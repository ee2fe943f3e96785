package community.cloudy.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.stacks.Compose;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded projects merge as Compose 2 merges them. {@code -Dmerge.seeds=200} tries more. */
final class MergeIT {
  private static final int SERVICES = 24;

  /** The ways to write each key; a # stands for a random digit. */
  private static final Map<String, List<String>> FORMS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry(
                  "build",
                  List.of(
                      "./img#",
                      "{context: ./img#, args: [A#=#]}",
                      "{context: ., args: {A#: '#'}, target: t#}")),
              Map.entry("cap_add", List.of("[KILL]", "[CHOWN, KILL]")),
              Map.entry("command", List.of("run #", "[a, '#']", "[]")),
              Map.entry("configs", List.of("[c1]", "[{source: c2, target: /c#}]")),
              Map.entry(
                  "depends_on",
                  List.of("[db1]", "[db1, db2]", "{db1: {condition: service_healthy}}")),
              Map.entry(
                  "deploy",
                  List.of(
                      "{resources: {limits: {memory: 1#m}}}",
                      "{resources: {limits: {cpus: '0.#'}}, labels: [l#=#]}")),
              Map.entry("devices", List.of("['/dev/a#:/dev/b#']", "['/dev/a#:/dev/b#:r']")),
              Map.entry("dns", List.of("10.0.0.#", "[10.0.0.#, 10.0.1.#]")),
              Map.entry("entrypoint", List.of("/e#", "[/e, '#']")),
              Map.entry(
                  "env_file",
                  List.of("e1.env", "[e2.env, e1.env]", "[{path: ./none.env, required: false}]")),
              Map.entry(
                  "environment",
                  List.of(
                      "[A#=#, B=#]",
                      "{A#: '#', B: '${HOST}'}",
                      "[HOST, 'C=${NONE:-#}']",
                      "{B: , N: #}")),
              Map.entry("expose", List.of("['8#']", "['8#', '9#']")),
              Map.entry("extra_hosts", List.of("['h#:10.0.0.#']", "['g#:10.0.0.1']")),
              Map.entry(
                  "healthcheck",
                  List.of("{test: [CMD, 't#'], interval: #s}", "{test: 't #', retries: #}")),
              Map.entry("hostname", List.of("h#", "'${HOST}#'")),
              Map.entry("labels", List.of("[l#=#]", "{l#: '#', m: x}")),
              Map.entry(
                  "logging",
                  List.of(
                      "{driver: local, options: {o#: '#'}}",
                      "{driver: json-file}",
                      "{options: {p#: '#'}}")),
              Map.entry("networks", List.of("[n1]", "[n1, n2]", "{n1: {aliases: [a#]}}", "{n2: }")),
              Map.entry(
                  "ports",
                  List.of(
                      "['8#:80']",
                      "['127.0.0.1:8#:80', '5#:53/udp']",
                      "[{target: 80, published: '8#'}]")),
              Map.entry("read_only", List.of("true", "false")),
              Map.entry("secrets", List.of("[s1]", "[s2, {source: s1, target: /t#}]")),
              Map.entry("sysctls", List.of("[net.ipv4.a#=#]", "{net.ipv4.a#: #}")),
              Map.entry("tmpfs", List.of("/t#", "[/t#, /u#]")),
              Map.entry(
                  "ulimits", List.of("{nofile: #00}", "{nofile: {soft: #0, hard: #00}, nproc: #}")),
              Map.entry(
                  "volumes",
                  List.of(
                      "['./d#:/d#']",
                      "['v1:/d#:ro', '../up#:/e#']",
                      "[{type: bind, source: ./l#, target: /d#}, /f#]"))));

  private static final String SHARED =
      """
      networks: {n1: {}, n2: {}}
      volumes: {v1: {}}
      configs: {c1: {file: ./c}, c2: {file: ./c}}
      secrets: {s1: {file: ./s}, s2: {file: ./s}}
      """;

  @TempDir Path folder;
  private Random random;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("merge.seeds", 1));
  }

  @BeforeEach
  void needsCompose2() {
    assumeTrue(
        Compose.finder(folder.resolve("no.sock"), folder)
            .get()
            .filter(it -> !it.isClassic())
            .isPresent(),
        "needs Compose 2");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  /** Returns services with about half of the keys each; {@code first} is given their number. */
  private String services(String first, boolean tags) {
    StringBuilder all = new StringBuilder("services:\n");
    for (int i = 0; i < SERVICES; i++) {
      all.append("  s" + i + ":\n    " + first.replace("#", "" + i) + "\n");
      FORMS.forEach(
          (key, forms) -> {
            String value = forms.get(random.nextInt(forms.size()));
            while (value.contains("#")) {
              value = value.replaceFirst("#", "" + (1 + random.nextInt(2)));
            }
            int tag = tags ? random.nextInt(8) : -1;
            String written = tag == 0 ? "!reset null" : tag == 1 ? "!override " + value : value;
            all.append(random.nextBoolean() ? "    " + key + ": " + written + "\n" : "");
          });
    }
    return all.toString();
  }

  private void base(long seed, String directory, String first) throws IOException {
    random = new Random(seed);
    write(".env", "HOST=h\nCOMPOSE_PROFILES=on\n");
    for (String where : List.of(".", "sub", "common")) {
      write(where + "/e1.env", "E=1\nURL=${HOST}/" + where + "\n");
      write(where + "/e2.env", "E=2\nF=2\n");
    }
    write(
        directory + "/compose.yaml",
        services(first, false)
            + "  db1: {image: db}\n  db2: {image: db, profiles: [on]}\n  db3: {image: db, profiles: [off]}\n"
            + SHARED);
  }

  private void modelsAreEqual() throws IOException {
    assertThat(BothModels.differences(folder, folder)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anOverride(long seed) throws IOException {
    base(seed, ".", "image: base");
    write(
        "compose.override.yaml",
        services("image: over", true) + "networks: {n1: {internal: true}}");

    modelsAreEqual();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void threeFilesOfComposeFileWithOneInASubfolder(long seed) throws IOException {
    base(seed, ".", "image: base");
    write(".env", "HOST=h\nCOMPOSE_PROFILES=on\nCOMPOSE_FILE=compose.yaml:sub/b.yaml:./c.yaml\n");
    write("sub/b.yaml", services("image: b", true));
    write("c.yaml", services("user: c", true));

    modelsAreEqual();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void servicesThatExtendThoseOfAnotherFolder(long seed) throws IOException {
    base(seed, ".", "extends: {file: common/base.yaml, service: s#}");
    write("common/base.yaml", services("image: base", false));

    modelsAreEqual();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anIncludedProjectWithItsOverrideAndVariables(long seed) throws IOException {
    base(seed, "sub", "image: base:${TAG}");
    write("sub/site.env", "TAG=7\nHOST=hidden\n");
    write("more.yaml", services("user: more", true));
    write(
        "compose.yaml",
        "include: [{path: [sub/compose.yaml, more.yaml], env_file: sub/site.env}]\nservices: {own: {image: x}}");

    modelsAreEqual();
  }
}
