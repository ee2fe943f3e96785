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

  @Option(
      names = "--probe",
      description =
          "Probes sites, modules, LDAP and agreements now, instead of reading their last results.")
  private boolean probe;

  @Option(
      names = "--subjects",
      description = "Lists each site, stack, zone and other subject with its last result and time.")
  private boolean subjects;

  @Mixin private ConfigOptions config = new ConfigOptions();

  DoctorCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public Integer call() {
    bundle.ifPresent(this::write);
    JsonNode answer = answer();
    if (subjects) {
      printSubjects();
      return exitCode(answer);
    }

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

  private void printSubjects() {
    JsonNode answer = cloudy.client().get("/v1/doctor/subjects");
    Table table = cloudy.table(answer, "SUBJECT", "STATE", "OBSERVED", "EVIDENCE");
    for (JsonNode one : answer.path("subjects")) {
      table.add(
          one.path("name").asText(),
          one.path("state").asText(),
          one.path("observed").asText(""),
          one.path("evidence").asText());
    }
    table.print();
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
      return probe
          ? cloudy.client().post("/v1/doctor/probe", Json.object())
          : cloudy.client().get("/v1/doctor");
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
