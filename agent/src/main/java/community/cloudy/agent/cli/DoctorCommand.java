package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Looks for what is wrong with the node. */
@Command(
    name = "doctor",
    description =
        "Diagnoses the node, even if the agent is stopped; exits with 1 if it finds a problem.")
final class DoctorCommand implements Callable<Integer> {
  private final Cloudy cloudy;

  @Option(
      names = "--bundle",
      paramLabel = "FILE",
      description =
          "Also writes a support bundle to a new file: configuration without secrets, checks, members, events and metrics.")
  private Optional<Path> bundle = Optional.empty();

  @Mixin private ConfigOptions config = new ConfigOptions();

  DoctorCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public Integer call() {
    bundle.ifPresent(this::write);
    JsonNode answer = answer();

    Table table = cloudy.table(answer, "CHECK", "STATE", "EVIDENCE", "REMEDY");
    for (JsonNode check : answer.path("checks")) {

      table.add(
          check.path("name").asText(),
          check.path("state").asText(),
          check.path("evidence").asText(),
          check.path("remedy").asText());
    }
    table.print();
    return exitCode(answer);
  }

  static int exitCode(JsonNode answer) {
    return answer
            .path("checks")
            .valueStream()
            .anyMatch(it -> it.path("state").asText().equals("failing"))
        ? Cloudy.FAILED
        : 0;
  }

  /** Asks the agent, or looks for why it does not answer. */
  JsonNode answer() {
    try {
      return cloudy.client().get("/v1/doctor");
    } catch (CliException e) {
      if (e.exitCode() != Cloudy.UNREACHABLE) {
        throw e;
      }
      return StoppedAgent.look(config.files(), String.valueOf(e.getMessage()));
    }
  }

  private void write(Path file) {
    byte[] text = Json.pretty(cloudy.client().get("/v1/doctor/bundle"));
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.write(file, text);
    } catch (FileAlreadyExistsException e) {
      throw new CliException(
          Cloudy.WRONG_USE, "Could not write the bundle: " + file + " exists. Name a new file.");
    } catch (IOException e) {
      throw new CliException(Cloudy.FAILED, "Could not write the bundle: " + e.getMessage() + ".");
    }
  }
}
