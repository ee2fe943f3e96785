package community.cloudy.agent.api.modules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.document.Document;

/** What the API's document says of modules and the configuration. */
public final class ModuleWords {
  private ModuleWords() {}

  public static void describe(Document api) {
    api.tells(
        "config",
        "Tells what is configured, without secrets, where that is written, and whether the agent"
            + " runs with it.",
        ConfigEndpoint.Configuration.class);
    api.tells("modules", "Lists the service modules there are.", ModulesEndpoint.Modules.class);
    api.tells("module", "Tells how a module is.", ModuleJson.class);
    api.tells(
        "moduleSchema",
        "Tells what can be set of a module, as JSON Schema 2020-12.",
        ObjectNode.class);
    api.tells(
            "moduleLogs",
            "Tells the last lines a module's service has logged.",
            ModulesEndpoint.ModuleLog.class)
        .asks(ModulesEndpoint.LogAsked.class);
    api.tells(
        "moduleVersions",
        "Lists the versions of the files that a module writes.",
        ModulesEndpoint.ModuleVersions.class);
    api.tells(
            "moduleDiff",
            "Tells what differs between two versions of a module's files.",
            ModulesEndpoint.ModuleDiff.class)
        .asks(ModulesEndpoint.DiffAsked.class);
    api.tells("startModule", "Starts a module that was stopped.", ModuleJson.class);
    api.tells("stopModule", "Stops a module until it, or the agent, is started.", ModuleJson.class);
    api.tells("restartModule", "Stops and starts a module.", ModuleJson.class);
    api.tells("moduleConfig", "Tells how a module is set.", ObjectNode.class);
    api.tells(
            "configureModule",
            "Changes how a module is set: the module proves that it works, then it is written"
                + " down.",
            ObjectNode.class)
        .asks(ObjectNode.class);
    api.tells(
        "reloadModule", "Reads again how a module is set, and has it do so.", ModuleJson.class);
    api.tells(
        "reload",
        "Reloads the configuration, and names the keys that wait for a restart.",
        ModuleConfigEndpoint.Reloaded.class);
  }
}
