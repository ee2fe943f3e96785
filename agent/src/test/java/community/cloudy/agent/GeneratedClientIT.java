package community.cloudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that generators make from the published description. */
@Timeout(600)
final class GeneratedClientIT {
  private static final Path SOURCES = Path.of("target/generated-client/src/main/java");

  @TempDir private Path folder;

  private String java(String tool, List<String> arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", tool).toString());
    command.addAll(arguments);
    return run(command);
  }

  private String run(List<String> command) throws Exception {
    Path output = Files.createTempFile(folder, "output", "");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(process.waitFor(8, TimeUnit.MINUTES)).as(command.get(0) + " ends").isTrue();
    assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }

  @Test
  void logsInAnnouncesAndLists() throws Exception {
    String classPath = System.getProperty("java.class.path");
    Path classes = folder.resolve("classes");
    List<String> compile =
        new ArrayList<>(List.of("-nowarn", "-proc:none", "-d", classes.toString()));
    // It is over before compiling the compiler well would pay.
    compile.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
    compile.addAll(List.of("-cp", classPath, "src/test/client/Member.java"));
    try (Stream<Path> sources = Files.walk(SOURCES)) {
      sources
          .filter(file -> file.toString().endsWith(".java"))
          .forEach(file -> compile.add(file.toString()));
    }
    java("javac", compile);
    try (RunningAgent agent = RunningAgent.embedded(folder)) {
      String said =
          java(
              "java",
              List.of(
                  "-cp",
                  classes + ":" + classPath,
                  "Member",
                  agent.url(),
                  "admin",
                  agent.password()));

      assertThat(said.lines())
          .containsExactly(
              "login admin admin",
              "announced web-from-a-generated-client",
              "found From a generated client");
    }
  }

  @Test
  void aTypeScriptClientOfEachModuleCompilesInStrictMode() throws Exception {
    Path document = Path.of("target/openapi.json");
    Path tools =
        Files.createSymbolicLink(
            folder.resolve("node_modules"), Path.of("dashboard/node_modules").toAbsolutePath());
    Path client = Files.copy(Path.of("src/test/client/modules.mts"), folder.resolve("modules.mts"));
    for (JsonNode module :
        Json.read(Files.readAllBytes(document)).path("paths").findValues("tags")) {
      assertThat(client).content().contains("'/v1/modules/" + module.path(0).asText() + "/");
    }

    run(
        List.of(
            tools + "/.bin/openapi-typescript",
            document.toString(),
            "--default-non-nullable=false",
            "-o",
            folder + "/api.mts"));

    assertThat(
            run(
                List.of(
                    tools + "/.bin/tsc",
                    "--strict",
                    "--noEmit",
                    "--module",
                    "nodenext",
                    "--skipLibCheck",
                    client.toString())))
        .isEmpty();
  }
}
