package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.config.ConfigFiles;
import community.cloudy.agent.validation.AgentUserCheck;
import community.cloudy.agent.validation.ConfigFault;
import community.cloudy.agent.validation.ServiceUnit;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Looks for why an agent does not answer, without asking it. Changes nothing. */
final class StoppedAgent {
  private static final long LEAST_SPACE = 64L << 20;
  private static final int MOST_PROBLEMS = 10;

  private final ArrayNode checks = Json.array();

  private StoppedAgent() {}

  /**
   * Returns what was found, as the agent's own {@code /v1/doctor} has it.
   *
   * @param why the agent could not be asked
   */
  static ObjectNode look(ConfigFiles files, String why) {
    StoppedAgent look = new StoppedAgent();
    look.add("agent", "failing", why, "Correct any other failing check, and start the agent");
    look.unit();
    look.configuration(files);
    ObjectNode answer = Json.object();
    answer.set("checks", look.checks);
    return answer;
  }

  private void add(String name, String state, String evidence, String remedy) {
    checks
        .addObject()
        .put("name", name)
        .put("state", state)
        .put("evidence", evidence)
        .put("remedy", remedy);
  }

  private void configuration(ConfigFiles files) {
    AgentUserCheck.Result found = AgentUserCheck.of(files);
    List<ConfigFault> faults =
        found.faults().stream()
            .filter(it -> it.isAtLeast(ConfigFault.Severity.NOT_SERVED))
            .limit(MOST_PROBLEMS)
            .toList();
    faults.forEach(
        it ->
            add(
                "configuration",
                "failing",
                it.problem().toString(),
                "Correct that, and start the agent"));
    if (faults.isEmpty()) {
      add("configuration", "ok", Message.of("can-be-used", files.main()).toString(), "");
    }
    disk(found.state());
  }

  private void disk(Path data) {
    Path there = data;
    while (!Files.exists(there)) {
      there = there.resolveSibling("");
      if (there.equals(there.getRoot())) {
        break;
      }
    }
    try {
      long free = Files.getFileStore(there).getUsableSpace();
      add(
          "disk",
          free < LEAST_SPACE ? "failing" : "ok",
          Message.of("room-free-for", free >> 20, data).toString(),
          free < LEAST_SPACE ? "Free some disk space" : "");
    } catch (IOException e) {
      add("disk", "unknown", e.toString(), "");
    }
    if (Files.exists(data) && !Files.isReadable(data)) {
      add(
          "permissions",
          "unknown",
          Message.of("may-not-look-into", data).toString(),
          "Run as root: sudo cloudy doctor");
    }
  }

  private void unit() {
    UnitState unit =
        UnitState.parse(ServiceUnit.output("systemctl", "show", "cloudy", UnitState.PROPERTIES));
    if (unit.active().isEmpty() || (unit.isStoppedCleanly() && log(1).isEmpty())) {
      return;
    }
    add("service", unit.isRunning() ? "ok" : "failing", unit.evidence(), unit.remedy());
    log(5).lines().forEach(line -> add("log", "", line, ""));
  }

  private static String log(int lines) {
    return ServiceUnit.output(
        "journalctl", "-u", "cloudy", "-o", "cat", "--no-pager", "-q", "-n", "" + lines);
  }
}
