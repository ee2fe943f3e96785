package community.cloudy.agent.cli;

import picocli.CommandLine.Command;

/** Lists what is installed, where {@code app ls} lists what could be. */
@Command(name = "apps", description = "Lists the installed apps and other stacks.")
final class AppsCommand implements Runnable {
  private final Cloudy cloudy;

  AppsCommand(Cloudy cloudy) {
    this.cloudy = cloudy;
  }

  @Override
  public void run() {
    new StackCommand(cloudy).list();
    cloudy.say("To see what you can install: cloudy app ls");
  }
}
