package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.TaskQueue;
import community.cloudy.services.spi.cli.CliException;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;

/** Tells on one screen how the node is. */
@Command(
    name = "status",
    description = "Summarises the status of the node, its services, modules and stacks.")
final class StatusCommand implements Runnable {
  private final Cloudy cloudy;

  StatusCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    ApiClient client = cloudy.client();
    JsonNode agent = client.get("/v1/agent");
    // Its checks take as long as all the rest.
    CompletableFuture<JsonNode> doctor =
        CompletableFuture.supplyAsync(() -> client.get("/v1/doctor"), TaskQueue.serial("doctor"));
    ObjectNode all = Json.object();
    all.set("agent", agent);
    all.set("services", client.get("/v1/services?node=" + agent.path("name").asText()));
    all.set("modules", client.get("/v1/modules"));
    all.set("stacks", stacks(client));
    all.set("doctor", awaited(doctor));
    Table table = cloudy.table(all, "NODE", agent.path("name").asText());
    table.add("version", agent.path("version").asText() + ", up " + time(agent));
    table.add(
        "community",
        agent.path("community").asText("").isEmpty()
            ? "no name"
            : agent.path("community").asText());
    table.add("members", counts(agent.path("members")));
    table.add("address", agent.path("gossip_address").asText());
    table.add("services", states(all.path("services").path("services"), "/health/state"));
    table.add("modules", modules(all.path("modules").path("modules")));
    table.add("stacks", states(all.path("stacks").path("stacks"), "/state"));
    List<String> wrong = new ArrayList<>();
    for (JsonNode check : all.path("doctor").path("checks")) {
      if (check.path("state").asText().equals("failing")) {
        wrong.add(check.path("name").asText() + ": " + check.path("evidence").asText());
      }
    }
    table.add("problems", wrong.isEmpty() ? "none" : wrong.size() + ", see cloudy doctor");
    table.print();
    wrong.forEach(line -> cloudy.say("  " + line));
  }

  private static JsonNode awaited(CompletableFuture<JsonNode> answer) {
    try {
      return answer.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof CliException refused ? refused : e;
    }
  }

  /** A node without an engine has no stacks, and is well all the same. */
  private static JsonNode stacks(ApiClient client) {
    try {
      return client.get("/v1/stacks");
    } catch (CliException e) {
      return Json.object();
    }
  }

  private static String time(JsonNode agent) {
    Duration up = Duration.ofSeconds(agent.path("uptime_seconds").asLong());
    return up.toDays() > 0
        ? up.toDays() + " d " + up.toHoursPart() + " h"
        : up.toHours() > 0
            ? up.toHours() + " h " + up.toMinutesPart() + " min"
            : up.toMinutes() + " min";
  }

  private static String counts(JsonNode members) {
    List<String> counts = new ArrayList<>();
    members
        .properties()
        .forEach(
            state -> {
              if (state.getValue().asInt() > 0) {
                counts.add(state.getValue().asInt() + " " + state.getKey());
              }
            });
    return String.join(", ", counts);
  }

  private static String modules(JsonNode modules) {
    List<String> running = new ArrayList<>();
    for (JsonNode module : modules) {
      if (!module.path("phase").asText().equals("disabled")) {
        running.add(module.path("name").asText() + " " + module.path("phase").asText());
      }
    }
    return running.isEmpty() ? "none" : String.join(", ", running);
  }

  private static String states(JsonNode list, String pointer) {
    Map<String, Integer> counts = new TreeMap<>();
    list.forEach(one -> counts.merge(one.at(pointer).asText("unknown"), 1, Integer::sum));
    List<String> words = new ArrayList<>();
    counts.forEach((state, count) -> words.add(count + " " + state));
    return words.isEmpty() ? "none" : String.join(", ", words);
  }
}
