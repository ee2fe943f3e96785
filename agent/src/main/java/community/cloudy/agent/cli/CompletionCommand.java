package community.cloudy.agent.cli;

import java.io.PrintWriter;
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
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "bash|zsh", description = "The shell.")
  private Kind shell = Kind.BASH;

  private enum Kind {
    BASH,
    ZSH
  }

  @Override
  public void run() {
    PrintWriter out = spec.commandLine().getOut();
    if (shell == Kind.ZSH) {
      out.println("autoload -U +X bashcompinit && bashcompinit");
    }
    out.println(AutoComplete.bash("cloudy", spec.root().commandLine()));
  }
}
