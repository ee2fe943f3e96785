package community.cloudy.agent.cli;

import community.cloudy.agent.plugins.Plugins;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;

/** The names of modules, for shells to complete. They are loaded only when a script is written. */
record ModuleNames(Optional<Path> plugins) implements Iterable<String> {
  @Override
  public Iterator<String> iterator() {
    return Plugins.load(plugins).names().iterator();
  }

  /** Returns the id of the agent's module of that name; any other word as it is. */
  static String id(ApiClient agent, String typed) {
    return agent
        .get("/v1/modules")
        .path("modules")
        .valueStream()
        .filter(module -> module.path("name").asText().equals(typed))
        .map(module -> module.path("id").asText())
        .findFirst()
        .orElse(typed);
  }
}
