package community.cloudy.agent.modules;

import community.cloudy.agent.Reference;
import community.cloudy.agent.peers.NodePorts;
import community.cloudy.agent.plugins.Plugins;
import community.cloudy.services.spi.Descriptor;
import community.cloudy.services.spi.PortUse;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** Holds the documents to the settings. */
final class ModuleDocsTest {
  @Test
  void theIndexLeadsToEachModule() throws IOException {
    StringBuilder rows = new StringBuilder(Reference.head("module", "name", "id", "what it does"));
    for (ServiceModule<?, ?> module : Plugins.load(Optional.empty()).modules().values()) {
      Descriptor it = module.descriptor();
      if (!(module instanceof EchoModule)) {
        rows.append(
            Reference.row(
                List.of(
                    "[%s](../services/%s/README.md)".formatted(it.titles().get("en"), it.id()),
                    "`" + module.name() + "`",
                    "`" + it.id() + "`",
                    it.summaries().get("en"))));
      }
    }
    new Reference(Reference.DOCS.resolve("index.md"), "modules").is(rows.toString());
  }

  @Test
  void theDocumentOfEachModuleHasARowForEachOfItsSettings() throws IOException {
    for (ServiceModule<?, ?> module : ServiceLoader.load(ServiceModule.class)) {
      if (!(module instanceof EchoModule)) {
        Path page = Reference.manual(module.descriptor().id() + ".md");
        new Reference(page, "settings").is(Settings.reference(module.settings()));
      }
    }
  }

  @Test
  void theFirewallTableHasEveryDeclaredPort() throws IOException {
    StringBuilder rows = new StringBuilder(Reference.head("port", "purpose", "open to", "setting"));
    NodePorts.CORE.forEach(use -> rows.append(row(use, "")));
    for (ServiceModule<?, ?> module : Plugins.load(Optional.empty()).modules().values()) {
      if (!(module instanceof EchoModule)) {
        defaultPorts(module)
            .forEach(use -> rows.append(row(use, "services." + module.descriptor().id() + ".")));
      }
    }
    new Reference(Reference.DOCS.resolve("ports.md"), "ports").is(rows.toString());
  }

  private static <C extends Record> List<PortUse> defaultPorts(ServiceModule<C, ?> module) {
    return module.ports(Settings.bind(module.settings(), Json.object()));
  }

  private static String row(PortUse use, String section) {
    String numbers = use.port() == use.last() ? "" + use.port() : use.port() + " to " + use.last();
    String who =
        switch (use.audience()) {
          case NODES -> "nodes";
          case USERS -> "users";
          case OPTIONAL -> "optional";
          case INTERNET -> "the Internet";
        };
    return Reference.row(
        List.of(
            use.port() == 0 ? use.protocol() + ", if set" : numbers + " " + use.protocol(),
            use.purpose(),
            who,
            use.setting().isEmpty() ? "" : "`" + section + use.setting() + "`"));
  }
}
