package community.cloudy.agent.cli;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Printable;
import community.cloudy.services.spi.cli.Table;
import community.cloudy.services.spi.json.RecordJson;
import java.util.ArrayList;
import java.util.List;

/**
 * What root has opened in the agent's sandbox.
 *
 * @param otherDropIns hand-written files that change the sandbox too
 * @param leftOut some of the files in a folder just opened that the agent still cannot use
 */
record OpenPaths(List<Opened> paths, List<String> otherDropIns, List<String> leftOut) {
  /** A folder, file or camera. */
  record Opened(String path, boolean writable, boolean present) {}

  /** Reads the answer of root's script. */
  static OpenPaths of(JsonNode answer) {
    List<Opened> paths = new ArrayList<>();
    for (JsonNode it : answer.path("paths")) {
      paths.add(
          new Opened(
              it.path("path").asText(),
              it.path("writable").asBoolean(),
              it.path("present").asBoolean()));
    }
    return new OpenPaths(
        paths, texts(answer.path("other_drop_ins")), texts(answer.path("left_out")));
  }

  private static List<String> texts(JsonNode list) {
    List<String> texts = new ArrayList<>();
    list.forEach(it -> texts.add(Printable.of(it.asText())));
    return texts;
  }

  void print(Cloudy cloudy) {
    if (paths.isEmpty()) {
      cloudy.print(RecordJson.of(this), "No path is open.");
    } else {
      Table table = cloudy.table(RecordJson.of(this), "PATH", "ACCESS", "STATE");
      paths.forEach(
          it ->
              table.add(
                  it.path(),
                  it.writable() ? "write" : "read",
                  it.present() ? "present" : "missing"));
      table.print();
    }
    otherDropIns.forEach(file -> cloudy.say(file + " also changes what the agent may use."));
    if (!leftOut.isEmpty()) {
      cloudy.say("These are private or another user's, and stay so unless you open them by name:");
      leftOut.forEach(file -> cloudy.say("  " + file));
    }
  }
}
