package community.cloudy.containers.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import community.cloudy.containers.compose.CommonForm;
import community.cloudy.containers.policy.Exceptions;
import community.cloudy.containers.policy.Yaml;
import community.cloudy.containers.policy.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A version that was kept under Compose 2 is started after that has given way to Compose 1. */
final class OlderComposeIT {
  private static final String FILE =
      """
      services:
        db:
          image: db:1
          healthcheck: {test: ["CMD", "true"], start_period: 9s, start_interval: 1s}
          volumes: ["./db:/db", "files:/files:ro"]
        app:
          image: app:1
          depends_on: {db: {condition: service_healthy, restart: true}}
          ports: ["8080:80"]
          ulimits: {nofile: {soft: 100, hard: 200}}
          extra_hosts: ["printer:10.0.0.9"]
          secrets: [word]
          networks: {default: {aliases: [site]}}
      volumes: {files: {}}
      secrets: {word: {file: ./word}}
      """;

  @TempDir private Path folder;

  @Test
  void compose1ReadsWhatCompose2HasPrinted() throws IOException {
    Path socket = folder.resolve("no.sock");
    Optional<Compose> classic = classic();
    assumeTrue(classic.isPresent() && !RealCompose.of(socket).isClassic(), "needs both Composes");
    Map<String, String> files = Map.of("compose.yaml", FILE, "word", "figs");
    Yaml.Fields kept =
        Deployment.model(RealCompose.in(folder).resolve(Exceptions.NONE, files).text());

    assertThatThrownBy(() -> read(classic.get(), kept)).hasMessageContaining("unsupported option");
    assertThat(read(classic.get(), CommonForm.forClassic(kept)))
        .contains("service_healthy", "stack/db", "start_period", "printer:10.0.0.9");
  }

  @Test
  void whatCompose1HasPrintedStaysAsItIs() throws IOException {
    Optional<Compose> classic = classic();
    assumeTrue(classic.isPresent(), "needs Compose 1");
    Files.writeString(folder.resolve("word"), "figs");
    String file =
        FILE.replaceAll(", (start_interval: 1s|restart: true)", "")
            .replace("[\"printer:10.0.0.9\"]", "{printer: 10.0.0.9}");
    Yaml.Fields kept = Deployment.model(read(classic.get(), Deployment.model(file)));

    assertThat(YamlWriter.write(CommonForm.forClassic(kept))).isEqualTo(YamlWriter.write(kept));
  }

  /** A broken plugin in the home folder hides Compose 2, which would be preferred. */
  private Optional<Compose> classic() throws IOException {
    Path home = folder.resolve("classic");
    Path plugins = Files.createDirectories(home.resolve(".docker/cli-plugins"));
    Files.createSymbolicLink(plugins.resolve("docker-compose"), Path.of("/bin/false"));
    return Compose.finder(folder.resolve("no.sock"), home).get().filter(Compose::isClassic);
  }

  private String read(Compose compose, Yaml.Fields model) throws IOException {
    Path file = Files.writeString(folder.resolve("run.yaml"), YamlWriter.write(model));
    Path none = Files.writeString(folder.resolve("none.env"), "");
    return compose.config(new Compose.Project("stack", file, folder, none), warning -> {});
  }
}
