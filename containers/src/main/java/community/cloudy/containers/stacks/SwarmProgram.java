package community.cloudy.containers.stacks;

import community.cloudy.base.RefusedException.Code;
import community.cloudy.containers.process.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The engine's own command, as far as it gives stacks to a Swarm. */
final class SwarmProgram {
  private static final Duration AT_MOST = Duration.ofMinutes(10);
  private static final int MAX_SAID = 16 * 1024;

  private final ComposeProgram program;

  /** Runs it in the same environment as {@code program}. */
  SwarmProgram(ComposeProgram program) {
    this.program = program;
  }

  /** Makes a stack as {@code file} says, or changes it; returns before it is so. */
  void deploy(String stack, Path file) {
    run(
        "give the stack " + stack + " to the Swarm",
        List.of(
            "stack", "deploy", "--prune", "--with-registry-auth", "-c", file.toString(), stack));
  }

  /** Has a stack removed; returns before it is. */
  void remove(String stack) {
    run("take the stack " + stack + " out of the Swarm", List.of("stack", "rm", stack));
  }

  /** Has all containers of a service replaced. */
  void replace(String service) {
    run(
        "restart " + service,
        List.of("service", "update", "--force", "--detach", "--quiet", service));
  }

  private void run(String action, List<String> arguments) {
    try {
      Command.Result result =
          program.run(List.of("docker"), arguments, Path.of("/"), AT_MOST, MAX_SAID);
      if (!result.succeeded()) {
        boolean absent = result.errors().contains("failed to execute docker");
        throw failed(
            action,
            absent
                ? "there is no docker command; install docker-cli, or docker.io"
                : Compose.end(result.errors()));
      }
    } catch (IOException e) {
      throw new StackException(Code.FAILED, "Could not " + action + ": " + e.getMessage(), e);
    }
  }

  private static StackException failed(String action, String reason) {
    return new StackException(
        Code.FAILED,
        "Could not %s: %s. Mend that and try again."
            .formatted(action, reason.replaceFirst("\\.$", "")));
  }
}
