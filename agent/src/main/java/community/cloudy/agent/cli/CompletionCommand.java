package community.cloudy.agent.cli;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints what has a shell complete the commands, for who has no package that installs it. */
@Command(
    name = "completion",
    description = "Prints a shell completion script; the package already installs it.")
final class CompletionCommand implements Runnable {
  private final Cloudy cloudy;
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "bash|zsh", description = "The shell.")
  private Kind shell = Kind.BASH;

  private enum Kind {
    BASH,
    ZSH
  }

  CompletionCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    String start = shell == Kind.ZSH ? "autoload -U +X bashcompinit && bashcompinit\n" : "";
    cloudy.printText(start + AutoComplete.bash("cloudy", spec.root().commandLine()) + "\n");
  }
}
