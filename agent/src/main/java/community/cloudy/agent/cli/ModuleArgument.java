package community.cloudy.agent.cli;

import picocli.CommandLine.Parameters;

/** The module that a command is about. */
final class ModuleArgument {
  @Parameters(
      index = "0",
      paramLabel = "MODULE",
      description = "The module's name or id, such as dns.",
      completionCandidates = ModuleNames.class)
  private String typed = "";

  /** Asks the agent which module is meant. */
  String id(Cloudy cloudy) {
    return ModuleNames.id(cloudy.client(), typed);
  }
}
